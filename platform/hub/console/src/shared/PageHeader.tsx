import { Breadcrumb, BreadcrumbItem, Title } from '@patternfly/react-core';
import { useEffect, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { Message } from './Message';

export function usePageTitle(title: string) {
  useEffect(() => {
    document.title = `${title} · UPM`;
  }, [title]);
}

interface Props {
  title: string;
  /** The title of the browser's tab, if it differs. */
  documentTitle?: string;
  /** The end of the breadcrumb, if it differs. */
  breadcrumb?: string;
  /** Shown beside the title. */
  status?: ReactNode;
  description?: ReactNode;
  actions?: ReactNode;
  parents?: { label: string; to: string }[];
}

/** The heading of a page. The shell pads a page, and puts a gap between its top-level elements. */
export function PageHeader({ title, documentTitle, breadcrumb, status, description, actions, parents }: Props) {
  const { t } = useTranslation();
  usePageTitle(documentTitle ?? title);
  return (
    <div className="upm-stack upm-tight">
      {parents && (
        <Breadcrumb aria-label={t('common.breadcrumb')}>
          {parents.map(({ label, to }) => (
            <BreadcrumbItem
              key={to}
              render={({ className }) => (
                <Link to={to} className={className}>
                  {label}
                </Link>
              )}
            />
          ))}
          <BreadcrumbItem isActive>
            <Message text={breadcrumb ?? title} />
          </BreadcrumbItem>
        </Breadcrumb>
      )}
      <div className="upm-row upm-spread">
        <div>
          <div className="upm-row">
            <Title headingLevel="h1" size="2xl" className="upm-break">
              <Message text={title} />
            </Title>
            {status}
          </div>
          {description && <div className="upm-subtle">{description}</div>}
        </div>
        {actions && <div className="upm-row">{actions}</div>}
      </div>
    </div>
  );
}
