/** The steps of the switch between Pacemaker and Pairbeat, on two pretended machines that fail at every command in turn. */
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { md5 } from '../../../../src/admin/preview/prepare-simulation.ts';
import type { Machine } from '../../../../src/admin/procedures/switch/machine.ts';
import { type Manager, managers } from '../../../../src/admin/procedures/switch/managers.ts';
import { markerPathIn } from '../../../../src/admin/procedures/switch/marker.ts';
import { runSwitch, turnBack } from '../../../../src/admin/procedures/switch/run-switch.ts';
import type { SwitchState } from '../../../../src/admin/procedures/switch/switch-state.ts';
import { pendingText } from '../../../../src/cli/crm/levels/confirm.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import type { PendingCib } from '../../../../src/protocol/cib-messages.ts';

type Service = 'pacemaker' | 'heartbeat';
const names = ['a', 'b'];
const pending = { who: 'root', tool: 'crm', leftMs: 60_000 } as PendingCib;

function cibOf(isInMaintenance: boolean, runsOn: string, hasScore: boolean, prefers = 'a'): string {
  const states = names.map((name, at) => {
    const code = name === runsOn ? 0 : 7;
    const score = hasScore && name === 'a' ? '<nvpair id="s" name="score" value="5"/>' : '';
    return `<node_state id="${at + 1}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="${at + 1}"><instance_attributes id="t${at}">${score}</instance_attributes></transient_attributes>
      <lrm id="${at + 1}"><lrm_resources><lrm_resource id="web" class="ocf" provider="x" type="Web">
      <lrm_rsc_op id="web_last_0" operation="monitor" interval="0" op-digest="${md5(' <parameters/>\n')}" call-id="1" op-status="0" rc-code="${code}" transition-key="1:1:${code}:x"/>
      </lrm_resource></lrm_resources></lrm></node_state>`;
  });
  return `<cib have-quorum="1" dc-uuid="1"><configuration><crm_config><cluster_property_set id="o">
    <nvpair id="f" name="stonith-enabled" value="false"/><nvpair id="m" name="maintenance-mode" value="${isInMaintenance}"/>
    </cluster_property_set></crm_config><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
    <resources><primitive id="web" class="ocf" provider="x" type="Web"/></resources>
    <constraints><rsc_location id="l" rsc="web" node="${prefers}" score="9"/></constraints></configuration><status>${states.join('')}</status></cib>`;
}

class Pair {
  readonly running = { pacemaker: new Set(names), heartbeat: new Set<string>() };
  readonly maintenance = { pacemaker: false, heartbeat: true };
  readonly hasScore = { pacemaker: true, heartbeat: false };
  readonly violations: string[] = [];
  /** What Pairbeat finds and wants. */
  pairbeat = { runsOn: 'a', prefers: 'a' };
  /** The state files of the agents, by `NODE DIRECTORY`. */
  readonly agentFiles = new Map([[`a ${managers.Pacemaker.agentDirectory}`, ['web.state']]]);
  /** Commands that fail, as `NODE COMMAND`. */
  failing: RegExp | undefined;
  /** Returns whether Pairbeat has a commit that awaits `crm confirm`. */
  hasPendingCommit = (): boolean => false;
  /** The nodes that have the marker of an unfinished switch. */
  readonly marked = new Set<string>();
  readonly log: string[] = [];
  commands = 0;
  failsAt = 0;
  state: SwitchState | undefined = {
    target: 'Pairbeat',
    isGoingBack: false,
    step: 'maintenance',
    nodes: names.map((name) => ({ name, files: [], enabled: ['pacemaker'] })),
    wasInMaintenance: false,
    usesSbdDisk: false,
    snapshot: cibOf(false, 'a', true),
  };

  /** Returns the output of a command, or undefined if it fails. */
  #answer(node: string, [path = '', ...words]: readonly string[]): string | undefined {
    const program = basename(path);
    const line = [node, program, ...words].join(' ');
    this.log.push(line);
    if (this.failing?.test(line)) return undefined;
    if (program === 'find' && words.includes('-delete')) this.agentFiles.delete(`${node} ${words[0]}`);
    if (program === 'dd' && words[0] === `of=${markerPathIn()}`) this.marked.add(node);
    if (program === 'rm' && words.includes(markerPathIn())) this.marked.delete(node);
    if (program === 'cp')
      this.agentFiles.set(`${node} ${words[3]}`, this.agentFiles.get(`${node} ${words[2]!.slice(0, -2)}`) ?? []);
    if (program === 'systemctl') return this.#systemctl(node, words);
    if (program === 'pidof' || program === 'heartbeat') return undefined;
    if (!path.startsWith('/')) return '';
    const service = path.startsWith('/usr/sbin/') ? 'pacemaker' : 'heartbeat';
    if (!this.running[service].has(node)) return undefined;
    if (program === 'crm' && this.hasPendingCommit()) return pendingText({ pending });
    if (program === 'crm_attribute') this.maintenance[service] = words.at(-1) === 'true';
    if (program === 'attrd_updater') this.hasScore[service] = true;
    const { runsOn, prefers } = service === 'heartbeat' ? this.pairbeat : { runsOn: 'a', prefers: 'a' };
    if (program === 'crm_simulate') return 'Transition Summary:\n';
    return cibOf(this.maintenance[service], runsOn, this.hasScore[service], prefers);
  }

  #systemctl(node: string, words: readonly string[]): string {
    const service = words.at(-1)?.replace('.service', '') as Service;
    if (!(service in this.running)) return '';
    const nodes = this.running[service];
    if (words[0] === 'stop' && nodes.delete(node)) {
      if (!this.maintenance[service]) this.violations.push(`${service} stopped its resources`);
      if (nodes.size === 0) this.hasScore[service] = false;
    }
    if (words[0] === 'start') nodes.add(node);
    if (this.running.pacemaker.size > 0 && this.running.heartbeat.size > 0) this.violations.push('both managers ran');
    return nodes.has(node) ? 'active\n' : 'inactive\n';
  }

  async run(state = this.state!, acceptsActions = false): Promise<string> {
    const machine = (name: string): Machine => ({
      name,
      run: async (argv) => {
        const stdout = this.#answer(name, argv);
        this.commands += 1;
        if (this.commands === this.failsAt) return failure('ssh-failed');
        return success({ code: stdout === undefined ? 1 : 0, stdout: stdout ?? '', stderr: '' });
      },
    });
    const result = await runSwitch(state, {
      machines: [machine('a'), machine('b')],
      acceptsActions,
      interrupted: new AbortController().signal,
      waitMs: 0,
      convertCib: () => success(''),
      save: (saved) => {
        this.state = saved;
        return success(undefined);
      },
      onStep: () => {},
    });
    return result.ok ? result.value : result.problem.code;
  }

  /** Lets Pairbeat run the resources, and begins a switch to Pacemaker. */
  leavePairbeat(enabled = ['heartbeat']): this {
    Object.assign(this.running, { pacemaker: new Set(), heartbeat: new Set(names) });
    Object.assign(this.maintenance, { pacemaker: true, heartbeat: false });
    Object.assign(this.hasScore, { pacemaker: false, heartbeat: true });
    this.state = { ...this.state!, target: 'Pacemaker', nodes: names.map((name) => ({ name, files: [], enabled })) };
    return this;
  }

  agentFilesOf({ agentDirectory }: Manager): string[][] {
    return names.map((name) => this.agentFiles.get(`${name} ${agentDirectory}`) ?? []);
  }

  expectManagedBy(service: Service): void {
    expect(this.violations).toEqual([]);
    expect([this.running[service].size, this.maintenance[service], this.hasScore[service]]).toEqual([2, false, true]);
    expect([this.state, this.marked.size]).toEqual([undefined, 0]);
  }
}

it.each([
  ['continues', 'Pairbeat', 'heartbeat'],
  ['goes back', 'Pacemaker', 'pacemaker'],
] as const)('%s after an interruption at any command', async (_what, manager, service) => {
  const whole = new Pair();
  expect(await whole.run()).toBe('Pairbeat');
  for (let failsAt = 1; failsAt <= whole.commands; failsAt += 1) {
    const pair = Object.assign(new Pair(), { failsAt });
    expect(await pair.run()).toBe('ssh-failed');
    expect(await pair.run(manager === 'Pairbeat' ? pair.state : turnBack(pair.state!)), `command ${failsAt}`).toBe(
      manager,
    );
    pair.expectManagedBy(service);
    expect(pair.agentFilesOf(managers[manager]), `command ${failsAt}`).toEqual([['web.state'], []]);
  }
});

it('keeps a change that was committed after the peer had stopped', async () => {
  const pair = new Pair();
  pair.running.pacemaker.delete('b');
  const snapshot = cibOf(true, 'a', true, 'b');
  pair.pairbeat = { runsOn: 'b', prefers: 'b' };
  await pair.run({ ...pair.state!, step: 'stop', snapshot });
  expect(pair.state?.snapshot).toMatch(/<rsc_location [^>]*node="a"/);
});

it('writes no files under a new manager that already runs', async () => {
  const pair = new Pair();
  pair.running.pacemaker.clear();
  pair.running.heartbeat.add('b');
  expect(await pair.run({ ...pair.state!, step: 'install' })).toBe('switch-manager-runs');
});

it('sets the maintenance again if somebody has ended it before the stop', async () => {
  const pair = new Pair();
  expect(await pair.run({ ...pair.state!, step: 'stop' })).toBe('Pairbeat');
  pair.expectManagedBy('heartbeat');
});

it.each([
  ['switch-found-elsewhere', { runsOn: 'b', prefers: 'b' }],
  ['switch-would-act', { runsOn: 'a', prefers: 'b' }],
])('stays in maintenance with %s, until the user accepts that', async (code, pairbeat) => {
  const pair = Object.assign(new Pair(), { pairbeat });
  expect(await pair.run()).toBe(code);
  expect(pair.maintenance.heartbeat).toBe(true);
  expect(await pair.run(pair.state, true)).toBe('Pairbeat');
});

async function stoppedBeforeLastStep(): Promise<Pair> {
  const pair = Object.assign(new Pair(), { pairbeat: { runsOn: 'a', prefers: 'b' } });
  expect(await pair.run()).toBe('switch-would-act');
  return pair;
}

it.each([/^a ls .*corosync/, /^b systemctl cat .*pacemaker/])(
  'does not go back to a manager that has been removed (%s fails), and can still continue',
  async (failing) => {
    const pair = Object.assign(await stoppedBeforeLastStep(), { failing });
    expect(await pair.run(turnBack(pair.state!))).toBe('switch-not-installed');
    expect([pair.running.heartbeat.size, pair.state?.isGoingBack]).toEqual([2, false]);
    expect(await pair.run(pair.state, true)).toBe('Pairbeat');
  },
);

it("gives the agents' present state files to the first manager on the way back", async () => {
  const pair = await stoppedBeforeLastStep();
  pair.agentFiles.delete(`a ${managers.Pairbeat.agentDirectory}`);
  pair.agentFiles.set(`b ${managers.Pairbeat.agentDirectory}`, ['web.state']);
  expect(await pair.run(turnBack(pair.state!))).toBe('Pacemaker');
  expect(pair.agentFilesOf(managers.Pacemaker)).toEqual([[], ['web.state']]);
});

it.each([
  ['before the switch', (): boolean => true, false],
  ['just before the maintenance begins', (pair: Pair): boolean => pair.maintenance.heartbeat, true],
])('does not stop Pairbeat with an unconfirmed commit from %s', async (_when, isPending, isInMaintenance) => {
  const pair = new Pair().leavePairbeat();
  pair.hasPendingCommit = () => isPending(pair);
  expect(await pair.run()).toBe('switch-unconfirmed');
  expect([pair.running.heartbeat.size, pair.maintenance.heartbeat]).toEqual([2, isInMaintenance]);
  pair.hasPendingCommit = () => false;
  expect(await pair.run()).toBe('Pacemaker');
  pair.expectManagedBy('pacemaker');
});

it('does not end the maintenance if a rollback would begin it again', async () => {
  const pair = Object.assign(new Pair(), { hasPendingCommit: () => true });
  expect(await pair.run()).toBe('switch-unconfirmed');
  expect(pair.maintenance.heartbeat).toBe(true);
});

it.each([
  ['enables and starts', ['heartbeat'], undefined, ['enable', 'start']],
  ['only starts, if Pairbeat did not start at boot,', [], undefined, ['start']],
  ['leaves alone, without certificates,', ['heartbeat'], /nssdb/, []],
  ['leaves alone, if it is not installed,', ['heartbeat'], /cat corosync-qdevice/, []],
  ['leaves alone, without a quorum device,', ['heartbeat'], /grep .*model/, []],
])('%s corosync-qdevice', async (_what, enabled, failing, verbs) => {
  const pair = Object.assign(new Pair().leavePairbeat(enabled), { failing });
  expect(await pair.run()).toBe('Pacemaker');
  expect(pair.log.flatMap((line) => /^b systemctl (enable|start) .*qdevice/.exec(line)?.[1] ?? [])).toEqual(verbs);
});

it('clears a failure of the stopped corosync-qdevice, and continues if systemd has unloaded the unit', async () => {
  const pair = Object.assign(new Pair(), { failing: /reset-failed/ });
  expect(await pair.run()).toBe('Pairbeat');
  const verbs = pair.log.flatMap((line) => /^b systemctl (stop|reset-failed) .*qdevice/.exec(line)?.[1] ?? []);
  expect(verbs).toEqual(['stop', 'reset-failed']);
});

it('clears the failure of a corosync-qdevice that an interrupted switch has stopped, and that of no other unit', async () => {
  const pair = Object.assign(new Pair(), { failing: /is-active .*qdevice/ });
  expect(await pair.run()).toBe('Pairbeat');
  expect(pair.log.filter((line) => /^b systemctl reset-failed/.test(line))).toEqual([expect.stringMatching(/qdevice/)]);
});

it('removes "two_node off" from a node only when it has the witness, which then decides on quorum', async () => {
  const pair = Object.assign(new Pair(), { failing: /^b grep -q \^witness/ });
  expect(await pair.run({ ...pair.state!, witness: { address: 'arbiter:5403' } })).toBe('Pairbeat');
  const changes = pair.log.filter((line) => /^. (sed .*two_node off|pairbeat reload)/.test(line));
  expect(changes.map((line) => line.split(' ', 2).join(' '))).toEqual(['a sed', 'a pairbeat']);
});

it('marks both nodes while the switch is unfinished', async () => {
  expect([...(await stoppedBeforeLastStep()).marked].sort()).toEqual(names);
});
