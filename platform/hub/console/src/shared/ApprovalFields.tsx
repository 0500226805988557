import CheckCircleIcon from '@patternfly/react-icons/dist/esm/icons/check-circle-icon';
import OutlinedClockIcon from '@patternfly/react-icons/dist/esm/icons/outlined-clock-icon';
import { useTranslation } from 'react-i18next';
import type { ApprovalNeeds, ApprovalRequirement } from '../api';
import { Alert } from './Alert';
import { isEmergency, type Justification } from './approval';
import { CheckField, TextField } from './Field';
import type { Form } from './form';
import { Time } from './Time';
import { useWindowText } from './timeWindow';

/** The name under which the API reports what a protected project needs without any rule. */
const PROTECTED_PROJECT = 'protected-project';

/** Returns a function that says who must approve, such as "2 approvals from group dba". */
export function useApproversText() {
  const { t } = useTranslation();
  return ({ approvals: count, group }: Pick<ApprovalRequirement, 'approvals' | 'group'>) => {
    if (count === 0) return t('approval.noApprovers');
    return group ? t('approval.fromGroup', { count, group }) : t('approval.fromOwners', { count });
  };
}

function Requirement({ requirement }: { requirement: ApprovalRequirement }) {
  const { t } = useTranslation();
  const approversText = useApproversText();
  const windowText = useWindowText();
  const { rule, approvals, approvedBy, window } = requirement;
  const missing = approvals - approvedBy.length;
  return (
    <li data-state={missing > 0 ? 'pending' : 'done'}>
      {missing > 0 ? <OutlinedClockIcon /> : <CheckCircleIcon />}
      <div>
        <div>{approversText(requirement)}</div>
        {approvedBy.length > 0 && (
          <div>
            {t('approval.approvedBy', { users: approvedBy.join(t('common.comma')) })}{' '}
            {missing > 0 && t('approval.missing', { count: missing })}
          </div>
        )}
        {window && <div>{t('approval.window', { window: windowText(window) })}</div>}
        <div className="upm-subtle upm-small">
          {rule === PROTECTED_PROJECT ? t('approval.protectedProject') : t('approval.rule', { rule })}
        </div>
      </div>
    </li>
  );
}

/** Lists the approvals and maintenance windows that a change needs, and who has approved so far. */
export function Requirements({ needs: { requirements, nextWindow, warnings } }: { needs: ApprovalNeeds }) {
  const { t } = useTranslation();
  return (
    <div className="upm-stack upm-tight">
      <ul className="upm-checklist">
        {requirements.map((requirement, index) => (
          <Requirement key={index} requirement={requirement} />
        ))}
      </ul>
      {nextWindow && (
        <p>
          {t('approval.nextWindow')} <Time value={nextWindow} absolute />
        </p>
      )}
      {warnings.map((warning) => (
        <Alert key={warning} variant="warning" isInline isPlain component="p" title={warning} />
      ))}
    </div>
  );
}

/** Says what a change needs before it runs, and asks for the reason. */
export function ApprovalFields({
  needs,
  form: { values, bind },
}: {
  needs?: ApprovalNeeds;
  form: Form<Justification>;
}) {
  const { t } = useTranslation();
  const needsApprovers = needs?.requirements.some(({ approvals }) => approvals > 0);
  return (
    <>
      {needs && (
        <Alert
          variant="info"
          isInline
          component="p"
          title={needsApprovers ? t('approval.needed') : t('approval.windowNeeded')}
        >
          <Requirements needs={needs} />
        </Alert>
      )}
      <TextField
        {...bind('reason')}
        label={t('approval.reason')}
        help={t('approval.reasonHelp')}
        required={isEmergency(needs, values)}
        rows={2}
      />
      {needs?.emergencyAllowed && (
        <CheckField {...bind('emergency')} label={t('approval.emergency')} help={t('approval.emergencyHelp')} />
      )}
    </>
  );
}
