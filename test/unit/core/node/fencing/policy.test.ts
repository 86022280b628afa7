/** What a node's own settings say about a lost peer. */
import { expect, it } from 'vitest';
import {
  type FencingPolicy,
  fencingPolicyOf,
  hasDisabledDevices,
  hasEnabledDevices,
} from '../../../../../src/core/node/fencing/policy.ts';
import { type Change, disabled, nodeWith, noFencing, withWitness, witnessOnly } from '../node-changes.ts';

it.each<[string, Change[], FencingPolicy, 'enabled' | 'disabled' | 'no']>([
  ['a device', [], 'fencing', 'enabled'],
  ['a disabled device', [disabled], 'silence', 'disabled'],
  ['a disabled device and a witness', [disabled, withWitness], 'witness', 'disabled'],
  ['only a witness', [witnessOnly], 'witness', 'no'],
  ['only a witness and disabled fencing', [witnessOnly, disabled], 'witness', 'no'],
  ['neither', [noFencing, disabled], 'silence', 'no'],
])('derives the policy of a node with %s', (_, changes, policy, devices) => {
  const { options } = nodeWith(...changes);
  expect(fencingPolicyOf(options)).toEqual(policy);
  expect(hasEnabledDevices(options)).toEqual(devices === 'enabled');
  expect(hasDisabledDevices(options)).toEqual(devices === 'disabled');
});
