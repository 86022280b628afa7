/** Whether a node's fence devices could replace the witness. */
import { expect, it } from 'vitest';
import { deviceFitness } from '../../../../src/core/node/device-fitness.ts';
import type { DeviceHealth } from '../../../../src/core/node/fencing/fencing-state.ts';
import { awaitsCib, type Change, nodeWith, storageDevice } from './node-changes.ts';

const health = (state: DeviceHealth['state']): Change => ({
  fencing: { devices: new Map([['ipmi', { state, repliedUs: 1, detail: '' }]]) },
});

it.each<[string, string, Change[]]>([
  ['working', 'answers', [health('ok')]],
  ['failing', 'does not answer', [health('failing')]],
  ['unknown', 'is not probed yet', []],
  ['unknown', 'may change with the CIB', [health('ok'), awaitsCib]],
  ['unfit', 'has confirmed falsely', [health('lied')]],
  ['unfit', 'cuts only the storage', [storageDevice]],
  [
    'unfit',
    'switches the wrong outlet',
    [health('failing'), { fencing: { doubtedSinceUs: new Map([['ipmi', 0]]), reportedOffUs: new Map([['ipmi', 0]]) } }],
  ],
])('a device is %s if it %s', (fitness, _why, changes) => {
  expect(deviceFitness(nodeWith(...changes))).toBe(fitness);
});
