import { useTranslation } from 'react-i18next';
import { Link, useSearchParams } from 'react-router';
import type { Workflow } from '../api';
import { Alert } from '../shared/Alert';
import { PageHeader } from '../shared/PageHeader';
import { newTicketPath } from '../shared/paths';
import { useWorkflows } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { TicketForm } from './TicketForm';
import './tickets.css';
import { useWorkflowText } from './workflowText';

function WorkflowChoice({ workflows }: { workflows: Workflow[] }) {
  const { t } = useTranslation('tickets');
  const { titleOf, descriptionOf } = useWorkflowText();
  return (
    <ul className="upm-workflows" aria-label={t('request.workflow')}>
      {workflows.map((workflow) => (
        <li key={workflow.name} className="upm-card">
          <Link to={newTicketPath(workflow.name)}>{titleOf(workflow)}</Link>
          <p className="upm-subtle">{descriptionOf(workflow)}</p>
        </li>
      ))}
    </ul>
  );
}

export default function NewTicketPage() {
  // The form's texts load with the page, so that it doesn't blink when a workflow is chosen.
  const { t } = useTranslation(['tickets', 'database']);
  const { titleOf, descriptionOf } = useWorkflowText();
  const query = useWorkflows();
  const name = useSearchParams()[0].get('workflow');
  const workflows = query.data?.items.filter(({ requestable }) => requestable) ?? [];
  const workflow = workflows.find((one) => one.name === name);
  const tickets = { label: t('nav.tickets'), to: '/tickets' };
  return (
    <>
      <PageHeader
        title={workflow ? titleOf(workflow) : t('new.title')}
        description={workflow ? descriptionOf(workflow) : t('new.description')}
        parents={workflow ? [tickets, { label: t('new.title'), to: '/tickets/new' }] : [tickets]}
      />
      <QueryState query={query}>
        {() =>
          workflow ? (
            <TicketForm key={workflow.name} workflow={workflow} />
          ) : (
            <>
              {name && <Alert variant="warning" isInline component="p" title={t('new.unknown', { name })} />}
              <WorkflowChoice workflows={workflows} />
            </>
          )
        }
      </QueryState>
    </>
  );
}
