import { expect, it } from 'vitest';
import { temporaryDirectory } from '../support/temporary-directory.ts';
import { lockFolder } from './lock.ts';

it('only one run gets a folder, and other folders stay free', async () => {
  const [one, other] = [temporaryDirectory(), temporaryDirectory()];
  expect([await lockFolder(one), await lockFolder(one), await lockFolder(other)]).toEqual([true, false, true]);
});
