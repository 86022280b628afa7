/** `pairbeat init` from its command line to its output, on two fake machines. */

import { resolve } from 'node:path';
import { duplexPair } from 'node:stream';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openHost } from '../../../../src/admin/procedures/init/channel.ts';
import { connectHere, connectOverSsh } from '../../../../src/admin/procedures/init/connect.ts';
import { localHost } from '../../../../src/admin/procedures/init/local-host.ts';
import { missingSetup } from '../../../../src/admin/procedures/init/missing-setup.ts';
import { joinHost } from '../../../../src/admin/procedures/init/pairing.ts';
import { runCheck } from '../../../../src/cli/common/check/check-command.ts';
import { outcomeText } from '../../../../src/cli/pairbeat/init/init-text.ts';
import { askLine } from '../../../../src/cli/pairbeat/init/request.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import { productVersion } from '../../../../src/daemon/version.ts';
import { directoriesFrom } from '../../../../src/protocol/directories.ts';
import { projectRoot } from '../../../support/project-root.ts';
import { FakeMachine } from '../../admin/procedures/init/fake-hosts.ts';
import { healthy } from '../fixtures.ts';
import { type Run, run } from '../run-command.ts';

const { awaitService, ask, setUnitGuard } = vi.hoisted(() => ({
  awaitService: vi.fn(),
  ask: vi.fn(),
  setUnitGuard: vi.fn(),
}));
vi.mock('../../../../src/admin/unit-guard.ts', () => ({ setUnitGuard }));
const setHealthFailover = vi.hoisted(() => vi.fn());
vi.mock('../../../../src/admin/health-failover.ts', () => ({ setHealthFailover }));
const recordAsNew = vi.hoisted(() => vi.fn());
vi.mock('../../../../src/admin/procedures/init/data-choices.ts', async (original) => ({
  ...(await original<object>()),
  recordAsNew,
}));
vi.mock('../../../../src/admin/procedures/init/await-service.ts', () => ({ awaitService }));
vi.mock('../../../../src/client/connection.ts', async (original) => ({ ...(await original<object>()), ask }));
const runDrill = vi.hoisted(() => vi.fn());
vi.mock('../../../../src/admin/drill/run-drill.ts', () => ({ runDrill }));
vi.mock('../../../../src/admin/drill/open-drill.ts', () => ({
  openDrill: async () => ({ ok: true, value: { plan: { rounds: [] } } }),
}));
vi.mock('../../../../src/admin/procedures/init/connect.ts');
vi.mock('../../../../src/admin/procedures/init/pairing.ts');
vi.mock('../../../../src/admin/procedures/init/local-host.ts');
vi.mock('../../../../src/cli/pairbeat/init/request.ts', { spy: true });
const real = await vi.importActual<{ localHost: typeof localHost }>(
  '../../../../src/admin/procedures/init/local-host.ts',
);

const setUp = 'beta --address 192.0.2.100 --service nginx --no-drill --yes';
let alpha: FakeMachine;
let beta: FakeMachine;
const states = (): unknown[] => [alpha.state(), beta.state()];

async function connectTo(machine: FakeMachine): ReturnType<typeof connectHere> {
  const host = machine.open(real.localHost);
  return success({ steps: host.steps, version: productVersion, close: async () => void (await host.close()) });
}

beforeEach(() => {
  [alpha, beta] = [new FakeMachine('alpha', '192.0.2.1'), new FakeMachine('beta', '192.0.2.2')];
  vi.spyOn(process as { getuid(): number }, 'getuid').mockReturnValue(0);
  vi.mocked(connectHere).mockImplementation(() => connectTo(alpha));
  vi.mocked(connectOverSsh).mockImplementation(() => connectTo(beta));
  // --undo and --join run on beta.
  vi.mocked(localHost).mockImplementation(() => beta.open(real.localHost));
  vi.mocked(askLine).mockResolvedValue('code');
  awaitService.mockResolvedValue(success(undefined));
  recordAsNew.mockResolvedValue(success(undefined));
  setUnitGuard.mockResolvedValue(success(undefined));
  setHealthFailover.mockResolvedValue(success(undefined));
  ask.mockResolvedValue(failure('not-running'));
});
afterEach(() => vi.restoreAllMocks());

async function init(line: string): Promise<object> {
  const argv = ['init', ...line.split(' '), '--json'];
  const { code, out } = await run((terminal) => runPairbeat(argv, terminal, { version: '0' } as never));
  const answer = JSON.parse(out);
  expect(code === 0, out).toBe(answer.problem === undefined);
  return answer;
}

it('prints one JSON document for each outcome, without the key', async () => {
  expect(await init(`${setUp} --dry-run`)).toMatchObject({ outcome: 'dry-run', changed: false });
  const answer = await init(setUp);
  expect(answer).toMatchObject({ outcome: 'set-up', changed: true, files: { 'ha.cf': beta.read('ha.d/ha.cf') } });
  expect(recordAsNew).toHaveBeenCalledWith(expect.any(String), ['nginx']);
  expect(JSON.stringify(answer)).not.toContain(/^1 aes256gcm (\S+)/m.exec(beta.read('ha.d/authkeys'))![1]);
  expect(await init(setUp)).toMatchObject({ outcome: 'already-set-up', changed: false });
});

it('names the node and the result of the undo in a failure', async () => {
  beta.refuses = (command) => command.includes('start -- heartbeat');
  expect(await init(setUp)).toMatchObject({ problem: { fields: { onNode: 'beta', rollback: 'complete' } } });
});

it('undoes both hosts after SIGHUP', async () => {
  const before = states();
  awaitService.mockImplementation(async () => success(process.emit('SIGHUP')));
  expect(await init(setUp)).toMatchObject({ problem: { code: 'init-interrupted', fields: { rollback: 'complete' } } });
  expect(states()).toEqual(before);
});

it('--undo leaves a finished pair alone', async () => {
  await init(setUp);
  const before = states();
  expect(await init('--undo')).toMatchObject({ outcome: 'nothing-to-undo' });
  expect(states()).toEqual(before);
});

it('--undo restarts a unit that ran only here once it is told that the peer has stopped', async () => {
  alpha.units['nginx.service']!.isActive = false;
  const before = states();
  beta.refuses = (command) => /(start|stop) -- heartbeat/.test(command);
  expect(await init(setUp)).toMatchObject({ problem: { fields: { rollback: 'incomplete' } } });
  beta.refuses = () => false;
  expect(await init('--undo --yes')).toMatchObject({ problem: { code: 'init-units-held' } });
  expect(await init(`${setUp} --peer-stopped`)).toMatchObject({ problem: { code: 'usage' } });
  expect(await init('--undo --peer-stopped')).toMatchObject({ outcome: 'undone' });
  expect(states()).toEqual(before);
});

it('--join succeeds only if the first host does', async () => {
  const join = async (): Promise<object> => {
    const [near, far] = duplexPair();
    far.on('end', () => far.end());
    vi.mocked(joinHost).mockResolvedValue(success(far as never));
    const joined = init('--join alpha');
    const host = await openHost({ input: near, output: near });
    vi.mocked(connectOverSsh).mockResolvedValue(success(host!));
    await init(setUp);
    return joined;
  };
  expect(await join()).toMatchObject({ outcome: 'set-up' });
  const again = await join();
  alpha = new FakeMachine('gamma', '192.0.2.3');
  expect(await join()).toMatchObject({ problem: { code: 'init-not-joined' } });
  expect(again).toMatchObject({ outcome: 'already-set-up' });
});

const typed = (line: string, environment: Record<string, string> = {}): Promise<Run> =>
  run((terminal) => runPairbeat(line.split(' '), terminal, { version: '0' } as never), { environment, columns: 500 });
const onBeta = (): Record<string, string> => ({
  PAIRBEAT_HA_DIR: `${beta.root}/ha.d`,
  PAIRBEAT_STATE_DIR: `${beta.root}/state`,
});
const notRunning = failure('daemon-not-running', { directory: '/run/heartbeat' });

it('prints a next step for the login that was used, with what it needs', async () => {
  const status = {
    protection: { state: 'UNPROTECTED' },
    cluster: { verdict: { state: 'ok' }, resources: [{ servingOn: ['alpha'] }] },
  };
  ask.mockResolvedValue(success(status));
  const { out } = await typed(`init ${setUp.replace('beta', 'admin@192.0.2.2')}`, { SUDO_UID: '1000' });
  expect(out).toContain('sudo pairbeat add witness qnetd HOST\n');
  expect(out).toMatch(/watchdog.*certificate.*ssh/s);
  expect(out).toContain(`docs is in ${resolve(projectRoot)}.`);
  expect(outcomeText(80, { outcome: 'already-set-up', nodes: [] }, [], false, status as never)).toContain(
    '  pairbeat add witness qnetd HOST',
  );
});

it('suggests --service for a second operand', async () => {
  expect(await typed('init beta --address 192.0.2.100 nginx')).toMatchObject({
    code: 64,
    error: expect.stringContaining('--service nginx'),
  });
});

it('status names init until a pair is set up, and keeps its codes', async () => {
  ask.mockResolvedValue(notRunning);
  expect((await typed('status', onBeta())).error).toMatch(/No pair is set up.*Pairbeat's daemon.*"pairbeat init"/s);
  const { code, out } = await typed('status --json', onBeta());
  expect([code, JSON.parse(out).problem.code]).toEqual([102, 'daemon-not-running']);
  await init(setUp);
  expect((await typed('status', onBeta())).error).toContain('systemctl start heartbeat');
});

it('status names an unfinished run, also beside a daemon, and init says what it undoes', async () => {
  await init(setUp);
  for (const host of [alpha, beta]) {
    host.write('state/init.json', host.read('state/init.json').replace('"done"', '"begun"'));
    host.units['heartbeat.service']!.isEnabled = false;
  }
  const missing = (): unknown => missingSetup(directoriesFrom({}, onBeta()), `${beta.root}/units`)?.code;
  expect(missing()).toBe('init-unfinished');
  beta.write('units/multi-user.target.wants/heartbeat.service', '');
  expect(missing()).toBeUndefined();
  // Without a ha.cf, the units of the machine that runs the test do not matter.
  const environment = { ...onBeta(), PAIRBEAT_HA_DIR: beta.root };
  for (const answer of [success(healthy), notRunning]) {
    ask.mockResolvedValue(answer);
    expect((await typed('status', environment)).error).toMatch(/has not finished.*at boot.*repeat "pairbeat init"/s);
  }
  expect((await typed(`init ${setUp}`)).out).toContain('Undoing it stops both nodes');
});

it('a host that undoes a run alone says so in its system log', async () => {
  const refuses = vi.spyOn(beta, 'refuses');
  const host = beta.open(real.localHost);
  await host.steps.begin({
    id: '1',
    device: 'eth0',
    activeOnPeer: [],
    purpose: { ip: '192.0.2.100', units: [], mode: 'crm', witness: '' },
  });
  await host.close();
  expect(refuses).toHaveBeenCalledWith(expect.stringMatching(/^logger .*has undone its changes/));
});

it('check explains the crm line of init only if it hides a haresources', async () => {
  await init(setUp);
  const options = { directory: `${beta.root}/ha.d`, node: 'beta', asHeartbeat: false, json: false };
  const check = async (): Promise<string> => (await run(({ out }) => runCheck(options, out))).out;
  expect(await check()).not.toContain('note: crm mode');
  beta.write('ha.d/haresources', 'beta 192.0.2.100\n');
  expect(await check()).toContain('note: crm mode');
});

it('undoes the set-up, with the drop-ins, if the unit guard fails', async () => {
  const dropIn = 'units/nginx.service.d/zz-only-the-cluster-starts-this-unit.conf';
  setUnitGuard.mockImplementation(async () => {
    beta.write(dropIn, '');
    return failure('unit-guard-unconfirmed', { node: 'alpha' });
  });
  expect(await init(setUp)).toMatchObject({ problem: { code: 'unit-guard-unconfirmed' } });
  expect(setUnitGuard).toHaveBeenLastCalledWith('/run/heartbeat', true);
  expect(setHealthFailover).toHaveBeenLastCalledWith('/run/heartbeat', true);
  expect(() => beta.read(dropIn)).toThrow('ENOENT');
});

it('forgets the crashes of a removed pair', async () => {
  beta.write('run/daemon.json', '{"crashes":{"count":1}}');
  await init(setUp);
  expect(() => beta.read('run/daemon.json')).toThrow('ENOENT');
});

it("refuses Debian's umbrella unit of PostgreSQL, but not a server of that name", async () => {
  const withType = (type: string): Promise<object> => {
    for (const { units } of [alpha, beta]) units['postgresql.service'] = { isEnabled: true, isActive: true, type };
    return init(`${setUp} --service postgresql --dry-run`);
  };
  expect(await withType('oneshot')).toMatchObject({ problem: { code: 'init-unit-umbrella' } });
  expect(await withType('notify')).toMatchObject({ outcome: 'dry-run' });
});

it('undoes the set-up if the request of --url fails, and sends none with --no-request', async () => {
  const before = states();
  const services = [{ unit: 'nginx.service', addresses: ['192.0.2.100'], ports: [80] }];
  ask.mockResolvedValue(success({ services, failure: { kind: 'wrong', cause: 'the HTTP status is 404' } }));
  expect(await init(`${setUp} --url http://192.0.2.100/typo`)).toMatchObject({
    problem: { code: 'request-url-fails' },
  });
  expect(states()).toEqual(before);
  ask.mockClear().mockResolvedValue(failure('not-running'));
  expect(await init(`${setUp} --no-request`)).toMatchObject({ outcome: 'set-up', requests: [] });
  expect(ask.mock.calls.map(([, verb]) => verb)).not.toContain('askAsClient');
});

it('keeps a pair whose firewall blocks a port on one host, and records that failure', async () => {
  const silent = { code: 'drill-service-silent', fields: { address: '192.0.2.100', node: 'beta' } };
  runDrill.mockImplementation(async ({ clientsOf }) => ({
    moves: [],
    problems: clientsOf ? [silent] : [],
    isRestored: true,
  }));
  ask.mockImplementation(async (_, verb) => (verb === 'recordDrill' ? success({}) : failure('not-running')));
  expect(await init(setUp.replace(' --no-drill', ''))).toMatchObject({ outcome: 'set-up' });
  expect(ask.mock.calls.findLast(([, verb]) => verb === 'recordDrill')?.[2]).toMatchObject({
    outcome: 'failed',
    results: [{ node: 'beta', result: 'unanswered' }],
  });
});
