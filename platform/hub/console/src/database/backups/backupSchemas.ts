import type { EngineAction } from '../../api';
import type { Schema } from '../../forms/schema';

/** The parameters that a BackupStore stands for. */
const FROM_STORE = ['destination', 'endpoint', 'region', 'compression', 'encryption'];

/** Returns the part of a backup action's form that the user still has to fill in. */
export function remainingParameters(action: EngineAction | undefined): Schema {
  const schema: Schema = action?.schema ?? {};
  const properties = Object.entries(schema.properties ?? {}).filter(([name]) => !FROM_STORE.includes(name));
  return { ...schema, type: 'object', additionalProperties: false, properties: Object.fromEntries(properties) };
}

/** Returns the backup actions with the default first. */
export const withFirst = (actions: EngineAction[], method: string | undefined) =>
  actions.toSorted((a, b) => Number(b.name === method) - Number(a.name === method));
