import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Ticket, TicketTarget } from '../api';
import { asText, type Schema } from '../forms/schema';
import { CodeBlock } from '../shared/CommandLine';
import { databasePath, projectPath } from '../shared/paths';
import { useProjects } from '../shared/queries';
import { Facts, Section } from '../shared/Section';
import { Time } from '../shared/Time';
import { useProjectDatabases, useWorkflow } from './queries';
import { useWorkflowText } from './workflowText';

/** Links only to what exists now. The run may still have to create it, or may have deleted it. */
function Target({ cluster, project, object }: TicketTarget) {
  const hasProject = useProjects().data?.items.some((one) => one.cluster === cluster && one.name === project);
  const hasDatabase = useProjectDatabases(cluster, project).data?.items.some(({ name }) => name === object);
  return (
    <li>
      {cluster}
      {project && <> / {hasProject ? <Link to={projectPath(cluster, project)}>{project}</Link> : project}</>}
      {object && (hasDatabase || object !== project) && (
        <> / {hasDatabase ? <Link to={databasePath({ cluster, project, name: object })}>{object}</Link> : object}</>
      )}
    </li>
  );
}

export function RequestSection({ ticket }: { ticket: Ticket }) {
  const { t } = useTranslation('tickets');
  const workflow = useWorkflow(ticket.workflow);
  const { titleOf, fieldOf } = useWorkflowText();
  const fields = (workflow?.schema as Schema | undefined)?.properties ?? {};
  const isWaiting = ticket.state.startsWith('awaiting');
  const valueText = (value: unknown) =>
    typeof value === 'boolean' ? t(value ? 'common.yes' : 'common.no') : asText(value);
  const parameters = Object.entries(ticket.run.parameters).map(([name, value]): [string, string] => [
    fieldOf(ticket.workflow, name, fields[name]).title ?? name,
    valueText(value),
  ]);
  return (
    <Section title={t('request.title')}>
      <Facts
        items={[
          [t('ticket.requester'), ticket.requester],
          [t('account.created'), <Time value={ticket.created} absolute />],
          [t('approval.reason'), ticket.reason && <span className="upm-message">{ticket.reason}</span>],
          [t('request.workflow'), workflow ? titleOf(workflow) : ticket.workflow],
          [
            t('ticket.targets'),
            <ul className="upm-targets" aria-label={t('ticket.targets')}>
              {ticket.targets.map((target, index) => (
                <Target key={index} {...target} />
              ))}
            </ul>,
          ],
          [t('request.notBefore'), ticket.notBefore && <Time value={ticket.notBefore} absolute />],
          [t('account.expires'), isWaiting && ticket.expires && <Time value={ticket.expires} absolute />],
        ]}
      />
      {parameters.length > 0 && (
        <details open={workflow?.requestable}>
          <summary>{t('create.parameters')}</summary>
          {workflow?.requestable ? (
            <Facts items={parameters} />
          ) : (
            <CodeBlock text={JSON.stringify(ticket.run.parameters, null, 2)} label={t('create.parameters')} />
          )}
        </details>
      )}
    </Section>
  );
}
