import {
  AlertActionLink,
  Button,
  EmptyState,
  EmptyStateActions,
  EmptyStateBody,
  EmptyStateFooter,
  Spinner,
} from '@patternfly/react-core';
import CubesIcon from '@patternfly/react-icons/dist/esm/icons/cubes-icon';
import ExclamationCircleIcon from '@patternfly/react-icons/dist/esm/icons/exclamation-circle-icon';
import LockIcon from '@patternfly/react-icons/dist/esm/icons/lock-icon';
import SearchIcon from '@patternfly/react-icons/dist/esm/icons/search-icon';
import type { UseQueryResult } from '@tanstack/react-query';
import { createElement, use, useEffect, useState, type ComponentType, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Alert } from './Alert';
import type { ApiError } from './problem';
import { Message } from './Message';
import { RemedyAction } from './remedy';

const SLOW_AFTER_MS = 8000;

export function Loading() {
  const { t } = useTranslation();
  const [slow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), SLOW_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div className="upm-loading">
      <Spinner size="lg" aria-label={t('common.loading')} aria-valuetext={t('common.loading')} />
      {slow && <p role="status">{t('common.slow')}</p>}
    </div>
  );
}

interface EmptyProps {
  title: string;
  icon?: ComponentType;
  status?: 'success' | 'danger';
  action?: ReactNode;
  children?: ReactNode;
}

export function Empty({ title, icon = CubesIcon, status, action, children }: EmptyProps) {
  return (
    <EmptyState variant="sm" headingLevel="h2" titleText={title} icon={icon} status={status}>
      {children && <EmptyStateBody className="upm-break">{children}</EmptyStateBody>}
      {action && (
        <EmptyStateFooter>
          <EmptyStateActions>{action}</EmptyStateActions>
        </EmptyStateFooter>
      )}
    </EmptyState>
  );
}

function useProblemTitle(error?: ApiError | null) {
  const { t } = useTranslation();
  return t([`problem.title.${error?.reason}`, 'problem.title.other']);
}

/**
 * Shows why a write failed.
 *
 * @param onRemedy closes the dialog around it, because a remedy opens another
 */
export function ProblemAlert({ error, onRemedy }: { error?: ApiError | null; onRemedy?: () => void }) {
  const title = useProblemTitle(error);
  const Action = use(RemedyAction);
  if (!error) return null;
  const further = error.errors.filter(({ detail }) => !error.message.includes(detail));
  return (
    <Alert
      variant="danger"
      isInline
      title={title}
      component="p"
      role="alert"
      actionLinks={Action && error.remedy && createElement(Action, { remedy: error.remedy, onOpen: onRemedy })}
    >
      <p className="upm-message">
        <Message text={(Action && error.remedy?.cause) ?? error.message} />
      </p>
      {further.map(({ field, detail }) => (
        <p key={field + detail} className="upm-message">
          {field}: <Message text={detail} />
        </p>
      ))}
    </Alert>
  );
}

/** Stands in for content that could not be read. */
export function ProblemState({ error, onRetry }: { error: ApiError; onRetry: () => void }) {
  const { t } = useTranslation();
  const title = useProblemTitle(error);
  const icon = { 403: LockIcon, 404: SearchIcon }[error.status];
  return (
    <div role="alert">
      <Empty
        title={title}
        icon={icon ?? ExclamationCircleIcon}
        status={icon ? undefined : 'danger'}
        action={
          !icon && (
            <Button variant="secondary" onClick={onRetry}>
              {t('common.retry')}
            </Button>
          )
        }
      >
        <Message text={error.message} />
      </Empty>
    </div>
  );
}

interface Props<T> {
  query: UseQueryResult<T>;
  /** Shown instead of the children if the data has no `items`, or if `isEmpty` says so. */
  empty?: ReactNode;
  isEmpty?: (data: T) => boolean;
  children: (data: T) => ReactNode;
}

const hasNoItems = (data: unknown) => (data as { items?: unknown[] }).items?.length === 0;

/** Shows a query's data, or that it is loading, empty or failed. The last data stays on screen during an outage. */
export function QueryState<T>({ query, empty, isEmpty = hasNoItems, children }: Props<T>) {
  const { t } = useTranslation();
  const { data, error } = query;
  const retry = () => void query.refetch();
  if (error && (data === undefined || [403, 404, 422].includes(error.status))) {
    return <ProblemState error={error} onRetry={retry} />;
  }
  if (data === undefined) return <Loading />;
  return (
    <>
      {error && (
        <Alert
          variant="warning"
          isInline
          component="p"
          title={t('problem.outdated')}
          actionLinks={<AlertActionLink onClick={retry}>{t('common.retry')}</AlertActionLink>}
        >
          {error.message}
        </Alert>
      )}
      {empty && isEmpty(data) ? empty : children(data)}
    </>
  );
}
