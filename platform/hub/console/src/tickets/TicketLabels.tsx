import { Label, type LabelProps } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import type { RunState, TicketSummary } from '../api';

const STATE_COLORS: Record<RunState, LabelProps['color']> = {
  requested: 'grey',
  awaitingApproval: 'yellow',
  awaitingWindow: 'purple',
  running: 'blue',
  done: 'green',
  failed: 'red',
  rejected: 'orange',
  cancelled: 'grey',
  expired: 'grey',
};

/** A ticket's state, and what else calls for attention. */
export function TicketLabels({ ticket }: { ticket: TicketSummary }) {
  const { t } = useTranslation();
  return (
    <span className="upm-row upm-labels">
      <Label color={STATE_COLORS[ticket.state]}>{t(`ticket.state.${ticket.state}`)}</Label>
      {ticket.awaitsReview && <Label color="yellow">{t('ticket.awaitsReview')}</Label>}
      {ticket.emergency && (
        <Label color="red" variant="outline">
          {t('ticket.emergency')}
        </Label>
      )}
      {ticket.mayLoseData && (
        <Label color="red" variant="outline">
          {t('ticket.mayLoseData')}
        </Label>
      )}
    </span>
  );
}
