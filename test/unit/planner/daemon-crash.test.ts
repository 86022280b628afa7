/** Tests the end of a planner whose daemon has crashed. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { productFile } from '../../../src/io/system/product-files.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

it('exits without a stack trace if nobody reads its messages', async () => {
  const store = join(temporaryDirectory(), 'crm');
  const planner = spawn(process.execPath, ['--no-warnings', productFile('dist/bin/planner.js'), store, 'node1']);
  planner.stdout.destroy();
  const [errors, [exitCode]] = await Promise.all([text(planner.stderr), once(planner, 'exit')]);
  expect({ errors, exitCode }).toEqual({ errors: '', exitCode: 141 });
});
