import { Button, FormSelect, FormSelectOption, TextInput } from '@patternfly/react-core';
import SearchIcon from '@patternfly/react-icons/dist/esm/icons/search-icon';
import { useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation, useSearchParams } from 'react-router';
import type { Option } from './Field';

/** Keeps a list's filters in the URL, so that it can be sent to a colleague. A change returns to the first page. */
export function useUrlState() {
  const [params, setParams] = useSearchParams();
  const get = (name: string) => params.get(name) ?? '';
  const set = (name: string, value: string) => {
    // The router's own copy lags behind when two changes follow each other quickly.
    const next = new URLSearchParams(location.search);
    next.delete('cursor');
    if (value) next.set(name, value);
    else next.delete(name);
    setParams(next, { replace: true });
  };
  return {
    get,
    bind: (name: string) => ({ value: get(name), onChange: (value: string) => set(name, value) }),
    clear: () => setParams({}),
  };
}

interface Props {
  label: string;
  value: string;
  onChange: (value: string) => void;
}

export function SearchBox({ label, value, onChange }: Props) {
  const [draft, setDraft] = useState<string>();
  if (draft === value) setDraft(undefined);
  const commit = useEffectEvent(onChange);
  useEffect(() => {
    if (draft === undefined) return;
    const timer = setTimeout(() => commit(draft), 200);
    return () => clearTimeout(timer);
  }, [draft]);
  return (
    <TextInput
      className="upm-search"
      type="search"
      customIcon={<SearchIcon />}
      aria-label={label}
      placeholder={label}
      value={draft ?? value}
      onChange={(_, text) => setDraft(text)}
    />
  );
}

/** @param all the label of the option that does not filter */
export function FilterSelect({ label, all, options, value, onChange }: Props & { all?: string; options: Option[] }) {
  const unlisted = value && !options.some((option) => option.value === value) ? [{ value, label: value }] : [];
  return (
    <FormSelect aria-label={label} value={value} onChange={(_, selected) => onChange(selected)}>
      {[...(all ? [{ value: '', label: all }] : []), ...options, ...unlisted].map((option) => (
        <FormSelectOption key={option.value} value={option.value} label={option.label} />
      ))}
    </FormSelect>
  );
}

export const toOptions = (values: string[]): Option[] => [...new Set(values)].map((value) => ({ value, label: value }));

/** Pages through a list whose cursor is in the URL. Cursors only lead forward, so the history keeps the way back. */
export function Pager({ nextCursor, summary }: { nextCursor?: string; summary?: string }) {
  const { t } = useTranslation();
  const [params, setParams] = useSearchParams();
  const trail = (useLocation().state as { trail?: string[] } | null)?.trail ?? [];
  const cursor = params.get('cursor') ?? '';
  const go = (target: string | undefined, newTrail: string[]) => {
    const next = new URLSearchParams(params);
    if (target) next.set('cursor', target);
    else next.delete('cursor');
    setParams(next, { state: { trail: newTrail } });
    scrollTo(0, 0);
  };
  if (!summary && !cursor && !nextCursor) return null;
  return (
    <div className="upm-row upm-spread">
      <span className="upm-subtle" role="status">
        {summary}
      </span>
      {(cursor || nextCursor) && (
        <div className="upm-row">
          <Button
            variant="secondary"
            size="sm"
            isAriaDisabled={!cursor}
            onClick={() => go(trail.at(-1), trail.slice(0, -1))}
          >
            {cursor && !trail.length ? t('common.firstPage') : t('common.previousPage')}
          </Button>
          <Button
            variant="secondary"
            size="sm"
            isAriaDisabled={!nextCursor}
            onClick={() => go(nextCursor, [...trail, cursor])}
          >
            {t('common.nextPage')}
          </Button>
        </div>
      )}
    </div>
  );
}
