import {
  asList,
  asText,
  asValues,
  choicesOf,
  isEmpty,
  kindOf,
  mapValueSchema,
  propertiesOf,
  type Schema,
} from './schema';

export type Rule =
  | 'required'
  | 'integer'
  | 'number'
  | 'minimum'
  | 'maximum'
  | 'minLength'
  | 'maxLength'
  | 'pattern'
  | 'enum'
  | 'minItems'
  | 'maxItems';

/** A value that its schema doesn't allow. The server checks again, and has the last word. */
export interface Violation {
  path: string;
  rule: Rule;
  value: string;
  allowed: string;
}

export function childPath(path: string, name: string): string {
  return path ? `${path}.${name}` : name;
}

export function validate(schema: Schema, value: unknown, path = ''): Violation[] {
  const broken = (rule: Rule, allowed: string | number = ''): Violation[] => [
    { path, rule, value: asText(value), allowed: String(allowed) },
  ];
  switch (kindOf(schema)) {
    case 'object':
      return validateProperties(schema, value, path);
    case 'map':
      return Object.entries(asValues(value)).flatMap(([key, entry]) =>
        validate(mapValueSchema(schema), entry, childPath(path, key)),
      );
    case 'list':
    case 'choices': {
      const items = asList(value);
      if (items.length < (schema.minItems ?? 0)) return broken('minItems', schema.minItems);
      if (items.length > (schema.maxItems ?? Infinity)) return broken('maxItems', schema.maxItems);
      return items.flatMap((item, index) => validate(schema.items ?? {}, item, `${path}[${index}]`));
    }
    case 'choice':
      return choicesOf(schema)?.some((one) => one === value) ? [] : broken('enum', choicesOf(schema)?.join(', '));
    case 'number':
      if (schema.type === 'integer' && !Number.isInteger(value)) return broken('integer');
      if (typeof value !== 'number') return broken('number');
      if (value < (schema.minimum ?? -Infinity)) return broken('minimum', schema.minimum);
      return value > (schema.maximum ?? Infinity) ? broken('maximum', schema.maximum) : [];
    case 'text': {
      const text = asText(value);
      if (text.length < (schema.minLength ?? 0)) return broken('minLength', schema.minLength);
      if (text.length > (schema.maxLength ?? Infinity)) return broken('maxLength', schema.maxLength);
      return matches(schema.pattern, text) ? [] : broken('pattern', schema.pattern);
    }
    case 'boolean':
      return [];
  }
}

function validateProperties(schema: Schema, value: unknown, path: string): Violation[] {
  return propertiesOf(schema).flatMap((property): Violation[] => {
    const entry = asValues(value)[property.name];
    const at = childPath(path, property.name);
    if (!isEmpty(entry) || (property.required && kindOf(property.schema) === 'object')) {
      return validate(property.schema, entry, at);
    }
    return property.required ? [{ path: at, rule: 'required', value: '', allowed: '' }] : [];
  });
}

function matches(pattern: string | undefined, text: string): boolean {
  try {
    return pattern === undefined || new RegExp(pattern, 'u').test(text);
  } catch {
    // Plugins write Java patterns. One that JavaScript can't read is left to the server.
    return true;
  }
}

/** Whether a field that the server names is this one. The server's path starts at the request, above the form. */
export function isSameField(reported: string, path: string): boolean {
  return reported === path || reported.endsWith(`.${path}`);
}
