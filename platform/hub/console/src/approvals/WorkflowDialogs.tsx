import { Button } from '@patternfly/react-core';
import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { saveWorkflow, type Workflow } from '../api';
import { Alert } from '../shared/Alert';
import { CodeBlock } from '../shared/CommandLine';
import { Dialog } from '../shared/Dialog';
import { TextField } from '../shared/Field';
import { FormDialog } from '../shared/FormDialog';
import { LinkButton } from '../shared/LinkButton';
import { newTicketPath } from '../shared/paths';
import { useApi } from '../shared/queries';
import { ProblemAlert } from '../shared/QueryState';
import { useSettled } from '../shared/useSettled';
import { useWorkflowText } from '../tickets/workflowText';
import { ApplyCommand, useNameProblem } from './controls';
import { useEditForm } from '../shared/edit';

/** The request's path needs the name. The hub parses the file, and refuses a name that differs. */
const NAME_LINE = /^["']?name["']?\s*:[ \t]*["']?([^\s"'#]+)["']?/m;

export const copyOf = ({ name, source }: Workflow) => source.replace(NAME_LINE, `name: ${name}-copy`);

export function ViewDialog({ workflow, onClose }: { workflow: Workflow; onClose: () => void }) {
  const { t } = useTranslation('approvals');
  const { titleOf, descriptionOf, stepTitleOf } = useWorkflowText();
  return (
    <Dialog
      title={titleOf(workflow)}
      description={descriptionOf(workflow)}
      size="large"
      onClose={onClose}
      footer={() => (
        <>
          <Button onClick={onClose}>{t('common.close')}</Button>
          {workflow.requestable && (
            <LinkButton variant="secondary" to={newTicketPath(workflow.name)}>
              {t('tickets:new.title')}
            </LinkButton>
          )}
        </>
      )}
    >
      <ol className="upm-workflow-steps" aria-label={t('tickets:run.steps')}>
        {workflow.steps.map((step) => (
          <li key={step.name}>
            {stepTitleOf(workflow.name, step)} <code className="upm-subtle upm-small">{step.kind}</code>
          </li>
        ))}
      </ol>
      <CodeBlock text={workflow.source} label="YAML" />
    </Dialog>
  );
}

export interface Draft {
  source: string;
  /** The name and the version of the workflow that is edited. A new one has none. */
  name?: string;
  etag?: string;
}

/** Edits a file, which the hub checks whenever the user pauses typing. */
export function EditDialog({ draft, taken, onClose }: { draft: Draft; taken: string[]; onClose: () => void }) {
  const { t } = useTranslation('approvals');
  const {
    values: { source },
    bind,
    edit,
  } = useEditForm(draft.etag ? { ...draft, etag: draft.etag } : undefined, (saved) => ({
    source: (saved ?? draft).source,
  }));
  // The hub's errors name a line, and a text area has no line numbers.
  const [line, setLine] = useState(1);
  const name = draft.name ?? NAME_LINE.exec(source)?.[1] ?? '';
  const { error: exists } = useNameProblem(name, draft.name ? [] : taken);
  const nameProblem = exists ?? (name ? undefined : t('workflows.nameMissing'));
  const { settled, isSettled } = useSettled({ path: { id: name }, body: { source } });
  const check = useApi(
    ['dry-run', settled],
    (signal) => saveWorkflow({ ...settled, query: { dryRun: true }, signal }),
    {
      enabled: settled.path.id !== '',
      placeholderData: keepPreviousData,
      gcTime: 0,
    },
  );
  const isChecking = !isSettled || check.isFetching;
  const isInvalid = !isChecking && check.error?.status === 422;
  return (
    <FormDialog
      title={draft.name ? t('workflows.edit', { name }) : t('workflows.add')}
      size="large"
      submitLabel={t('common.save')}
      incomplete={nameProblem ?? (isInvalid && t('workflows.invalid'))}
      edit={edit}
      request={(headers) => saveWorkflow({ path: { id: name }, body: { source }, headers })}
      doneMessage={t('saved', { name })}
      onClose={onClose}
    >
      <div
        className="upm-editor"
        onSelect={({ target }) => {
          if (target instanceof HTMLTextAreaElement)
            setLine(target.value.slice(0, target.selectionStart).split('\n').length);
        }}
      >
        <TextField
          name={[]}
          label="YAML"
          help={`${t('workflows.line', { line })} ${t('workflows.editHelp')}`}
          error={nameProblem}
          rows={20}
          value={source}
          onChange={bind('source').onChange}
        />
      </div>
      <div role="status">
        {!nameProblem && <ProblemAlert error={check.error} />}
        {!nameProblem && !check.error && (
          <Alert
            variant={isChecking ? 'info' : 'success'}
            isInline
            component="p"
            title={isChecking ? t('create.checking') : t('workflows.valid', { number: check.data?.steps.length })}
          />
        )}
      </div>
      <ApplyCommand kind="workflows" />
    </FormDialog>
  );
}
