/** The device with which a fencing begins, one situation at a time. */
import { expect, it } from 'vitest';
import type { DeviceHealth } from '../../../../../src/core/node/fencing/fencing-state.ts';
import { firstDeviceOf } from '../../../../../src/core/node/fencing/first-device.ts';
import { type Change, nodeWith, nowUs, twoDevices } from '../node-changes.ts';

const bmcAndStrip: Change = {
  peer: { presence: 'silent', lastHeardUs: 0 },
  settings: {
    delayMs: 4000,
    devices: [
      { name: 'ipmi', type: 'external/ipmi' },
      { name: 'pdu', type: 'apcmaster', skipsSilentDevices: true },
    ],
  },
  fencing: {
    requestedUs: nowUs,
    lateQuery: { askedUs: nowUs, peerHeardUs: 0, answers: new Map() },
    reportedOn: new Set(['pdu']),
  },
};

function answered(states: Readonly<Record<string, DeviceHealth['state']>>, repliedUs = nowUs): Change {
  const devices = Object.entries(states).map(([name, state]) => [name, { state, repliedUs, detail: '' }] as const);
  return { fencing: { devices: new Map(devices) } };
}

const waits = { untilUs: nowUs + 1_000_000 };

it.each<[object, string, Change]>([
  [waits, 'no device has answered', answered({})],
  [waits, 'only the strip has answered', answered({ pdu: 'ok' })],
  [waits, 'the answers precede the query', answered({ ipmi: 'ok', pdu: 'ok' }, nowUs - 1)],
  [{ index: 0 }, 'only the BMC has answered', answered({ ipmi: 'ok' })],
  [{ index: 1 }, 'the BMC has failed, and the strip has answered', answered({ ipmi: 'failing', pdu: 'ok' })],
  [{ index: 0 }, 'no device may skip another', twoDevices],
  [{ index: 0 }, 'the peer was heard after the query', { peer: { lastHeardUs: 1 } }],
])('chooses %j if %s', (choice, _why, change) => {
  expect(firstDeviceOf(nodeWith(bmcAndStrip, change))).toEqual(choice);
});
