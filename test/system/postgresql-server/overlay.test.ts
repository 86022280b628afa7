/** overlayfs cannot rename a folder of its lower layer, such as a cluster that the image of a container has. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { examine } from '../../../src/admin/procedures/postgresql/node/clusters.ts';
import { LoggedFiles } from '../../../src/admin/procedures/postgresql/node/files.ts';
import { undo } from '../../../src/admin/procedures/postgresql/node/undo.ts';
import { writeLog } from '../../../src/admin/procedures/postgresql/node/undo-log.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { createPair, createPrimary, diverge, type Node, ownDirectory } from './servers.ts';

/** Stops the server, and makes its home the lower layer. */
async function mountOverlay(node: Node): Promise<void> {
  await node.shutDown();
  const layers = temporaryDirectory();
  execFileSync('mount', ['-t', 'tmpfs', 'none', layers]);
  onTestFinished(() => void execFileSync('umount', ['-l', layers]));
  mkdirSync(`${layers}/work`);
  const options = `redirect_dir=off,lowerdir=${node.home},upperdir=${ownDirectory(`${layers}/upper`)},workdir=${layers}/work`;
  execFileSync('mount', ['-t', 'overlay', '-o', options, 'overlay', node.home]);
  onTestFinished(async () => {
    await node.stop({ fastMs: 0 });
    execFileSync('umount', ['-l', node.home]);
  });
}

describe('a cluster in the lower layer of overlayfs', () => {
  it.each([false, true])('is set aside, and an undo restores it (after an interruption: %s)', async (isInterrupted) => {
    const [node, stateDir] = [await createPrimary(15), temporaryDirectory()];
    const { pgdata, user } = node.installation;
    await node.write('kept');
    await mountOverlay(node);
    const [names, kept] = [readdirSync(pgdata), `${pgdata}.kept`];
    writeLog(stateDir, { resource: 'db', location: await examine(node.installation), changes: [] });
    new LoggedFiles(stateDir, user).move(pgdata, kept);
    expect([existsSync(pgdata), readdirSync(kept).sort()]).toEqual([false, names.sort()]);
    if (isInterrupted) {
      renameSync(join(kept, 'global'), join(ownDirectory(pgdata), 'global'));
      renameSync(kept, `${kept}.moving`);
    }
    await undo(stateDir);
    await node.becomePrimary();
    expect(await node.rows()).toBe('kept');
  });

  it('is rewound', async () => {
    const [first, second] = await createPair(15);
    await mountOverlay(first);
    await first.becomePrimary();
    await second.join(first);
    await diverge(first, second);
    expect(await first.join(second)).toBe('rewind');
  });
});
