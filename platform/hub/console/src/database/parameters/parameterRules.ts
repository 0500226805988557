import type { EngineParameter, ParameterState } from '../../api';

/** New values by name. A null returns a parameter to its default. */
export type Edits = Record<string, string | null>;

export const isPattern = (parameter: ParameterState) => parameter.name.includes('*');

export function needsAttention({ pendingRestart, drifted }: ParameterState): boolean {
  return pendingRestart.length > 0 || drifted.length > 0;
}

export function isChanged(parameter: ParameterState): boolean {
  return parameter.desired !== undefined || needsAttention(parameter);
}

/** Records a value. One that equals the spec is no edit. */
export function withEdit(edits: Edits, { name, desired }: ParameterState, value: string | null): Edits {
  const others = Object.entries(edits).filter(([other]) => other !== name);
  return Object.fromEntries(value === (desired ?? null) ? others : [...others, [name, value]]);
}

/** Returns the rows to show: those that need attention, then the other changed ones. A match in the name goes first. */
export function listedParameters(parameters: ParameterState[], search: string): ParameterState[] {
  // Engines differ in whether they write max_connections or max-connections.
  const normalize = (text: string) => text.toLowerCase().replace(/[-_.]/g, ' ');
  const words = normalize(search).split(/\s+/).filter(Boolean);
  const matches = (text: string) => words.every((word) => normalize(text).includes(word));
  const rank = (one: ParameterState) =>
    (normalize(one.name) === words.join(' ') ? 0 : matches(one.name) ? 3 : 6) +
    (needsAttention(one) ? 0 : isChanged(one) ? 1 : 2);
  return parameters
    .filter((one) => !isPattern(one) && matches(`${one.name} ${one.definition?.description ?? ''}`))
    .toSorted((a, b) => rank(a) - rank(b));
}

/** Returns the values of a parameter that has few. Booleans are spelled like their default. */
export function choicesOf({ type, values, defaultValue }: EngineParameter): string[] | undefined {
  if (type === 'enumeration') return values;
  if (type !== 'boolean') return undefined;
  const spellings = [
    ['ON', 'OFF'],
    ['on', 'off'],
    ['true', 'false'],
    ['yes', 'no'],
  ];
  return spellings.find((pair) => pair.includes(defaultValue)) ?? spellings[0];
}

/** Finds a plain number that is out of bounds. Values with units are left to the dry run. */
export function isOutOfBounds({ minimum, maximum }: EngineParameter, value: string): boolean {
  if (!/^\s*-?\d+(\.\d+)?\s*$/.test(value)) return false;
  return Number(value) < Number(minimum ?? -Infinity) || Number(value) > Number(maximum ?? Infinity);
}
