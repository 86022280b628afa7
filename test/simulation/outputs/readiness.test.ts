/** Tests what the verdict and the commands make of the readiness checks' findings, on the virtual pair. */
import '../../compatibility/differential/virtual/mocks.ts';
// The commands load these late, and virtual time would pass meanwhile.
import '../../../src/admin/everyday/crm-mode.ts';
import '../../../src/admin/local/echo-probe.ts';
import { describe, expect, it, vi } from 'vitest';
import { success } from '../../../src/core/base/result.ts';
import { startingAttribute } from '../../../src/core/findings/report.ts';
import { statusFor } from '../../../src/protocol/public-view.ts';
import type { ReadinessFinding } from '../../../src/protocol/readiness.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { ask, cibOf } from '../../compatibility/differential/virtual/boundaries.ts';
import { crm, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames } from '../../compatibility/differential/virtual/pair.ts';
import { modes, type Site, withSite } from './site.ts';

vi.mock('../../../src/client/cluster-cib.ts', async (original) => ({
  ...(await original<object>()),
  liveCib: async (runDir: string) => success(cibOf(runDir)),
}));

const blocker: ReadinessFinding = { level: 'blocker', text: 'The unit is masked.' };
const warning: ReadinessFinding = { level: 'warning', text: 'The disk is nearly full.' };
const difference: ReadinessFinding = { level: 'warning', text: 'only node1 has /etc/a', differences: ['/etc/a'] };

function find({ pair, mode }: Site, ...byNode: ReadinessFinding[][]): void {
  const resource = mode === 'crm' ? 'web' : 'OCF::Recorder::web';
  for (const service of pair.services.values())
    service.readiness = nodeNames.map((node, at) => ({
      node,
      checked: [{ resource, what: 'the unit' }],
      findings: byNode[at]!.map((finding) => ({ ...finding, resource })),
    }));
}

describe.each(modes)('readiness findings in %s mode', { timeout: 120_000 }, (mode) => {
  it('give one reason for one cause, and the same on both nodes', () =>
    withSite(mode, {}, async (site) => {
      const cases: [ReadinessFinding[], ReadinessFinding[], RegExp][] = [
        [[], [{ level: 'note', text: 'Cold.' }], /^ok PROTECTED $/],
        [
          [difference],
          [blocker, warning, difference],
          /^degraded CANNOT FAIL OVER If node1 fails, node2 [^|]*masked\.$/,
        ],
        [[blocker], [blocker], /^degraded CANNOT FAIL OVER [^|]*nor could node1 [^|]*masked\.$/],
        [[blocker], [], /^degraded PROTECTED \S*web on node1: The unit is masked\.$/],
        [[warning], [warning], /^degraded PROTECTED \S*web on node1 and node2: [^|]*$/],
        [[difference], [difference], /^degraded PROTECTED The hosts differ [^|]*$/],
        [[{ level: 'outage', text: 'No answer.' }, blocker], [], /^down .*No answer.*masked\.$/],
        [[{ level: 'outage', text: 'No answer.' }], [], /^down PROTECTED [^|]*No answer\.$/],
      ];
      for (const [first, second, expected] of cases)
        for (const node of nodeNames) {
          find(site, first, second);
          const status: StatusReport = JSON.parse((await pairbeat(site.pair, node, 'status', '--json')).out);
          const { state, reasons } = status.cluster!.verdict;
          expect(`${state} ${status.protection.state} ${reasons.map(({ text }) => text).join('|')}`).toMatch(expected);
        }
      const { out } = await pairbeat(site.pair, 'node1', 'status');
      expect(out).toMatch(/Checked on node1 and node2\n.*web: the unit/);
      expect(out).toMatch(/^DOWN: +Service: +a resource is not serving\n +Failover: possible, .*\n\n- .*No answer/);
    }));

  it('show a unit that has not answered yet as starting, on both nodes', () =>
    withSite(mode, {}, async ({ pair }) => {
      const attribute = { name: startingAttribute('web'), value: 'true', isHidden: true };
      await pair.finish(ask(pair.machines.node1.runDir, 'attribute', attribute));
      await pair.pass(3000);
      for (const node of nodeNames) {
        const { out } = await pairbeat(pair, node, 'status');
        expect(out).toMatch(/^DEGRADED: .*^- \S*web is starting on node1/ms);
        expect(out.match(/^- (?!Each node fences)|DOWN/gm)).toHaveLength(1);
      }
    }));

  it('refuse a planned move onto a node with a blocker, unless it is forced', () =>
    withSite(mode, {}, async (site) => {
      find(site, [warning], [blocker]);
      for (const line of ['move node2', 'standby', 'drill --yes']) {
        const { code, error } = await pairbeat(site.pair, 'node1', ...line.split(' '));
        expect([code === 0, error.replace(/\s+/g, ' ')], line).toEqual([
          false,
          expect.stringMatching(/is masked.*--force/),
        ]);
      }
      expect((await crm(site.pair, 'node1', ['--dry-run', 'resource', 'move', site.group, 'node2'])).error).toContain(
        'masked',
      );
      expect(site.nodesRunning('web')).toEqual(['node1']);
      await site.pairbeat('drill --yes --force');
      await site.pairbeat('move node2 --force');
      expect(site.nodesRunning('web')).toEqual(['node2']);
      await site.pairbeat('move node1');
    }));

  it("show a test's output and the names of files only to operators", () =>
    withSite(mode, {}, async (site) => {
      for (const finding of [difference, { ...blocker, text: '"nginx -t" fails: unknown word /etc/a' }]) {
        find(site, [finding], [finding]);
        const status = JSON.parse((await pairbeat(site.pair, 'node1', 'status', '--json')).out);
        const shows = (isOperator: boolean) => JSON.stringify(statusFor({ isOperator }, status)).includes('/etc/a');
        expect([shows(true), shows(false)]).toEqual([true, false]);
      }
    }));

  it('lack the output in the public status, whatever their wording, and keep the rest', () =>
    withSite(mode, {}, async (site) => {
      const quoting = (level: ReadinessFinding['level'], output: string): ReadinessFinding => ({
        level,
        text: `It said ${output} at last`,
        output,
        summary: 'It has complained',
      });
      for (const level of ['outage', 'blocker', 'warning'] as const)
        for (const outputs of [['marker-1'], ['marker-1', 'marker-1'], ['marker-1 password=a b', 'marker-2']]) {
          const [second, first] = outputs.map((output) => [quoting(level, output)]);
          find(site, first ?? [], second!);
          const status: StatusReport = JSON.parse((await pairbeat(site.pair, 'node1', 'status', '--json')).out);
          const open = statusFor({ isOperator: false }, status);
          expect(JSON.stringify(status.cluster?.verdict)).toContain('It said marker-1');
          expect(JSON.stringify(open)).not.toContain('marker');
          expect(JSON.stringify(open.cluster?.verdict)).toContain('It has complained');
          expect([open.condition?.state, open.protection.state]).toEqual([
            status.condition?.state,
            status.protection.state,
          ]);
        }
    }));

  it('do not block a takeover', () =>
    withSite(mode, {}, async (site) => {
      find(site, [], [blocker]);
      await site.pair.cutPower('node1');
      await site.settle();
      expect(site.nodesRunning('web')).toEqual(['node2']);
    }));
});
