import { Button } from '@patternfly/react-core';
import ExclamationCircleIcon from '@patternfly/react-icons/dist/esm/icons/exclamation-circle-icon';
import LockIcon from '@patternfly/react-icons/dist/esm/icons/lock-icon';
import SearchIcon from '@patternfly/react-icons/dist/esm/icons/search-icon';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { LinkButton } from '../shared/LinkButton';
import { PageHeader } from '../shared/PageHeader';
import { Empty } from '../shared/QueryState';
import { Section } from '../shared/Section';

export function NotFoundPage() {
  const { t } = useTranslation();
  return (
    <>
      <PageHeader title={t('errorPage.notFound')} />
      <Section>
        <Empty
          title={t('errorPage.notFoundWhy')}
          icon={SearchIcon}
          action={<LinkButton to="/">{t('errorPage.home')}</LinkButton>}
        />
      </Section>
    </>
  );
}

/** @param needs the sentence that names the role that the page needs */
export function ForbiddenPage({ title, needs, actions }: { title: string; needs: string; actions?: ReactNode }) {
  const { t } = useTranslation();
  return (
    <>
      <PageHeader title={title} actions={actions} />
      <Section>
        <Empty
          title={t('problem.title.forbidden')}
          icon={LockIcon}
          action={<LinkButton to="/">{t('errorPage.home')}</LinkButton>}
        >
          {needs}
        </Empty>
      </Section>
    </>
  );
}

/** Usually a page's script could not be loaded, because the hub is down or was upgraded. */
export function CrashPage() {
  const { t } = useTranslation();
  return (
    <>
      <PageHeader title={t('errorPage.crash')} />
      <Section>
        <Empty
          title={t('errorPage.crashWhy')}
          icon={ExclamationCircleIcon}
          action={<Button onClick={() => location.reload()}>{t('errorPage.reload')}</Button>}
        />
      </Section>
    </>
  );
}
