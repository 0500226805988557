import { Alert, Button } from '@patternfly/react-core';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { cancelOperation, type OperationRecord } from '../../api';
import { labelOf } from '../../forms/schema';
import { ActionButton } from '../../shared/ActionButton';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { CodeBlock } from '../../shared/CommandLine';
import { DataTable } from '../../shared/DataTable';

import { Facts, Section } from '../../shared/Section';
import { Time } from '../../shared/Time';
import { useDatabase, useDenial } from '../context';
import { Duration, PhaseLabel } from '../controls';
import { CallProgress } from './CallProgress';
import { Message } from '../../shared/Message';

export const isActive = (run: OperationRecord) => run.phase === 'Pending' || run.phase === 'Running';

interface RunProps {
  run: OperationRecord;
  chosen: boolean;
  /** Keeps it on screen after it has ended. */
  onKeep: () => void;
  onClose: () => void;
}

/** One run of an action: its progress, and later its result. */
export function OperationRun({ run, chosen, onKeep, onClose }: RunProps) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const denial = useDenial('operate');
  const [cancelling, setCancelling] = useState(false);
  const frame = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (chosen) frame.current?.focus();
  }, [chosen]);
  const title = t('operations.runTitle', { action: labelOf(run.action), unit: run.unit });
  const cancelButton = (
    <ActionButton
      variant="secondary"
      size="sm"
      disabledReason={denial || (!run.cancellable && t('operations.notCancellable'))}
      onClick={() => setCancelling(true)}
    >
      {t('operations.cancel')}
    </ActionButton>
  );
  return (
    <div ref={frame} tabIndex={-1} className="upm-db-run">
      <Section
        title={title}
        description={
          <span className="upm-row">
            <span role="status">
              <PhaseLabel phase={run.phase} />
            </span>
            <span className="upm-break">{run.name}</span>
            <Time value={run.ended ?? run.created} />
          </span>
        }
        actions={
          isActive(run) ? (
            cancelButton
          ) : (
            <Button variant="link" size="sm" onClick={onClose}>
              {t('common.close')}
            </Button>
          )
        }
      >
        {isActive(run) ? (
          <CallProgress {...run} message={run.message || t(`phase.${run.phase}`)} />
        ) : (
          <Outcome run={run} />
        )}
        {run.waitingFor && (
          <Alert
            variant="info"
            isInline
            isPlain
            component="p"
            title={t('operations.waitingFor', { state: run.waitingFor.predicate })}
          >
            <p className="upm-message">
              <Message text={run.waitingFor.unblock ?? ''} />
            </p>
          </Alert>
        )}
        {Object.keys(run.values).length > 0 && (
          <Facts
            items={Object.entries(run.values).map(([name, value]) => [labelOf(name), <code key={name}>{value}</code>])}
          />
        )}
        {run.log.length > 0 && <CodeBlock text={run.log.join('\n')} label={t('operations.log')} />}
      </Section>
      {cancelling && (
        <ChangeDialog
          title={t('operations.cancelTitle', { name: run.name })}
          submitLabel={t('operations.cancel')}
          request={(options) => cancelOperation({ path: { ...path, id: run.name }, ...options })}
          onDone={onKeep}
          onClose={() => setCancelling(false)}
        />
      )}
    </div>
  );
}

function Outcome({ run }: { run: OperationRecord }) {
  const variant = run.phase === 'Failed' ? 'danger' : run.phase === 'Succeeded' ? 'success' : 'info';
  return run.message && <Alert variant={variant} isInline component="p" title={run.message} />;
}

export function OperationHistory({ runs, onChoose }: { runs: OperationRecord[]; onChoose: (name: string) => void }) {
  const { t } = useTranslation('database');

  return (
    <Section title={t('operations.history')} description={t('operations.historyHelp')}>
      {runs.length === 0 ? (
        <p className="upm-subtle">{t('operations.noHistory')}</p>
      ) : (
        <DataTable
          label={t('operations.history')}
          rows={runs}
          rowKey={(run) => run.name}
          columns={[
            {
              title: t('column.action'),
              cell: (run) => (
                <Button variant="link" isInline className="upm-nowrap" onClick={() => onChoose(run.name)}>
                  {labelOf(run.action)}
                </Button>
              ),
            },
            { title: t('column.unit'), cell: (run) => <span className="upm-nowrap">{run.unit}</span> },
            { title: t('column.status'), cell: (run) => <PhaseLabel {...run} /> },
            { title: t('column.started'), cell: (run) => <Time value={run.created} /> },
            {
              title: t('column.duration'),
              kind: 'number',
              cell: (run) => <Duration {...run} />,
            },
            {
              title: t('column.message'),
              cell: (run) => (
                <span className="upm-db-clamp">
                  <Message text={run.message} />
                </span>
              ),
            },
          ]}
        />
      )}
    </Section>
  );
}
