import { Button } from '@patternfly/react-core';
import { memo, useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useUnitClass } from '../UnitPicker';
import { groupBySecond, severityOf, splitAtMatches, type Line } from './logBuffer';
import { localZone } from '../../shared/format';

/** Only this many lines are in the page at a time. Search and download cover all of them. */
const WINDOW = 1000;

const pad = (value: number) => String(value).padStart(2, '0');

function clockOf(instant: string): string {
  const time = new Date(instant);
  if (Number.isNaN(time.getTime())) return '';
  return `${pad(time.getMonth() + 1)}-${pad(time.getDate())} ${[time.getHours(), time.getMinutes(), time.getSeconds()].map(pad).join(':')}`;
}

const keyOf = (line: Line) => `${line.unit} ${line.sequence}`;

interface Props {
  lines: Line[];
  units: string[];
  sideBySide: boolean;
  search: string;
}

export function LogView({ lines, units, sideBySide, search }: Props) {
  const { t } = useTranslation('database');
  const classOf = useUnitClass();
  const view = useRef<HTMLDivElement>(null);
  // While the user reads further up, the window stays at this line, so that new lines don't move the text.
  const [lastShown, setLastShown] = useState<Line>();
  const heldEnd = lastShown ? lines.indexOf(lastShown) + 1 : 0;
  const end = heldEnd || lines.length;
  const start = Math.max(0, end - WINDOW);
  const shown = lines.slice(start, end);
  const newest = shown.at(-1);
  const scrollToEnd = () => view.current?.scrollTo({ top: view.current.scrollHeight });
  useLayoutEffect(() => {
    if (!heldEnd) view.current?.scrollTo({ top: view.current.scrollHeight });
  }, [heldEnd, newest, sideBySide, search]);
  const onScroll = ({ scrollTop, scrollHeight, clientHeight }: HTMLElement) => {
    const atEnd = scrollHeight - scrollTop - clientHeight < 24;
    setLastShown(atEnd && end === lines.length ? undefined : newest);
  };
  const showEarlier = () => {
    setLastShown(lines[start - 1]);
    requestAnimationFrame(scrollToEnd);
  };
  return (
    <>
      <div
        ref={view}
        className="upm-db-log"
        role="log"
        aria-live="off"
        aria-label={t('tab.logs')}
        tabIndex={0}
        onScroll={(event) => onScroll(event.currentTarget)}
      >
        {sideBySide ? (
          <Columns lines={shown} units={units} search={search} />
        ) : (
          shown.map((line) => (
            <MergedLine key={keyOf(line)} line={line} search={search} unitClass={classOf(line.unit)} />
          ))
        )}
      </div>
      <div className="upm-row upm-small upm-subtle">
        <span>{t('logs.range', { from: start + 1, to: end, total: lines.length })}</span>
        {start > 0 && (
          <Button variant="link" isInline onClick={showEarlier}>
            {t('logs.earlier')}
          </Button>
        )}
        {end < lines.length && (
          <Button variant="link" isInline onClick={() => setLastShown(lines[Math.min(end + WINDOW, lines.length) - 1])}>
            {t('logs.later')}
          </Button>
        )}
        {heldEnd > 0 && (
          <Button variant="link" isInline onClick={() => setLastShown(undefined)}>
            {t('logs.toEnd')}
          </Button>
        )}
        <span className="upm-db-end">{t('timesIn', { zone: localZone() })}</span>
      </div>
    </>
  );
}

const MergedLine = memo(function MergedLine({
  line,
  search,
  unitClass,
}: {
  line: Line;
  search: string;
  unitClass: string;
}) {
  return (
    <div className={`upm-db-line ${unitClass}`}>
      <span className="upm-db-clock" title={line.time}>
        {clockOf(line.instant)}
        {line.instant.slice(19, 23)}
      </span>
      <span className="upm-db-origin">{line.unit}</span>
      <span className="upm-db-source">{line.source}</span>
      <Text text={line.text} search={search} />
    </div>
  );
});

const Text = memo(function Text({ text, search }: { text: string; search: string }) {
  return (
    <div className={`upm-db-text upm-db-log-${severityOf(text)}`}>
      {splitAtMatches(text, search).map((part, index) => (index % 2 ? <mark key={index}>{part}</mark> : part))}
    </div>
  );
});

function Columns({ lines, units, search }: Omit<Props, 'sideBySide'>) {
  const { t } = useTranslation('database');
  const classOf = useUnitClass();
  return (
    <table style={{ minWidth: `${8 + units.length * 18}rem` }}>
      <thead>
        <tr>
          <th scope="col">{t('column.time')}</th>
          {units.map((unit) => (
            <th key={unit} scope="col" className={classOf(unit)}>
              <span className="upm-db-origin">{unit}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {groupBySecond(lines).map((second) => (
          <tr key={second.time}>
            <td className="upm-db-clock">{clockOf(second.time)}</td>
            {units.map((unit) => (
              <td key={unit}>
                {second.lines
                  .filter((line) => line.unit === unit)
                  .map((line) => (
                    <Text key={keyOf(line)} text={line.text} search={search} />
                  ))}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
