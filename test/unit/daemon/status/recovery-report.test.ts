/** Tests on the virtual pair what the status and the history show of the arbiter's waits, and of each move. */
import '../../../compatibility/differential/virtual/mocks.ts';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Terminal } from '../../../../src/cli/common/terminal.ts';
import { timelineText } from '../../../../src/cli/pairbeat/journal/timeline-text.ts';
import { findingsAttribute, startingAttribute, unansweredAttribute } from '../../../../src/core/findings/report.ts';
import { complaintAttribute, type Symptom } from '../../../../src/core/health/report.ts';
import { formatRecord, recordAttribute } from '../../../../src/core/node/attributes/unit-records.ts';
import { reportingNameOf } from '../../../../src/core/node/groups/replication-reports.ts';
import { replicationAttribute } from '../../../../src/core/replication/report.ts';
import { statusFor } from '../../../../src/protocol/public-view.ts';
import type { FailoverReport, StatusReport } from '../../../../src/protocol/status.ts';
import { crm, pairbeat } from '../../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../../compatibility/differential/virtual/pair.ts';
import { published } from '../../core/checks/attributes.ts';

type Phase = FailoverReport['phases'][number];
type Name = (typeof nodeNames)[number];

const statusOn = async (pair: VirtualPair, node: Name): Promise<StatusReport> =>
  JSON.parse((await pairbeat(pair, node, 'status', '--json')).out);
const textOn = async (pair: VirtualPair, node: Name): Promise<string> =>
  (await pairbeat(pair, node, 'status')).out.replace(/\s+/g, ' ');
const eventsOn = (pair: VirtualPair, node: Name) =>
  pair.services
    .get(node)!
    .history!.latest(500)
    .filter((event) => event.node === node);

function set(pair: VirtualPair, node: Name, name: string, value: string, isHidden = true): void {
  void pair.services.get(node)!.command!({ verb: 'attribute', name, value, isHidden }, 'a check');
}

/** The request of `web` has failed for 9 s, and 6 s later that is a complaint. */
async function failRequest(pair: VirtualPair, restart: string, node: Name = 'node1'): Promise<void> {
  const name = reportingNameOf(pair.services.get(node)!.node!.groups[0]!.configuration.resources[0]!);
  set(pair, node, unansweredAttribute(name), 'true');
  set(pair, node, findingsAttribute(name), 'outage: A request fails');
  await pair.pass(6000);
  set(pair, node, complaintAttribute(name), JSON.stringify({ cause: 'the request fails', restart }));
}

describe.each(['crm', 'haresources'] as const)('%s mode', { timeout: 120_000 }, (mode) => {
  const group = mode === 'crm' ? 'web' : 'OCF::Recorder::web';
  const symptoms: Partial<Record<Name, Symptom['kind']>> = {};

  function withPair(
    protection: 'device' | 'watchdog' | 'none',
    use: (pair: VirtualPair) => Promise<void>,
    isUnit = false,
  ) {
    const lines = ['keepalive 1', 'deadtime 5', 'initdead 10', ...(mode === 'crm' ? ['crm respawn'] : [])];
    if (protection === 'device' && mode !== 'crm') lines.push('stonith_host * fence_strip delay=0');
    if (protection === 'watchdog') lines.push('watchdog /dev/watchdog');
    const texts = {
      timing: lines.join('\n'),
      haresources: mode === 'crm' ? '' : `node1 ${isUnit ? 'systemd::web' : group}\n`,
      autoFailback: 'off',
      pairbeatConf:
        protection === 'watchdog' ? 'witness etcd https://127.0.0.9:2379 name=shop\n' : 'monitor_interval 5\n',
    };
    return withVirtualPair(texts, async (pair) => {
      for (const node of nodeNames) {
        delete symptoms[node];
        const overdue = () => symptoms[node] && { kind: symptoms[node], cause: `it has ${symptoms[node]}` };
        const journalDirectory = `${pair.machines[node].runDir}-journal`;
        mkdirSync(journalDirectory);
        const probes = [{ intervalMs: 1000, overdue, run: async () => overdue() }];
        Object.assign(pair.machines[node], { probes, journalDirectory });
      }
      await pair.start(...nodeNames);
      await pair.pass(3000);
      if (mode === 'crm') {
        const file = join(pair.machines.node1.runDir, 'start.crm');
        const device = 'primitive pdu stonith:fence_strip params pcmk_host_list="node1 node2"';
        const fencing = protection === 'device' ? device : `property stonith-enabled=${protection === 'watchdog'}`;
        const web = `primitive web ${isUnit ? 'systemd:web' : 'ocf:test:Recorder'} op monitor interval=5s meta migration-threshold=3`;
        writeFileSync(file, `${fencing}\n${web} resource-stickiness=1000\nlocation home web 500: node1\n`);
        await crm(pair, 'node1', ['-F', 'configure', 'load', 'update', file]);
      }
      await pairbeat(pair, 'node2', 'health-failover');
      await pair.pass(12_000);
      await use(pair);
    });
  }

  function check(pair: VirtualPair, node: Name, state: 'passing' | 'failing', weight = 0): void {
    for (const [name, value] of Object.entries(published({ groups: [group, 'systemd::web'], state, weight })))
      set(pair, node, name, value, false);
  }

  /** Each node gives the trouble once, with the wait. */
  async function expectWait(pair: VirtualPair, trouble: string, reason: string, advice: RegExp): Promise<void> {
    for (const node of nodeNames.filter((one) => pair.isUp(one))) {
      const { reasons } = (await statusOn(pair, node)).cluster!.verdict;
      expect(reasons.filter(({ text }) => text.includes(trouble))).toMatchObject([
        { wait: { reason }, advice: expect.stringMatching(advice) },
      ]);
      const text = await textOn(pair, node);
      expect(text).toMatch(advice);
      expect(text.split(trouble)).toHaveLength(2);
    }
  }

  it('says that nothing can stop the service of a sick host', () =>
    withPair('none', async (pair) => {
      symptoms.node1 = 'processes';
      await pair.pass(25_000);
      await expectWait(pair, 'it has processes', 'cannot-stop', /stays on node1, because no stop.*Reboot node1/);
    }));

  it('says how to leave a sick host while the witness is away', () =>
    withPair('watchdog', async (pair) => {
      for (const node of nodeNames) pair.witness.cutOff.add(node);
      symptoms.node1 = 'hungDisk';
      await pair.pass(40_000);
      const advice = /because node2 would get no vote.*"pairbeat confirm-off node1 --yes" on node2/;
      await expectWait(pair, 'it has hungDisk', 'no-better-host', advice);
    }));

  it('says that the peer is no better for a check', () =>
    withPair('none', async (pair) => {
      for (const node of nodeNames) check(pair, node, 'failing');
      await pair.pass(8000);
      await expectWait(pair, 'check web fails on node1', 'no-better-host', /stays on node1, because node2 could not/);
    }));

  it('says when a service that cannot move is restarted', () =>
    withPair('none', async (pair) => {
      await pair.stop('node2');
      await failRequest(pair, 'later');
      await pair.pass(65_000);
      await expectWait(pair, 'request fails', 'no-better-host', /node2 is not online.*restarted in 4 min/);
    }));

  if (mode === 'crm')
    it('restarts a service whose monitor passes while a slow dependent stops, also after a new plan', () =>
      withPair('none', async (pair) => {
        const lines =
          'primitive app ocf:test:Recorder op stop timeout=8s on-fail=ignore\norder first Mandatory: web app\n';
        await crm(pair, 'node1', ['-F', 'configure'], lines);
        await pair.stop('node2');
        await pair.pass(5000);
        pair.fail('node1', 'app', 'stop', 'hang');
        await failRequest(pair, 'now');
        await pair.pass(6500);
        await crm(pair, 'node1', ['node', 'attribute', 'node1', 'set', 'a', 'b']);
        expect(await pair.within(12_000, () => pair.shared.log.includes('end node1 web stop'))).toBe(true);
      }));

  it('says how long a symptom of the host delays the recovery of a request', () =>
    withPair('none', async (pair) => {
      symptoms.node1 = 'systemd';
      await failRequest(pair, 'never');
      await pair.pass(3000);
      await expectWait(pair, 'request fails', 'stall', /stays on node1 for at least \d+ s, because node1 has/);
    }));

  it('names the standby that keeps a failing service where it is', () =>
    withPair('none', async (pair) => {
      await pairbeat(pair, 'node1', 'standby', 'node2');
      await failRequest(pair, 'never');
      await pair.pass(3000);
      const advice = /stays on node1, because node2 is in standby\. Run "pairbeat online node2"/;
      await expectWait(pair, 'request fails', 'no-better-host', advice);
      await pairbeat(pair, 'node1', 'online', 'node2');
      await pair.pass(3000);
      expect(pair.machines.node2.running.size).toBe(1);
    }));

  it('names the maintenance that keeps a service with a failing check where it is', () =>
    withPair('none', async (pair) => {
      await pairbeat(pair, 'node1', 'maintenance', 'on');
      check(pair, 'node2', 'passing');
      check(pair, 'node1', 'failing');
      await pair.pass(5000);
      const advice = /stays on node1, because node2 .* maintenance\. When you are done: "pairbeat maintenance off"/;
      await expectWait(pair, 'check web fails on node1', 'no-better-host', advice);
      expect(await textOn(pair, 'node1')).not.toContain('chown');
    }));

  it('names the failures that keep a failing service off the peer', () =>
    withPair('none', async (pair) => {
      pair.fail('node1', 'web', 'monitor');
      await pair.within(120_000, () => pair.machines.node2.running.size > 0);
      await failRequest(pair, 'never', 'node2');
      await pair.pass(3000);
      await expectWait(pair, 'request fails', 'no-better-host', /stays on node2, because node1 .*fail.*cleanup/);
    }));

  if (mode === 'crm')
    it('names the ban that keeps a failing service off the peer', () =>
      withPair('none', async (pair) => {
        await crm(pair, 'node1', ['-F', 'resource', 'ban', 'web', 'node2']);
        await failRequest(pair, 'never');
        await pair.pass(3000);
        await expectWait(pair, 'request fails', 'no-better-host', /because node2 may not run it: .*crm resource clear/);
      }));

  it('names the local data that keeps a service with a failing check where it is', () =>
    withPair(
      'none',
      async (pair) => {
        const data = { uuid: pair.services.get('node1')!.node!.options.uuid, node: 'node1', folder: '/srv/shop' };
        set(pair, 'node1', recordAttribute('web.service'), formatRecord({ serial: 1, data }));
        await pair.pass(3000);
        await faults['check-failed'](pair);
        await pair.pass(30_000);
        expect(pair.machines.node2.running.size).toBe(0);
        const advice =
          /stays on node1, because node2 lacks its data: \/srv\/shop\. Repair it on node1\..*"pairbeat add volume"/;
        await expectWait(pair, 'check web fails on node1', 'no-better-host', advice);
      },
      true,
    ));

  it('gives each failing check the same code and subject on both nodes', () =>
    withPair('none', async (pair) => {
      for (const node of nodeNames) check(pair, node, 'failing');
      await pair.pass(8000);
      for (const node of nodeNames) {
        const { reasons } = (await statusOn(pair, node)).cluster!.verdict;
        const checks = reasons.filter(({ text }) => text.includes('check web'));
        expect(checks.map(({ code, subject, wait }) => [code, subject, wait?.reason]).sort()).toEqual([
          ['check-failed', 'web on node1', 'no-better-host'],
          ['check-failed', 'web on node2', undefined],
        ]);
      }
    }));

  it('names a stopped peer once', () =>
    withPair('none', async (pair) => {
      await pair.stop('node2');
      const text = await textOn(pair, 'node1');
      expect(text).toContain('CANNOT FAIL OVER');
      expect(text.match(/was stopped|systemctl start/g)).toEqual(['was stopped', 'systemctl start']);
    }));

  it('names the services of a sick host, and neither calls them protected nor their replication sound', () =>
    withPair('device', async (pair) => {
      await pairbeat(pair, 'node2', 'health-failover', '--off');
      const name = reportingNameOf(pair.services.get('node1')!.node!.groups[0]!.configuration.resources[0]!);
      set(pair, 'node1', replicationAttribute(name), 'state=synchronous');
      set(pair, 'node1', findingsAttribute(name), 'outage: The request fails');
      symptoms.node1 = 'hungDisk';
      await pair.pass(40_000);
      for (const node of nodeNames) {
        const text = await textOn(pair, node);
        expect(text).toMatch(/^DOWN: Service: a resource is not serving CANNOT FAIL OVER /);
        expect(text).toContain(`- On node1, it has hungDisk. That affects ${group}.`);
        expect(text).toContain(`- If node2 fails, only the sick host node1 is left for ${group}.`);
        expect(text).toContain('replication is synchronous. Writes may fail or hang, because node1 is sick.');
        expect(text).not.toContain('without a cleanup');
      }
      expect(await pairbeat(pair, 'node2', 'move', 'node2')).toMatchObject({ code: 0 });
    }));

  /** Each node gives this one reason against a failover, or is PROTECTED. */
  async function expectBlocker(pair: VirtualPair, code: string | undefined): Promise<void> {
    for (const node of nodeNames) {
      const { cluster, protection } = await statusOn(pair, node);
      expect([protection.state, cluster!.verdict.canFailOver]).toEqual([
        code ? 'CANNOT FAIL OVER' : 'PROTECTED',
        !code,
      ]);
      if (code === undefined) continue;
      expect(cluster!.verdict.reasons).toMatchObject([{ state: 'degraded', code, blocksFailover: true }]);
      expect(cluster!.resources[0]!.survivesLossOf).toMatchObject({
        node1: { answer: 'yes' },
        node2: { answer: 'no', code },
      });
    }
  }

  const faults = {
    'recovery-left': (pair: VirtualPair) => failRequest(pair, 'never'),
    'check-failed': async (pair: VirtualPair) => {
      check(pair, 'node2', 'passing');
      check(pair, 'node1', 'failing');
    },
  };

  async function leaveNode1(pair: VirtualPair, code: keyof typeof faults): Promise<void> {
    await faults[code](pair);
    await pair.pass(10_000);
    await expectBlocker(pair, code);
  }

  const isBack = ({ machines }: VirtualPair): boolean => machines.node1.running.size > 0;

  it('cannot fail over to the node that a failing request has left, until a cleanup', () =>
    withPair('device', async (pair) => {
      await leaveNode1(pair, 'recovery-left');
      await pairbeat(pair, 'node2', 'cleanup');
      await pair.pass(3000);
      await expectBlocker(pair, undefined);
    }));

  it('cannot fail over to a node whose check fails, unless the check has a weight', () =>
    withPair('device', async (pair) => {
      await leaveNode1(pair, 'check-failed');
      check(pair, 'node1', 'failing', -10);
      await pair.pass(3000);
      await expectBlocker(pair, undefined);
    }));

  it.each(['recovery-left', 'check-failed'] as const)('still rescues the service of a sick host after %s', (code) =>
    withPair('device', async (pair) => {
      await leaveNode1(pair, code);
      symptoms.node2 = 'hungDisk';
      await pair.pass(40_000);
      expect(isBack(pair)).toBe(true);
    }),
  );

  it.each([
    ['a second fault', (pair: VirtualPair) => failRequest(pair, 'never', 'node2')],
    ['a move', (pair: VirtualPair) => pairbeat(pair, 'node2', 'move', 'node1')],
    ['a standby', (pair: VirtualPair) => pairbeat(pair, 'node2', 'standby', 'node2')],
  ])('still returns to the node that it has left after %s', (_, cause) =>
    withPair('device', async (pair) => {
      await leaveNode1(pair, 'recovery-left');
      await cause(pair);
      await pair.pass(5000);
      expect(isBack(pair)).toBe(true);
    }),
  );

  it('does not attribute the restart for a request to a monitor', () =>
    withPair('none', async (pair) => {
      await failRequest(pair, 'now');
      await pair.pass(3000);
      expect(eventsOn(pair, 'node1').find(({ code }) => code.endsWith('resource-failed'))?.text).toMatch(
        /web has failed(: | \()on node1, the request fails/,
      );
    }));

  /** The node lists one failover since `sinceMs`, which began then, and its status shows the same. */
  async function expectFailover(pair: VirtualPair, node: Name, sinceMs: number, cause: string): Promise<string[]> {
    const listed = eventsOn(pair, node).filter(({ atMs, failover }) => failover && atMs >= sinceMs);
    expect(listed).toMatchObject([
      { text: expect.stringContaining(cause), failover: { kind: 'failure', from: 'node1', cause } },
    ]);
    const { atMs, failover } = listed[0]!;
    expect(failover!.groups).toEqual(node === 'node2' ? [group] : []);
    expect(Math.abs(atMs - failover!.totalMs - sinceMs)).toBeLessThan(1500);
    expect(await textOn(pair, node)).toContain(`, because ${cause}. Details`);
    return failover!.phases.filter(({ startMs, endMs }) => endMs - startMs > 0).map(({ name }) => name);
  }

  it.each([
    ['device', 'hungDisk', 'fence'],
    ['watchdog', 'hungDisk', 'lease'],
    ['device', 'failedDisk', 'stop'],
    ['none', 'hungDisk', 'stop'],
  ] as const)('gives the sickness as the cause of a failover: %s, %s', (protection, kind, phase) =>
    withPair(protection, async (pair) => {
      const sinceMs = Date.now();
      symptoms.node1 = kind;
      await pair.pass(60_000);
      expect(await expectFailover(pair, 'node2', sinceMs, `on node1, it has ${kind}`)).toContain(phase);
    }),
  );

  it('shows the last failover also on the fenced node once it is back, until the next one', () =>
    withPair('device', async (pair) => {
      symptoms.node1 = 'hungDisk';
      await pair.pass(60_000);
      delete symptoms.node1;
      await pair.start('node1');
      await pair.pass(20_000);
      const { agoMs, ...failover } = (await statusOn(pair, 'node2')).lastFailover!;
      expect((await statusOn(pair, 'node1')).lastFailover).toEqual({ ...failover, agoMs: expect.closeTo(agoMs, -3) });
      expect(await textOn(pair, 'node1')).toMatch(/Last failover .* taken over from node1 .* it has hungDisk/);
      pair.cutPower('node2');
      await pair.within(60_000, () => isBack(pair));
      expect((await statusOn(pair, 'node1')).lastFailover).toMatchObject({ kind: 'crash', from: 'node2' });
    }));

  it('shows a later failover of the peer on a node that has missed it without a restart', () =>
    withPair('none', async (pair) => {
      await pairbeat(pair, 'node2', 'move', 'node2', '--force');
      await pair.pass(10_000);
      for (const device of ['eth0', 'eth1']) pair.cutDevices.add(device);
      await pair.pass(15_000);
      const taken = (await statusOn(pair, 'node1')).lastFailover!;
      pair.cutDevices.clear();
      await pair.pass(15_000);
      expect((await statusOn(pair, 'node2')).lastFailover).toMatchObject({ kind: 'crash', totalMs: taken.totalMs });
    }));

  /** Returns when the outage of each node's last failover began, in seconds after `sinceMs`. */
  async function beginnings(pair: VirtualPair, from: Name, sinceMs: number): Promise<number[]> {
    const found: number[] = [];
    for (const node of nodeNames) {
      const failover = (await statusOn(pair, node)).lastFailover!;
      expect(failover.from).toBe(from);
      found.push(Math.trunc((Date.now() - failover.agoMs - failover.totalMs - sinceMs) / 1000) + 0);
    }
    return found;
  }

  it.each([
    ['from its beginning if no request has passed between two moves', true],
    ['anew if the service has served between two moves', false],
  ])('counts an outage %s', (_, isUnanswered) =>
    withPair('none', async (pair) => {
      const firstMs = Date.now() - 9000;
      await failRequest(pair, 'never');
      await pair.within(10_000, () => pair.machines.node2.running.size > 0);
      const name = reportingNameOf(pair.services.get('node1')!.node!.groups[0]!.configuration.resources[0]!);
      if (isUnanswered) set(pair, 'node2', startingAttribute(name), 'true');
      await pair.pass(30_000);
      const secondMs = Date.now() - 9000;
      await failRequest(pair, 'never', 'node2');
      await pair.pass(10_000);
      expect(await beginnings(pair, 'node2', isUnanswered ? firstMs : secondMs)).toEqual([0, 0]);
    }),
  );

  it('counts an outage from its beginning if the service returns after a failed start', () =>
    withPair('none', async (pair) => {
      pair.fail('node2', 'web', 'start');
      const sinceMs = Date.now() - 9000;
      await failRequest(pair, 'never');
      await pair.pass(10_000);
      expect(isBack(pair)).toBe(true);
      expect(await textOn(pair, 'node1')).toContain('web did not start on node2');
      expect(await beginnings(pair, 'node2', sinceMs)).toEqual([0, 0]);
    }));

  it('lists no move for a restart in place, although a planned move has failed before', () =>
    withPair('none', async (pair) => {
      pair.fail('node2', 'web', 'start');
      await pairbeat(pair, 'node1', 'move', 'node2', '--force');
      await pair.pass(20_000);
      const sinceMs = Date.now();
      await failRequest(pair, 'now');
      await pair.pass(10_000);
      const events = eventsOn(pair, 'node1').filter(({ atMs }) => atMs > sinceMs);
      expect(events.some(({ code }) => code.endsWith('resource-failed'))).toBe(true);
      expect(events.filter(({ failover }) => failover)).toEqual([]);
    }));

  it('lists the events of a move in the order of their decisions, although log lines are deferred', () =>
    withPair('none', async (pair) => {
      const sinceMs = Date.now();
      await failRequest(pair, 'never');
      await pair.pass(10_000);
      const events = pair.services.get('node2')!.history!.latest(500);
      const codes = events.flatMap(({ atMs, code }) => (atMs > sinceMs && code.startsWith('group-') ? code : []));
      expect(codes).toEqual(['group-stopped', 'group-starting', 'group-running']);
    }));

  it('does not count the fencing of a sick host as a phase of the failover before it', () =>
    withPair('device', async (pair) => {
      await failRequest(pair, 'never');
      await pair.pass(5000);
      symptoms.node2 = 'hungDisk';
      await pair.pass(40_000);
      const failovers = eventsOn(pair, 'node1').flatMap(({ failover }) => (failover?.cause ? failover : []));
      const hasFence = ({ name, startMs, endMs }: Phase): boolean => name === 'fence' && endMs > startMs;
      expect(failovers.map(({ from, phases }) => [from, phases.some(hasFence)])).toEqual([
        ['node1', false],
        ['node2', true],
      ]);
    }));

  it('lists the move after a failing request on both nodes, from the first failed request', () =>
    withPair('none', async (pair) => {
      const sinceMs = Date.now() - 9000;
      await failRequest(pair, 'never');
      await pair.pass(10_000);
      for (const node of nodeNames) await expectFailover(pair, node, sinceMs, 'on node1, the request fails');
    }));

  it("lists the move after a failing check, and gives the check's output only to operators", () =>
    withPair('none', async (pair) => {
      const sinceMs = Date.now();
      check(pair, 'node2', 'passing');
      check(pair, 'node1', 'failing');
      await pair.pass(10_000);
      for (const node of nodeNames)
        await expectFailover(pair, node, sinceMs, 'the check web fails on node1 (exit code 1)');
      const open = statusFor({ isOperator: false }, await statusOn(pair, 'node2'));
      expect(JSON.stringify(open)).not.toContain('exit code 1');
      expect(open.lastFailover).toMatchObject({ source: 'check', cause: 'a check failed on node1' });
    }));

  it('lists the move after repeated failures of a monitor, from the last failure', () =>
    withPair('none', async (pair) => {
      pair.fail('node1', 'web', 'monitor');
      await pair.within(120_000, () => pair.machines.node2.running.size > 0);
      await pair.pass(5000);
      const sinceMs = eventsOn(pair, 'node1').findLast(({ code }) => code.endsWith('resource-failed'))!.atMs;
      for (const node of nodeNames) await expectFailover(pair, node, sinceMs, `${group} failed on node1`);
    }));

  it('does not call a move PROTECTED on a pair without fencing, and names the service on both nodes', () =>
    withPair('none', async (pair) => {
      await failRequest(pair, 'never');
      await pair.pass(10_000);
      for (const node of nodeNames) {
        const failovers = [(await statusOn(pair, node)).lastFailover!];
        const out = timelineText({ columns: 200 } as Terminal, {
          failovers,
          entries: [],
          history: eventsOn(pair, node),
        });
        expect(out).toMatch(/Failure of node1.*Failover after a failure on node1/s);
        expect(out).not.toMatch(/\bPROTECTED/);
        expect(await textOn(pair, node)).toContain(`${group} taken over from node1`);
      }
      expect((await statusOn(pair, 'node2')).lastFailover!.protection).toBe('PROTECTED');
    }));

  it('measures a move alike on both nodes, although a restart and a standby have delayed it', () =>
    withPair('none', async (pair) => {
      await pairbeat(pair, 'node2', 'standby', 'node2');
      await pair.pass(3000);
      const sinceMs = Date.now() - 9000;
      await failRequest(pair, 'now');
      // The daemon withdraws both attributes while the unit restarts.
      const name = reportingNameOf(pair.services.get('node1')!.node!.groups[0]!.configuration.resources[0]!);
      for (const attribute of [findingsAttribute(name), complaintAttribute(name)])
        void pair.services.get('node1')!.command!({ verb: 'attribute', name: attribute, isHidden: true }, 'a check');
      await pair.pass(2000);
      await failRequest(pair, 'never');
      await pair.pass(15_000);
      await pairbeat(pair, 'node2', 'online', 'node2');
      await pair.pass(10_000);
      for (const node of nodeNames) {
        const { agoMs, totalMs, phases } = (await statusOn(pair, node)).lastFailover!;
        expect(Math.abs(Date.now() - agoMs - totalMs - sinceMs)).toBeLessThan(1500);
        const { startMs, endMs } = phases.find(({ name }) => name === 'stop')!;
        expect(endMs - startMs).toBeLessThan(1000);
      }
    }));

  it('gives the earlier moves as the reason for not moving a service', () =>
    withPair('none', async (pair) => {
      for (const failing of ['node1', 'node2', 'node1']) {
        for (const node of nodeNames) check(pair, node, node === failing ? 'failing' : 'passing');
        await pair.pass(20_000);
      }
      expect(eventsOn(pair, 'node1').findLast(({ code }) => code === 'recovery-decided')!.text).toMatch(
        /cannot yet move ".*web", because faults have already moved it 2 times\. It stays although the check web fails/,
      );
    }));

  it('lists no handover for a split, and still lists the next move on both nodes', () =>
    withPair('none', async (pair) => {
      for (const device of ['eth0', 'eth1']) pair.cutDevices.add(device);
      await pair.pass(15_000);
      pair.cutDevices.clear();
      await pair.pass(15_000);
      const kinds = () => nodeNames.map((node) => eventsOn(pair, node).flatMap(({ failover }) => failover?.kind ?? []));
      expect(kinds().flat()).not.toContain('standby');
      for (const count of [1, 2]) {
        const to = nodeNames.find((node) => pair.machines[node].running.size === 0)!;
        expect(await pairbeat(pair, to, 'move', to, '--force')).toMatchObject({ code: 0 });
        await pair.pass(5000);
        expect(kinds().map((own) => own.filter((kind) => kind === 'standby').length)).toEqual([count, count]);
      }
    }));

  if (mode === 'crm')
    it('lists a group whose last member keeps failing as one failover', () =>
      withPair('none', async (pair) => {
        const last = ['last', 'ocf:test:Recorder', 'op', 'monitor', 'interval=5s', 'meta', 'migration-threshold=2'];
        await crm(pair, 'node1', ['-F', 'configure', 'primitive', ...last]);
        await crm(pair, 'node1', ['-F', 'configure', 'group', 'shop', 'web', 'last']);
        await pair.pass(10_000);
        const sinceMs = Date.now();
        pair.fail('node1', 'last', 'monitor');
        await pair.pass(30_000);
        expect(eventsOn(pair, 'node2').filter(({ atMs, failover }) => failover && atMs > sinceMs)).toMatchObject([
          { failover: { cause: 'last failed on node1', groups: ['web', 'last'] } },
        ]);
      }));

  if (mode === 'crm')
    it('logs one decision for a group that leaves a sick host member by member', () =>
      withPair('none', async (pair) => {
        await crm(pair, 'node1', ['-F', 'configure', 'primitive', 'last', 'ocf:test:Recorder']);
        await crm(pair, 'node1', ['-F', 'configure', 'group', 'shop', 'web', 'last']);
        await pair.pass(10_000);
        symptoms.node1 = 'hungDisk';
        await pair.pass(40_000);
        const decisions = eventsOn(pair, 'node2').filter(({ code }) => code === 'recovery-decided');
        expect(decisions.map(({ subject }) => subject)).toEqual(['shop']);
      }));

  it('lists a planned move as a handover, and a crash as a crash, although a check fails on both nodes', () =>
    withPair('device', async (pair) => {
      for (const node of nodeNames) check(pair, node, 'failing');
      await pair.pass(30_000);
      await pairbeat(pair, 'node1', 'standby', 'node1', '--force');
      await pair.pass(5000);
      const moved = (await statusOn(pair, 'node2')).lastFailover;
      expect(moved).toMatchObject({ kind: 'standby', from: 'node1', groups: [group] });
      await pairbeat(pair, 'node1', 'online', 'node1');
      await pair.pass(5000);
      pair.cutPower('node2');
      await pair.pass(30_000);
      const crashed = (await statusOn(pair, 'node1')).lastFailover;
      expect(crashed).toMatchObject({ kind: 'crash', from: 'node2', groups: [group] });
      expect([moved!.cause, crashed!.cause, moved!.totalMs < 2000]).toEqual([undefined, undefined, true]);
    }));
});
