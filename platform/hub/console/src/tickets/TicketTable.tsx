import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { TicketSummary } from '../api';
import { useHasManyClusters } from '../shared/clusters';
import { DataTable } from '../shared/DataTable';
import { ticketPath } from '../shared/paths';
import { Time } from '../shared/Time';
import { TicketLabels } from './TicketLabels';
import { Message } from '../shared/Message';

export function TicketTable({ rows }: { rows: TicketSummary[] }) {
  const { t } = useTranslation();
  const manyClusters = useHasManyClusters();
  const title = ({ number, title, state, message }: TicketSummary) => (
    <div className="upm-break upm-wide-cell">
      <Link to={ticketPath(number)}>
        #{number} <Message text={title} />
      </Link>
      {state !== 'done' && (
        <div className="upm-subtle upm-small">
          <Message text={message} />
        </div>
      )}
    </div>
  );
  const targets = (ticket: TicketSummary) =>
    ticket.targets.map(({ cluster, project, object }, index) => (
      <div key={index} className="upm-nowrap">
        {[(manyClusters || !project) && cluster, project, object !== project && object].filter(Boolean).join(' / ')}
      </div>
    ));
  return (
    <DataTable
      label={t('nav.tickets')}
      rows={rows}
      rowKey={({ number }) => number}
      columns={[
        { title: t('ticket.title'), cell: title },
        { title: t('common.status'), cell: (ticket) => <TicketLabels ticket={ticket} /> },
        { title: t('ticket.targets'), cell: targets },
        { title: t('ticket.requester'), cell: ({ requester }) => requester },
        { title: t('ticket.updated'), cell: ({ updated }) => <Time value={updated} /> },
      ]}
    />
  );
}
