import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { updateCorosyncConf } from '../../../src/cli/pacemaker/corosync/corosync-conf.ts';
import { quorumText } from '../../../src/cli/pacemaker/corosync/quorumtool.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const folder = temporaryDirectory();
const update = (path: string, configured: string[], running: string[] = []) =>
  updateCorosyncConf(path, { configured, running });
const namesIn = (path: string) => readFileSync(path, 'utf8').match(/(?<= name: ).*/g);

it('generates a corosync.conf, and keeps its nodes current', () => {
  const path = join(folder, 'new/corosync.conf');
  expect(update(path, [])).toMatchObject({ value: 'no-nodes' });
  expect(existsSync(path)).toBe(false);
  expect(update(path, ['beta', 'alpha'])).toMatchObject({ value: 'written' });
  expect(update(path, ['alpha', 'beta'])).toMatchObject({ value: 'current' });
  update(path, ['alpha', 'gamma'], ['alpha', 'beta']);
  expect(namesIn(path)).toEqual(['alpha', 'gamma']);
  update(path, ['alpha'], ['alpha', 'joined']);
  expect(namesIn(path)).toEqual(['alpha', 'joined']);
});

it("never replaces a real Corosync's file, a link or a folder", () => {
  const [real, link] = [join(folder, 'real.conf'), join(folder, 'link.conf')];
  writeFileSync(real, 'totem {\n}\n');
  symlinkSync('missing', link);
  for (const path of [real, link, folder]) expect(update(path, ['a', 'b'])).toMatchObject({ value: 'not-ours' });
  expect(readFileSync(real, 'utf8')).toBe('totem {\n}\n');
});

it('lists only the nodes that are online, with the IDs of the generated file, and the witness as node 0', () => {
  const nodes = [
    { name: 'beta', votes: 1, here: true },
    { name: 'alpha', votes: 1, here: false },
  ];
  const witness = { votes: 1, here: true };
  const quorum = { quorate: true, votes: 2, expected: 3, reason: '', twoNode: false, waitForAll: false };
  const text = quorumText({ ...quorum, nodes, witness }, 'beta');
  expect(text).toMatch(/^Quorum: +2\nFlags: +Quorate Qdevice$/m);
  expect(text).toMatch(/Name\n +2 +1 beta \(local\)\n +0 +1 Qdevice\n$/);
});
