import { Button, Progress } from '@patternfly/react-core';
import { useEffect, useRef, useState } from 'react';
import { deleteRecovery, type Accident, type BackupList, type RecoveredData, type Recovery } from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { Alert } from '../../shared/Alert';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { DataTable } from '../../shared/DataTable';
import { useFormat } from '../../shared/format';
import { Section } from '../../shared/Section';
import { Time } from '../../shared/Time';
import { useTargetText } from './useTargetText';
import { useDatabase, useDenial } from '../context';
import { PhaseLabel } from '../controls';
import { useAccidentText } from './accidents';
import { InspectionPanel } from './InspectionPanel';
import { RecoveryNotes } from './RecoveryNotes';
import { hasEnded, useRecoveryTexts } from './useRecoveries';
import { Message } from '../../shared/Message';

const STEPS: Recovery['phase'][] = ['Checking', 'Archiving', 'Restoring', 'Exporting', 'Loading', 'CleaningUp'];

/** Shows the newest recovery and all running ones, and the others on request. */
export function RecoverySection({
  recoveries,
  list,
  accidents,
}: {
  recoveries: Recovery[];
  list: BackupList;
  accidents: Accident[];
}) {
  const { t } = useRecoveryTexts();
  const { path } = useDatabase();
  const [showsAll, setShowsAll] = useState(false);
  const [deleted, setDeleted] = useState<Recovery>();
  // One that ends while the user watches stays, so that its result can be read.
  const [older] = useState(() =>
    recoveries
      .slice(1)
      .filter(hasEnded)
      .map(({ name }) => name),
  );
  const shown = recoveries.filter(({ name }, index) => showsAll || index === 0 || !older.includes(name));
  return (
    <>
      {shown.length > 0 && (
        <Section title={t('recovery.recoveries')}>
          {shown.map((one) => (
            <RecoveryView
              key={one.name}
              recovery={one}
              list={list}
              accidents={accidents}
              onDelete={() => setDeleted(one)}
            />
          ))}
          {shown.length < recoveries.length && (
            <Button variant="link" onClick={() => setShowsAll(true)}>
              {t('showMore', { remaining: recoveries.length - shown.length })}
            </Button>
          )}
        </Section>
      )}
      {deleted && (
        <ChangeDialog
          title={t(deletionKey(deleted))}
          description={t(`${deletionKey(deleted)}Help`)}
          submitLabel={t(deletionKey(deleted))}
          request={(options) => deleteRecovery({ path: { ...path, id: deleted.name }, ...options })}
          onClose={() => setDeleted(undefined)}
        />
      )}
    </>
  );
}

const deletionKey = (recovery: Recovery) => (hasEnded(recovery) ? 'recovery.remove' : 'recovery.cancel');

function RecoveryView({
  recovery,
  list,
  accidents,
  onDelete,
}: {
  recovery: Recovery;
  list: BackupList;
  accidents: Accident[];
  onDelete: () => void;
}) {
  const { t } = useRecoveryTexts();
  const describe = useAccidentText();
  const describeTarget = useTargetText();
  const notOwner = useDenial('own');
  const { name, database, tables, schemas, until, created, phase, deleting, message, problem, warnings, recovered } =
    recovery;
  const names = [...schemas.map((schema) => t('recovery.schemaNamed', { name: schema })), ...tables];
  const [table] = names;
  const several =
    table && (names.length > 1 ? t('recovery.andMore', { statement: table, number: names.length - 1 }) : table);
  const title = !table
    ? t('recovery.ofDatabase', { database })
    : t(schemas.length > 0 ? 'recovery.ofObjects' : 'recovery.ofTable', { table: several, database });
  const candidates = accidents.filter(({ target }) => target === until);
  const accident = candidates.find(({ qualifiedTable }) => qualifiedTable === table) ?? candidates[0];
  const inspection = deleting ? undefined : recovery.inspection;
  // A move of an inspected server continues its restore.
  const shownPhase = phase === 'Replaying' || (phase === 'Inspecting' && !inspection) ? 'Restoring' : phase;
  const step = STEPS.indexOf(shownPhase) + 1;
  const running = !hasEnded(recovery);
  const element = useRef<HTMLElement>(null);
  // The button that starts it may be far below.
  useEffect(() => {
    if (running) element.current?.scrollIntoView({ block: 'nearest' });
  }, [running]);
  return (
    <article ref={element} aria-label={title} className="upm-stack upm-tight upm-db-recovery">
      <div className="upm-row upm-spread">
        <div className="upm-row">
          <strong className="upm-break">{title}</strong>
          <PhaseLabel phase={deleting ? 'Discarding' : step > 0 ? 'Running' : phase} />
          <span className="upm-subtle upm-small upm-break">
            {accident?.kind === 'RESTORE_POINT'
              ? describe(accident)
              : accident
                ? t('recovery.before', { statement: describe(accident) })
                : t('recovery.asOf', { until: describeTarget(until) })}{' '}
            · {name} · <Time value={created} />
          </span>
        </div>
        <ActionButton
          variant="link"
          size="sm"
          disabledReason={notOwner || (deleting && t('phase.Discarding'))}
          onClick={onDelete}
        >
          {t(deletionKey(recovery))}
        </ActionButton>
      </div>
      {step > 0 && (
        <Progress
          size="sm"
          measureLocation="none"
          value={(100 * (step - 0.5)) / STEPS.length}
          title={t('recovery.stepOf', { step, steps: STEPS.length, title: t(`recovery.step.${shownPhase}`) })}
        />
      )}
      {inspection && <InspectionPanel id={name} inspection={inspection} list={list} accidents={accidents} />}
      {running && !inspection && (
        <p role="status" className="upm-message upm-subtle">
          <Message text={message} />
        </p>
      )}
      {problem && (
        <Alert variant="danger" isInline component="p" title={t('recovery.failed')}>
          <p className="upm-message">
            <Message text={problem} />
          </p>
        </Alert>
      )}
      {recovered && <RecoveredTables data={recovered} />}
      {warnings.length > 0 && <RecoveryNotes notes={warnings} />}
    </article>
  );
}

function RecoveredTables({ data: { database, tableCount, rows, tables } }: { data: RecoveredData }) {
  const { t } = useRecoveryTexts();
  const format = useFormat();
  return (
    <>
      <p role="status" className="upm-break">
        {t('recovery.result', { database })}{' '}
        {tableCount !== 1 && t('recovery.totals', { tables: format.number(tableCount), rows: format.number(rows) })}
      </p>
      {tables.length > 0 && (
        <DataTable
          label={t('recovery.tables')}
          rows={tables}
          rowKey={({ name }) => name}
          columns={[
            { title: t('recovery.recoveredAs'), cell: ({ name }) => <code>{name}</code> },
            { title: t('recovery.rows'), kind: 'number', cell: (table) => format.number(table.rows) },
          ]}
        />
      )}
    </>
  );
}
