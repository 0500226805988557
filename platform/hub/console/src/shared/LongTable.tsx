import { Button } from '@patternfly/react-core';
import { useState, type ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { DataTable } from './DataTable';
import { SearchBox } from './Toolbar';

const PAGE_SIZE = 25;

type Props<T> = ComponentProps<typeof DataTable<T>> & {
  /** The text in which a search looks. */
  nameOf: (row: T) => string;
};

/** A table whose rows are all loaded. With many of them, it gets a search and pages. */
export function LongTable<T>({ rows, nameOf, ...table }: Props<T>) {
  const { t } = useTranslation();
  const [search, setSearch] = useState('');
  const [wantedPage, setPage] = useState(0);
  if (rows.length <= PAGE_SIZE) return <DataTable {...table} rows={rows} />;

  const matching = rows.filter((row) => nameOf(row).toLowerCase().includes(search.trim().toLowerCase()));
  const lastPage = Math.max(0, Math.ceil(matching.length / PAGE_SIZE) - 1);
  const page = Math.min(wantedPage, lastPage);
  const shown = matching.slice(page * PAGE_SIZE, (page + 1) * PAGE_SIZE);
  const turn = (label: string, target: number) => (
    <Button
      variant="secondary"
      size="sm"
      isAriaDisabled={target < 0 || target > lastPage}
      onClick={() => setPage(target)}
    >
      {label}
    </Button>
  );
  return (
    <div className="upm-stack upm-tight">
      <SearchBox
        label={t('common.searchIn', { list: table.label })}
        value={search}
        onChange={(text) => {
          setSearch(text);
          setPage(0);
        }}
      />
      {shown.length > 0 && <DataTable {...table} rows={shown} />}
      <div className="upm-row upm-spread">
        <span className="upm-subtle" role="status">
          {shown.length > 0 ? t('common.shown', { shown: shown.length, total: matching.length }) : t('common.noMatch')}
        </span>
        <div className="upm-row">
          {turn(t('common.previousPage'), page - 1)}
          {turn(t('common.nextPage'), page + 1)}
        </div>
      </div>
    </div>
  );
}
