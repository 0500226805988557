import { describe, expect, it } from 'vitest';
import {
  choicesOf,
  initialValues,
  kindOf,
  labelOf,
  parseNumber,
  propertiesOf,
  withProperty,
  type Schema,
} from './schema';
import { isSameField, validate } from './validate';

const text: Schema = { type: 'string' };

describe('a form', () => {
  it('orders fields by x-order, then puts required ones first, and leaves out hidden ones', () => {
    const schema: Schema = {
      type: 'object',
      required: ['needed'],
      properties: {
        optional: text,
        needed: text,
        second: { ...text, 'x-order': 2 },
        first: { ...text, 'x-order': 1 },
        hidden: { ...text, 'x-hidden': true },
        nothingToEnter: { type: 'object', properties: {} },
      },
    };
    expect(propertiesOf(schema).map(({ name }) => name)).toEqual(['first', 'second', 'needed', 'optional']);
  });

  it('never folds a required field away', () => {
    const advanced = { ...text, 'x-advanced': true };
    const properties = propertiesOf({ type: 'object', required: ['a'], properties: { a: advanced, b: advanced } });
    expect(properties.map((property) => property.advanced)).toEqual([false, true]);
  });

  it('fills in defaults only for required fields', () => {
    const schema: Schema = {
      type: 'object',
      required: ['units', 'unit', 'name'],
      properties: {
        units: { type: 'integer', default: 3 },
        unit: { enum: ['a-0'] },
        name: text,
        mode: { default: 'x' },
      },
    };
    expect(initialValues(schema)).toEqual({ units: 3, unit: 'a-0' });
  });

  it('omits emptied fields, and keeps false and 0', () => {
    for (const empty of ['', undefined, [], {}]) expect(withProperty({ a: 1 }, 'a', empty)).toEqual({});
    expect(withProperty(withProperty({}, 'a', false), 'b', 0)).toEqual({ a: false, b: 0 });
  });

  it('enters a value of several types as text, and an object without properties as a map', () => {
    expect(kindOf({ type: ['string', 'number'] })).toBe('text');
    expect(kindOf({ type: 'object' })).toBe('map');
  });

  it('offers a choice for a pattern that only lists words', () => {
    expect(choicesOf({ pattern: '^(?:\\s*(zstd|gzip|none)?\\s*)$' })).toEqual(['zstd', 'gzip', 'none']);
    expect(choicesOf({ pattern: '^(?:-1|[0-9]{1,9})$' })).toBeUndefined();
    expect(choicesOf({ pattern: 'a|b' })).toBeUndefined();
  });

  it.each([
    ['targetDatabase', 'Target database'],
    ['gtid-purge', 'GTID purge'],
    ['caPEMFile', 'CA pem file'],
    ['retention.ms', 'retention.ms'],
  ])('labels %s as %s', (name, label) => expect(labelOf(name)).toBe(label));

  it.each([
    [' 12 ', 12],
    ['1,000,000', 1_000_000],
    ['-0.5', -0.5],
    ['1,5', '1,5'],
    ['0x10', '0x10'],
    ['', ''],
  ])('reads the number %j', (typed, value) => expect(parseNumber(typed)).toBe(value));
});

describe('validation', () => {
  it.each<[Schema, unknown, string]>([
    [{ type: 'integer' }, 1.5, 'integer'],
    [{ type: 'number' }, 'many', 'number'],
    [{ type: 'integer', minimum: 1 }, 0, 'minimum'],
    [{ type: 'integer', maximum: 9 }, 10, 'maximum'],
    [{ minLength: 2 }, 'a', 'minLength'],
    [{ maxLength: 1 }, 'ab', 'maxLength'],
    [{ pattern: '^s3://' }, 'ftp://', 'pattern'],
    [{ enum: ['a'] }, 'b', 'enum'],
    [{ type: 'array', maxItems: 1 }, ['a', 'b'], 'maxItems'],
  ])('refuses %j with %j', (schema, value, rule) => {
    expect(validate(schema, value).map((violation) => violation.rule)).toEqual([rule]);
  });

  it('names the path in lists of records and in maps', () => {
    const schema: Schema = {
      type: 'object',
      properties: {
        grants: {
          type: 'array',
          items: { type: 'object', required: ['database'], properties: { database: text, x: text } },
        },
        limits: { type: 'object', additionalProperties: { type: 'integer' } },
      },
    };
    const violations = validate(schema, { grants: [{ database: 'a' }, { x: 'b' }], limits: { rows: 'ten' } });
    expect(violations.map(({ path }) => path)).toEqual(['grants[1].database', 'limits.rows']);
  });

  it('leaves a pattern that only Java reads to the server', () => {
    expect(validate({ pattern: '\\p{Alnum}++' }, 'a')).toEqual([]);
  });

  it("finds the server's field in the form", () => {
    expect(isSameField('parameters.units', 'units')).toBe(true);
    expect(isSameField('readyunits', 'units')).toBe(false);
  });
});
