import { useTranslation } from 'react-i18next';
import { NavLink, useParams } from 'react-router';
import { SameCommand } from '../shared/CommandLine';
import { PageHeader } from '../shared/PageHeader';
import { upmCommand } from '../shared/shellWords';
import { NotFoundPage } from '../shell/ErrorPages';
import { Guard } from '../shell/Guard';
import './approvals.css';
import { Rules } from './Rules';
import { Webhooks } from './Webhooks';
import { Workflows } from './Workflows';

const TABS = [
  { path: '', name: 'rules', Content: Rules },
  { path: 'workflows', name: 'workflows', Content: Workflows },
  { path: 'webhooks', name: 'webhooks', Content: Webhooks },
];

export default function ApprovalsPage() {
  const { t } = useTranslation(['approvals', 'tickets']);
  const { tab = '' } = useParams();
  const current = TABS.find(({ path }) => path === tab);
  if (!current) return <NotFoundPage />;
  return (
    <Guard title={t('nav.approvals')} permission="manageApprovals">
      <PageHeader
        title={t('nav.approvals')}
        documentTitle={t(`${current.name}.title`)}
        description={t('description')}
      />
      <nav className="upm-tabs" aria-label={t('nav.approvals')}>
        {TABS.map(({ path, name }) => (
          <NavLink key={name} to={path ? `/approvals/${path}` : '/approvals'} end>
            {t(`${name}.title`)}
          </NavLink>
        ))}
      </nav>
      <current.Content />
      <SameCommand command={upmCommand('ticket', current.name)} />
    </Guard>
  );
}
