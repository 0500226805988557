import type { FieldChange } from '../api';

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const textOf = (value: unknown) => (value == null ? '' : typeof value === 'string' ? value : JSON.stringify(value));

const linesOnlyIn = (text: string, other: string) => {
  const others = new Set(other.split('\n'));
  return text
    .split('\n')
    .filter((line) => !others.has(line))
    .join('\n');
};

/** Returns the fields that differ between two values. Of a text with several lines, it has those that differ. */
export function differences(before: unknown, after: unknown, path = ''): FieldChange[] {
  if (isObject(before) || isObject(after)) {
    const [old, current] = [isObject(before) ? before : {}, isObject(after) ? after : {}];
    return Object.keys({ ...old, ...current }).flatMap((key) =>
      differences(old[key], current[key], path ? `${path}.${key}` : key),
    );
  }
  const [old, current] = [textOf(before), textOf(after)];
  return old === current ? [] : [{ path, before: linesOnlyIn(old, current), after: linesOnlyIn(current, old) }];
}
