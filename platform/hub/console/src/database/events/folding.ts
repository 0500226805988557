/** A rollout causes dozens of Kubernetes events. Of such a run, only the newest few are shown at first. */
const SHOWN_PER_RUN = 3;

/** Returns the entries in their order. The rest of each run of Kubernetes events is one list. */
export function foldRuns<T extends { kind: string }>(events: T[]): (T | T[])[] {
  const entries: (T | T[])[] = [];
  let length = 0;
  for (const event of events) {
    length = event.kind === 'event' ? length + 1 : 0;
    const last = entries.at(-1);
    if (length <= SHOWN_PER_RUN) entries.push(event);
    else if (Array.isArray(last)) last.push(event);
    else entries.push([event]);
  }
  return entries;
}
