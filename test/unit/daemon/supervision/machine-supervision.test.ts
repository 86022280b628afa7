/** The time that a daemon leaves in daemon.json, from which its successor learns how long the vote was unattended. */
import { expect, it } from 'vitest';
import { createRunRecord } from '../../../../src/daemon/state/run-record.ts';
import {
  createMachineSupervision,
  type MachineSupervisionParts,
} from '../../../../src/daemon/supervision/machine-supervision.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { healthy } from '../../cli/fixtures.ts';
import { LoneNode } from '../../core/node/lone-node.ts';

it.each([
  ['a daemon with the vote records the time of its keepalives', { hasVote: true }, { aliveUs: 7_000_000 }],
  ['a daemon without the vote records no time', { hasVote: false }, {}],
  ['a daemon without a witness records no time', undefined, {}],
])('%s', (_, lease, recorded) => {
  let nowUs = 0;
  const common = { clock: { nowUs: () => nowUs }, log: { write() {} } };
  const recordParts = { ...common, runDir: temporaryDirectory(), bootId: 'boot', processStartedUs: 0 };
  const runRecord = createRunRecord(recordParts);
  runRecord.begin();
  const parts = {
    ...common,
    runRecord,
    engine: { node: { ...LoneNode.settled().state, lease } },
    configuration: { timing: { keepaliveMs: 2000 }, respawnPrograms: [] },
    host: { setRespawnPrograms() {} },
  };
  const supervision = createMachineSupervision(parts as unknown as MachineSupervisionParts, () => healthy);
  for (nowUs of [5_000_000, 7_000_000]) supervision.keepaliveSent();
  expect(createRunRecord(recordParts).begin()?.end).toEqual({ kind: 'crash', ...recorded });
});
