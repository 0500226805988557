import { Label } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { deleteWorkflow, type Workflow } from '../api';
import { DataTable } from '../shared/DataTable';
import { useWorkflows } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { useUrlState } from '../shared/Toolbar';
import { useWorkflowText } from '../tickets/workflowText';
import { DeleteDialog, ListHeader, RowButton } from './controls';
import example from './example.yaml?raw';
import { copyOf, EditDialog, ViewDialog, type Draft } from './WorkflowDialogs';

export function Workflows() {
  const { t } = useTranslation('approvals');
  const { titleOf, descriptionOf } = useWorkflowText();
  const query = useWorkflows();
  const workflows = query.data?.items ?? [];
  const viewing = useUrlState().bind('workflow');
  const viewed = workflows.find(({ name }) => name === viewing.value);
  const [draft, setDraft] = useState<Draft>();
  const [deleting, setDeleting] = useState<Workflow>();
  const actions = (workflow: Workflow) => (
    <>
      {!workflow.builtIn && <RowButton label={t('common.edit')} onClick={() => setDraft(workflow)} />}
      {!workflow.builtIn && <RowButton label={t('common.delete')} isDanger onClick={() => setDeleting(workflow)} />}
      <RowButton label={t('workflows.copy')} onClick={() => setDraft({ source: copyOf(workflow) })} />
      <RowButton label={t('workflows.view')} onClick={() => viewing.onChange(workflow.name)} />
    </>
  );
  return (
    <Section>
      <ListHeader kind="workflows" onAdd={() => setDraft({ source: example })} />
      <QueryState query={query}>
        {({ items }) => (
          <DataTable
            label={t('workflows.title')}
            rows={items}
            rowKey={({ name }) => name}
            columns={[
              {
                title: t('tickets:request.workflow'),
                cell: (workflow) => (
                  <div className="upm-break upm-wide-cell">
                    <strong>{titleOf(workflow)}</strong>
                    <div className="upm-subtle upm-small">{descriptionOf(workflow)}</div>
                  </div>
                ),
              },
              { title: t('common.name'), cell: ({ name }) => <code className="upm-nowrap upm-small">{name}</code> },
              {
                title: t('users.source'),
                cell: ({ builtIn }) => (
                  <Label color={builtIn ? 'grey' : 'blue'}>
                    {builtIn ? t('workflows.builtIn') : t('workflows.custom')}
                  </Label>
                ),
              },
              { title: t('tickets:run.steps'), kind: 'number', cell: ({ steps }) => steps.length },
              { title: t('common.actions'), kind: 'actions', cell: actions },
            ]}
          />
        )}
      </QueryState>
      {viewed && <ViewDialog workflow={viewed} onClose={() => viewing.onChange('')} />}
      {draft && (
        <EditDialog draft={draft} taken={workflows.map(({ name }) => name)} onClose={() => setDraft(undefined)} />
      )}
      {deleting && (
        <DeleteDialog kind="workflows" item={deleting} remove={deleteWorkflow} onClose={() => setDeleting(undefined)} />
      )}
    </Section>
  );
}
