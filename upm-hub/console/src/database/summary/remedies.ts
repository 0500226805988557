/** What a button under a problem does: it opens an operation with some of its fields filled in, or a tab. */
export type Remedy =
  | { kind: 'operation'; operation: string; values: Record<string, unknown> }
  | { kind: 'tab'; tab: 'logs' | 'parameters' | 'backups' | 'access' | 'events' | 'activity'; unit?: string }
  | { kind: 'edit' };

const OPERATIONS =
  /\bupm (switchover|promote|fence|unfence|rebuild|restart|start|stop|resume|scale|upgrade)((?: [\w/-][\w./-]*[\w]| \w)*)/g;

const ACTIONS = /\bupm run (?:unit\/)?([\w-]+) ([\w-]+)|\baction ([a-z]+(?:-[a-z]+)+)/g;

/** The operations that change a field of the spec. */
const FIELDS: [RegExp, string][] = [
  [/spec\.units/, 'scale'],
  [/--disposable/, 'disposable'],
  [/spec\.version/, 'upgrade'],
  [/spec\.storagePolicy/, 'storage-policy'],
  [/spec\.maintenanceWindow/, 'maintenance-window'],
  [/spec\.(deletionProtection|finalBackup)/, 'deletion-protection'],
];

/** Returns the remedies of a problem, which gets at least one. */
export function remediesOf(
  concern: { about: string; advice: string; message?: string; node?: string },
  units: string[],
): Remedy[] {
  // A plugin's warning has its advice in the message.
  const named = remediesNamedIn(`${concern.advice}\n${concern.message ?? ''}`, units);
  return named.length > 0 ? named : [placeToLook(concern, units)];
}

/**
 * Returns the console's equivalents of the commands in a hint or a warning. Only commands and names are read, because their
 * syntax is released, while the sentences around them may change.
 */
export function remediesNamedIn(advice: string, units: string[]): Remedy[] {
  const remedies: Remedy[] = [...advice.matchAll(OPERATIONS)].map(([, operation = '', rest = '']) => ({
    kind: 'operation',
    operation,
    values: valuesOf(operation, rest.trim().split(' '), units),
  }));
  for (const [, target, command, named] of advice.matchAll(ACTIONS)) {
    const unit = units.find((name) => name === target);
    remedies.push({ kind: 'operation', operation: `action:${command ?? named}`, values: unit ? { unit } : {} });
  }
  for (const [field, operation] of FIELDS) {
    if (field.test(advice)) remedies.push({ kind: 'operation', operation, values: {} });
  }
  if (/\bupm top\b/.test(advice)) remedies.push({ kind: 'tab', tab: 'activity' });
  const logged = /\bupm logs (?:unit\/)?([\w-]+)/.exec(advice)?.[1];
  if (logged) remedies.push({ kind: 'tab', tab: 'logs', unit: units.find((unit) => unit === logged) });
  if (/\b(get|upm) backups?\b|spec\.backup\b/.test(advice)) remedies.push({ kind: 'tab', tab: 'backups' });
  else if (advice.includes('spec.parameters')) remedies.push({ kind: 'tab', tab: 'parameters' });
  else if (/spec\.(storages|resources)/.test(advice))
    remedies.push({ kind: 'operation', operation: 'resize', values: {} });
  if (/\bedit unitset\b/.test(advice)) remedies.push({ kind: 'edit' });
  return [...new Map(remedies.map((remedy) => [JSON.stringify(remedy), remedy])).values()];
}

function valuesOf(operation: string, words: string[], units: string[]): Record<string, unknown> {
  const unitAt = (index: number) => units.find((unit) => unit === words[index]?.replace(/^unit\//, ''));
  const option = (name: string) => (words.includes(name) ? unitAt(words.indexOf(name) + 1) : undefined);
  // --accept-data-loss is never filled in. The user has to select it.
  const values = ['switchover', 'promote'].includes(operation)
    ? { to: option('--to') }
    : { unit: unitAt(0), from: option('--from') };
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value));
}

function placeToLook(concern: { about: string; node?: string }, units: string[]): Remedy {
  if (/^database(user)?\b/i.test(concern.about)) return { kind: 'tab', tab: 'access' };
  if (/^backup/i.test(concern.about)) return { kind: 'tab', tab: 'backups' };
  const unit = units.find((name) => name === concern.node || concern.about.split(/[ /]/).includes(name));
  return unit ? { kind: 'tab', tab: 'logs', unit } : { kind: 'tab', tab: 'events' };
}
