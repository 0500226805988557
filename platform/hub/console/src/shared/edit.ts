import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FieldChange } from '../api';
import { differences } from './differences';
import { mergeValues } from './merge';
import { useForm } from './form';
import type { ApiError } from './problem';
import type { WriteHeaders } from './write';

/** The version of an object that doesn't exist. */
const ABSENT = 'none';

/** Ties the requests of a dialog to the version of its object that the user has seen. */
export interface Edit {
  /** Adds the version to a request. */
  send: <T>(request: (headers: WriteHeaders) => Promise<T>) => Promise<T>;
  /** After a conflict: what others have changed, or nothing if they have deleted the object. */
  conflict?: { changes: FieldChange[]; isDeleted: boolean };
  /** Set once the dialog can only be closed: what the user can do then. */
  ended?: string;
}

type Versioned = { etag: string } | undefined;

/**
 * Remembers an object as it is when the dialog opens. Without an object, the dialog can only create one. A conflict
 * moves it to the current version, so the user can save again after reading what has changed.
 */
export function useEdit<Item extends Versioned>(item: Item, onRebase?: (before: Item, after: Item) => void) {
  const [{ base, conflict }, setState] = useState<{ base: Item; conflict?: Edit['conflict'] }>({ base: item });

  function rebase({ etag, current }: ApiError) {
    if (!base || !etag) return;
    const fields = Object.entries(current ?? {}).map(([name, value]) => [name, value ?? undefined] as const);
    const next = { ...base, ...Object.fromEntries(fields), etag };
    setState({
      base: next,
      conflict: { changes: differences(base, { ...next, etag: base.etag }), isDeleted: !current },
    });
    onRebase?.(base, next);
  }

  const send: Edit['send'] = (request) =>
    request({ 'If-Match': `"${base?.etag ?? ABSENT}"` }).catch((error: ApiError) => {
      rebase(error);
      throw error;
    });
  return { base, conflict, send };
}

/**
 * Ties a deletion to the object that the user has seen. A conflict ends it: it has no input to keep, and a second
 * attempt would hit an object that the user hasn't seen.
 */
export function useDeletion(item: Versioned): Edit {
  const { t } = useTranslation();
  const edit = useEdit(item);
  return { ...edit, ended: edit.conflict && t('conflict.reopen') };
}

/** A form that edits an object. After a conflict, it has both the user's changes and the colleague's. */
export function useEditForm<Item extends Versioned, T extends object>(
  item: Item,
  toValues: (item: Item) => T,
  lists: string[] = [],
) {
  const form = useForm(toValues(item));
  const edit = useEdit(item, (before, after) =>
    form.update((typed) => mergeValues(toValues(before), typed, toValues(after), lists as (keyof T)[])),
  );
  return { ...form, edit };
}

/** Sends a request with the version of the dialog's object, if it has one. */
export const sendWith = <T>(
  edit: Edit | undefined,
  headers: WriteHeaders,
  request: (headers: WriteHeaders) => Promise<T>,
) => (edit ? edit.send((version) => request({ ...headers, ...version })) : request(headers));
