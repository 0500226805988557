import { lazy, Suspense, type ComponentType } from 'react';
import { createBrowserRouter } from 'react-router';
import { Loading } from './shared/QueryState';
import { CrashPage, NotFoundPage } from './shell/ErrorPages';
import { Shell } from './shell/Shell';

/** Each page is a chunk of its own, which keeps the first load small. */
function page(path: string, load: () => Promise<{ default: ComponentType }>) {
  const Page = lazy(load);
  const element = (
    <Suspense key={path} fallback={<Loading />}>
      <Page />
    </Suspense>
  );
  return { path, element, errorElement: <CrashPage /> };
}

export const router = createBrowserRouter([
  page('/login', () => import('./login/LoginPage')),
  {
    element: <Shell />,
    errorElement: <CrashPage />,
    children: [
      page('/', () => import('./overview/OverviewPage')),
      page('/databases', () => import('./databases/DatabasesPage')),
      page('/databases/new', () => import('./create/CreateDatabasePage')),
      page('/databases/:cluster/:project/:name/*', () => import('./database/DatabasePage')),
      page('/coverage', () => import('./coverage/CoveragePage')),
      page('/projects', () => import('./projects/ProjectsPage')),
      page('/projects/:cluster/:project', () => import('./projects/ProjectPage')),
      page('/tickets', () => import('./tickets/TicketsPage')),
      page('/tickets/new', () => import('./tickets/NewTicketPage')),
      page('/tickets/:number', () => import('./tickets/TicketPage')),
      page('/clusters', () => import('./clusters/ClustersPage')),
      page('/approvals/:tab?', () => import('./approvals/ApprovalsPage')),
      page('/plugins', () => import('./plugins/PluginsPage')),
      page('/nodes', () => import('./nodes/NodesPage')),
      page('/users/:tab?', () => import('./users/UsersPage')),
      page('/audit', () => import('./audit/AuditPage')),
      page('/account', () => import('./account/AccountPage')),
      { path: '*', element: <NotFoundPage /> },
    ],
  },
]);
