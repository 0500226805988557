import { lazy, Suspense, useState, type ComponentType } from 'react';
import { useEngineTranslation } from './terms';
import { useTranslation } from 'react-i18next';
import { Navigate, NavLink, useNavigate, useParams } from 'react-router';
import { getUnitSet } from '../api';
import { keys, type UnitSetRef } from '../shared/keys';
import { PageHeader } from '../shared/PageHeader';
import { databasePath } from '../shared/paths';
import { useApi } from '../shared/queries';
import { Loading, QueryState } from '../shared/QueryState';
import { BlockedSessions } from './activity/BlockedSessions';
import { useClone } from './clones/useClone';
import { DatabaseContext, useDatabase, useOwnEngine, type CloneChange, type PageDialog } from './context';
import './database.css';
import { DatabaseHeader } from './DatabaseHeader';
import { RemedyAction } from '../shared/remedy';
import { RemedyButton } from './RemedyButton';

/** The keys are the last segment of a tab's URL. The summary has none. */
const TABS = new Map<string, ComponentType>([
  ['summary', lazy(() => import('./summary/SummaryTab'))],
  ['activity', lazy(() => import('./activity/ActivityTab'))],
  ['events', lazy(() => import('./events/EventsTab'))],
  ['logs', lazy(() => import('./logs/LogsTab'))],
  ['metrics', lazy(() => import('./metrics/MetricsTab'))],
  ['operations', lazy(() => import('./operations/OperationsTab'))],
  ['upgrade', lazy(() => import('./upgrade/UpgradeTab'))],
  ['backups', lazy(() => import('./backups/BackupsTab'))],
  ['clones', lazy(() => import('./clones/ClonesTab'))],
  ['parameters', lazy(() => import('./parameters/ParametersTab'))],
  ['access', lazy(() => import('./access/AccessTab'))],
]);

const PageDialogs = lazy(() => import('./PageDialogs'));
const OwnClone = lazy(() => import('./clones/OwnClone'));
const CloneDialog = lazy(async () => ({ default: (await import('./clones/dialogs')).CloneDialog }));

export default function DatabasePage() {
  const { cluster = '', project = '', name = '', '*': rest = '' } = useParams();
  const path = { cluster, project, name };
  const tab = rest.split('/')[0] || 'summary';
  if (!TABS.has(tab)) return <Navigate to={databasePath(path)} replace />;
  return <Database key={databasePath(path)} path={path} tab={tab} />;
}

function Database({ path, tab }: { path: UnitSetRef; tab: string }) {
  const { t } = useTranslation('database');
  const [dialog, setDialog] = useState<PageDialog>();
  const [cloneChange, openClone] = useState<CloneChange>();
  const navigate = useNavigate();
  const query = useApi(keys.unitSet(path), (signal) => getUnitSet({ path, signal }));
  const gone = query.error && [403, 404].includes(query.error.status);
  // The dialog would open again for a new database with this name.
  if (gone && dialog) setDialog(undefined);
  // A clone has no UnitSet before its first copy, for a moment of each refresh, and after it has expired.
  const hasNoSet = query.error?.status === 404;
  const clone = useClone(path, { enabled: hasNoSet || Boolean(query.data?.asClone) });
  const header = <PageHeader title={path.name} parents={[{ label: t('header.databases'), to: '/databases' }]} />;
  const cloneSection = clone && (
    <Suspense fallback={<Loading />}>
      <OwnClone path={path} clone={clone} onOpen={openClone} />
    </Suspense>
  );
  // The menu is there before the clone has been read.
  const dialogClone = clone ?? (gone ? undefined : query.data?.asClone);
  if (!dialogClone && cloneChange) openClone(undefined);
  const content =
    hasNoSet && clone ? (
      <>
        {header}
        {cloneSection}
      </>
    ) : (
      <>
        {(!query.data || gone) && header}
        <QueryState query={query}>
          {(detail) => (
            <DatabaseContext value={{ path, detail, open: setDialog, openClone }}>
              <RemedyAction value={RemedyButton}>
                <DatabaseHeader tab={tab} />
                <TabBar current={tab} />
                {tab === 'summary' && <BlockedSessions />}
                {tab === 'summary' && cloneSection}
                {[...TABS].map(
                  ([id, Tab]) =>
                    id === tab && (
                      <Suspense key={id} fallback={<Loading />}>
                        <Tab />
                      </Suspense>
                    ),
                )}
                <Suspense>{dialog && <PageDialogs dialog={dialog} onClose={() => setDialog(undefined)} />}</Suspense>
              </RemedyAction>
            </DatabaseContext>
          )}
        </QueryState>
      </>
    );
  return (
    <>
      {content}
      <Suspense>
        {dialogClone && cloneChange && (
          <CloneDialog
            path={path}
            clone={dialogClone}
            change={cloneChange}
            onDeleted={() => void navigate('/databases')}
            onClose={() => openClone(undefined)}
          />
        )}
      </Suspense>
    </>
  );
}

/** A plugin may have backups that no schedule of a set can take. */
const isBackup = ({ purpose }: { purpose: string }) => purpose === 'backup';

function TabBar({ current }: { current: string }) {
  const { t } = useEngineTranslation();
  const { path, detail } = useDatabase();
  const engine = useOwnEngine().data;
  const lacking: Record<string, boolean | undefined> = {
    activity: detail.capabilities?.includes('activity') === false,
    access: engine && !engine.databases && !engine.users,
    backups: engine && !detail.capabilities?.includes('backups') && !engine.actions.some(isBackup),
    clones: !detail.clonable || detail.staging,
    upgrade: Boolean(detail.copyOf) || !detail.capabilities?.some((id) => id === 'backups' || id === 'onlineUpgrade'),
  };
  const running = detail.status.calls.length;
  return (
    <nav aria-label={t('tab.label')} className="upm-tabs">
      {[...TABS.keys()]
        .filter((tab) => tab === current || !lacking[tab])
        .map((tab) => (
          <NavLink key={tab} to={tab === 'summary' ? databasePath(path) : databasePath(path, tab)} end>
            {t(tab === 'access' && engine && !engine.databases ? 'access.users' : `tab.${tab}`)}
            {tab === 'operations' && running > 0 && (
              <span className="upm-db-count" aria-hidden="true">
                {running}
              </span>
            )}
          </NavLink>
        ))}
    </nav>
  );
}
