/** The part of JSON Schema that the API's FormSchema uses, and what a form derives from it. */
export interface Schema {
  type?: string | string[];
  title?: string;
  description?: string;
  default?: unknown;
  /** Suggestions for a text. */
  examples?: string[];
  enum?: (string | number)[];
  pattern?: string;
  format?: string;
  minLength?: number;
  maxLength?: number;
  minimum?: number;
  maximum?: number;
  minItems?: number;
  maxItems?: number;
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
  additionalProperties?: Schema | boolean;
  'x-hidden'?: boolean;
  'x-advanced'?: boolean;
  'x-order'?: number;
  /** What a workflow's parameter names, and the parameters that say where to look for it. */
  'x-picker'?: string;
  'x-cluster'?: string;
  'x-project'?: string;
  /** The release series that a version may be in, with what is allowed instead of a direct upgrade. */
  'x-targets'?: { series: string; instead: string }[];
  /** Labels of the choices, which the console adds. The empty key labels the omitted value. */
  'x-labels'?: Record<string, string>;
}

export type Values = Record<string, unknown>;

export type FieldKind = 'text' | 'choice' | 'number' | 'boolean' | 'choices' | 'list' | 'map' | 'object';

export interface Property {
  name: string;
  schema: Schema;
  required: boolean;
  advanced: boolean;
}

/** Returns the enum, or the words of a pattern that only lists words, such as ^(?:(true|false)?)$. */
export function choicesOf(schema: Schema): (string | number)[] | undefined {
  if (schema.enum) return schema.enum;
  const withoutBlanks = schema.pattern?.replaceAll('\\s*', '') ?? '';
  return /^\^(?:\((?:\?:)?)+([\w-]+(?:\|[\w-]+)+)(?:\)\??)+\$$/.exec(withoutBlanks)?.[1]?.split('|');
}

/** A property that allows several types is entered as text. */
export function kindOf(schema: Schema): FieldKind {
  if (choicesOf(schema)) return 'choice';
  switch (schema.type) {
    case 'integer':
    case 'number':
      return 'number';
    case 'boolean':
      return 'boolean';
    case 'array':
      return schema.items?.enum ? 'choices' : 'list';
    case 'object':
      return Object.keys(schema.properties ?? {}).length > 0 ? 'object' : 'map';
    default:
      return 'text';
  }
}

/** Returns the visible properties: by x-order, then the required ones, then in the schema's order. */
export function propertiesOf(schema: Schema): Property[] {
  const order = (property: Property) => property.schema['x-order'] ?? Number.MAX_SAFE_INTEGER;
  return Object.entries(schema.properties ?? {})
    .filter(([, one]) => !one['x-hidden'] && !isEmptyObject(one))
    .map(([name, one]) => {
      const required = schema.required?.includes(name) ?? false;
      return { name, schema: one, required, advanced: !required && one['x-advanced'] === true };
    })
    .sort((a, b) => order(a) - order(b) || Number(b.required) - Number(a.required));
}

/** An object that accepts nothing that can be entered, such as the parameters of an action without any. */
function isEmptyObject(schema: Schema): boolean {
  const closed = schema.additionalProperties === false || (schema.properties && !schema.additionalProperties);
  return schema.type === 'object' && Boolean(closed) && propertiesOf(schema).length === 0;
}

export function mapValueSchema(schema: Schema): Schema {
  return typeof schema.additionalProperties === 'object' ? schema.additionalProperties : { type: 'string' };
}

export function asValues(value: unknown): Values {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Values) : {};
}

export function asList(value: unknown): unknown[] {
  return Array.isArray(value) ? value : [];
}

export function asText(value: unknown): string {
  if (value === undefined || value === null) return '';
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Sets a property. An empty one is removed, so that the server applies its default. */
export function withProperty(values: Values, name: string, value: unknown): Values {
  const others = Object.entries(values).filter(([key]) => key !== name);
  return Object.fromEntries(isEmpty(value) ? others : [...others, [name, value]]);
}

export function isEmpty(value: unknown): boolean {
  return value === undefined || value === '' || (typeof value === 'object' && Object.keys(value ?? {}).length === 0);
}

/** Fills in the required properties that have a default or only one choice. Optional ones stay omitted. */
export function initialValues(schema: Schema): Values {
  return propertiesOf(schema)
    .filter((property) => property.required)
    .reduce((values, property) => withProperty(values, property.name, initialValue(property.schema)), {});
}

function initialValue(schema: Schema): unknown {
  if (schema.default !== undefined) return schema.default;
  if (schema.enum?.length === 1) return schema.enum[0];
  if (kindOf(schema) === 'boolean') return false;
  return kindOf(schema) === 'object' ? initialValues(schema) : undefined;
}

/** Reads a number as people type it. Other text is kept, so that validation can quote it. */
export function parseNumber(text: string): number | string {
  const compact = text.trim().replace(/(?<=\d)[ ,_](?=\d{3}(\D|$))/g, '');
  return /^[+-]?(\d+\.?\d*|\.\d+)$/.test(compact) ? Number(compact) : text.trim();
}

const ACRONYMS = new Set('acl api ca cpu dns gtid http id ip lsn pvc sql ssl tls ttl uri url uuid wal'.split(' '));

/** Turns a name such as targetDatabase or gtid-purge into "Target database" or "GTID purge". */
export function labelOf(name: string): string {
  // A name with dots is the engine's own setting, which people know by that spelling.
  if (name.includes('.')) return name;
  const text = name
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .replace(/([A-Z]+)([A-Z][a-z])/g, '$1 $2')
    .split(/[\s_-]+/)
    .map((word) => (ACRONYMS.has(word.toLowerCase()) ? word.toUpperCase() : word.toLowerCase()))
    .join(' ');
  return text.charAt(0).toUpperCase() + text.slice(1);
}
