import BanIcon from '@patternfly/react-icons/dist/esm/icons/ban-icon';
import CheckCircleIcon from '@patternfly/react-icons/dist/esm/icons/check-circle-icon';
import MinusIcon from '@patternfly/react-icons/dist/esm/icons/minus-icon';
import OutlinedCircleIcon from '@patternfly/react-icons/dist/esm/icons/outlined-circle-icon';
import SyncAltIcon from '@patternfly/react-icons/dist/esm/icons/sync-alt-icon';
import TimesCircleIcon from '@patternfly/react-icons/dist/esm/icons/times-circle-icon';
import { useTranslation } from 'react-i18next';
import type { Run, RunStep } from '../api';
import { useFormat } from '../shared/format';
import { Section } from '../shared/Section';
import { Time } from '../shared/Time';
import { useWorkflowText } from './workflowText';
import { Message } from '../shared/Message';

const ICONS = {
  pending: OutlinedCircleIcon,
  running: SyncAltIcon,
  done: CheckCircleIcon,
  skipped: MinusIcon,
  failed: TimesCircleIcon,
  cancelled: BanIcon,
} satisfies Record<RunStep['state'], unknown>;

function Step({ title, step: { state, message, started, ended, deadline } }: { title: string; step: RunStep }) {
  const { t } = useTranslation('tickets');
  const format = useFormat();
  const Icon = ICONS[state];
  const millis = Date.parse(ended ?? '') - Date.parse(started ?? '');
  return (
    <li data-state={state} aria-current={state === 'running' ? 'step' : undefined}>
      <Icon />
      <div>
        <div className="upm-step-title">
          <span>{title}</span>
          <span className="upm-subtle upm-small upm-nowrap">
            {t(`step.${state}`)}
            {millis >= 1000 && ` · ${format.duration(millis)}`}
          </span>
        </div>
        {message && (
          <p className={`upm-message upm-small ${state === 'done' ? 'upm-subtle' : ''}`}>
            <Message text={message} />
          </p>
        )}
        {state === 'running' && (
          <div className="upm-row upm-subtle upm-small">
            {started && (
              <span>
                {t('concern.since')} <Time value={started} />
              </span>
            )}
            {deadline && (
              <span>
                {t('concern.deadline')} <Time value={deadline} absolute />
              </span>
            )}
          </div>
        )}
      </div>
    </li>
  );
}

/** More skipped steps than these are a whole branch of the workflow, which would bury the others. */
const MAX_SKIPPED_STEPS = 5;

export function RunSteps({ run }: { run: Run }) {
  const { t } = useTranslation('tickets');
  const { stepTitleOf } = useWorkflowText();
  const taken = run.steps.filter(({ state }) => state !== 'skipped');
  const shown = run.steps.length - taken.length > MAX_SKIPPED_STEPS ? taken : run.steps;
  return (
    <Section title={t('run.steps')} description={run.attempt > 1 && t('run.attempt', { attempt: run.attempt })}>
      <ol className="upm-checklist" aria-label={t('run.steps')}>
        {shown.map((step) => (
          <Step key={step.name} title={stepTitleOf(run.workflow, step)} step={step} />
        ))}
      </ol>
    </Section>
  );
}
