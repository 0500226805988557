import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useTickets } from '../../shared/queries';
import { Section } from '../../shared/Section';
import { TicketTable } from '../../tickets/TicketTable';
import { useDatabase } from '../context';

export function OpenTickets() {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const tickets = useTickets({ ...path, view: 'open', limit: 5 }).data?.items ?? [];
  const all = `/tickets?${new URLSearchParams({ view: 'all', ...path })}`;
  return (
    tickets.length > 0 && (
      <Section title={t('summary.openTickets')} actions={<Link to={all}>{t('summary.allTickets')}</Link>}>
        <TicketTable rows={tickets} />
      </Section>
    )
  );
}
