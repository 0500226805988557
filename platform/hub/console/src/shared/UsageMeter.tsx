import { useTranslation } from 'react-i18next';
import { NONE, useFormat } from './format';
import { isSharedDisk, type KnownLoad, type Resource } from './load';

const HIGH_PERCENT = 85;

interface Props {
  load: KnownLoad | undefined;
  resource: Resource;
  /** Adds the percentage, the request and the unit, for which a table has no space. */
  detailed?: boolean;
}

/** One figure of a database's load, against its limit. */
export function UsageMeter({ load, resource, detailed }: Props) {
  const { t } = useTranslation();
  const format = useFormat();
  const usage = load?.[resource];
  if (!load) return NONE;
  if (!usage) {
    return (
      <span className="upm-subtle" title={load.message}>
        {load.pending && !load.message ? t('load.measuring') : t('load.unknown')}
      </span>
    );
  }
  const { used, limit, request, unit } = usage;
  const cores = (value: number) => t('load.cores', { count: Number(value.toFixed(value < 0.1 ? 3 : 2)) });
  const show = { cpu: cores, memory: format.bytes, storage: format.bytes, connections: format.number }[resource];
  const percent = limit ? Math.round((100 * used) / limit) : undefined;
  const shared = resource === 'storage' && isSharedDisk(usage);
  const details = [
    percent !== undefined && `${percent}%`,
    request && t('load.request', { amount: show(request) }),
    unit,
  ]
    .filter(Boolean)
    .join(' · ');
  return (
    <div className="upm-usage" title={[details, load.message].join('\n').trim()}>
      <div className="upm-usage-value">{show(used)}</div>
      {percent !== undefined && (
        <div className="upm-usage-bar" data-high={percent >= HIGH_PERCENT} aria-hidden>
          <div style={{ width: `${Math.min(100, percent)}%` }} />
        </div>
      )}
      <div className="upm-subtle upm-small upm-nowrap">
        {limit
          ? t(shared ? 'load.ofShared' : 'load.of', { amount: show(limit) })
          : resource !== 'connections' && t('load.noLimit')}
      </div>
      {detailed && <div className="upm-subtle upm-small">{details}</div>}
      {detailed && shared && <div className="upm-subtle upm-small">{t('load.sharedHelp')}</div>}
    </div>
  );
}
