/**
 * Lays out the topology from top to bottom: the proxy's Services, then the proxy and the database's Services, then
 * the units. The primary and the other units are two groups side by side. Edges end at groups, not at units, so
 * that their number doesn't grow with the units, and none crosses a card.
 */

export interface ServiceFacts {
  name: string;
  type: string;
  address: string;
  unit: string;
  endpoints: string[];
}

export interface TopologyFacts {
  units: string[];
  primary?: string;
  services: ServiceFacts[];
  proxy?: { name: string; services: ServiceFacts[] };
}

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Card extends Box {
  kind: 'service' | 'proxy' | 'unit';
  name: string;
}

export interface Edge {
  kind: 'traffic' | 'replication';
  from: string;
  to: string;
  path: string;
}

export interface Group extends Box {
  name: 'primary' | 'others';
  units: string[];
}

export interface Layout {
  width: number;
  height: number;
  cards: Card[];
  groups: Group[];
  edges: Edge[];
}

const UNIT = { width: 208, height: 92 };
const SERVICE = { width: 208, height: 56 };
const GAP = 12;
const LEVEL_GAP = 48;

export function layOut(facts: TopologyFacts, availableWidth: number): Layout {
  const proxyServices = sharedServices(facts.proxy?.services ?? []);
  const services = sharedServices(facts.services);
  const level = SERVICE.height + LEVEL_GAP;
  const entryY = proxyServices.length > 0 ? level : 0;
  const groups = placeGroups(facts, availableWidth, services.length > 0 || facts.proxy ? entryY + level : 0);
  const entries = [
    ...(facts.proxy ? [{ kind: 'proxy' as const, name: facts.proxy.name, targets: groups }] : []),
    ...services.map((service) => ({
      kind: 'service' as const,
      name: service.name,
      targets: groups.filter((group) => group.units.some((unit) => service.endpoints.includes(unit))),
    })),
  ].sort((a, b) => meanCenter(a.targets) - meanCenter(b.targets));
  const entryCards = placeRow(entries, entryY);
  const proxy = entryCards.find((card) => card.kind === 'proxy');
  const proxyCards = placeRow(
    proxyServices.map(({ name }) => ({ kind: 'service' as const, name, targets: proxy ? [proxy] : [] })),
    0,
  );
  const sources = [...proxyCards, ...entryCards];

  // Rows are centered over their targets, which may have pushed them past the left edge.
  const shift = -Math.min(0, ...sources.map((card) => card.x));
  for (const box of [...sources, ...groups]) box.x += shift;

  const cards: Card[] = [...sources, ...groups.flatMap(placeUnits)];
  const boxes = [...cards, ...groups];
  return {
    width: Math.max(0, ...boxes.map((box) => box.x + box.width)),
    height: Math.max(0, ...boxes.map((box) => box.y + box.height)),
    cards,
    groups,
    edges: [...trafficEdges(sources), ...replicationEdges(groups)],
  };
}

/** Leaves out the Services of single units, and headless ones unless there is no other. */
export function sharedServices<S extends ServiceFacts>(services: S[]): S[] {
  const shared = services.filter((service) => !service.unit);
  const withAddress = shared.filter((service) => !service.address.startsWith(`${service.name}.`));
  return withAddress.length > 0 ? withAddress : shared;
}

function placeGroups({ units, primary }: TopologyFacts, availableWidth: number, y: number): Group[] {
  const others = units.filter((unit) => unit !== primary);
  if (others.length === 0 || others.length === units.length) {
    return units.length === 0 ? [] : [sizeGroup(others.length ? 'others' : 'primary', units, 0, y, availableWidth)];
  }
  const first = sizeGroup(
    'primary',
    units.filter((unit) => unit === primary),
    0,
    y,
    availableWidth,
  );
  const x = first.width + LEVEL_GAP;
  return [first, sizeGroup('others', others, x, y, availableWidth - x)];
}

function sizeGroup(name: Group['name'], units: string[], x: number, y: number, availableWidth: number): Group {
  const fitting = Math.max(1, Math.floor((availableWidth - GAP) / (UNIT.width + GAP)));
  const rows = Math.ceil(units.length / fitting);
  // Nine units become three rows of three, not rows of four, four and one.
  const columns = Math.ceil(units.length / rows);
  return { name, units, x, y, width: GAP + columns * (UNIT.width + GAP), height: GAP + rows * (UNIT.height + GAP) };
}

function placeUnits(group: Group): Card[] {
  const columns = (group.width - GAP) / (UNIT.width + GAP);
  return group.units.map((name, index) => ({
    kind: 'unit',
    name,
    x: group.x + GAP + (index % columns) * (UNIT.width + GAP),
    y: group.y + GAP + Math.floor(index / columns) * (UNIT.height + GAP),
    ...UNIT,
  }));
}

interface Entry {
  kind: Card['kind'];
  name: string;
  targets: (Box & { name: string })[];
}

/** Puts each card over its targets, moves it right if that place is taken, and then centers the row again. */
function placeRow(entries: Entry[], y: number): (Entry & Box)[] {
  let free = -Infinity;
  let drift = 0;
  const row = entries.map((entry) => {
    const wanted = entry.targets.length > 0 ? meanCenter(entry.targets) - SERVICE.width / 2 : Math.max(free, GAP);
    const x = Math.max(free, wanted);
    free = x + SERVICE.width + GAP;
    drift += x - wanted;
    return { ...entry, ...SERVICE, x, y };
  });
  const shift = Math.min(drift / row.length, Math.max(0, row[0]?.x ?? 0));
  return row.map((card) => ({ ...card, x: card.x - shift }));
}

/** Entries without targets sort last. */
function meanCenter(boxes: Box[]): number {
  return boxes.length === 0 ? Number.MAX_SAFE_INTEGER : boxes.reduce((sum, box) => sum + center(box), 0) / boxes.length;
}

function center(box: Box): number {
  return box.x + box.width / 2;
}

function trafficEdges(sources: (Entry & Box)[]): Edge[] {
  return sources.flatMap((source) =>
    source.targets.map((target): Edge => {
      // Several edges into one target end side by side, in the order of their sources.
      const arriving = sources.filter((other) => other.targets.includes(target));
      const endX = center(target) + (arriving.indexOf(source) - (arriving.length - 1) / 2) * 3 * GAP;
      const startY = source.y + source.height;
      const middleY = (startY + target.y) / 2;
      const path = `M${center(source)},${startY} C${center(source)},${middleY + 4} ${endX},${middleY - 12} ${endX},${target.y - 8} v7`;
      return { kind: 'traffic', from: source.name, to: target.name, path };
    }),
  );
}

function replicationEdges([primary, others]: Group[]): Edge[] {
  if (!primary || !others) return [];
  const path = `M${primary.x + primary.width},${primary.y + primary.height / 2} H${others.x - 1}`;
  return [{ kind: 'replication', from: primary.name, to: others.name, path }];
}
