import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { UnitRecords } from '../../../../src/daemon/units/unit-records.ts';
import { createDurableFiles } from '../../../../src/io/files/durable-file.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it('takes a missing file for no records, but refuses a damaged one', async () => {
  const directory = temporaryDirectory();
  const load = () => new UnitRecords({ disk: createDurableFiles(directory) } as never).load();
  expect(await load()).toMatchObject({ ok: true });
  writeFileSync(join(directory, 'unit-records.json'), 'damaged');
  expect(await load()).toMatchObject({ problem: { code: 'file-damaged' } });
});
