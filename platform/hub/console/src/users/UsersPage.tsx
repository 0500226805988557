import { useTranslation } from 'react-i18next';
import { Navigate, NavLink, useParams } from 'react-router';
import { useAccess } from '../shared/access';
import { PageHeader } from '../shared/PageHeader';
import { usePermissions } from '../shared/queries';
import { Loading, QueryState } from '../shared/QueryState';
import { ForbiddenPage, NotFoundPage } from '../shell/ErrorPages';
import { Accounts } from './Accounts';
import { Groups } from './Groups';
import { RoleBindings } from './RoleBindings';

function UsersTabs() {
  const { t } = useTranslation();
  const { tab = '' } = useParams();
  const { isPending, can, projectsWith } = useAccess();
  if (isPending) return <Loading />;
  const tabs = [
    { path: '', name: 'accounts', Content: Accounts, shown: can('manageUsers') },
    { path: 'groups', name: 'groups', Content: Groups, shown: can('manageUsers') },
    {
      path: 'roles',
      name: 'roles',
      Content: RoleBindings,
      shown: can('grantRoles') || projectsWith('grantRoles').length > 0,
    },
  ];
  const shown = tabs.filter((candidate) => candidate.shown);
  const current = tabs.find(({ path }) => path === tab);
  if (!current) return <NotFoundPage />;
  if (!shown[0]) return <ForbiddenPage title={t('nav.users')} needs={t('needs.grantRoles')} />;
  if (!current.shown) return <Navigate to={`/users/${shown[0].path}`} replace />;
  return (
    <>
      <PageHeader
        title={t('nav.users')}
        documentTitle={t(`users.tabs.${current.name}`)}
        description={t('users.description')}
      />
      {shown.length > 1 && (
        <nav className="upm-tabs" aria-label={t('nav.users')}>
          {shown.map(({ path, name }) => (
            <NavLink key={name} to={path ? `/users/${path}` : '/users'} end>
              {t(`users.tabs.${name}`)}
            </NavLink>
          ))}
        </nav>
      )}
      <current.Content />
    </>
  );
}

export default function UsersPage() {
  return <QueryState query={usePermissions()}>{() => <UsersTabs />}</QueryState>;
}
