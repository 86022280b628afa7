/** `pairbeat init` from its command line to its output, on two fake machines. */
import { duplexPair } from 'node:stream';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openHost } from '../../../../src/admin/local/init/channel.ts';
import { connectHere, connectOverSsh } from '../../../../src/admin/local/init/connect.ts';
import { localHost } from '../../../../src/admin/local/init/local-host.ts';
import { joinHost } from '../../../../src/admin/local/init/pairing.ts';
import { askLine } from '../../../../src/cli/pairbeat/init/request.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import { productVersion } from '../../../../src/daemon/version.ts';
import { FakeMachine } from '../../admin/local/init/fake-hosts.ts';
import { run } from '../run-command.ts';

const { awaitService, ask } = vi.hoisted(() => ({ awaitService: vi.fn(), ask: vi.fn() }));
vi.mock('../../../../src/admin/local/init/await-service.ts', () => ({ awaitService }));
vi.mock('../../../../src/client/connection.ts', async (original) => ({ ...(await original<object>()), ask }));
vi.mock('../../../../src/admin/local/init/connect.ts');
vi.mock('../../../../src/admin/local/init/pairing.ts');
vi.mock('../../../../src/admin/local/init/local-host.ts');
vi.mock('../../../../src/cli/pairbeat/init/request.ts', { spy: true });
const real = await vi.importActual<{ localHost: typeof localHost }>('../../../../src/admin/local/init/local-host.ts');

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
  expect(JSON.stringify(answer)).not.toContain(/^1 sha256 (\S+)/m.exec(beta.read('ha.d/authkeys'))![1]);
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
