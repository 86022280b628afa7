/** Tests that a reload reports the warnings that `pairbeat check` gives for the same files. */
import { expect, it, vi } from 'vitest';
import { success } from '../../../../src/core/base/result.ts';
import { reload } from '../../../../src/daemon/reload/reload.ts';
import { reloadText } from '../../../../src/protocol/reload-text.ts';
import { parse } from '../../core/config/parsing.ts';
import { pairWith } from '../../core/node/fencing/fenced-pair.ts';

async function reloaded(pairbeatConf: string, { dryRun = false, before = '' } = {}): Promise<string> {
  const pair = pairWith();
  const parts = {
    live: { configuration: parse({ pairbeatConf: before }).configuration, replace: vi.fn() },
    engine: pair.members.node1.engine,
    driver: { feed: vi.fn() },
    network: { change: () => [] },
    host: { reconfigure: vi.fn() },
    log: { write: vi.fn(), configure: vi.fn() },
    nowUs: () => pair.nowUs,
    load: async () => parse({ pairbeatConf }),
    reloadKeys: async () => success({ changed: false }),
    environmentOf: () => ({}),
    openPing: vi.fn(),
    whyCannotStart: async () => undefined,
  };
  const answer = await reload(parts as never, { who: 'root', dryRun });
  if (!answer.ok) throw new Error(answer.problem.code);
  return reloadText(answer.value);
}

it.each([
  ['check web user=shpo /bin/true\n', /^WARNING: pairbeat.conf:1:.*shpo/m],
  ['alert_agent_user root /usr/local/bin/note.s\n', /^WARNING: pairbeat.conf:1:.*note\.s/m],
])('a reload, its dry run and its repetition warn about %s', async (line, warning) => {
  for (const options of [{}, { dryRun: true }, { before: line }])
    expect(await reloaded(line, options)).toMatch(warning);
});

it('does not warn about correct files', async () => {
  expect(await reloaded('alert_agent_user root /bin/true\n')).not.toContain('WARNING');
});

it('shortens a long list of warnings', async () => {
  const text = await reloaded(Array.from({ length: 12 }, (_, n) => `alert_agent_user root /a${n}\n`).join(''));
  expect(text.match(/^WARNING: pairbeat.conf/gm)).toHaveLength(10);
  expect(text).toContain('2 more warning(s)');
});
