import { Button, Label } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import type { AuditEntry } from '../api';
import { Diff } from '../shared/CommandLine';
import { Dialog } from '../shared/Dialog';
import { Facts } from '../shared/Section';
import { Time } from '../shared/Time';
import { Message } from '../shared/Message';

export const OUTCOME_COLORS = {
  succeeded: 'green',
  deferred: 'blue',
  failed: 'red',
  denied: 'orange',
  started: 'grey',
} as const;

export function OutcomeLabel({ outcome }: Pick<AuditEntry, 'outcome'>) {
  const { t } = useTranslation();
  return <Label color={OUTCOME_COLORS[outcome]}>{t(`audit.outcomes.${outcome}`)}</Label>;
}

export function AuditEntryDialog({ entry, onClose }: { entry: AuditEntry; onClose: () => void }) {
  const { t } = useTranslation();
  return (
    <Dialog
      title={t('audit.entry', { sequence: entry.sequence })}
      onClose={onClose}
      footer={() => <Button onClick={onClose}>{t('common.close')}</Button>}
    >
      <p className="upm-message upm-lead">
        <Message text={entry.summary} />
      </p>
      <Facts
        items={[
          [t('audit.outcome'), <OutcomeLabel outcome={entry.outcome} />],
          [t('audit.message'), entry.message && <Message text={entry.message} />],
          [t('audit.time'), <Time value={entry.time} absolute />],
          [t('audit.outcomeTime'), entry.outcomeTime && <Time value={entry.outcomeTime} absolute />],
          [t('roles.kinds.user'), entry.user],
          [t('audit.via'), entry.via],
          [t('common.address'), entry.address],
          [t('audit.action'), entry.action],
          [t('common.cluster'), entry.cluster],
          [t('common.project'), entry.project],
          [t('audit.object'), entry.object],
          [t('audit.hash'), <code className="upm-small">{entry.hash}</code>],
        ]}
      />
      {entry.diff && (
        <div className="upm-stack upm-tight">
          <strong>{t('audit.diff')}</strong>
          <Diff lines={entry.diff.trimEnd().split('\n')} label={t('audit.diff')} />
        </div>
      )}
    </Dialog>
  );
}
