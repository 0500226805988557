import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Permission } from '../api';
import { UnreachableClusters } from '../databases/UnreachableClusters';
import { useFindUnreachable } from '../shared/clusters';
import { PageHeader } from '../shared/PageHeader';
import { usePermissions } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { ForbiddenPage } from './ErrorPages';

interface Props {
  title: string;
  permission: Permission;
  cluster?: string;
  /** Stays on the page when the cluster can't be shown, so that the user can choose another one. */
  selector?: ReactNode;
  children: ReactNode;
}

/** Shows a page only to users with a permission in the whole cluster. The API enforces it; this explains it. */
export function Guard({ title, permission, cluster, selector, children }: Props) {
  const { t } = useTranslation();
  const query = usePermissions(cluster);
  const unreachable = useFindUnreachable()(cluster);
  if (query.data?.permissions.includes(permission) && !unreachable) return children;
  if (query.data && !unreachable) {
    return <ForbiddenPage title={title} needs={t(`needs.${permission}`)} actions={selector} />;
  }
  return (
    <>
      <PageHeader title={title} actions={selector} />
      {unreachable ? (
        <UnreachableClusters clusters={[unreachable]} />
      ) : (
        <QueryState query={query}>{() => null}</QueryState>
      )}
    </>
  );
}
