/**
 * Reads the journals that release 838c15b wrote (test/support/data/release-838c15b). In them, a pair moves its groups and moves
 * them back, unmanages and manages one, and loses a node.
 */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runPairbeat } from '../../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../../src/cli/pairbeat/session.ts';
import { readHistory } from '../../../../../src/io/journal/history-files.ts';
import { openJournal } from '../../../../../src/io/journal/read.ts';
import { run } from '../../run-command.ts';

const services = { version: '0.1.0', readHistory, openJournal } as unknown as PairbeatServices;
const directory = join(import.meta.dirname, '../../../../support/data/release-838c15b');
const pairbeat = (...words: readonly string[]) => run((terminal) => runPairbeat(words, terminal, services));

it.each(['node1', 'node2'])(
  'opens the whole journal of %s, and reports that another version recorded it',
  async (node) => {
    const { out } = await pairbeat('replay', join(directory, node), '--json');
    const { replay } = JSON.parse(out);
    expect(replay).toMatchObject({ versions: ['0.1.0'], otherRelease: true, gaps: [], daemons: 1 });
    // This version probes for running resources at boot, which that version did not.
    expect(replay.divergence).toMatchObject({ step: 1, what: 'effects' });
    const result = await pairbeat('replay', join(directory, node));
    expect(result.out.replaceAll(/\s+/g, ' ')).toContain(
      'Recorded by version 0.1.0 (an earlier build); this is 0.1.0. A difference may be due to',
    );
  },
);

it('shows the timeline of both nodes', async () => {
  const { code, out } = await pairbeat(
    'timeline',
    '--journal',
    join(directory, 'node1'),
    '--peer',
    join(directory, 'node2'),
    '--since',
    '2000-01-01T00:00:00Z',
  );
  expect(code).toBe(0);
  const text = out.replaceAll(/\s+/g, ' ');
  for (const words of [
    'Handover from node1 to node2: requested by an operator.',
    'root asks: takeover.',
    'root asks: unmanage.',
    'node2 has been silent for 600.1 ms and is declared dead.',
    'No resource was owned by both nodes',
  ])
    expect(text).toContain(words);
});

it.each(['crm', 'haresources'])('tells of no crash in a %s journal of release 0373321f', async (mode) => {
  const journal = join(directory, '../release-0373321f', mode, 'node1');
  const { code, out } = await pairbeat('timeline', '--journal', journal, '--since', '2000-01-01');
  expect(code).toBe(0);
  expect(out).not.toMatch(/inconsistent|invariant/);
  // Only haresources mode names an address by its value.
  expect(out.includes('Starts 10.0.0.0')).toBe(mode === 'haresources');
});
