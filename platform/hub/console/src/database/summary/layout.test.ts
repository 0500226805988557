import { expect, it } from 'vitest';
import { layOut, type Box, type TopologyFacts } from './layout';

const service = (name: string, endpoints: string[], address = '10.0.0.1:1') => ({
  name,
  type: 'ClusterIP',
  address,
  unit: '',
  endpoints,
});
const named = (count: number) => Array.from({ length: count }, (_, index) => `u${index}`);
const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const replicated: TopologyFacts = {
  units: named(3),
  primary: 'u1',
  services: [service('ro', ['u0', 'u2']), service('rw', ['u1']), service('peers', named(3), 'peers.shop:1')],
};

it('leads each Service to the group that serves it, and the primary to the replicas', () => {
  const edges = layOut(replicated, 1000).edges.map(({ from, to }) => `${from}>${to}`);
  expect(edges).toEqual(['rw>primary', 'ro>others', 'primary>others']);
});

it('draws no edge from a Service without endpoints', () => {
  const layout = layOut({ units: named(1), services: [service('rw', [])] }, 1000);
  expect([layout.cards.map(({ name }) => name), layout.edges]).toEqual([['rw', 'u0'], []]);
});

it('arranges nine units without a primary in three rows of three', () => {
  const { cards } = layOut({ units: named(9), services: [] }, 1000);
  expect([new Set(cards.map(({ x }) => x)).size, new Set(cards.map(({ y }) => y)).size]).toEqual([3, 3]);
});

it('keeps all cards apart and inside the picture', () => {
  const proxy = { name: 'proxy', services: [service('proxy-rw', []), service('proxy-ro', [])] };
  for (const count of [0, 1, 2, 3, 9, 30]) {
    for (const width of [0, 300, 700, 1400]) {
      for (const facts of [replicated, { ...replicated, primary: undefined }, { ...replicated, proxy }]) {
        const layout = layOut({ ...facts, units: named(count) }, width);
        expect(layout.cards.filter((card) => card.kind === 'unit')).toHaveLength(count);
        expect(layout.cards.filter((a) => layout.cards.some((b) => a !== b && overlap(a, b)))).toEqual([]);
        expect(layout.cards.every((card) => card.x >= 0 && card.x + card.width <= layout.width)).toBe(true);
        expect(layout.width).toBeLessThan(2000);
      }
    }
  }
});
