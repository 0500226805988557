import { Label } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import type { RunChange, RunPlan } from '../api';
import { ChangeDetails, ChangeRisks } from '../shared/ChangePreview';
import { CodeBlock } from '../shared/CommandLine';
import { Message } from '../shared/Message';

function PlannedStep({ change, isOnly }: { change: RunChange; isOnly: boolean }) {
  const { t } = useTranslation('tickets');
  const hasDetails = change.plan.length > 0 || Boolean(change.manifest);
  return (
    <li>
      <div className="upm-stack upm-tight">
        <p className="upm-message">
          <Message text={change.summary} />
        </p>
        <div className="upm-row upm-subtle upm-small">
          <span className="upm-break">
            {[change.cluster, change.project, change.object].filter(Boolean).join(' / ')}
          </span>
          <code>{change.action}</code>
          {change.replacesPods && (
            <Label isCompact color="orange">
              {t('plan.replacesPods')}
            </Label>
          )}
        </div>
        {!change.previewed && <p className="upm-subtle upm-small">{t('plan.notPreviewed')}</p>}
        <ChangeRisks change={change} />
        {hasDetails && (
          <details open={isOnly}>
            <summary>{t('audit.details')}</summary>
            <div className="upm-stack">
              {/* A step's own command would bypass the ticket, so it isn't offered. */}
              <ChangeDetails change={{ ...change, command: '' }} />
            </div>
          </details>
        )}
      </div>
    </li>
  );
}

/** Shows what a run will change, in order. Risks are never folded away. */
export function PlanView({ plan }: { plan: RunPlan }) {
  const { t } = useTranslation('tickets');
  return (
    <>
      <ol className="upm-planned-steps">
        {plan.changes.map((change) => (
          <PlannedStep key={change.step} change={change} isOnly={plan.changes.length === 1} />
        ))}
      </ol>
      <details>
        <summary>{t('plan.covered')}</summary>
        <div className="upm-stack upm-tight">
          <CodeBlock text={plan.text} label={t('plan.covered')} />
          <p className="upm-subtle upm-small upm-break">
            {t('plan.digest')} <code>{plan.digest}</code>
          </p>
        </div>
      </details>
    </>
  );
}
