import { expect, it } from 'vitest';
import { foldRuns } from './folding';

it('folds long runs of Kubernetes events, and nothing else', () => {
  const [event, failover] = [{ kind: 'event' }, { kind: 'failover' }];
  const folded = foldRuns([event, event, event, event, event, failover, event]);
  expect(folded).toEqual([event, event, event, [event, event], failover, event]);
});
