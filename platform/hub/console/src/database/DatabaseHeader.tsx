import { Alert, Divider, Dropdown, DropdownItem, DropdownList, Label, MenuToggle } from '@patternfly/react-core';
import { useModeName } from '../shared/modes';
import { useEngineTranslation } from './terms';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import type { OperationOffer } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { LastSeen } from '../shared/ClusterChoice';
import { useHasManyClusters } from '../shared/clusters';
import { HealthLabel } from '../shared/HealthLabel';
import { PageHeader } from '../shared/PageHeader';
import { databasePath, newTicketPath, projectPath } from '../shared/paths';
import { useDatabase, useDenial, useOperations, useOwnEngine, useReadinessTone, type PageDialog } from './context';
import { useOfferDenial, useOfferText } from './operations/offers';

/** Each pair is an operation and its opposite. The one that is possible now is shown. */
const BUTTONS = [['switchover'], ['restart', 'start']];
const MENU = [['scale'], ['resize'], ['upgrade'], ['stop', 'start'], ['pause', 'resume']];

function pickOffers(offers: OperationOffer[], pairs: string[][]): OperationOffer[] {
  return pairs.flatMap((ids) => {
    const pair = ids.flatMap((id) => offers.filter((offer) => offer.id === id));
    return pair.find((offer) => offer.available) ?? pair.slice(0, 1);
  });
}

export function DatabaseHeader({ tab }: { tab: string }) {
  const { t } = useEngineTranslation();
  const tabTitle = t(`tab.${tab}`);
  const modeName = useModeName();
  const { path, detail, open } = useDatabase();
  const { row, writable, status, asClone } = detail;
  const engine = useOwnEngine().data;
  const offers = useOperations().data?.offers ?? [];
  const { titleOf } = useOfferText();
  const denialOf = useOfferDenial();
  const manyClusters = useHasManyClusters();
  const writeTone = useReadinessTone(writable === 'yes');
  return (
    <>
      <PageHeader
        title={path.name}
        documentTitle={`${path.name} · ${tabTitle}`}
        parents={[{ label: t('header.databases'), to: '/databases' }]}
        status={
          <>
            <HealthLabel health={row.health} stale={row.stale} />
            {!row.stale && (writable !== 'unknown' || row.health !== 'healthy') && (
              <Label
                variant="outline"
                icon={<span className={`upm-db-dot upm-db-${writable === 'unknown' ? 'grey' : writeTone}`} />}
              >
                {t(`header.writable.${writable}`)}
              </Label>
            )}
            {row.state === 'Standby' && <Label variant="outline">{t('standby.role.standby')}</Label>}
            {status.subject.paused && <Label color="purple">{t('header.paused')}</Label>}
            {detail.managedBy && <Label variant="outline">{t('header.managedBy', { tool: detail.managedBy })}</Label>}
          </>
        }
        description={
          <div className="upm-db-facts">
            <span>
              {engine?.displayName ?? row.engine} {row.version}
            </span>
            {row.mode && <span>{modeName(row.mode, row.units)}</span>}
            <span>{t('header.readyUnits', { ready: row.readyUnits, units: row.units })}</span>
            {manyClusters && <span>{t('cluster.named', { cluster: path.cluster })}</span>}
            <span>
              {t('header.project')} <Link to={projectPath(path.cluster, path.project)}>{path.project}</Link>
            </span>
            {detail.proxyOf && (
              <span>
                {t('header.proxyOf')} <Link to={databasePath({ ...path, name: detail.proxyOf })}>{detail.proxyOf}</Link>
              </span>
            )}
            {detail.staging && <span>{t('clones.staging')}</span>}
            {asClone && (
              <span>
                {t(asClone.masked ? 'clones.maskedCloneOf' : 'clones.cloneOf')}{' '}
                <Link to={databasePath({ ...path, project: asClone.fromProject, name: asClone.from }, 'clones')}>
                  {asClone.from}
                </Link>
              </span>
            )}
            {detail.writesMovedTo && (
              <span>
                {t('upgrade.writesMovedTo')}{' '}
                <Link to={databasePath({ ...path, name: detail.writesMovedTo }, ...(tab === 'activity' ? [tab] : []))}>
                  {detail.writesMovedTo}
                </Link>
              </span>
            )}
            {detail.copyOf && (
              <span>
                {t('upgrade.copyOf')}{' '}
                <Link to={databasePath({ ...path, name: detail.copyOf }, 'upgrade')}>{detail.copyOf}</Link>
              </span>
            )}
          </div>
        }
        actions={
          <>
            {pickOffers(offers, BUTTONS).map((offer) => (
              <ActionButton
                key={offer.id}
                variant="secondary"
                disabledReason={denialOf(offer)}
                onClick={() => open({ kind: 'operation', operation: offer.id })}
              >
                {titleOf(offer)}
              </ActionButton>
            ))}
            <MoreActions offers={pickOffers(offers, MENU)} />
          </>
        }
      />
      {row.stale && (
        <Alert variant="warning" isInline component="p" title={t('header.stale', { cluster: path.cluster })}>
          <LastSeen cluster={path.cluster} />
        </Alert>
      )}
    </>
  );
}

function MoreActions({ offers }: { offers: OperationOffer[] }) {
  const { t } = useTranslation('database');
  const { path, detail, open, openClone } = useDatabase();
  const navigate = useNavigate();
  const manyClusters = useHasManyClusters();
  const { titleOf } = useOfferText();
  const denialOf = useOfferDenial();
  const notOwner = useDenial('own');
  const [isOpen, setOpen] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  const item = (label: string, dialog: PageDialog, denial: string | false) => (
    <DropdownItem
      key={label}
      isAriaDisabled={Boolean(denial)}
      isDanger={dialog.kind === 'delete'}
      description={denial || undefined}
      onClick={() => {
        setOpen(false);
        // The dialog returns the focus to the element that had it, and the menu's items are gone by then.
        toggle.current?.focus();
        if (dialog.kind === 'delete' && detail.asClone) openClone('delete');
        else open(dialog);
      }}
    >
      {label}
    </DropdownItem>
  );
  const workflowItem = (label: string, workflow: string, denial: string | false) => (
    <DropdownItem
      isAriaDisabled={Boolean(denial)}
      description={denial || undefined}
      onClick={() => void navigate(newTicketPath(workflow, { ...path }))}
    >
      {label}
    </DropdownItem>
  );
  return (
    <Dropdown
      isOpen={isOpen}
      onOpenChange={setOpen}
      popperProps={{ position: 'end', maxWidth: '22rem', preventOverflow: true, appendTo: 'inline' }}
      toggle={{
        toggleRef: toggle,
        toggleNode: (
          <MenuToggle variant="secondary" ref={toggle} isExpanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {t('header.more')}
          </MenuToggle>
        ),
      }}
    >
      <DropdownList>
        {offers.map((offer) => item(titleOf(offer), { kind: 'operation', operation: offer.id }, denialOf(offer)))}
        {offers.length > 0 && <Divider component="li" />}
        {workflowItem(t('header.upgradeWithBackup'), 'upgrade-engine', notOwner)}
        {workflowItem(t('header.move'), 'move-database', notOwner || (!manyClusters && t('header.onlyCluster')))}
        <Divider component="li" />
        {item(t('manifest.view'), { kind: 'manifest' }, false)}
        {item(t('manifest.edit'), { kind: 'spec' }, notOwner)}
        <Divider component="li" />
        {item(t('common.delete'), { kind: 'delete' }, notOwner)}
      </DropdownList>
    </Dropdown>
  );
}
