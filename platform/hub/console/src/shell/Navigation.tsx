import CheckDoubleIcon from '@patternfly/react-icons/dist/esm/icons/check-double-icon';
import ClipboardCheckIcon from '@patternfly/react-icons/dist/esm/icons/clipboard-check-icon';
import ClipboardListIcon from '@patternfly/react-icons/dist/esm/icons/clipboard-list-icon';
import DatabaseIcon from '@patternfly/react-icons/dist/esm/icons/database-icon';
import FolderIcon from '@patternfly/react-icons/dist/esm/icons/folder-icon';
import NetworkWiredIcon from '@patternfly/react-icons/dist/esm/icons/network-wired-icon';
import PlugIcon from '@patternfly/react-icons/dist/esm/icons/plug-icon';
import ServerIcon from '@patternfly/react-icons/dist/esm/icons/server-icon';
import ShieldAltIcon from '@patternfly/react-icons/dist/esm/icons/shield-alt-icon';
import TachometerAltIcon from '@patternfly/react-icons/dist/esm/icons/tachometer-alt-icon';
import UsersIcon from '@patternfly/react-icons/dist/esm/icons/users-icon';
import { useTranslation } from 'react-i18next';
import { NavLink } from 'react-router';
import { useAccess, useCanInAnyCluster } from '../shared/access';
import { useHasManyClusters } from '../shared/clusters';
import { useAwaitingTickets } from '../shared/queries';

export function Navigation({ onNavigate }: { onNavigate: () => void }) {
  const { t } = useTranslation();
  const { can, projectsWith } = useAccess();
  const readsPlugins = useCanInAnyCluster('readPlugins');
  const readsNodes = useCanInAnyCluster('readNodes');
  const manyClusters = useHasManyClusters();
  const awaiting = useAwaitingTickets().data?.awaiting ?? 0;
  const groups = [
    {
      name: 'workloads',
      links: [
        { to: '/', name: 'overview', Icon: TachometerAltIcon, shown: true },
        { to: '/databases', name: 'databases', Icon: DatabaseIcon, shown: true },
        { to: '/coverage', name: 'coverage', Icon: ShieldAltIcon, shown: true },
        { to: '/projects', name: 'projects', Icon: FolderIcon, shown: true },
        { to: '/tickets', name: 'tickets', Icon: ClipboardCheckIcon, shown: true },
      ],
    },
    {
      name: 'administration',
      links: [
        { to: '/clusters', name: 'clusters', Icon: NetworkWiredIcon, shown: can('manageClusters') || manyClusters },
        { to: '/plugins', name: 'plugins', Icon: PlugIcon, shown: readsPlugins },
        { to: '/nodes', name: 'nodes', Icon: ServerIcon, shown: readsNodes },
        {
          to: '/users',
          name: 'users',
          Icon: UsersIcon,
          shown: can('manageUsers') || can('grantRoles') || projectsWith('grantRoles').length > 0,
        },
        { to: '/approvals', name: 'approvals', Icon: CheckDoubleIcon, shown: can('manageApprovals') },
        { to: '/audit', name: 'audit', Icon: ClipboardListIcon, shown: can('readAudit') },
      ].filter((link) => link.shown),
    },
  ].filter((group) => group.links.length > 0);
  return (
    <nav id="navigation" className="upm-navigation" aria-label={t('nav.label')}>
      {groups.map(({ name, links }) => (
        <div key={name}>
          <p id={`nav-${name}`}>{t(`nav.${name}`)}</p>
          <ul aria-labelledby={`nav-${name}`}>
            {links.map(({ to, name, Icon }) => (
              <li key={to}>
                <NavLink to={to} end={to === '/'} onClick={onNavigate}>
                  <Icon /> {t(`nav.${name}`)}
                  {name === 'tickets' && awaiting > 0 && (
                    <span className="upm-badge">
                      <span aria-hidden>{awaiting}</span>
                      <span className="pf-v6-screen-reader">{t('ticket.awaitingCount', { count: awaiting })}</span>
                    </span>
                  )}
                </NavLink>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </nav>
  );
}
