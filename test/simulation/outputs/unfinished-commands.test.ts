/** Commands of the shell on the virtual pair, whose last commit never arrives. */
import '../../compatibility/differential/virtual/mocks.ts';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { failure } from '../../../src/core/base/result.ts';
import { CibService } from '../../../src/planner/cib-service.ts';
import { crm, pacemakerCommand } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../compatibility/differential/virtual/pair.ts';

const timing = 'keepalive 500ms\ndeadtime 3000ms\ninitdead 6000ms\ncrm respawn';
const shell = (pair: VirtualPair, line: string) => crm(pair, 'node1', ['-F', ...line.split(' ')]);
const configuration = async (pair: VirtualPair): Promise<string> =>
  (await crm(pair, 'node2', ['configure', 'show'])).out;

afterEach(() => void vi.restoreAllMocks());

function withWeb(use: (pair: VirtualPair) => Promise<void>): Promise<void> {
  return withVirtualPair({ timing, haresources: '' }, async (pair) => {
    await pair.start(...nodeNames);
    await pair.pass(3000);
    for (const line of [
      'property stonith-enabled=false',
      'primitive web ocf:test:Recorder',
      'location home web 500: node1',
    ])
      expect((await shell(pair, `configure ${line}`)).code).toBe(0);
    await pair.pass(2000);
    await use(pair);
  });
}

function loseLastCommit(): void {
  const { answer } = CibService.prototype;
  vi.spyOn(CibService.prototype, 'answer').mockImplementation(async function (this: CibService, question, user) {
    const isLast = question.ask === 'commit' && 'ends' in (question.temporaryStep ?? {});
    return isLast ? failure('planner-gone') : answer.call(this, question, user);
  });
}

describe('a temporary change', { timeout: 120_000 }, () => {
  it.each(['resource restart web', 'resource move web node2', 'cluster crash_test'])(
    'of "%s" ends without the command',
    (line) =>
      withWeb(async (pair) => {
        const before = await configuration(pair);
        loseLastCommit();
        await shell(pair, line);
        expect(await configuration(pair)).not.toBe(before);
        await pair.pass(18_000);
        expect(await configuration(pair)).toBe(before);
        expect(pair.machines.node1.running.has('web')).toBe(true);
      }),
  );

  it('of a restart makes a stop warn that it may not last', () =>
    withWeb(async (pair) => {
      loseLastCommit();
      await shell(pair, 'resource restart web');
      const stop = '-r web -m -p target-role -v Stopped'.split(' ');
      expect((await pacemakerCommand(pair, 'node2', 'crm_resource', ...stop)).error).toContain('repeat this command');
      expect((await shell(pair, 'resource stop web')).error).toContain('repeat this command');
      await pair.pass(18_000);
      await shell(pair, 'resource stop web');
      expect((await shell(pair, 'resource stop web')).error).toBe('');
    }));

  it('of a move ends with its node, and does not bring back a ban from the survivor', () =>
    withWeb(async (pair) => {
      await shell(pair, 'resource ban web node2');
      loseLastCommit();
      await shell(pair, 'resource move web node2');
      pair.cutPower('node1');
      await pair.pass(8000);
      expect(await configuration(pair)).not.toContain('cli-');
      expect(pair.machines.node2.running.has('web')).toBe(true);
    }));

  it('of a move stays if the resource would move back', () =>
    withWeb(async (pair) => {
      expect((await shell(pair, 'resource move web node2')).out).toContain('would move back');
      await pair.pass(18_000);
      expect(await configuration(pair)).toContain('cli-prefer-web');
    }));
});
