import { Label } from '@patternfly/react-core';
import DatabaseIcon from '@patternfly/react-icons/dist/esm/icons/database-icon';
import NetworkWiredIcon from '@patternfly/react-icons/dist/esm/icons/network-wired-icon';
import RandomIcon from '@patternfly/react-icons/dist/esm/icons/random-icon';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { ServiceStatus, Status, UnitStatus } from '../../api';
import { databasePath } from '../../shared/paths';
import { useDatabase, useReadinessTone } from '../context';
import { Readiness } from '../controls';
import { isFenced, isWriter, useRoleName } from '../roles';
import { useWidth } from '../useWidth';
import { layOut, type Box, type Card } from './layout';

const place = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });

/** Draws the topology as a list of cards over an SVG of their edges, so that its text can be read and selected. */
export function TopologyDiagram() {
  const { t } = useTranslation('database');
  const { row, status } = useDatabase().detail;
  const { proxy } = status;
  const [measured, availableWidth] = useWidth();
  const arrow = useId();
  const { width, height, cards, groups, edges } = layOut(
    {
      units: status.units.map(({ name }) => name),
      primary: row.primary,
      services: status.services,
      proxy: proxy && { name: proxy.subject.name, services: proxy.services },
    },
    availableWidth - 32,
  );
  const replicates = status.units.some((unit) => unit.name !== row.primary && !isFenced(unit.state));
  const content = ({ kind, name }: Card) => {
    if (kind === 'proxy') return proxy && <ProxyCard proxy={proxy} />;
    const unit = kind === 'unit' && status.units.find((one) => one.name === name);
    if (unit) return <UnitCard unit={unit} />;
    const service = [...status.services, ...(proxy?.services ?? [])].find((one) => one.name === name);
    return service && <ServiceCard service={service} />;
  };
  return (
    <div ref={measured} className="upm-db-diagram" role="group" aria-label={t('summary.diagram')} tabIndex={0}>
      <div style={{ width, height }}>
        <svg width={width} height={height} aria-hidden="true">
          <marker id={arrow} viewBox="0 0 8 8" refX="7" refY="4" markerWidth="6" markerHeight="6" orient="auto">
            <path d="M0,0 L8,4 L0,8 z" />
          </marker>
          {groups.map(({ name, ...box }) => (
            <rect key={name} x={box.x} y={box.y} width={box.width} height={box.height} rx="14" />
          ))}
          {edges
            .filter(({ kind }) => kind !== 'replication' || replicates)
            .map(({ kind, from, to, path }) => (
              <path key={`${from} ${to}`} className={`upm-db-${kind}`} d={path} markerEnd={`url(#${arrow})`} />
            ))}
        </svg>
        <ul>
          {cards.map((card) => (
            <li key={`${card.kind} ${card.name}`} style={place(card)}>
              {content(card)}
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}

function ServiceCard({ service }: { service: ServiceStatus }) {
  const { t } = useTranslation('database');
  const { name, endpoints } = service;
  return (
    <div className="upm-db-node upm-db-entry">
      <strong title={name}>
        <NetworkWiredIcon /> {name}
      </strong>
      <span className="upm-subtle" title={endpoints.join(', ')}>
        Service ·{' '}
        {endpoints.length > 0 ? t('summary.endpointCount', { count: endpoints.length }) : t('summary.noEndpoints')}
      </span>
    </div>
  );
}

function ProxyCard({ proxy: { subject } }: { proxy: Status }) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  return (
    <div className={`upm-db-node ${subject.ready ? 'upm-db-green' : 'upm-db-yellow'}`}>
      <strong title={subject.name}>
        <RandomIcon /> <Link to={databasePath({ ...path, name: subject.name })}>{subject.name}</Link>
      </strong>
      <span className="upm-subtle">
        {subject.engine} · {t('header.readyUnits', { ready: subject.readyUnits, units: subject.wantedUnits })}
      </span>
    </div>
  );
}

function UnitCard({ unit }: { unit: UnitStatus }) {
  const { t } = useTranslation('database');
  const { row } = useDatabase().detail;
  const role = useRoleName()(unit.role);
  const tone = useReadinessTone(unit.ready && !isFenced(unit.state));
  return (
    <div className={`upm-db-node upm-db-${tone}`}>
      <strong title={unit.name}>
        <DatabaseIcon /> {unit.name}
      </strong>
      <span className="upm-db-node-line" title={unit.state}>
        {role && (
          <Label isCompact color={unit.name === row.primary || isWriter(unit.role) ? 'blue' : 'grey'}>
            {role}
          </Label>
        )}
        <Readiness ready={unit.ready} text={unit.ready ? unit.state : undefined} />
      </span>
      <span className="upm-subtle" title={unit.node}>
        {unit.lagSeconds !== undefined &&
          unit.name !== row.primary &&
          `${t('unit.lagOf', { seconds: unit.lagSeconds })} · `}
        {unit.node || t('unit.noNode')}
      </span>
    </div>
  );
}
