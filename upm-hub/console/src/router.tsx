import { lazy } from 'react';
import { createBrowserRouter } from 'react-router';

const DatabasePage = lazy(() => import('./database/DatabasePage'));

export const router = createBrowserRouter([
  { path: '/databases/:cluster/:project/:name/*', element: <DatabasePage /> },
]);
