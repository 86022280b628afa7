import { afterAll, beforeAll, expect, it } from 'vitest';
import { runPairbeat } from '../../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../../src/cli/pairbeat/session.ts';
import { exportJournal } from '../../../../../src/io/journal/export.ts';
import { readHistory } from '../../../../../src/io/journal/history-files.ts';
import { openJournal } from '../../../../../src/io/journal/read.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { expectGolden, type Run, run, transcribe } from '../../run-command.ts';
import { writeSplit } from './split-journals.ts';

const services = { version: '0.1.0', readHistory, openJournal, exportJournal } as unknown as PairbeatServices;
let directory: string;
let zone: string | undefined;
beforeAll(() => {
  zone = process.env['TZ'];
  process.env['TZ'] = 'UTC';
  directory = temporaryDirectory();
  writeSplit(directory);
});
afterAll(() => {
  process.env['TZ'] = zone ?? '';
  if (zone === undefined) delete process.env['TZ'];
});

const pairbeat = (line: string): Promise<Run> =>
  run((terminal) => runPairbeat(line.replaceAll('DIR', directory).split(' '), terminal, services));

async function golden(name: string, ...lines: readonly string[]): Promise<void> {
  let transcript = '';
  for (const line of lines) transcript += transcribe(`pairbeat ${line}`, await pairbeat(line), { [directory]: 'DIR' });
  expectGolden(name, transcript);
}

it('shows a split brain from both journals, and the resources that both nodes owned', async () => {
  await golden(
    'timeline-split',
    'timeline --last --journal DIR/node1 --peer DIR/node2',
    'timeline --last --state-dir DIR/node1',
    'timeline --journal DIR/node2 --peer DIR/node1 --since 2026-11-25 --json'.replace(
      '2026-11-25',
      '2026-11-25T14:00:01Z',
    ),
  );
});

it('explains each failure', async () => {
  await golden(
    'timeline-refused',
    'timeline --last --journal DIR/nothing',
    'timeline --last --journal DIR/node1 --peer DIR/node1',
    'timeline --since yesterday --journal DIR/node1',
    'timeline --since 2026-12-24T00:00:00Z --journal DIR/node1',
  );
});

it('exports a file that the peer can read as a journal, and overwrites nothing', async () => {
  const since = '2026-11-25T13:00:00Z';
  expect((await pairbeat(`timeline --journal DIR/node2 --export DIR/node2.ndjson --since ${since}`)).code).toBe(0);
  const [whole, exported] = await Promise.all([
    pairbeat('timeline --last --journal DIR/node1 --peer DIR/node2 --json'),
    pairbeat('timeline --last --journal DIR/node1 --peer DIR/node2.ndjson --json'),
  ]);
  expect(JSON.parse(exported.out)).toEqual(JSON.parse(whole.out));
  const again = await pairbeat(`timeline --journal DIR/node2 --export DIR/node2.ndjson --since ${since}`);
  expect([again.code, again.error]).toEqual([108, expect.stringContaining('already exists')]);
});
