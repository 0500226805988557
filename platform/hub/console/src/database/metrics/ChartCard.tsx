import { Button } from '@patternfly/react-core';
import ThumbtackIcon from '@patternfly/react-icons/dist/esm/icons/thumbtack-icon';
import { useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Usage } from '../../api';
import { labelOf } from '../../forms/schema';
import { formatTime, NONE } from '../../shared/format';
import { useDatabase } from '../context';
import { CompactSelect } from '../controls';
import { useUnitClass } from '../UnitPicker';
import {
  chartData,
  defaultVariant,
  summarize,
  TOTAL,
  withoutTotal,
  type Metric,
  type Sample,
  type UnitSamples,
} from './charts';
import { Plot } from './Plot';
import { formatSample, quantityOf } from './quantities';

interface Props {
  metric: Metric;
  samples: UnitSamples[];
  /** Has the request and the limit, if the metric is a resource of the container. */
  usage?: Usage;
  pinned: boolean;
  onTogglePin: () => void;
}

export function ChartCard({ metric, samples, usage, pinned, onTogglePin }: Props) {
  const { t, i18n } = useTranslation('database');
  const { engine } = useDatabase().detail.row;
  const classOf = useUnitClass();
  const [chosenVariant, setVariant] = useState<string>();
  const [cursor, setCursor] = useState<number>();
  const { name, rate, help, variants } = metric;
  const variant = chosenVariant ?? defaultVariant(metric);
  const data = useMemo(() => chartData(samples, name, variant), [samples, name, variant]);
  const quantity = quantityOf(name);
  const format = useCallback(
    (value: number, digits?: number) => {
      const text = formatSample(value, quantity, rate ? '/s' : '', digits);
      return quantity === 'cores' ? t('load.cores', { count: Number(text) }) : text;
    },
    [quantity, rate, t],
  );
  const prefix = [engine.replaceAll('-', '_'), 'upm'].find((one) => name.startsWith(`${one}_`));
  const ownKey = `metrics.name.${name}`;
  const title = i18n.exists(ownKey, { ns: 'database' })
    ? t(ownKey)
    : labelOf(withoutTotal(name).slice(prefix ? prefix.length + 1 : 0));
  const valueAtCursor = (values: Sample[]) => {
    const value = values.slice(0, cursor === undefined ? undefined : cursor + 1).findLast((one) => one !== undefined);
    return typeof value === 'number' ? format(value) : NONE;
  };
  const description = data.lines.map(({ unit, values }) => {
    const range = summarize(values);
    return range
      ? t('metrics.lineRange', { unit, minimum: format(range.minimum), maximum: format(range.maximum) })
      : '';
  });
  const cursorTime = data.timestamps[cursor ?? -1];
  return (
    <section className="upm-card upm-db-chart">
      <div className="upm-db-chart-head">
        <div>
          <h2>{title}</h2>
          <p className="upm-subtle upm-small" title={`${name}: ${help}`}>
            {help || name}
          </p>
          {usage && (
            <p className="upm-small">
              {usage.request && `${t('load.request', { amount: format(usage.request) })} · `}
              {usage.limit ? t('load.limit', { amount: format(usage.limit) }) : t('load.noLimit')}
            </p>
          )}
        </div>
        {variants.length > 1 && (
          <CompactSelect
            label={t('metrics.labelsOf', { title })}
            value={variant}
            onChange={setVariant}
            options={[
              { value: TOTAL, label: t('metrics.total') },
              ...variants.map((value) => ({ value, label: value.replace(/(^|, )\w+=/g, '$1') })),
            ]}
          />
        )}
        <Button
          variant="plain"
          size="sm"
          className="upm-db-pin"
          icon={<ThumbtackIcon />}
          aria-pressed={pinned}
          aria-label={t('metrics.pin', { title })}
          title={t('metrics.pin', { title })}
          onClick={onTogglePin}
        />
      </div>
      <Plot
        data={data}
        label={[title, ...description].join(' ')}
        quantity={quantity}
        limit={usage?.limit}
        format={format}
        onCursor={setCursor}
      />
      <ul className="upm-db-legend">
        {data.lines.map(({ unit, values }) => (
          <li key={unit} className={classOf(unit)}>
            <span className="upm-db-swatch" /> {unit} <strong>{valueAtCursor(values)}</strong>
          </li>
        ))}
        <li className="upm-subtle upm-db-end">
          {cursorTime === undefined ? <code>{name}</code> : formatTime(cursorTime * 1000, i18n.language)}
        </li>
      </ul>
    </section>
  );
}
