/** Commits stall while a server creates a WAL file, but pg_rewind copies every file that awaits its reuse. */
import { appendFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { writeSettings, writtenMode } from '../../../src/postgresql/server/settings.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { createPair, type Node, never, versions } from './servers.ts';

describe.each(versions)('WAL recycling on PostgreSQL %i', (version) => {
  needs(otherUsers);

  it('is on only for a primary whose replica has joined, unless the administrator has set it', async () => {
    const [first, second] = await createPair(version);
    const expectSetting = (node: Node, value: string): Promise<unknown> =>
      soon(async () => expect(await node.sql('SHOW wal_recycle')).toBe(value));
    await expectSetting(first, 'off');
    unwrap(await first.requireSynchronous(never));
    await expectSetting(first, 'on');
    await expectSetting(second, 'off');
    expect(writeSettings(first.options, writtenMode(first.installation)!)).toBe(false);

    appendFileSync(first.installation.config, 'wal_recycle = off\n');
    unwrap(await first.requireSynchronous(never));
    await expectSetting(first, 'off');

    await first.crash();
    await second.becomePrimary(true);
    await expectSetting(second, 'off');
  });
});
