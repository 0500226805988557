import { useEffect, useRef } from 'react';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { useDarkTheme } from '../../shared/theme';
import { useUnitClass } from '../UnitPicker';
import { useWidth } from '../useWidth';
import type { ChartData } from './charts';
import { AXIS_STEPS, type Quantity } from './quantities';

const HEIGHT = 170;
/** Lines with equal values cover each other, and color alone doesn't tell them apart for everyone. */
const DASHES = [[], [8, 4], [2, 3]];

interface Props {
  data: ChartData;
  label: string;
  quantity: Quantity;
  /** The axis reaches at least this value, so that a line's height shows how much of it is used. */
  limit?: number;
  format: (value: number, digits?: number) => string;
  onCursor: (index: number | undefined) => void;
}

function timeLabels(_plot: uPlot, times: number[], _axis: number, _space: number, step: number): string[] {
  const pad = (value: number) => String(value).padStart(2, '0');
  return times.map((seconds) => {
    const time = new Date(seconds * 1000);
    if (step >= 86_400) return `${pad(time.getMonth() + 1)}-${pad(time.getDate())}`;
    return [time.getHours(), time.getMinutes(), ...(step < 60 ? [time.getSeconds()] : [])].map(pad).join(':');
  });
}

/** Draws lines with uPlot. All charts of the page share their cursor. */
export function Plot({ data, label, quantity, limit = 0, format, onCursor }: Props) {
  const [measured, width] = useWidth();
  const host = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(undefined);
  const dark = useDarkTheme();
  const classOf = useUnitClass();
  const lineClasses = data.lines.map(({ unit }) => classOf(unit)).join(' ');

  useEffect(() => {
    if (!host.current) return;
    // A canvas can't use CSS variables, so their values are read for each theme.
    const style = getComputedStyle(host.current);
    const fromZero = quantity !== 'timestamp';
    const grid = { stroke: dark ? '#ffffff1f' : '#00000014', width: 1 };
    const axis = { stroke: style.color, font: `11px ${style.fontFamily}`, grid, ticks: { show: false } };
    const lines = lineClasses
      .split(' ')
      .filter(Boolean)
      .map((name, index): uPlot.Series => ({
        stroke: style.getPropertyValue(`--${name}`),
        dash: DASHES[index % DASHES.length],
        width: 1.75,
        points: { show: (self) => self.data[0].length < 20, size: 4 },
      }));
    const created = new uPlot(
      {
        width: host.current.clientWidth,
        height: HEIGHT,
        padding: [10, 16, 0, 0],
        legend: { show: false },
        cursor: { y: false, sync: { key: 'metrics' }, drag: { x: false, y: false } },
        scales: {
          y: fromZero ? { range: (_, low, high) => [Math.min(0, low ?? 0), Math.max(high * 1.1, limit) || 1] } : {},
        },
        axes: [
          { ...axis, size: 28, space: 64, values: timeLabels },
          {
            ...axis,
            size: fromZero ? 80 : 116,
            values: (_, ticks) => ticks.map((tick) => format(tick, 4)),
            ...(AXIS_STEPS[quantity] && { incrs: AXIS_STEPS[quantity] }),
          },
        ],
        series: [{}, ...lines],
        hooks: { setCursor: [({ cursor }) => onCursor(cursor.idx ?? undefined)] },
      },
      [[], ...lines.map(() => [])],
      host.current,
    );
    plot.current = created;
    return () => created.destroy();
  }, [dark, lineClasses, quantity, limit, format, onCursor]);

  // This runs after each render, since a new plot starts without data.
  const drawn = useRef<{ plot?: uPlot; data?: ChartData }>({});
  useEffect(() => {
    if (width > 0 && plot.current?.width !== width) plot.current?.setSize({ width, height: HEIGHT });
    if (drawn.current.plot === plot.current && drawn.current.data === data) return;
    plot.current?.setData([data.timestamps, ...data.lines.map(({ values }) => values)]);
    drawn.current = { plot: plot.current, data };
  });

  return (
    <div ref={measured} className="upm-db-plot" role="img" aria-label={label}>
      <div ref={host} />
    </div>
  );
}
