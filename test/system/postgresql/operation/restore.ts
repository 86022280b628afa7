/** The page on pgBackRest: backups from either node, and two restores of the pair to a point in time. */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Host } from '../../hosts/host.ts';
import type { Site } from '../../hosts/site.ts';
import type { Story } from '../../hosts/steps.ts';
import { Database, until } from '../database.ts';
import { sql } from '../pair.ts';
import { setUp } from '../set-up.ts';
import { becomeActive, move, recoversWithoutFindings } from './checks.ts';
import { asPostgres, BackupPage } from './pgbackrest.ts';

const notesOn = (host: Host): Promise<string> => sql(host, "select string_agg(note, ' ' order by note) from notes");

export function restoreStory(site: Site): Story {
  const page = new BackupPage(site);
  const times: Record<string, string> = {};
  let database: Database;
  let formerTimeline = '';

  async function writeNote(note: string): Promise<void> {
    const { primary } = await database.redundant();
    await sql(primary, 'create table if not exists notes (note text)', `insert into notes values ('${note}')`);
    // pgBackRest compares whole seconds when it selects the backup.
    await sleep(1000);
    times[note] = await sql(primary, 'select now()');
    await database.serves();
  }

  /** Tries the time of each note in turn, and keeps the last. */
  async function restore(notes: readonly string[], timeline: string, expected: string): Promise<Host> {
    const { primary, replica } = await database.redundant();
    const type = (start: string, time = ''): Promise<string> =>
      page.type(primary, start, { PEER: replica.name, TIME: time, TIMELINE: timeline });
    database.clients.stop();
    await page.archiveLastWal(primary);
    await type('crm -w resource stop');
    for (const note of notes) {
      if (note !== notes[0]) await type(`${asPostgres} pg_ctlcluster 17 main stop`);
      await type('mv -T', times[note]);
      await until('the recovery pauses', async () => /^paused$/m.test(await type(`${asPostgres} psql`)));
      assert.equal((await notesOn(primary)).at(-1), note);
    }
    await type(`${asPostgres} pg_ctlcluster 17 main promote`);
    const warning = await primary.must([...page.code('pairbeat postgresql').split(' '), '--yes']);
    assert.match(warning, /full\s+copy/);
    await type('pairbeat online PEER');
    await type('systemctl start pgbackrest');
    // The new clients count from 1 again.
    await sql(primary, 'truncate ledger');
    database = new Database(site, undefined);
    await recoversWithoutFindings(database);
    assert.deepEqual(await site.both(notesOn), [expected, expected]);
    return primary;
  }

  return {
    'the set-up makes one backup': async () => {
      database = await setUp(site, {});
      await page.setUp(database);
      assert.equal((await page.labels(site.hosts[0])).length, 1);
      await writeNote('a');
    },
    'after a power cut the other node makes the backup': async () => {
      const { primary } = await database.redundant();
      await database.survivesLossOf(primary);
      await primary.powerOn();
      await writeNote('b');
      await becomeActive(primary, 'pgbackrest-backup.timer');
      await site.both((host) => page.type(host, 'systemctl start pgbackrest'));
      assert.equal((await page.labels(primary)).length, 2);
    },
    'the pair returns to a time before its last timeline, at the second attempt': async () => {
      await move(database);
      await writeNote('c');
      await writeNote('d');
      const host = await restore(['a', 'b'], 'latest', 'a b');
      const parent = '/var/lib/postgresql/17';
      const kept = readdirSync(host.path(parent))
        .sort()
        .find((name) => name.startsWith('main.before-restore'));
      const control = await page.type(host, '/usr/lib/postgresql', { DIRECTORY: `${parent}/${kept}` });
      formerTimeline = / TimeLineID: +(\d+)/.exec(control)?.[1] ?? '';
    },
    'the restored pair fails over': async () => {
      const { primary } = await database.redundant();
      await database.survivesLossOf(primary);
      await primary.powerOn();
      await recoversWithoutFindings(database);
    },
    'a second restore reaches writes that the first has discarded': () => restore(['c'], formerTimeline, 'a b c'),
    'the archive accepts the timeline of the next move': async () =>
      page.archiveLastWal((await move(database)).primary),
  };
}
