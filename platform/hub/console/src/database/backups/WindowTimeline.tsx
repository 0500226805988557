import { useTranslation } from 'react-i18next';
import type { BackupList } from '../../api';
import { useFormat } from '../../shared/format';
import { useNow } from '../../shared/Time';
import { useWidth } from '../useWidth';
import { keyOf, useWholeAccidentText, type WholeAccident } from './accidents';
import { percentAt, toMarkers } from './timeline';

const MARKER_PIXELS = 32;

const isRestorePoint = ({ statements }: WholeAccident) => statements[0].kind === 'RESTORE_POINT';

interface Props {
  list: BackupList;
  start: string;
  accidents: WholeAccident[];
  onSelect: (accidents: WholeAccident[]) => void;
}

/** Draws the recovery window until now, with its backups, gaps and accidents. */
export function WindowTimeline({ list, start, accidents, onSelect }: Props) {
  const { t } = useTranslation('database');
  const format = useFormat();
  const describe = useWholeAccidentText();
  const [measured, width] = useWidth();
  const now = useNow();
  const at = (time: string) => percentAt(time, Date.parse(start), now);
  const uncertainFrom = list.restorableUntil ?? (list.endUnknown ? start : undefined);
  const gaps = [
    ...(list.gaps ?? []),
    ...(uncertainFrom ? [{ from: uncertainFrom, until: new Date(now).toISOString() }] : []),
  ];
  const markers = toMarkers(accidents, ({ statements }) => at(statements[0].time), (100 * MARKER_PIXELS) / width);
  return (
    <div role="group" aria-label={t('recovery.timeline')}>
      <div ref={measured} className="upm-db-window">
        {gaps.map(({ from, until }) => (
          <span
            key={from}
            className="upm-db-window-gap"
            style={{ left: `${at(from)}%`, right: `${100 - at(until)}%` }}
            title={`${format.time(from)} – ${format.time(until)}`}
          />
        ))}
        {list.items.map(
          ({ name, ended, restorable }) =>
            restorable &&
            ended && (
              <span
                key={name}
                className="upm-db-window-backup"
                style={{ left: `${at(ended)}%` }}
                title={`${name} · ${format.time(ended)}`}
              />
            ),
        )}
        {markers.toReversed().map(({ percent, items }) => {
          const what = items.length > 1 ? t('recovery.several', { number: items.length }) : describe(items[0]);
          const [first] = items[0].statements;
          const label = `${what} · ${format.time(first.time)}`;
          const isPoint = items.every(isRestorePoint);
          return (
            <button
              key={keyOf(first)}
              type="button"
              className={isPoint ? 'upm-db-window-point' : 'upm-db-window-accident'}
              style={{ left: `${percent}%` }}
              title={label}
              aria-label={label}
              onClick={() => onSelect(items)}
            >
              {items.length > 1 ? items.length : isPoint ? '◆' : '!'}
            </button>
          );
        })}
      </div>
      <div className="upm-row upm-spread upm-subtle upm-small">
        <span>{format.time(start)}</span>
        <span className="upm-row upm-db-window-legend">
          {[
            'backup',
            'accident',
            ...(accidents.some(isRestorePoint) ? ['point'] : []),
            ...(gaps.length > 0 ? ['gap'] : []),
          ].map((kind) => (
            <span key={kind}>
              <span className={`upm-db-window-${kind}`} /> {t(`recovery.legend.${kind}`)}
            </span>
          ))}
        </span>
        <span>{t('recovery.now')}</span>
      </div>
    </div>
  );
}
