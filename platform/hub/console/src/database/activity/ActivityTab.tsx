import { Label } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { startOperation, type ActivityRow, type ActivityTable } from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { Alert } from '../../shared/Alert';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { DataTable } from '../../shared/DataTable';
import { NONE } from '../../shared/format';
import { Empty, QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { primaryFirst, useDatabase, useDenial } from '../context';
import { CompactSelect, Toggle } from '../controls';
import { ACTION_PREFIX } from '../operations/offers';
import { useUrlSetting } from '../useUrlSetting';
import { useActivity } from './useActivity';

const REFRESH_MILLIS = 5000;
const MAX_INDENT = 5;

interface Signal {
  action: string;
  row: ActivityRow;
}

export default function ActivityTab() {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const units = primaryFirst(detail).map(({ name }) => name);
  const [unit, setUnit] = useUrlSetting('unit', units[0]);
  const [live, setLive] = useState(true);
  const [signal, setSignal] = useState<Signal & { unit: string }>();
  const activity = useActivity(unit, live && REFRESH_MILLIS);
  const seesData = detail.permissions.includes('develop') || detail.permissions.includes('operate');
  if (units.length === 0) return <Empty title={t('unit.none')} />;
  return (
    <>
      <Section>
        <div className="upm-db-toolbar">
          <CompactSelect
            label={t('activity.unit')}
            value={unit}
            onChange={setUnit}
            options={units.map((value) => ({ value, label: value }))}
          />
          <Toggle label={t('activity.live')} value={live} onChange={setLive} />
          {!seesData && <span className="upm-subtle upm-small upm-db-end">{t('activity.hidden')}</span>}
        </div>
      </Section>
      <QueryState query={activity}>
        {({ tables, problem, unit: source }) => (
          <>
            {problem && <Alert variant="warning" isInline component="p" title={problem} />}
            {tables.map((table) => (
              <TableSection
                key={table.title}
                table={table}
                onSignal={(chosen) => setSignal({ ...chosen, unit: source })}
              />
            ))}
          </>
        )}
      </QueryState>
      {signal && (
        <ChangeDialog
          title={t(`activity.${signal.action}.title`, { id: signal.row.cells[0] })}
          description={
            <>
              <p>{t(`activity.${signal.action}.help`)}</p>
              <code className="upm-break">{signal.row.cells.filter(Boolean).join(' · ')}</code>
            </>
          }
          submitLabel={t(`activity.${signal.action}.button`)}
          danger
          request={(options) =>
            startOperation({
              path,
              body: {
                operation: ACTION_PREFIX + signal.action,
                parameters: { unit: signal.unit, parameters: { session: signal.row.session } },
              },
              ...options,
            })
          }
          onClose={() => setSignal(undefined)}
        />
      )}
    </>
  );
}

function TableSection({ table, onSignal }: { table: ActivityTable; onSignal: (signal: Signal) => void }) {
  const { t } = useTranslation('database');
  const denial = useDenial('operate');
  // Other plugins' headings keep their own words.
  const heading = (text: string) => t(`activity.heading.${text}`, { defaultValue: text });
  const cell = (row: ActivityRow, index: number) => {
    if (index === 0) return <TreeCell row={row} />;
    const text = row.cells[index] || NONE;
    return index === row.cells.length - 1 ? <code className="upm-break">{text}</code> : text;
  };
  const buttons = (row: ActivityRow) =>
    row.actions.map((action) => (
      <ActionButton
        key={action}
        variant="link"
        size="sm"
        aria-label={t(`activity.${action}.title`, { id: row.cells[0] })}
        disabledReason={denial}
        onClick={() => onSignal({ action, row })}
      >
        {t(`activity.${action}.button`)}
      </ActionButton>
    ));
  return (
    <Section title={heading(table.title)} description={table.note || (table.rows.length === 0 && t('activity.none'))}>
      {table.rows.length > 0 && (
        <DataTable
          label={heading(table.title)}
          rows={table.rows}
          rowKey={(row) => row.session || table.rows.indexOf(row)}
          columns={[
            ...table.columns.map((title, index) => ({
              title: heading(title),
              cell: (row: ActivityRow) => cell(row, index),
            })),
            table.rows.some(({ actions }) => actions.length > 0) && {
              title: t('common.actions'),
              kind: 'actions',
              cell: buttons,
            },
          ]}
        />
      )}
    </Section>
  );
}

function TreeCell({ row }: { row: ActivityRow }) {
  const { t } = useTranslation('database');
  return (
    <div className="upm-nowrap" style={{ paddingInlineStart: `${Math.min(row.depth, MAX_INDENT)}em` }}>
      {row.depth > 0 && <span aria-hidden="true">└ </span>}
      {row.cells[0] || NONE}{' '}
      {row.blockedBy.length > 0 && (
        <Label isCompact color="yellow">
          {t('activity.waitsFor', { ids: row.blockedBy.slice(0, 1).join() + (row.blockedBy.length > 1 ? ', …' : '') })}
        </Label>
      )}
      {row.blockedBy.length === 0 && row.blocks > 0 && (
        <Label isCompact color="red">
          {t('activity.blocks', { number: row.blocks })}
        </Label>
      )}
    </div>
  );
}
