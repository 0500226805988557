import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Permission } from '../api';
import { usePermissions } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { ForbiddenPage } from './ErrorPages';

interface Props {
  title: string;
  permission: Permission;
  cluster?: string;
  children: ReactNode;
}

/** Shows a page only to users with a permission in the whole cluster. The API enforces it; this explains it. */
export function Guard({ title, permission, cluster, children }: Props) {
  const { t } = useTranslation();
  return (
    <QueryState query={usePermissions(cluster)}>
      {({ permissions }) =>
        permissions.includes(permission) ? children : <ForbiddenPage title={title} needs={t(`needs.${permission}`)} />
      }
    </QueryState>
  );
}
