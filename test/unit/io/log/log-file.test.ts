/** Tests which symbolic links the daemon follows when it opens its log file. */
import { closeSync, existsSync, lchownSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createLogFile } from '../../../../src/io/log/log-file.ts';
import { otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it.each([
  [0, true],
  [65534, false],
])('follows a link of uid %i: %s', async (uid, isFollowed) => {
  needs(otherUsers);
  const directory = temporaryDirectory();
  const [log, target] = [join(directory, 'log'), join(directory, 'target')];
  symlinkSync(target, log);
  lchownSync(log, uid, uid);
  const descriptor = await createLogFile(log, () => 0).descriptor();
  if (descriptor !== undefined) closeSync(descriptor);
  expect(existsSync(target)).toBe(isFollowed);
});
