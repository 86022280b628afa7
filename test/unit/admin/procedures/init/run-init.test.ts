/** The whole course of `pairbeat init`, with failures and interruptions at each step. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Host } from '../../../../../src/admin/procedures/init/host.ts';
import type { InitRequest } from '../../../../../src/admin/procedures/init/plan.ts';
import { type InitParts, runInit } from '../../../../../src/admin/procedures/init/run-init.ts';
import { securingText } from '../../../../../src/admin/procedures/witness/secure-server.ts';
import { planText } from '../../../../../src/cli/pairbeat/init/init-text.ts';
import { judgeLinks } from '../../../../../src/cli/pairbeat/link-test/link-test-text.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { readDocument } from '../../../../../src/planner/configuration-file.ts';
import { fencingWhenReadyOf } from '../../../../../src/planner/fencing-when-ready.ts';
import { readRehearsal } from '../../../../../src/readiness/rehearsal/record.ts';
import { FakeMachine } from './fake-hosts.ts';

const request: InitRequest = {
  address: { ip: '192.0.2.100' },
  units: ['nginx'],
  mode: 'crm',
  devices: [],
  witness: '',
};
const steps = [1, 2, 3, 4, 5, 6, 7];
let alpha: FakeMachine;
let beta: FakeMachine;
const states = (): unknown[] => [alpha.state(), beta.state()];

beforeEach(() => {
  [alpha, beta] = [new FakeMachine('alpha', '192.0.2.1'), new FakeMachine('beta', '192.0.2.2')];
});

const partsOf = (hosts: InitParts['hosts']): InitParts => ({
  hosts,
  isDryRun: false,
  interrupted: new AbortController().signal,
  judge: judgeLinks,
  progress() {},
  warn() {},
  noteKept() {},
  showPlan() {},
  confirm: async () => true,
  awaitService: async () => success(undefined),
  guardUnits: async () => success(undefined),
  drill: async () => success(undefined),
});

/** Returns the outcome, or the problem with its node and the result of the undo. */
async function init(changes: Partial<InitRequest> = {}, parts: Partial<InitParts> = {}): Promise<string> {
  const [here, there] = [alpha.open(), beta.open()];
  const result = await runInit({ ...request, ...changes }, { ...partsOf([here.steps, there.steps]), ...parts });
  await Promise.all([here.close(), there.close()]);
  return result.ok
    ? result.value.outcome
    : [result.problem.code, result.problem.node, result.problem.rollback].filter(Boolean).join(' ');
}

/** Ends the command before a step, and returns the hosts unclosed. They take no lock, as a power cut would free it. */
async function killedBefore(step: number, mode = request.mode) {
  const hosts = [alpha.open(), beta.open()] as const;
  const cut = (): never => {
    throw new Error('killed');
  };
  const stepsOf = (own: Host): Host => ({
    ...own,
    lock: async () => success(undefined),
    keep: (stage) => (stage === 'done' ? cut() : own.keep(stage)),
  });
  const progress = (line: string): void => (line.startsWith(`[${step}/7]`) ? cut() : undefined);
  await expect(
    runInit({ ...request, mode }, { ...partsOf([stepsOf(hosts[0].steps), stepsOf(hosts[1].steps)]), progress }),
  ).rejects.toThrow('killed');
  return hosts;
}

it('gives both hosts the same files, a private key, and control of the unit', async () => {
  expect(await init()).toBe('set-up');
  for (const path of ['ha.d/ha.cf', 'ha.d/authkeys', 'state/crm/cib.xml'])
    expect(beta.read(path)).toBe(alpha.read(path));
  expect(beta.read('ha.d/ha.cf')).toMatch(/^ucast eth0 192.0.2.1\nucast eth0 192.0.2.2$[\s\S]*^deadtime 2$/m);
  expect(statSync(join(beta.root, 'ha.d/authkeys')).mode & 0o777).toBe(0o600);
  expect(beta.units).toEqual({
    'heartbeat.service': { isEnabled: true, isActive: true },
    'nginx.service': { isEnabled: false, isActive: false },
  });
});

it('writes a valid CIB for units whose names are not valid or free as IDs', async () => {
  const units = ['postgresql@15-main', 'address', 'service', '3proxy', 'php8.2-fpm'];
  for (const host of [alpha, beta])
    for (const unit of units) host.units[`${unit}.service`] = { isEnabled: false, isActive: false };
  expect(await init({ units })).toBe('set-up');
  const cib = readDocument(alpha.read('state/crm/cib.xml'));
  expect(cib.ok ? fencingWhenReadyOf(cib.value) : cib).toEqual({ fencingWhenReady: { firstDeviceWorks: false } });
});

it('starts the service on the only host that ran it, and keeps an existing key', async () => {
  const key = `auth 1\n1 sha256 ${'0123456789abcdef'.repeat(4)}\n`;
  beta.write('ha.d/authkeys', key);
  alpha.units['nginx.service']!.isActive = false;
  expect(await init({ mode: 'haresources' })).toBe('set-up');
  expect(alpha.read('ha.d/haresources')).toContain('\nbeta 192.0.2.100/24/eth0 systemd::nginx\n');
  expect(alpha.read('ha.d/authkeys')).toBe(key);
});

it.each([undefined, false] as const)('warns in the plan of a wildcard UDP port, with the URL %s', async (url) => {
  const [here, there] = [alpha.open(), beta.open()];
  const findServices: Host['findServices'] = async ({ services, checksReplies }) =>
    success(
      services.map((one) => ({ ...one, ports: [443], connections: [], doubtfulPorts: checksReplies ? [443] : [] })),
    );
  const result = await runInit(
    { ...request, url },
    { ...partsOf([{ ...here.steps, findServices }, there.steps]), isDryRun: true },
  );
  await Promise.all([here.close(), there.close()]);
  expect(result).toMatchObject({ value: { plan: { warnings: [expect.stringContaining('UDP port 443')] } } });
});

describe('several addresses', () => {
  const moreAddresses = [{ ip: '192.0.2.101' }];

  it('start before the units, and a second run recognizes them', async () => {
    expect(await init({ moreAddresses })).toBe('set-up');
    expect(beta.read('state/crm/cib.xml')).toMatch(/id="address".*2\.100".*id="address-2".*2\.101".*id="nginx"/s);
    expect(await init({ moreAddresses })).toBe('already-set-up');
    expect(await init()).toBe('init-configured');
  });

  it('are in one line of haresources', async () => {
    await init({ moreAddresses, mode: 'haresources' });
    expect(beta.read('ha.d/haresources')).toContain(' 192.0.2.100/24/eth0 192.0.2.101/24/eth0 systemd::nginx\n');
  });

  it('must all be usable and free', async () => {
    expect(await init({ moreAddresses: [{ ip: '192.0.2.2' }] })).toBe('init-address-in-use');
    let probes = 0;
    beta.isAddressInUse = () => ++probes === 2;
    expect(await init({ moreAddresses })).toBe('init-address-in-use beta');
  });

  it('leave no trace in the record of a pair with one address', async () => {
    await init({ moreAddresses: [] });
    expect(Object.keys(JSON.parse(beta.read('state/init.json')).purpose)).toEqual(['ip', 'units', 'mode', 'witness']);
  });
});

it.each([true, false])('may secure the witness only if the plan has said so: %s', async (isOpen) => {
  const seen: unknown[] = [];
  await init(
    {},
    {
      checkWitness: async () => success(isOpen),
      showPlan: (plan) => seen.push(planText(400, plan, []).includes(securingText)),
      addWitness: async ({ securesWitness }) => success(seen.push(securesWitness)),
    },
  );
  expect(seen).toEqual([isOpen, isOpen]);
});

describe('the automatic rehearsal', () => {
  const areOn = (): boolean[] => [alpha, beta].map(({ root }) => readRehearsal(join(root, 'state'), 'setting').isOn);

  it.each<[string, boolean, Partial<InitRequest>, string?]>([
    ['a service', true, {}],
    ['an address alone', false, { units: [] }],
    ['haresources mode', false, { mode: 'haresources' }],
    ['a host on which it was turned off', false, {}, '{"serial":1,"isOn":false}'],
  ])('with %s is on, and in the plan: %s', async (_, isOn, changes, setting) => {
    if (setting !== undefined) beta.write('state/rehearsal-setting.json', setting);
    const plans: string[] = [];
    expect(await init(changes, { showPlan: (plan) => plans.push(planText(200, plan, [])) })).toBe('set-up');
    expect([...areOn(), plans.join().includes('"pairbeat rehearse --automatic off"')]).toEqual([isOn, isOn, isOn]);
  });

  it('is off during the drill, and after the undo of the last step', async () => {
    const before = states();
    beta.refuses = (command) => command.includes('enable -- heartbeat') && areOn()[1]!;
    const drill = async () => success(expect(areOn()).toEqual([false, false]));
    expect(await init({}, { drill })).toMatch(/ beta complete$/);
    expect([areOn(), states()]).toEqual([[false, false], before]);
  });
});

describe('nothing changes', () => {
  it.each<[string, () => unknown, Partial<InitRequest>?, Partial<InitParts>?]>([
    ['dry-run', () => {}, {}, { isDryRun: true }],
    ['init-not-confirmed', () => {}, {}, { confirm: async () => false }],
    ['already-set-up', init, { units: ['nginx.service'] }],
    ['init-configured', init, { address: { ip: '192.0.2.101' } }],
    ['init-configured', () => beta.write('ha.d/ha.cf', '')],
    ['init-configured', () => beta.write('state/crm/cib.xml', '<cib/>')],
    ['init-keys-differ', () => [alpha, beta].map((host) => host.write('ha.d/authkeys', host.root))],
    ['init-unit-missing', () => delete beta.units['nginx.service']],
    ['init-unit-unusable', () => {}, { units: ['heartbeat'] }],
    ['init-address-in-use beta', () => Object.assign(beta, { isAddressInUse: () => true })],
    ['init-peer-is-self', () => Object.assign(beta, { networks: alpha.networks })],
    ['init-same-name', () => Object.assign(beta.networks, { name: 'alpha' })],
    ['init-drill-failed complete', () => {}, {}, { drill: async () => failure('init-drill-failed') }],
  ])('with the result %s (%#)', async (expected, prepare, changes = {}, parts = {}) => {
    await prepare();
    const before = states();
    expect(await init(changes, parts)).toBe(expected);
    expect(states()).toEqual(before);
  });

  it.each([
    'ufw allow',
    'disable -- heartbeat',
    'stop -- nginx',
    'disable -- nginx',
    'start -- heartbeat',
    'enable -- heartbeat',
  ])('if "%s" fails on the peer', async (failing) => {
    const before = states();
    let count = 0;
    beta.refuses = (command) => command.includes(failing) && ++count === 1;
    expect(await init()).toBe('init-command-failed beta complete');
    expect(states()).toEqual(before);
  });

  it.each(steps)('after Ctrl-C in step %i', async (step) => {
    const [before, control] = [states(), new AbortController()];
    const progress = (line: string): void => (line.startsWith(`[${step}/7]`) ? control.abort() : undefined);
    expect(await init({}, { progress, interrupted: control.signal })).toBe('init-interrupted complete');
    expect(states()).toEqual(before);
  });

  it.each(steps)('if the command is killed before step %i', async (step) => {
    const before = states();
    await Promise.all((await killedBefore(step)).map((host) => host.close()));
    expect(states()).toEqual(before);
  });
});

it('keeps a file that appears while the plan awaits its confirmation', async () => {
  const confirm = async (): Promise<boolean> => {
    beta.write('ha.d/ha.cf', 'mine');
    return true;
  };
  expect(await init({}, { confirm })).toBe('init-configured beta complete');
  expect(beta.read('ha.d/ha.cf')).toBe('mine');
});

it.each(['crm', 'haresources'] as const)(
  'keeps the backup of an old CIB when it undoes a run in %s mode',
  async (mode) => {
    beta.write('state/crm/cib.xml.old', '<cib/>');
    const before = states();
    const drill: InitParts['drill'] = async () => {
      if (mode === 'crm') for (const host of [alpha, beta]) host.write('state/crm/cib-00.xml', '<cib/>');
      return failure('init-drill-failed');
    };
    expect(await init({ mode }, { drill })).toBe('init-drill-failed complete');
    expect(states()).toEqual(before);
  },
);

it('keeps a CIB that was imported after an interrupted run in haresources mode', async () => {
  await killedBefore(6, 'haresources');
  beta.write('state/crm/cib.xml', '<cib admin_epoch="0" epoch="1"/>');
  const before = states();
  expect(await init()).toBe('init-configured');
  expect(states()).toEqual(before);
});

it('does not restart a unit while the peer may still run it', async () => {
  const [here] = await killedBefore(6);
  const seen: boolean[] = [];
  alpha.isAddressInUse = () => seen.push(alpha.units['nginx.service']!.isActive) === 1;
  await here.close();
  expect([...seen, alpha.units['nginx.service']!.isActive]).toEqual([false, false, true]);
});

it.each(steps)('starts no node after a power cut before step %i, and succeeds in the next run', async (step) => {
  await killedBefore(step);
  for (const host of [alpha, beta]) host.reboot();
  expect(beta.units['heartbeat.service']!.isActive).toBe(false);
  const before = states();
  expect(await init({}, { isDryRun: true })).toBe('unfinished');
  expect(states()).toEqual(before);
  expect(await init()).toBe('set-up');
});

it('completes a run that both hosts had tested', async () => {
  await Promise.all((await killedBefore(8)).map((host) => host.close()));
  expect(await init()).toBe('already-set-up');
});

it.each<[string, (host: FakeMachine) => unknown]>([
  ['edited ha.cf', (host) => host.write('ha.d/ha.cf', 'node a b\n')],
  ['committed a CIB', (host) => host.write('state/crm/cib.xml', '<cib admin_epoch="0" epoch="2"/>')],
  ['enabled the service', (host) => Object.assign(host.units['heartbeat.service']!, { isEnabled: true })],
])('undoes no interrupted run after the administrator has %s on one host', async (_what, adopt) => {
  await killedBefore(6);
  adopt(beta);
  const before = states();
  expect(await init()).toBe('init-configured');
  expect(states()).toEqual(before);
});

it("does not take one host's probe for an owner of the address", async () => {
  let probing = 0;
  const checkAddress: Host['checkAddress'] = async () => {
    probing += 1;
    await Promise.resolve();
    return probing-- > 1 ? failure('init-address-in-use') : success(undefined);
  };
  const stepsOf = (host: FakeMachine): Host => ({
    ...host.open().steps,
    checkAddress,
    lock: async () => success(undefined),
  });
  expect(await init({}, { hosts: [stepsOf(alpha), stepsOf(beta)], isDryRun: true })).toBe('dry-run');
});

it('restarts no unit beside a daemon that the administrator has started after an interrupted run', async () => {
  await killedBefore(5);
  for (const host of [alpha, beta]) host.units['heartbeat.service']!.isActive = true;
  const before = states();
  expect(await init()).toBe('init-configured');
  expect(states()).toEqual(before);
});

it.each([
  [false, 'complete'],
  [true, 'incomplete'],
])('restarts no unit beside one that the daemon has left on the peer (stuck: %s)', async (isStuck, rollback) => {
  const unit = beta.units['nginx.service']!;
  unit.isActive = false;
  const overlaps: boolean[] = [];
  const drill: InitParts['drill'] = async () => {
    unit.isActive = true;
    beta.refuses = (command) => isStuck && command.includes('stop -- nginx');
    alpha.refuses = (command) => {
      if (command.includes('start -- nginx')) overlaps.push(unit.isActive);
      return false;
    };
    return failure('init-drill-failed');
  };
  const stepsOf = (host: FakeMachine): Host => ({ ...host.open().steps, lock: async () => success(undefined) });
  expect(await init({}, { drill, hosts: [stepsOf(alpha), stepsOf(beta)] })).toBe(`init-drill-failed ${rollback}`);
  expect(overlaps).toEqual(isStuck ? [] : [false]);
});

// Before step 5 this host has started no node, but cannot know that of the peer.
it.each([5, 6])('leaves a unit that ran only here stopped when it loses the peer before step %i', async (step) => {
  alpha.units['nginx.service']!.isActive = false;
  const [, there] = await killedBefore(step);
  expect(await there.close()).toMatchObject({
    problem: { code: 'init-units-held', fields: { units: 'nginx.service' } },
  });
  expect(beta.units['nginx.service']).toEqual({ isEnabled: false, isActive: false });
  expect(await init({ mode: 'haresources' })).toBe('set-up');
  expect(alpha.read('ha.d/haresources')).toContain('\nbeta ');
});

it.each([
  ['state/crm/cib.xml', '<cib admin_epoch="0" epoch="2"/>'],
  ['state/crm/cib.xml', '<cib admin_epoch="1" epoch="1"/>'],
  ['state/crm/mine.txt', 'mine'],
  ['state/backup/notes.json', 'mine'],
  ['ha.d/ha.cf', 'node a b'],
])('sets %s aside if somebody wrote it during the run (%#)', async (path, text) => {
  const kept: string[] = [];
  const drill: InitParts['drill'] = async () => {
    beta.write(path, text);
    return failure('init-drill-failed');
  };
  const noteKept = (node: string, folder: string): void =>
    void kept.push(node, readFileSync(join(folder, path), 'utf8'));
  expect(await init({}, { drill, noteKept })).toBe('init-drill-failed complete');
  expect(kept).toEqual(['beta', text]);
  expect(await init()).toBe('set-up');
});

it.each([
  [true, false, ['nginx'], 'init-unit-triggered'],
  [false, true, ['nginx'], 'init-unit-triggered'],
  [false, false, ['nginx'], 'set-up'],
  [true, true, ['nginx.socket', 'nginx'], 'set-up'],
])('with a socket on the peer (enabled: %s, active: %s), %j ends in %s', async (isEnabled, isActive, units, result) => {
  alpha.units['nginx.socket'] = { isEnabled: false, isActive: false };
  beta.units['nginx.socket'] = { isEnabled, isActive };
  beta.units['nginx.service']!.triggeredBy = 'other.timer nginx.socket';
  expect(await init({ units })).toBe(result);
});
