import { useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { checkUpgrade, getUpgradeCheck, type UpgradeCheck } from '../../api';
import type { Values } from '../../forms/schema';
import { Alert } from '../../shared/Alert';
import { CheckField } from '../../shared/Field';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { useDatabase } from '../context';
import { CallProgress } from './CallProgress';
import { Message } from '../../shared/Message';
import { useWrite } from '../../shared/write';

const POLL_MILLIS = 1000;

/** A runtime that works answers within a second. One that is older than the check never does. */
const ANSWER_MILLIS = 15_000;

/** Without a result, the runtime still checks the upgrade before it changes a unit. */
type NoResult = 'ownImage' | 'needsApproval' | 'unanswered' | 'replaced' | 'notStarted';

interface Started {
  /** As the hub has normalized it. */
  version?: string;
  noResult?: NoResult;
}

const hasEnded = (check?: UpgradeCheck) => check?.state === 'passed' || check?.state === 'failed';

/** Starts a check on request, and follows it until it ends. */
function useUpgradeCheck() {
  const { path } = useDatabase();
  const start = useWrite({
    send: async ({ version, image }: { version: string; image?: string }): Promise<Started> => {
      if (image) return { noResult: 'ownImage' };
      const body = { version };
      // A review must not create a ticket.
      const preview = await checkUpgrade({ path, body, query: { dryRun: true } });
      if (preview.data.approval) return { noResult: 'needsApproval' };
      await checkUpgrade({ path, body });
      const { data } = await getUpgradeCheck({ path });
      return { version: data.check?.version };
    },
  });
  const { data, dataUpdatedAt, error } = useApi(
    keys.telemetry(path, 'upgrade-check', useId(), start.submittedAt),
    (signal) => getUpgradeCheck({ path, signal }),
    {
      enabled: start.isSuccess && !start.data.noResult,
      gcTime: 0,
      refetchInterval: ({ state }) => !hasEnded(state.data?.check) && POLL_MILLIS,
    },
  );
  const check = data?.check;
  const problem = start.error ?? (data ? undefined : error);

  function findNoResult(): NoResult | undefined {
    if (problem) return 'notStarted';
    if (start.data?.noResult) return start.data.noResult;
    if (!start.data || !data) return undefined;
    if (!check || check.version !== start.data.version || check.image) return 'replaced';
    return check.state === 'pending' && dataUpdatedAt > start.submittedAt + ANSWER_MILLIS ? 'unanswered' : undefined;
  }

  const noResult = findNoResult();
  return { start: start.mutate, check: noResult ? undefined : check, noResult, problem };
}

/** Calls a function once, when the review opens. */
function OnOpen({ run }: { run: () => void }) {
  const first = useRef(run);
  useEffect(() => first.current(), []);
  return null;
}

/** The check in the review of an upgrade, and the consent to an irreversible one without a backup. */
export function useUpgradeReview(parameters: Values) {
  const { t } = useTranslation('database');
  const { start, check, noResult, problem } = useUpgradeCheck();
  const [consents, setConsents] = useState(false);
  // The reviewed request is sent later, and has to see a consent that was given in between.
  const latestConsent = useRef(false);
  const consent = (value: boolean) => {
    latestConsent.current = value;
    setConsents(value);
  };
  const text = (name: string) => {
    const value = parameters[name];
    return typeof value === 'string' && value.trim() ? value : undefined;
  };
  const version = check?.version ?? text('version') ?? '';
  const skipsBackup = parameters.withoutBackup === true;
  const asksConsent = check?.state === 'passed' && check.needsConsent && !skipsBackup;

  function findObstacle() {
    if (noResult) return false;
    if (check?.state === 'failed') return t('upgradeCheck.fixFirst');
    if (!hasEnded(check)) return t('upgradeCheck.waitFirst');
    return asksConsent && !consents && t('upgradeCheck.consentFirst');
  }

  const message = check?.message && (
    <p className="upm-message">
      <Message text={check.message} />
    </p>
  );
  const content = (
    <div className="upm-stack upm-tight" role="status">
      <OnOpen
        run={() => {
          consent(false);
          start({ version: text('version') ?? '', image: text('image') });
        }}
      />
      {noResult && (
        <Alert variant="info" isInline component="p" title={t(`upgradeCheck.${noResult}`)}>
          {problem && (
            <p className="upm-message">
              <Message text={problem.message} />
            </p>
          )}
        </Alert>
      )}
      {!noResult && !hasEnded(check) && (
        <Alert variant="info" isInline component="p" title={t('upgradeCheck.checking', { version })}>
          <CallProgress action="check-upgrade" message={check?.message || t('upgradeCheck.scope')} />
        </Alert>
      )}
      {check?.state === 'failed' && (
        <Alert variant="danger" isInline component="p" title={t('upgradeCheck.failed', { version })}>
          {message}
        </Alert>
      )}
      {check?.state === 'passed' && (
        <Alert variant="success" isInline component="p" title={t('upgradeCheck.passed', { version })}>
          {message || undefined}
        </Alert>
      )}
      {check?.state === 'passed' && check.irreversible && (
        <Alert variant="warning" isInline component="p" title={t('upgradeCheck.irreversible')}>
          {t(`upgradeCheck.${skipsBackup ? 'skipsBackup' : check.needsConsent ? 'noBackups' : 'backupFirst'}`)}
        </Alert>
      )}
      {asksConsent && <CheckField label={t('upgradeCheck.consent')} value={consents} onChange={consent} />}
    </div>
  );
  return {
    content,
    obstacle: findObstacle(),
    /** A dry run starts a new review, to which the user has not consented yet. */
    withConsent: (values: Values, dryRun?: boolean): Values =>
      latestConsent.current && !dryRun ? { ...values, withoutBackup: true } : values,
  };
}
