import i18next from 'i18next';
import type { FieldChange } from '../api';

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The API has only a digest of these secrets, which changes when the secret is replaced. */
const SECRETS_BY_DIGEST = new Map([
  ['urlVersion', 'url'],
  ['keyVersion', 'secret'],
]);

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
  if (old === current) return [];
  const secret = SECRETS_BY_DIGEST.get(path);
  if (secret) {
    const hidden = i18next.t('conflict.hidden');
    return [{ path: secret, before: old && hidden, after: current && (old ? i18next.t('conflict.replaced') : hidden) }];
  }
  return [{ path, before: linesOnlyIn(old, current), after: linesOnlyIn(current, old) }];
}
