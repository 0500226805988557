import { useState } from 'react';

/** Holds the values of a form. `<TextField {...bind('name')} label="…" />` connects a field to one of them. */
export function useForm<T extends object>(initial: T) {
  const [values, setValues] = useState(initial);
  const update = (changes: Partial<T> | ((current: T) => Partial<T>)) =>
    setValues((current) => ({ ...current, ...(typeof changes === 'function' ? changes(current) : changes) }));
  const bind = <K extends keyof T & string>(name: K) => ({
    name,
    value: values[name],
    onChange: (value: T[K]) => setValues((current) => ({ ...current, [name]: value })),
  });
  return { values, update, replace: (next: T) => setValues(next), bind };
}

/** Returns the trimmed text, or undefined if it is blank, so that the API applies its default. */
export const optional = (text: string) => text.trim() || undefined;

export type Form<T extends object> = ReturnType<typeof useForm<T>>;

export type Pair = [key: string, value: string];

/** Returns the rows that are not blank as a map, or undefined if there are none. */
export function toMap(pairs: Pair[]): Record<string, string> | undefined {
  const filled = pairs.map(([key, value]): Pair => [key.trim(), value.trim()]).filter(([key, value]) => key || value);
  return filled.length ? Object.fromEntries(filled) : undefined;
}

/** Splits names that are separated by commas or blanks. */
export const toList = (text: string) => [...new Set(text.split(/[\s,;，、]+/).filter(Boolean))];
