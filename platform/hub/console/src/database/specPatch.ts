import { asValues, type Values } from '../forms/schema';

const isObject = (value: unknown): value is Values => asValues(value) === value;

/** Returns the JSON merge patch (RFC 7386) that turns one object into the other. */
export function mergePatch(before: Values, after: Values): Values {
  const removed = Object.keys(before)
    .filter((key) => !Object.hasOwn(after, key))
    .map((key) => [key, null] as const);
  const changed = Object.entries(after).flatMap(([key, value]): [string, unknown][] => {
    const old = before[key];
    if (isObject(old) && isObject(value)) {
      const patch = mergePatch(old, value);
      return Object.keys(patch).length > 0 ? [[key, patch]] : [];
    }
    return JSON.stringify(old) === JSON.stringify(value) ? [] : [[key, value]];
  });
  return Object.fromEntries([...changed, ...removed]);
}

/** Returns the object that a text describes, or the parser's message. */
export function parseSpec(text: string): { spec: Values } | { error: string } {
  try {
    const spec: unknown = JSON.parse(text);
    return isObject(spec) ? { spec } : { error: text.trim().slice(0, 40) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}
