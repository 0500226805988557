import { asText, initialValues, kindOf, propertiesOf, withProperty, type Schema, type Values } from '../forms/schema';
import { LATEST_STATE } from '../shared/namesakes';

const URL_PREFIX = 'set.';
const SECRET_NAME = /password|passphrase|secret|token|(access|encryption|private)key/i;

/** Whether a parameter is or contains a secret, which belongs in neither a URL nor a command. */
export function hasSecret(name: string, schema: Schema): boolean {
  const inner = [schema.items, schema.additionalProperties].filter((one) => typeof one === 'object');
  return (
    schema.format === 'password' ||
    SECRET_NAME.test(name) ||
    inner.some((one) => hasSecret('', one)) ||
    Object.entries(schema.properties ?? {}).some(([key, one]) => hasSecret(key, one))
  );
}

/** Returns the names and values that may be shown, in the order of the form. */
export const publicEntries = (schema: Schema, values: Values) =>
  propertiesOf(schema)
    .filter((property) => values[property.name] !== undefined && !hasSecret(property.name, property.schema))
    .map(({ name }): [string, string] => [name, asText(values[name])]);

export const toUrlParameters = (workflow: string, schema: Schema, values: Values) =>
  new URLSearchParams([
    ['workflow', workflow],
    ...publicEntries(schema, values).map(([name, text]) => [URL_PREFIX + name, text]),
  ]);

function parseValue(schema: Schema, text: string): unknown {
  if (kindOf(schema) === 'text' || schema.type === 'string') return text;
  try {
    return JSON.parse(text);
  } catch {
    // The form then says what is wrong with it.
    return text;
  }
}

/** Returns the values that the form starts with: those in the URL, and else the defaults. */
export const fromUrlParameters = (schema: Schema, params: URLSearchParams): Values =>
  propertiesOf(schema).reduce((values, property) => {
    const text = params.get(URL_PREFIX + property.name);
    return text === null ? values : withProperty(values, property.name, parseValue(property.schema, text));
  }, initialValues(schema));

/** Returns the parameters that say where a picker looks. */
export function scopeOf(field: Schema): { cluster?: string; project?: string; database?: string } {
  const picker = field['x-picker'] ?? '';
  return {
    cluster: picker && picker !== 'cluster' ? (field['x-cluster'] ?? 'cluster') : undefined,
    project: ['database', 'backupStore', 'backup'].includes(picker) ? (field['x-project'] ?? 'project') : undefined,
    database: picker === 'backup' ? 'name' : undefined,
  };
}

/** Returns the parameter that picks a backup, if there is one. */
export const backupPickerOf = (schema: Schema) =>
  propertiesOf(schema).find((property) => property.schema['x-picker'] === 'backup');

/** Clears what was picked in a cluster, project or database that the user has just replaced with another one. */
export function clearStalePicks(schema: Schema, before: Values, after: Values): Values {
  const wasReplaced = (name?: string) =>
    name !== undefined && before[name] !== undefined && before[name] !== after[name];
  const stale = propertiesOf(schema)
    .filter((property) => Object.values(scopeOf(property.schema)).some(wasReplaced))
    .map(({ name }) => name);
  // With the latest state, the backup only says which database is meant, and the two are cleared together.
  const backup = before.until === LATEST_STATE ? backupPickerOf(schema)?.name : undefined;
  if (backup && wasReplaced('until')) stale.push(backup);
  else if (backup && stale.includes(backup)) stale.push('until');
  return stale.reduce((values, name) => withProperty(values, name, undefined), after);
}
