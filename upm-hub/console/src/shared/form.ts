import { useState } from 'react';

/** Holds the values of a form. `<TextField {...bind('name')} label="…" />` connects a field to one of them. */
export function useForm<T extends object>(initial: T) {
  const [values, setValues] = useState(initial);
  const update = (changes: Partial<T>) => setValues((current) => ({ ...current, ...changes }));
  const bind = <K extends keyof T & string>(name: K) => ({
    name,
    value: values[name],
    onChange: (value: T[K]) => setValues((current) => ({ ...current, [name]: value })),
  });
  return { values, update, bind };
}

/** Returns the trimmed text, or undefined if it is blank, so that the API applies its default. */
export const optional = (text: string) => text.trim() || undefined;
