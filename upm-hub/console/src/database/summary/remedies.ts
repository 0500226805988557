/** What a button under a problem does: it opens an operation with some of its fields filled in, or a tab. */
export type Remedy =
  | { kind: 'operation'; operation: string; values: Record<string, unknown> }
  | { kind: 'tab'; tab: 'logs' | 'parameters' | 'backups' | 'access' | 'events'; unit?: string }
  | { kind: 'edit' };

const OPERATIONS = /\bupm (switchover|promote|unfence|rebuild|restart|start|resume)((?: [\w/-][\w./-]*[\w]| \w)*)/g;

/**
 * Returns the console's equivalents of the commands in a problem's hint. Only commands are read, because their syntax
 * is released, while the sentences around them may change. Every problem gets at least one remedy.
 */
export function remediesOf(concern: { about: string; advice: string; node?: string }, units: string[]): Remedy[] {
  const { advice } = concern;
  const remedies: Remedy[] = [...advice.matchAll(OPERATIONS)].map(([, operation = '', rest = '']) => ({
    kind: 'operation',
    operation,
    values: valuesOf(operation, rest.trim().split(' '), units),
  }));
  const logged = /\bupm logs (?:unit\/)?([\w-]+)/.exec(advice)?.[1];
  if (logged) remedies.push({ kind: 'tab', tab: 'logs', unit: units.find((unit) => unit === logged) });
  if (/\bget backups\b/.test(advice)) remedies.push({ kind: 'tab', tab: 'backups' });
  else if (advice.includes('spec.parameters')) remedies.push({ kind: 'tab', tab: 'parameters' });
  else if (/spec\.(storages|resources)/.test(advice))
    remedies.push({ kind: 'operation', operation: 'resize', values: {} });
  if (/\bedit unitset\b/.test(advice)) remedies.push({ kind: 'edit' });
  return remedies.length > 0 ? remedies : [placeToLook(concern, units)];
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
