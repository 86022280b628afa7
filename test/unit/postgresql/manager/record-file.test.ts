import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openRecordFile } from '../../../../src/postgresql/manager/record-file.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it('does not fall back to the previous version of a damaged record', async () => {
  const file = await openRecordFile(join(temporaryDirectory(), 'postgresql', 'data'));
  const record = { term: 1, systemId: '1', created: '2', checkpoint: '3' };
  await file.write({ ...record, standing: 'alone' });
  await file.write({ ...record, standing: 'shared' });
  expect(await file.read()).toEqual({ ...record, standing: 'shared' });
  appendFileSync(join(file.directory, 'record.json'), 'x');
  expect(await file.read()).toBeUndefined();
});

it.each(['shared', 'replica'] as const)(
  'does not return from %s to alone when its file is deleted',
  async (standing) => {
    const file = await openRecordFile(join(temporaryDirectory(), 'postgresql', 'data'));
    const record = { term: 1, systemId: '1', created: '2', checkpoint: '3' };
    await file.write({ ...record, standing: 'alone' });
    await file.write({ ...record, standing });
    rmSync(join(file.directory, 'record.json'));
    expect(await file.read()).toEqual({ ...record, standing });
  },
);
