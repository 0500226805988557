import { Button, Label, TextInput } from '@patternfly/react-core';
import { useState } from 'react';
import type { Accident, BackupList } from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { Alert } from '../../shared/Alert';
import { DataTable } from '../../shared/DataTable';
import { optional, useForm } from '../../shared/form';
import { useFormat } from '../../shared/format';
import { ProblemAlert } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { Time } from '../../shared/Time';
import { useDenial } from '../context';
import {
  hasRecovered,
  keyOf,
  useAccidentText,
  useWholeAccidentText,
  type AccidentSearch,
  type WholeAccident,
} from './accidents';
import { RestorePointDialog } from './RestorePointDialog';
import { useRecoveries, useRecoveryTexts } from './useRecoveries';
import { WindowTimeline } from './WindowTimeline';
import { Message } from '../../shared/Message';

const FIRST_ROWS = 5;
const MORE_ROWS = 50;
const FIRST_STATEMENTS = 6;

const keyOfWhole = ({ statements }: WholeAccident) => keyOf(statements[0]);

interface Props {
  list: BackupList;
  search: AccidentSearch;
  onOpen: (dialog: { kind: 'recover' | 'restore'; accident?: WholeAccident }) => void;
}

export function AccidentSection({ list, search, onOpen }: Props) {
  const { t } = useRecoveryTexts();
  const describe = useWholeAccidentText();
  const notOwner = useDenial('own');
  const notOperator = useDenial('operate');
  const [createsPoint, setCreatesPoint] = useState(false);
  const [selection, setSelection] = useState<string[]>([]);
  const [limit, setLimit] = useState(FIRST_ROWS);
  const { wholeAccidents: accidents, result } = search;
  const selected = accidents.filter((one) => selection.includes(keyOfWhole(one)));
  const rows = selected.length > 0 ? selected : accidents;
  const select = (marked: WholeAccident[]) =>
    marked.length === 1 && !notOwner
      ? onOpen({ kind: 'recover', accident: marked[0] })
      : setSelection(marked.map(keyOfWhole));
  const actions = (accident: WholeAccident) =>
    (['recover', 'restore'] as const).map((kind) => (
      <ActionButton
        key={kind}
        variant={kind === 'recover' ? 'secondary' : 'link'}
        size="sm"
        aria-label={`${t(`recovery.${kind}`)}: ${describe(accident)}`}
        disabledReason={notOwner}
        onClick={() => onOpen({ kind, accident })}
      >
        {t(`recovery.${kind}`)}
      </ActionButton>
    ));
  return (
    <Section
      title={t('recovery.title')}
      description={t('recovery.help')}
      actions={
        <>
          <ActionButton variant="secondary" disabledReason={notOperator} onClick={() => setCreatesPoint(true)}>
            {t('recovery.point.open')}
          </ActionButton>
          <ActionButton variant="secondary" disabledReason={notOwner} onClick={() => onOpen({ kind: 'recover' })}>
            {t('recovery.toTime')}
          </ActionButton>
        </>
      }
    >
      {list.restorableFrom && (
        <WindowTimeline list={list} start={list.restorableFrom} accidents={accidents} onSelect={select} />
      )}
      <SearchForm search={search} onSearch={() => setSelection([])} />
      <ProblemAlert error={search.error} />
      {result?.problem && (
        <Alert variant="warning" isInline component="p" title={t('recovery.searchFailed')}>
          <p className="upm-message">
            <Message text={result.problem} />
          </p>
        </Alert>
      )}
      {rows.length > 0 ? (
        <DataTable
          label={t('recovery.accidents')}
          rows={rows.slice(0, limit)}
          rowKey={keyOfWhole}
          columns={[
            {
              title: t('column.time'),
              cell: ({ statements: [{ time }] }) => (
                <>
                  <Time value={time} />
                  <div className="upm-subtle upm-small">
                    <Time value={time} absolute />
                  </div>
                </>
              ),
            },
            { title: t('recovery.statement'), cell: (one) => <Statements statements={one.statements} /> },
            {
              title: t('recovery.database'),
              cell: ({ statements: [first] }) =>
                first.kind !== 'RESTORE_POINT' && (first.database || t('recovery.unknownName')),
            },
            { title: t('recovery.transaction'), cell: ({ statements }) => statements[0].transaction },
            { title: t('common.actions'), kind: 'actions', cell: actions },
          ]}
        />
      ) : (
        result &&
        !search.searching &&
        !result.problem && <p>{result.searched ? t('recovery.none') : t('recovery.notSearched')}</p>
      )}
      {rows.length > limit && (
        <Button variant="link" onClick={() => setLimit(limit + MORE_ROWS)}>
          {t('showMore', { remaining: rows.length - limit })}
        </Button>
      )}
      {selected.length > 0 && (
        <Button variant="link" onClick={() => setSelection([])}>
          {t('recovery.showAll')}
        </Button>
      )}
      {result?.notes.map((note) => (
        <Alert key={note} variant="info" isInline isPlain component="p" title={note} />
      ))}
      {createsPoint && <RestorePointDialog onDone={search.repeat} onClose={() => setCreatesPoint(false)} />}
    </Section>
  );
}

function Statements({ statements }: { statements: Accident[] }) {
  const { t } = useRecoveryTexts();
  const describe = useAccidentText();
  const format = useFormat();
  const recoveries = useRecoveries().data?.items ?? [];
  const [limit, setLimit] = useState(FIRST_STATEMENTS);
  return (
    <>
      {statements.slice(0, limit).map((one) => (
        <div key={keyOf(one)}>
          <code>{describe(one)}</code>{' '}
          {Boolean(one.rows) && (
            <span className="upm-subtle upm-small">
              {t(['UPDATE', 'DELETE'].includes(one.kind) ? 'recovery.changedRows' : 'recovery.estimatedRows', {
                rows: format.number(one.rows ?? 0),
              })}
            </span>
          )}{' '}
          {recoveries.some((recovery) => hasRecovered(recovery, one)) && (
            <Label isCompact color="green">
              {t('recovery.alreadyRecovered')}
            </Label>
          )}
        </div>
      ))}
      {statements.length > limit && (
        <Button variant="link" isInline onClick={() => setLimit(limit + MORE_ROWS)}>
          {t('showMore', { remaining: statements.length - limit })}
        </Button>
      )}
    </>
  );
}

/** The plugin applies the filter, because it lists only so many accidents. */
function SearchForm({ search, onSearch }: { search: AccidentSearch; onSearch: () => void }) {
  const { t, isDirect } = useRecoveryTexts();
  const { values, update } = useForm({ database: '', table: '' });
  const searched = search.result?.searched;
  return (
    <form
      className="upm-row upm-db-accident-filter"
      onSubmit={(event) => {
        event.preventDefault();
        onSearch();
        search.run({ database: optional(values.database), table: optional(values.table) });
      }}
    >
      {!search.denial &&
        (isDirect ? (['database'] as const) : (['database', 'table'] as const)).map((name) => (
          <TextInput
            key={name}
            aria-label={t(`recovery.filter.${name}`)}
            placeholder={t(`recovery.filter.${name}`)}
            value={values[name]}
            onChange={(_, text) => update({ [name]: text })}
          />
        ))}
      <ActionButton
        type="submit"
        variant="tertiary"
        isLoading={search.searching || undefined}
        spinnerAriaValueText={t('recovery.searching')}
        disabledReason={search.denial}
      >
        {t('recovery.search')}
      </ActionButton>
      <span role="status" className="upm-subtle upm-small">
        {search.searching && t('recovery.searching')}{' '}
        {searched && (
          <>
            {t('recovery.searched')} <Time value={searched} absolute />
          </>
        )}
      </span>
    </form>
  );
}
