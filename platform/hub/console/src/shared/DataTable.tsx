import ArrowsAltVIcon from '@patternfly/react-icons/dist/esm/icons/arrows-alt-v-icon';
import LongArrowAltDownIcon from '@patternfly/react-icons/dist/esm/icons/long-arrow-alt-down-icon';
import LongArrowAltUpIcon from '@patternfly/react-icons/dist/esm/icons/long-arrow-alt-up-icon';
import type { ReactNode } from 'react';

export interface Column<T> {
  title: string;
  cell: (row: T) => ReactNode;
  /** Makes the column sortable. */
  sortKey?: string;
  /** An actions column is right-aligned, and only screen readers get its title. */
  kind?: 'number' | 'actions';
}

interface Props<T> {
  label: string;
  /** Columns that are false are left out. */
  columns: (Column<T> | false)[];
  rows: readonly T[];
  rowKey: (row: T) => string | number;
  /** Rows that are shown in grey. */
  isMuted?: (row: T) => boolean;
  /** A sortKey, with the prefix - for descending order. */
  sort?: string;
  onSort?: (sort: string) => void;
}

const SORT_ICONS = {
  ascending: <LongArrowAltUpIcon />,
  descending: <LongArrowAltDownIcon />,
  none: <ArrowsAltVIcon />,
};

export function DataTable<T>({ label, columns, rows, rowKey, isMuted, sort, onSort }: Props<T>) {
  const shown = columns.filter((column) => column !== false);
  const classOf = ({ kind }: Column<T>) => kind && `upm-${kind}`;
  const header = (column: Column<T>) => {
    const { title, sortKey, kind } = column;
    const order = sort === sortKey ? 'ascending' : sort === `-${sortKey}` ? 'descending' : 'none';
    return (
      <th key={title} scope="col" className={classOf(column)} aria-sort={sortKey ? order : undefined}>
        {sortKey ? (
          <button type="button" onClick={() => onSort?.(order === 'ascending' ? `-${sortKey}` : sortKey)}>
            {title} {SORT_ICONS[order]}
          </button>
        ) : (
          <span className={kind === 'actions' ? 'pf-v6-screen-reader' : undefined}>{title}</span>
        )}
      </th>
    );
  };
  return (
    <div className="upm-table" tabIndex={0} role="group" aria-label={label}>
      <table aria-label={label}>
        <thead>
          <tr>{shown.map(header)}</tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={rowKey(row)} className={isMuted?.(row) ? 'upm-muted' : undefined}>
              {shown.map((column) => (
                <td key={column.title} className={classOf(column)}>
                  {column.cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
