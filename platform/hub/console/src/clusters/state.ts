import type { Cluster } from '../api';

/** Worst first. */
export const STATE_COLORS = {
  unreachable: 'red',
  tokenExpired: 'orange',
  joining: 'blue',
  connected: 'green',
} as const;

export type ClusterState = keyof typeof STATE_COLORS;

export const hasValidToken = ({ tokenExpires }: Cluster, now: number) => Date.parse(tokenExpires ?? '') > now;

export function stateOf(cluster: Cluster, now: number): ClusterState {
  if (cluster.joined === false) return hasValidToken(cluster, now) ? 'joining' : 'tokenExpired';
  return cluster.reachable ? 'connected' : 'unreachable';
}
