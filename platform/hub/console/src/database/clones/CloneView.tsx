import { Label, Spinner, type LabelProps } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Clone } from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { Alert } from '../../shared/Alert';
import type { UnitSetRef } from '../../shared/keys';
import { Message } from '../../shared/Message';
import { databasePath } from '../../shared/paths';
import { Facts } from '../../shared/Section';
import { Time } from '../../shared/Time';
import { isCopying, obstacleOf } from './clones';
import './clones.css';
import { CloneDialog } from './dialogs';
import type { CloneChange } from '../context';

const PHASE_COLORS: Record<Clone['phase'], LabelProps['color']> = {
  Creating: 'blue',
  Ready: 'green',
  Refreshing: 'blue',
  Failed: 'red',
  Expired: 'grey',
};

interface Props {
  /** That of the clone's UnitSet. */
  path: UnitSetRef;
  clone: Clone;
  /** Why the user can't change clones in its project. */
  denial: string | false;
  /** On the clone's own page, it links to the source instead of itself. */
  isOwnPage?: boolean;
  /** For a page that keeps the dialogs itself, because it redraws this view during a refresh. */
  onOpen?: (change: CloneChange) => void;
}

/** One clone with its buttons. It needs no DatabasePage, because a clone may have no UnitSet. */
export function CloneView({ path, clone, denial, isOwnPage, onOpen }: Props) {
  const { t } = useTranslation('database');
  const [dialog, setDialog] = useState<CloneChange>();
  const { name, phase, deleting, message, masked, data } = clone;

  const button = (change: CloneChange, label: string) => {
    const obstacle = obstacleOf(clone, change);
    return (
      <ActionButton
        variant={change === 'refresh' ? 'secondary' : 'link'}
        size="sm"
        disabledReason={denial || (obstacle && t(obstacle))}
        onClick={() => (onOpen ?? setDialog)(change)}
      >
        {label}
      </ActionButton>
    );
  };
  return (
    <article aria-label={t('clones.named', { name })} className="upm-stack upm-tight upm-db-clone">
      <div className="upm-row upm-spread">
        <div className="upm-row">
          <strong className="upm-break">
            {data && !isOwnPage ? <Link to={databasePath(path)}>{name}</Link> : name}
          </strong>
          <Label isCompact color={deleting ? 'grey' : PHASE_COLORS[phase]}>
            {t(deleting ? 'phase.Discarding' : `clones.phase.${phase}`)}
          </Label>
          {(data ?? isCopying(clone)) && (
            <Label isCompact variant="outline" status={masked ? 'success' : 'warning'}>
              {t(masked ? 'clones.masked' : 'clones.unmasked')}
            </Label>
          )}
        </div>
        <div className="upm-row">
          {button('refresh', t(phase === 'Failed' ? 'common.retry' : 'clones.refresh'))}
          {button('expiry', t(clone.expires ? 'clones.extend' : 'clones.setExpiry'))}
          {clone.allowedProjects.length > 0 && button('unshare', t('clones.unshare'))}
          {button('delete', t('common.delete'))}
        </div>
      </div>
      {isCopying(clone) ? (
        <p role="status" className="upm-message">
          <Spinner size="sm" aria-hidden /> <Message text={message || t('phase.Pending')} />
        </p>
      ) : clone.failed || phase === 'Failed' ? (
        <Alert variant="danger" isInline component="p" title={t(data ? 'clones.refreshFailed' : 'clones.failed')}>
          {message}
        </Alert>
      ) : (
        phase === 'Expired' && <p className="upm-message upm-subtle">{message}</p>
      )}
      <CloneFacts {...{ path, clone, isOwnPage }} />
      {data?.note && (
        <p className="upm-message upm-subtle upm-small">
          <Message text={data.note} />
        </p>
      )}
      {dialog && <CloneDialog {...{ path, clone }} change={dialog} onClose={() => setDialog(undefined)} />}
    </article>
  );
}

function CloneFacts({ path, clone, isOwnPage }: Pick<Props, 'path' | 'clone' | 'isOwnPage'>) {
  const { t } = useTranslation('database');
  const { from, fromProject, data, expires, refreshSchedule, timeZone = 'Etc/UTC', nextRefresh } = clone;
  const source = (
    <Link to={databasePath({ ...path, project: fromProject, name: from }, 'clones')}>
      {fromProject === path.project ? from : `${fromProject}/${from}`}
    </Link>
  );
  const schedule = (
    <>
      {nextRefresh && <Time value={nextRefresh} absolute />}
      <div className="upm-subtle upm-small">
        {refreshSchedule} ({timeZone})
      </div>
    </>
  );
  const connection = <Link to={databasePath(path)}>{t('clones.showConnection')}</Link>;
  return (
    <Facts
      items={[
        [t('clones.source'), isOwnPage && source],
        [t('clones.dataAsOf'), data && <Time value={data.time} absolute />],
        [t('clones.method'), data && t(`clones.via.${data.method}`)],
        [t('clones.expires'), expires ? <Time value={expires} absolute /> : t('clones.never')],
        [t('clones.nextRefresh'), refreshSchedule && clone.phase !== 'Expired' && schedule],
        [t('clones.allowed'), clone.allowedProjects.join(t('common.comma'))],
        [t('clones.connection'), !isOwnPage && data && connection],
      ]}
    />
  );
}
