import { Button, Form, Spinner, Title } from '@patternfly/react-core';
import ExclamationCircleIcon from '@patternfly/react-icons/dist/esm/icons/exclamation-circle-icon';
import FileCodeIcon from '@patternfly/react-icons/dist/esm/icons/file-code-icon';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate, useSearchParams } from 'react-router';
import { createUnitSet, type Engine, type FieldError } from '../api';
import { UnreachableClusters } from '../databases/UnreachableClusters';
import { useAccess } from '../shared/access';
import { ActionButton } from '../shared/ActionButton';
import { NO_JUSTIFICATION, requestLabel } from '../shared/approval';
import { ApprovalFields } from '../shared/ApprovalFields';
import { useApplyChange } from '../shared/change';
import { ChangePreview } from '../shared/ChangePreview';
import { useClusterChoice } from '../shared/ClusterChoice';
import { useFindUnreachable } from '../shared/clusters';
import { FieldErrors, TextField } from '../shared/Field';
import { useForm } from '../shared/form';
import { LinkButton } from '../shared/LinkButton';
import { findObstacle } from '../shared/obstacle';
import { PageHeader } from '../shared/PageHeader';
import { databasePath } from '../shared/paths';
import { fieldMessages } from '../shared/problem';
import { useBackupStores, useEngines } from '../shared/queries';
import { Empty, Loading, ProblemAlert, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { ForbiddenPage } from '../shell/ErrorPages';
import { BasicsStep } from './BasicsStep';
import './create.css';
import { EMPTY_DRAFT, findStore, firstIncompleteStep, STEPS, toRequest, type Step } from './draft';
import { useDryRun } from './dryRun';
import { BackupStep, OptionsStep, PlacementStep, ReviewStep, SizeStep } from './steps';

const ORDER = Object.keys(STEPS) as Step[];

function StepList({
  current,
  lastOpen,
  errors,
  onSelect,
}: {
  current: Step;
  /** The index of the last step that can be opened. */
  lastOpen: number;
  errors: FieldError[];
  onSelect: (step: Step) => void;
}) {
  const { t } = useTranslation();
  return (
    <ol className="upm-card upm-steps" aria-label={t('create.stepList')}>
      {ORDER.map((step, index) => (
        <li key={step}>
          <button
            type="button"
            aria-current={step === current ? 'step' : undefined}
            disabled={index > Math.max(lastOpen, ORDER.indexOf(current))}
            onClick={() => onSelect(step)}
          >
            <span className="upm-step-number" aria-hidden>
              {index + 1}
            </span>
            {t(`create.steps.${step}`)}
            {fieldMessages(errors, ...STEPS[step]).length > 0 && (
              <ExclamationCircleIcon title={t('problem.title.invalid')} />
            )}
          </button>
        </li>
      ))}
    </ol>
  );
}

function Preview({
  dryRun: { query, isCurrent },
  missing,
}: {
  dryRun: ReturnType<typeof useDryRun>;
  /** Why there is no request yet. */
  missing?: string;
}) {
  const { t } = useTranslation();
  const hasInput = !missing;
  const busy = hasInput && !isCurrent;
  return (
    <Section
      title={t('create.preview')}
      description={t('create.previewHelp')}
      actions={busy && <Spinner size="md" aria-label={t('common.loading')} />}
    >
      {!hasInput && (
        <Empty title={t('create.previewEmpty')} icon={FileCodeIcon}>
          {missing}
        </Empty>
      )}
      {hasInput && <ProblemAlert error={query.error} />}
      {hasInput && query.error && query.error.status !== 422 && (
        <div>
          <Button variant="secondary" onClick={() => void query.refetch()}>
            {t('common.retry')}
          </Button>
        </div>
      )}
      {hasInput && !query.error && query.data && <ChangePreview change={query.data} expandYaml />}
    </Section>
  );
}

/** Holds the draft. The project and the backup store start as the obvious choice, where there is one. */
function useDraft(cluster: string, engines: Engine[], projects: string[]) {
  // The project in the URL may belong to the cluster that was selected before.
  const wanted = useSearchParams()[0].get('project');
  const form = useForm({ ...EMPTY_DRAFT, project: projects.find((name) => name === wanted) ?? '' });
  const project = form.values.project || (projects.length === 1 ? projects[0]! : '');
  const stores = useBackupStores(cluster, project);
  const engine = engines.find(({ type }) => type === form.values.engine);
  const values = { ...form.values, project, store: findStore(stores.data?.items ?? [], engine, form.values) };
  const bind: typeof form.bind = (name) => ({ ...form.bind(name), value: values[name] });
  return { form: { ...form, values, bind }, engine, isLoading: stores.isLoading };
}

function Wizard({ cluster, engines, projects }: { cluster: string; engines: Engine[]; projects: string[] }) {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const { form, engine, isLoading } = useDraft(cluster, engines, projects);
  const [step, setStep] = useState<Step>('basics');
  const [typed, setTyped] = useState('');
  const justificationForm = useForm(NO_JUSTIFICATION);
  const justification = justificationForm.values;
  const heading = useRef<HTMLDivElement>(null);
  useEffect(() => heading.current?.focus({ preventScroll: true }), [step]);

  const path = { cluster, project: form.values.project };
  const request = toRequest(form.values, engine);
  const dryRun = useDryRun(path, request);
  const planned = dryRun.isCurrent && !isLoading && !dryRun.query.error ? dryRun.query.data : undefined;
  const apply = useApplyChange((options) => createUnitSet({ path, body: request!, ...options }), {
    onDone: ({ created }) =>
      void navigate(databasePath({ ...path, name: created?.kind === 'UnitSet' ? created.name : request!.name })),
  });

  const errors = (request && (apply.error ?? dryRun.query.error)?.errors) ?? [];
  const obstacle = planned
    ? findObstacle(planned, typed, justification)
    : dryRun.query.error
      ? 'create.fixFirst'
      : 'create.checking';
  const cannotCreate = obstacle && t(obstacle, { text: planned?.confirmation, tool: planned?.managedBy });
  const index = ORDER.indexOf(step);
  const incomplete = firstIncompleteStep(form.values, engine);
  const lastOpen = ORDER.indexOf(incomplete ?? 'review');
  const missing = incomplete && t('create.completeStep', { step: t(`create.steps.${incomplete}`) });
  const disabledReason = index >= lastOpen && (missing ?? cannotCreate);
  const goTo = (target: Step) => {
    apply.reset();
    setStep(target);
    scrollTo(0, 0);
  };
  const submit = () => {
    if (disabledReason || apply.isPending) return;
    if (step !== 'review') goTo(ORDER[index + 1]!);
    else if (planned) apply.mutate({ planned, justification });
  };

  const props = engine && { cluster, form, engines, engine };
  return (
    <>
      <StepList current={step} lastOpen={lastOpen} errors={errors} onSelect={goTo} />
      <div className="upm-wizard">
        <Form
          className="upm-card"
          onSubmit={(event) => {
            event.preventDefault();
            submit();
          }}
        >
          <div ref={heading} tabIndex={-1} className="upm-dialog">
            <Title headingLevel="h2" size="lg">
              {t(`create.steps.${step}`)}
            </Title>
          </div>
          <ProblemAlert error={apply.error} />
          <FieldErrors value={errors}>
            {step === 'basics' && (
              <BasicsStep
                {...{ cluster, form, engines, engine, projects }}
                onLeftoversDeleted={() => void dryRun.query.refetch()}
              />
            )}
            {step === 'size' && props && <SizeStep {...props} />}
            {step === 'placement' && props && <PlacementStep {...props} />}
            {step === 'backup' && props && <BackupStep {...props} />}
            {step === 'options' && props && <OptionsStep {...props} />}
            {step === 'review' && props && request && <ReviewStep {...props} request={request} />}
            {step === 'review' && planned?.approval && (
              <ApprovalFields needs={planned.approval} form={justificationForm} />
            )}
          </FieldErrors>
          {step === 'review' && planned?.confirmation && (
            <TextField
              name="confirm"
              label={t('change.typeToConfirm', { text: planned.confirmation })}
              value={typed}
              onChange={setTyped}
            />
          )}
          <div className="upm-row upm-wizard-footer">
            <ActionButton type="submit" isLoading={apply.isPending || undefined} disabledReason={disabledReason}>
              {step === 'review'
                ? t(requestLabel(planned?.approval, justification) ?? 'create.title')
                : t('create.next')}
            </ActionButton>
            {index > 0 && (
              <Button variant="secondary" onClick={() => goTo(ORDER[index - 1]!)}>
                {t('common.back')}
              </Button>
            )}
            {request && index < ORDER.length - 2 && (
              <Button variant="link" onClick={() => goTo('review')}>
                {t('create.skipToReview')}
              </Button>
            )}
            <LinkButton variant="link" to="/databases">
              {t('common.cancel')}
            </LinkButton>
          </div>
        </Form>
        <Preview dryRun={dryRun} missing={missing} />
      </div>
    </>
  );
}

function WizardWithEngines({ cluster, projects }: { cluster: string; projects: string[] }) {
  const { t } = useTranslation();
  const noEngines = (
    <Section>
      <Empty title={t('create.noEngines')}>{t('create.noEnginesHelp')}</Empty>
    </Section>
  );
  return (
    <QueryState query={useEngines(cluster)} empty={noEngines}>
      {({ items }) => <Wizard key={cluster} cluster={cluster} engines={items} projects={projects} />}
    </QueryState>
  );
}

export default function CreateDatabasePage() {
  const { t } = useTranslation();
  const { query, cluster, selector } = useClusterChoice();
  const { isPending, can, projectsWith } = useAccess(cluster || undefined);
  const owned = projectsWith('own');
  const unreachable = useFindUnreachable()(cluster);
  if (isPending && !unreachable) return <Loading />;
  if (query.data && !unreachable && !can('own') && owned.length === 0)
    return <ForbiddenPage title={t('create.title')} needs={t('needs.own')} actions={selector} />;
  return (
    <>
      <PageHeader
        title={t('create.title')}
        parents={[{ label: t('nav.databases'), to: '/databases' }]}
        actions={selector}
      />
      {unreachable && <UnreachableClusters clusters={[unreachable]} />}
      <QueryState query={query}>
        {() => (
          <WizardWithEngines
            cluster={cluster}
            projects={owned.filter((project) => project.cluster === cluster).map(({ name }) => name)}
          />
        )}
      </QueryState>
    </>
  );
}
