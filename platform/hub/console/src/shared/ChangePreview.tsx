import { Label, type LabelProps } from '@patternfly/react-core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Change, ObjectPlan, RiskKind, UnitPlan } from '../api';
import { Alert } from './Alert';
import { CodeBlock, Diff, SameCommand } from './CommandLine';
import { DataTable } from './DataTable';
import { NONE } from './format';
import { RISK_KINDS } from './risks';
import { FieldChanges } from './FieldChanges';
import { Message } from './Message';

const VERB_COLORS = { CREATE: 'green', CHANGE: 'blue', DELETE: 'red', NOTHING: 'grey' } as const;

const FATE_COLORS: Record<UnitPlan['fate'], LabelProps['color']> = {
  MADE: 'green',
  REPLACED: 'orange',
  RESIZED: 'blue',
  KEPT: 'grey',
  HELD_BACK: 'yellow',
  REMOVED: 'red',
};

const inRolloutOrder = (units: UnitPlan[]) =>
  units.toSorted((a, b) => (a.turn || Number.MAX_SAFE_INTEGER) - (b.turn || Number.MAX_SAFE_INTEGER));

function ObjectPlanView({ plan }: { plan: ObjectPlan }) {
  const { t } = useTranslation();

  return (
    <div className="upm-plan upm-stack upm-tight">
      <div className="upm-row">
        <Label isCompact color={VERB_COLORS[plan.verb]}>
          {t(`change.verb.${plan.verb}`)}
        </Label>
        <strong className="upm-break">
          {plan.kind} {plan.namespace && `${plan.namespace}/`}
          {plan.name}
        </strong>
      </div>
      {plan.notes.map((note) => (
        <p key={note} className="upm-message">
          <Message text={note} />
        </p>
      ))}
      {plan.fields.length > 0 && plan.verb !== 'CREATE' && (
        <FieldChanges label={t('change.fields')} changes={plan.fields} />
      )}
      {plan.units.length > 0 && (
        <DataTable
          label={t('change.pods')}
          rows={inRolloutOrder(plan.units)}
          rowKey={(unit) => unit.name}
          columns={[
            plan.units.some((unit) => unit.turn > 0) && { title: t('change.turn'), cell: (unit) => unit.turn || NONE },
            { title: 'Pod', cell: (unit) => <span className="upm-nowrap">{unit.name}</span> },
            {
              title: t('change.effect'),
              cell: (unit) => (
                <Label isCompact color={FATE_COLORS[unit.fate]}>
                  {t(`change.fate.${unit.fate}`)}
                </Label>
              ),
            },
            plan.units.some((unit) => unit.why) && {
              title: t('change.why'),
              cell: (unit) => unit.why && <Message text={unit.why} />,
            },
          ]}
        />
      )}
      {plan.files.map((file, index) => (
        <details key={index} open={plan.verb !== 'CREATE'}>
          <summary>{t('change.file', { file: file.file, units: file.units.join(', ') })}</summary>
          <Diff lines={file.lines} label={file.file} />
        </details>
      ))}
    </div>
  );
}

/** A dry run, or a step of a ticket's plan. */
type PlannedChange = Omit<Change, 'state'>;

/** What the user must know before the change is made. */
export function ChangeRisks({ change }: { change: PlannedChange }) {
  const { t } = useTranslation();
  const problems = change.plan.flatMap((object) => object.problems);
  const messagesOf = (kind: RiskKind) =>
    (change.risks ?? []).filter((risk) => risk.kind === kind).map(({ message }) => message);
  const paragraphs = (texts: string[]) =>
    texts.map((text, index) => (
      <p key={index} className="upm-message">
        <Message text={text} />
      </p>
    ));
  return (
    <>
      {problems.length > 0 && (
        <Alert variant="danger" isInline component="p" title={t('change.refused')}>
          {paragraphs(problems)}
        </Alert>
      )}
      {change.mayLoseData && <Alert variant="danger" isInline component="p" title={t('change.mayLoseData')} />}
      {RISK_KINDS.filter((kind) => messagesOf(kind).length > 0 && !(kind === 'losesData' && change.mayLoseData)).map(
        (kind) => (
          <Alert key={kind} variant="warning" isInline component="p" title={t(`risk.${kind}`)}>
            {paragraphs(messagesOf(kind))}
          </Alert>
        ),
      )}
      {change.warnings.length > 0 && (
        <Alert variant="warning" isInline component="p" title={t('change.warnings')}>
          {paragraphs(change.warnings)}
        </Alert>
      )}
      {change.managedBy && (
        <Alert variant="info" isInline component="p" title={t('change.managed', { tool: change.managedBy })}>
          {t('change.commitInstead')}
        </Alert>
      )}
    </>
  );
}

interface Props {
  change: PlannedChange;
  /** Shows the YAML without a click. */
  expandYaml?: boolean;
}

/** The plan of each object, and how to do the same without the console. */
export function ChangeDetails({ change, expandYaml = false }: Props) {
  const { t } = useTranslation();
  return (
    <>
      {change.plan.map((plan, index) => (
        <ObjectPlanView key={index} plan={plan} />
      ))}
      {change.manifest && (
        <details open={expandYaml || Boolean(change.managedBy)}>
          <summary>YAML</summary>
          <CodeBlock text={change.manifest} label="YAML" />
        </details>
      )}
      {change.command && !change.managedBy && (
        <div className="upm-stack upm-tight">
          <SameCommand command={change.command} />
          {change.approval && <span className="upm-subtle upm-small">{t('approval.commandIsDirect')}</span>}
          {change.command.includes('manifest.yaml') && (
            <span className="upm-subtle upm-small">
              {t(change.manifest?.includes('(hidden)') ? 'change.saveWithSecrets' : 'change.saveManifest')}
            </span>
          )}
        </div>
      )}
    </>
  );
}

/** Shows what a dry run found: risks first, then the children, then the details. */
export function ChangePreview({ change, expandYaml, children }: Props & { children?: ReactNode }) {
  return (
    <div className="upm-stack">
      <p className="upm-message upm-lead">
        <Message text={change.summary} />
      </p>
      <ChangeRisks change={change} />
      {children}
      <ChangeDetails change={change} expandYaml={expandYaml} />
    </div>
  );
}
