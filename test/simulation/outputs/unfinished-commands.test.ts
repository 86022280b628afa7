/** Commands of the shell on the virtual pair, whose last commit never arrives. */
import '../../compatibility/differential/virtual/mocks.ts';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { failure } from '../../../src/core/base/result.ts';
import { AbandonedChanges } from '../../../src/planner/abandoned-changes.ts';
import { CibService } from '../../../src/planner/cib-service.ts';
import { OpenChanges } from '../../../src/planner/open-changes.ts';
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

/** Runs `meanwhile` when a command sends its last commit, which waits for it. */
function beforeLastCommit(meanwhile: () => Promise<unknown>): void {
  const { answer } = CibService.prototype;
  let done: Promise<unknown> | undefined;
  vi.spyOn(CibService.prototype, 'answer').mockImplementation(async function (this: CibService, question, user) {
    if (question.ask === 'commit' && 'ends' in (question.temporaryStep ?? {})) {
      done ??= meanwhile();
      await done;
    }
    return answer.call(this, question, user);
  });
}

async function order(pair: VirtualPair, line: string, node: 'node1' | 'node2' = 'node2'): Promise<void> {
  const [name = '', ...argv] = line.split(/ (?![^<]*>)/);
  const run = name === 'crm' ? crm(pair, node, ['-F', ...argv]) : pacemakerCommand(pair, node, name, ...argv);
  expect(await run).toMatchObject({ code: 0 });
}

const running = ({ machines }: VirtualPair): string[] =>
  nodeNames.flatMap((name) => [...machines[name].running.keys()]).sort();

describe('an order during a temporary change', { timeout: 120_000 }, () => {
  it.each([
    'crm resource stop web',
    'crm resource meta web set target-role Stopped',
    'crm_resource -r web -m -p target-role -v Stopped',
    'cibadmin -M -X <nvpair id="web-meta_attributes-target-role" value="Stopped"/>',
  ])('"%s" outlasts a restart, which says so', (line) =>
    withWeb(async (pair) => {
      beforeLastCommit(() => order(pair, line));
      const restart = await shell(pair, 'resource restart web');
      expect(restart).toMatchObject({ code: 1, error: expect.stringContaining('another command') });
      await pair.pass(2000);
      expect(running(pair)).toEqual([]);
    }),
  );

  it('is named as the cause if it stops the resource in the start phase of a restart', () =>
    withWeb(async (pair) => {
      const { answer } = CibService.prototype;
      vi.spyOn(CibService.prototype, 'answer').mockImplementation(async function (this: CibService, question, user) {
        const reply = await answer.call(this, question, user);
        if (question.ask === 'commit' && 'ends' in (question.temporaryStep ?? {}))
          await order(pair, 'crm -w resource stop web');
        return reply;
      });
      const restart = await shell(pair, 'resource restart web');
      expect(restart).toMatchObject({ code: 1, error: expect.stringContaining('another command') });
    }));

  it('outlasts a restart that was suspended until the cluster had reverted it', () =>
    withWeb(async (pair) => {
      vi.spyOn(AbandonedChanges.prototype, 'renew').mockReturnValue();
      beforeLastCommit(async () => {
        await new Promise((resolve) => setTimeout(resolve, 18_000));
        await order(pair, 'crm resource stop web');
      });
      await shell(pair, 'resource restart web');
      expect(await configuration(pair)).toContain('Stopped');
    }));

  describe.each(['finishes', 'dies'])('whose command %s', (fate) => {
    async function during(pair: VirtualPair, line: string, meanwhile: () => Promise<void>): Promise<void> {
      if (fate === 'dies') loseLastCommit();
      else beforeLastCommit(meanwhile);
      await shell(pair, line);
      if (fate === 'dies') await meanwhile();
      await pair.pass(18_000);
    }

    it.each([
      ['stop web', ['a', 'b']],
      ['stop both', ['web']],
      ['stop b', ['a', 'web']],
      ['start web', ['a', 'b', 'web']],
    ])('"%s" leaves the rest of a restart to be reverted', (line, expected) =>
      withWeb(async (pair) => {
        for (const id of ['a', 'b']) await order(pair, `crm configure primitive ${id} ocf:test:Recorder`);
        await order(pair, 'crm configure group both a b');
        await order(pair, 'crm -w resource start b');
        await during(pair, 'resource restart web both', () => order(pair, `crm resource ${line}`, 'node1'));
        expect(running(pair)).toEqual(expected);
      }),
    );

    it.each(['crm node standby node1', 'crm node attribute node1 set standby on', 'crm_standby -N node1 -v on'])(
      '"%s" outlasts a crash test',
      (line) =>
        withWeb(async (pair) => {
          await during(pair, 'cluster crash_test', () => order(pair, line));
          expect(await configuration(pair)).toContain('standby=on');
        }),
    );

    it('a lasting move outlasts a plain one', () =>
      withWeb(async (pair) => {
        pair.fail('node2', 'web', 'start');
        await during(pair, 'resource move web node2', () => order(pair, 'crm_resource -M -r web -N node2'));
        expect(await configuration(pair)).toContain('cli-prefer-web');
      }));
  });
});

describe('a restart that has died while no disk can be written', { timeout: 120_000 }, () => {
  it.each(nodeNames)('on %s ends, and the revert is stored later without another stop', (node) =>
    withWeb(async (pair) => {
      loseLastCommit();
      await crm(pair, node, ['resource', 'restart', 'web']);
      for (const name of nodeNames) pair.machines[name].isDiskFull = true;
      await pair.pass(18_000);
      expect(running(pair)).toEqual(['web']);
      expect((await shell(pair, 'resource stop web')).code).not.toBe(0);
      for (const name of nodeNames) pair.machines[name].isDiskFull = false;
      await order(pair, 'crm configure property batch-limit=7');
      expect(await pair.within(7000, () => running(pair).length === 0, 10)).toBe(false);
      expect(pair.log).toContain('has reverted its temporary change');
    }),
  );

  it('ends on a survivor that has stored none of the last versions', () =>
    withWeb(async (pair) => {
      pair.machines.node2.isDiskFull = true;
      await shell(pair, 'configure property batch-limit=7');
      loseLastCommit();
      await shell(pair, 'resource restart web');
      await shell(pair, 'configure property batch-limit=8');
      expect(running(pair)).toEqual([]);
      pair.cutPower('node1');
      await pair.pass(8000);
      expect(running(pair)).toEqual(['web']);
    }));
});

describe('a temporary change whose record a coordinator of release 1.0.0 has dropped', () => {
  it.each([
    ['resource restart web', 'Stopped'],
    ['resource move web node2', 'cli-prefer'],
    ['cluster crash_test', 'standby'],
  ])('is still ended by "%s"', (line, leftOver) =>
    withWeb(async (pair) => {
      // A move keeps its constraint if the resource would move back.
      await order(pair, 'crm configure rsc_defaults resource-stickiness=1000');
      beforeLastCommit(async () => {
        vi.spyOn(OpenChanges.prototype, 'list').mockReturnValue([]);
        await order(pair, 'crm configure property batch-limit=7');
      });
      await shell(pair, line);
      expect(await configuration(pair)).not.toContain(leftOver);
    }),
  );
});
