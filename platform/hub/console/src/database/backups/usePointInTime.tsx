import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackupList } from '../../api';
import { SelectField, TextField } from '../../shared/Field';
import { firstWholeSecond, localZoneName, parseWallClock, toRfc3339, toWallClock, type Zone } from './pointInTime';
import { useRecoveryEnd } from './useRecoveryEnd';

/** Stands in for a list that is loading. */
export const NO_BACKUPS: BackupList = { items: [], total: 0, pointInTime: false, actions: [] };

/** Lets a form choose a time in the recovery window. It starts with the proposed time, or the end of the window. */
export function usePointInTime(list: BackupList, proposed?: Date) {
  const restorableUntil = list.endUnknown && !list.lastObserved ? undefined : list.restorableUntil;
  const restorableFrom = list.restorableFrom && firstWholeSecond(list.restorableFrom);
  const { t } = useTranslation('database');
  const [opened] = useState(() => new Date());
  const [zone, setZone] = useState<Zone>('local');
  // The list may arrive after the form has opened. Its later changes must not move the proposed time.
  const [firstEnd, setFirstEnd] = useState(restorableUntil);
  if (restorableUntil && !firstEnd) setFirstEnd(restorableUntil);
  const [typed, setText] = useState<string>();
  const text = typed ?? toWallClock(proposed ?? (firstEnd ? new Date(firstEnd) : opened), 'local');
  const instant = parseWallClock(text, zone);
  const shown = (time: string) => toWallClock(new Date(time), zone);
  // The end of the range is left to the hub, because a running database archives its newest logs first.
  const tooEarly =
    instant &&
    restorableFrom &&
    instant < new Date(restorableFrom) &&
    t('restore.tooEarly', { from: shown(restorableFrom) });
  const error = instant
    ? tooEarly || undefined
    : t('restore.invalidTime', { value: text, example: toWallClock(opened, zone) });
  const until = instant && toRfc3339(instant);
  const end = useRecoveryEnd(list, shown);
  const range =
    restorableFrom &&
    t('restore.range', {
      from: shown(restorableFrom),
      until: end.text,
    });
  const fields = (
    <div className="upm-fields">
      <TextField
        name="until"
        label={t('restore.timeField')}
        required
        help={[range, end.note].join(' ').trim()}
        error={error}
        value={text}
        onChange={setText}
      />
      <SelectField<Zone>
        name={[]}
        label={t('schedule.timeZone')}
        help={until && t('restore.inUtc', { time: until })}
        value={zone}
        onChange={setZone}
        options={[
          { value: 'local', label: t('restore.localZone', { zone: localZoneName(instant ?? opened) }) },
          { value: 'utc', label: 'UTC' },
        ]}
      />
    </div>
  );
  return { until, error, fields };
}
