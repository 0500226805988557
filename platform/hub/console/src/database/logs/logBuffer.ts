export interface RawLine {
  time: string;
  source: string;
  text: string;
}

export interface Line extends RawLine {
  unit: string;
  /** The time in UTC with nine decimals, which sorts as text. */
  instant: string;
  /** Counts the lines of one unit. */
  sequence: number;
}

/** Limits for each unit, so that a tab can follow a busy log for days. */
export const MAX_LINES = 5000;
const MAX_CHARACTERS = 2_000_000;

export function sortableInstant(time: string): string {
  const millis = Date.parse(time.replace(/\.\d+/, ''));
  if (Number.isNaN(millis)) return '';
  const fraction = /\.(\d+)/.exec(time)?.[1] ?? '';
  return `${new Date(millis).toISOString().slice(0, 19)}.${fraction.padEnd(9, '0').slice(0, 9)}Z`;
}

/** Appends the lines that are newer than the last known one, and drops the oldest beyond the limits. */
export function appendLines(known: Line[], unit: string, received: RawLine[]): Line[] {
  const last = known.at(-1);
  const added = received
    .map((line) => ({ ...line, unit, instant: sortableInstant(line.time) }))
    .filter((line) => !last || line.instant > last.instant)
    .map((line, index) => ({ ...line, sequence: (last?.sequence ?? 0) + 1 + index }));
  if (added.length === 0) return known;
  const all = [...known, ...added].slice(-MAX_LINES);
  let excess = all.reduce((sum, line) => sum + line.text.length, 0) - MAX_CHARACTERS;
  return all.filter((line) => {
    const keep = excess <= 0;
    excess -= line.text.length;
    return keep;
  });
}

/** Merges the logs of several units by time. Lines with the same time keep their order. */
export function mergeLines(logs: Line[][]): Line[] {
  return logs.flat().sort((a, b) => (a.instant < b.instant ? -1 : Number(a.instant > b.instant)));
}

export function searchLines(lines: Line[], search: string): Line[] {
  const wanted = search.trim().toLowerCase();
  return wanted ? lines.filter((line) => line.text.toLowerCase().includes(wanted)) : lines;
}

export interface Second {
  time: string;
  lines: Line[];
}

/** Groups merged lines by their second. Each group is one row when units are shown side by side. */
export function groupBySecond(lines: Line[]): Second[] {
  const seconds: Second[] = [];
  for (const line of lines) {
    const time = line.instant && `${line.instant.slice(0, 19)}Z`;
    const last = seconds.at(-1);
    if (last?.time === time) last.lines.push(line);
    else seconds.push({ time, lines: [line] });
  }
  return seconds;
}

/** Splits a text at the matches of a search. The parts with an odd index are the matches. */
export function splitAtMatches(text: string, search: string): string[] {
  const literal = search.trim().replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return literal ? text.split(new RegExp(`(${literal})`, 'i')) : [text];
}

export function severityOf(text: string): 'error' | 'warning' | 'normal' {
  const start = text.slice(0, 160);
  if (/\b(ERROR|FATAL|PANIC|SEVERE)\b|"level":"(error|fatal)"/.test(start)) return 'error';
  return /\bWARN(ING)?\b|\[Warning\]|"level":"warn"/.test(start) ? 'warning' : 'normal';
}

export function toPlainText(lines: Line[]): string {
  return lines.map((line) => `${line.time} ${line.unit} ${line.source} ${line.text}\n`).join('');
}
