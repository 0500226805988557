/** Returns where a time lies between two others, from 0 to 100. */
export function percentAt(time: string, from: number, until: number): number {
  return Math.min(100, Math.max(0, (100 * (Date.parse(time) - from)) / Math.max(1, until - from)));
}

/** Merges the items whose markers would overlap. They are sorted by time, and a marker is at its first item. */
export function toMarkers<T>(items: T[], percentOf: (item: T) => number, minimumDistance: number) {
  const markers: { percent: number; items: [T, ...T[]] }[] = [];
  for (const item of items) {
    const [last, percent] = [markers.at(-1), percentOf(item)];
    if (last && Math.abs(last.percent - percent) < minimumDistance) last.items.push(item);
    else markers.push({ percent, items: [item] });
  }
  return markers;
}
