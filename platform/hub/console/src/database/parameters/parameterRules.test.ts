import { expect, it } from 'vitest';
import type { EngineParameter, ParameterState } from '../../api';
import { choicesOf, isOutOfBounds, listedParameters, withEdit } from './parameterRules';

const definition: EngineParameter = {
  name: '',
  type: 'integer',
  values: [],
  allowed: '',
  defaultValue: '',
  impact: 'dynamic',
  series: [],
  description: '',
};
const state = (name: string, rest: Partial<ParameterState> = {}): ParameterState => ({
  name,
  pendingRestart: [],
  drifted: [],
  ...rest,
});

it('lists what needs attention first, and no patterns', () => {
  const all = [state('*'), state('a'), state('b', { desired: '1' }), state('c', { drifted: ['u-0'] })];
  expect(listedParameters(all, '').map(({ name }) => name)).toEqual(['c', 'b', 'a']);
});

it('finds a name with any separator, before longer names and descriptions', () => {
  const described = state('backlog', { definition: { ...definition, description: 'Defaults to max_connections.' } });
  const all = [described, state('max_user_connections'), state('max_connections'), state('port')];
  expect(listedParameters(all, 'Max-Connections').map(({ name }) => name)).toEqual([
    'max_connections',
    'max_user_connections',
    'backlog',
  ]);
});

it('forgets an edit that returns to the spec', () => {
  const set = state('a', { desired: '1' });
  expect(withEdit({}, set, null)).toEqual({ a: null });
  expect(withEdit({ a: '2' }, set, '1')).toEqual({});
  expect(withEdit({ b: '2' }, state('b'), null)).toEqual({});
});

it('spells booleans like their default', () => {
  expect(choicesOf({ ...definition, type: 'boolean', defaultValue: 'false' })).toEqual(['true', 'false']);
});

it('checks the bounds only of plain numbers', () => {
  const bounded = { ...definition, minimum: '1', maximum: '100' };
  expect(['0', '1', '101', '1G'].map((value) => isOutOfBounds(bounded, value))).toEqual([true, false, true, false]);
});
