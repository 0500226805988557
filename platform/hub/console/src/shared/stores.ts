import type { BackupStore, EngineAction } from '../api';

/** A backup action that has a destination but no encryption lets the engine's servers write to the bucket themselves. */
export function bypassesAgent(action: EngineAction | undefined): boolean {
  const parameters = Object.keys(action?.schema.properties ?? {});
  return parameters.includes('destination') && !parameters.includes('encryption');
}

/** Whether a backup action can write to a store. */
export const canWriteTo = ({ asOf, encrypted, agentOptions }: BackupStore, action: EngineAction | undefined) =>
  !asOf && !(bypassesAgent(action) && (encrypted || agentOptions));
