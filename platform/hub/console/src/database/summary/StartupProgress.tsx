import { ProgressStep, ProgressStepper } from '@patternfly/react-core';
import InProgressIcon from '@patternfly/react-icons/dist/esm/icons/in-progress-icon';
import { useTranslation } from 'react-i18next';
import { ConcernList } from '../../shared/ConcernList';
import { Section } from '../../shared/Section';
import { useDatabase } from '../context';
import { CallProgress } from '../operations/CallProgress';
import { isRestore, startupSteps } from './startup';
import { Message } from '../../shared/Message';

export function StartupProgress() {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const { calls, concerns } = detail.status;
  const steps = startupSteps(detail);
  const current = steps.find(({ done, total }) => done < total);
  const title = t(isRestore(detail) ? 'startup.restoring' : 'startup.starting', { name: path.name });
  return (
    <Section title={title} description={t('startup.help')}>
      <ProgressStepper isCenterAligned aria-label={title}>
        {steps.map((step) => {
          const state = step.done >= step.total ? 'success' : step === current ? 'info' : 'pending';
          return (
            <ProgressStep
              key={step.name}
              variant={state}
              isCurrent={step === current}
              icon={step === current ? <InProgressIcon /> : undefined}
              description={step.total > 1 ? `${step.done} / ${step.total}` : undefined}
              aria-label={`${t(`startup.step.${step.name}`)}: ${t(`startup.state.${state}`)}`}
            >
              {t(`startup.step.${step.name}`)}
            </ProgressStep>
          );
        })}
      </ProgressStepper>
      {calls.map((call) => (
        <CallProgress key={call.name} {...call} message={`${call.unit}: ${call.message || call.action}`} />
      ))}
      {calls.length === 0 && detail.row.message && (
        <p role="status" className="upm-message upm-subtle">
          <Message text={detail.row.message} />
        </p>
      )}
      {concerns.length > 0 && (
        <details>
          <summary>{t('summary.waiting')}</summary>
          <ConcernList concerns={concerns} />
        </details>
      )}
    </Section>
  );
}
