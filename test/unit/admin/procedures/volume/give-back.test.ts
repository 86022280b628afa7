import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { giveBackSteps } from '../../../../../src/admin/procedures/volume/give-back.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

it("does not mount a disk that has failed before the stop, and names the peer's copy", async () => {
  const runDir = temporaryDirectory();
  mkdirSync(`${runDir}/volume`);
  writeFileSync(`${runDir}/volume/100.attached`, '');
  const disks = { node1: `${runDir}/a`, node2: `${runDir}/b` };
  const volume = { id: 'data', minor: 100, directory: `${runDir}/data`, disks, units: [] };
  expect(await giveBackSteps.on({ node: 'node1', runDir } as never).mountAlone(volume as never)).toMatchObject({
    problem: { code: 'volume-kept-disk-failed', fields: { peer: 'node2', device: disks.node2 } },
  });
});
