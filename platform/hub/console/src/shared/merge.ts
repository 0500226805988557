import { merge as mergeLines } from 'node-diff3';
import { differences, isObject } from './differences';
import { toList } from './form';

const isSame = (one: unknown, other: unknown) => differences(one, other).length === 0;

/** A label is known by its key, and a grant by its database. Any other item is known by its whole value. */
function keyOf(item: unknown, lists: unknown[][]) {
  const nameOf = (one: unknown) =>
    typeof one === 'object' && one ? Object.values(one).find((value) => typeof value === 'string') : one;
  const isUnique = lists.every((list) => new Set(list.map(nameOf)).size === list.length);
  return JSON.stringify(isUnique ? nameOf(item) : item);
}

function mergeItems(base: unknown[], mine: unknown[], theirs: unknown[]): unknown[] {
  const lists = [base, mine, theirs];
  const [old, own, other] = lists.map((list) => new Map(list.map((item) => [keyOf(item, lists), item])));
  return [...new Set([...own!.keys(), ...other!.keys()])]
    .map((key) => {
      const versions = [old!.get(key), own!.get(key), other!.get(key)] as const;
      // A pair is no list of items.
      return Array.isArray(versions[1]) && !isSame(versions[0], versions[1]) ? versions[1] : merge(...versions);
    })
    .filter((item) => item !== undefined);
}

/** Combines the user's changes of a value with a colleague's. Where both have changed the same part, the user's stays. */
function merge(base: unknown, mine: unknown, theirs: unknown): unknown {
  if (isSame(base, mine)) return theirs;
  if (isSame(base, theirs)) return mine;
  if (Array.isArray(mine) && Array.isArray(theirs ?? []))
    return mergeItems(Array.isArray(base) ? base : [], mine, (theirs ?? []) as unknown[]);
  if (isObject(mine) && isObject(theirs)) {
    const old = isObject(base) ? base : {};
    const names = Object.keys({ ...mine, ...theirs });
    return Object.fromEntries(names.map((name) => [name, merge(old[name], mine[name], theirs[name])]));
  }
  if (typeof base === 'string' && typeof mine === 'string' && typeof theirs === 'string' && base.includes('\n')) {
    const { conflict, result } = mergeLines(mine.split('\n'), base.split('\n'), theirs.split('\n'));
    return conflict ? mine : result.join('\n');
  }
  return mine;
}

/** Merges the values of a form. The fields in `lists` are texts of names that commas separate. */
export function mergeValues<T extends object>(base: T, mine: T, theirs: T, lists: (keyof T)[] = []): T {
  const names = (values: T, field: keyof T) => toList(String(values[field]));
  const merged = lists.map((field) => [
    field,
    mergeItems(names(base, field), names(mine, field), names(theirs, field)).join(', '),
  ]);
  return { ...(merge(base, mine, theirs) as T), ...(Object.fromEntries(merged) as Partial<T>) };
}
