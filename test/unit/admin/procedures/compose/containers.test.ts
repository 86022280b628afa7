import { describe, expect, it, vi } from 'vitest';
import {
  type Managed,
  markReleased,
  startContainers,
  stopForCertain,
  watchContainers,
} from '../../../../../src/admin/procedures/compose/containers.ts';
import { readUnits } from '../../../../../src/cli/pairbeat/init/request.ts';
import { readServiceRequest } from '../../../../../src/cli/pairbeat/tasks/run-resources.ts';
import type { ProgramEnd } from '../../../../../src/readiness/program.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { type FakeContainer, idOf, inspected } from '../../../readiness/containers/engine-answers.ts';

const printed = (output: string): ProgramEnd => ({ kind: 'exited', exitCode: 0, output, errorOutput: '' });

/** An engine whose `compose stop` misses the containers of `compose run`. `onPause` ends a wait by throwing. */
function engineWith(services: Record<string, object>, containers: FakeContainer[], onPause = (): void => {}) {
  const state = { startedWith: [] as string[], isSilent: false, isStuck: false, isAlive: true, isUnmanaged: false };
  const stop = (ones: readonly FakeContainer[]): void => {
    for (const one of state.isStuck ? [] : ones) one.state = 'exited';
  };
  const project: Managed = {
    name: 'wiki',
    folder: temporaryDirectory(),
    pause: async () => onPause(),
    hasEngineProcess: () => state.isAlive,
    isUnmanaged: () => state.isUnmanaged,
    async docker(args) {
      if (state.isSilent) return { kind: 'timeout' };
      const named = containers.filter((one) => args.includes(idOf(one)));
      if (args[0] === 'update') for (const one of named) one.policy = 'no';
      if (args.includes('stop')) stop(args[0] === 'stop' ? named : containers.filter(({ isOneOff }) => !isOneOff));
      return printed(args[0] === 'ps' ? containers.map(idOf).join('\n') : inspected(named));
    },
    async compose(args) {
      if (args.includes('--no-start')) containers.push({ service: 'web', state: 'created', policy: 'always' });
      else if (args[0] === 'up') state.startedWith = containers.map(({ policy = 'no' }) => policy);
      return printed(JSON.stringify({ name: 'wiki', services }));
    },
  };
  return { project, state };
}

const healthy = (): never => {
  throw new Error('healthy');
};
const verdictOn = (services: Record<string, object>, ...containers: FakeContainer[]): Promise<string> =>
  watchContainers(engineWith({ web: {}, ...services }, [{ service: 'web' }, ...containers], healthy).project).catch(
    ({ message }: Error) => message,
  );

it('starts no container before every restart policy is off', async () => {
  const { project, state } = engineWith({}, [{ service: 'old', state: 'exited', policy: 'always' }]);
  await startContainers(project);
  expect(state.startedWith).toEqual(['no', 'no']);
});

describe('a start', () => {
  /** Returns the calls of a Compose that fails like the real one if an image is missing, or if it needs the registry. */
  async function callsWith(images: Set<string>): Promise<string[]> {
    const services = { web: { image: 'web', pull_policy: 'always' }, app: { image: 'app', build: {} } };
    const { project } = engineWith(services, []);
    const refused: ProgramEnd = { kind: 'exited', exitCode: 1, output: '', errorOutput: 'No such image' };
    const calls: string[] = [];
    await startContainers({
      ...project,
      docker: async (args) => (args[0] === 'image' && !images.has(args.at(-1)!) ? refused : project.docker(args)),
      async compose(args) {
        if (args[0] !== 'config') calls.push(args.slice(0, 2).join(' '));
        if (args[0] === 'build') images.add(args[1]!);
        const isLocal = args.join(' ').includes('--no-build --pull never') && images.size === 2;
        return args[0] === 'pull' || (args[0] === 'up' && !isLocal) ? refused : project.compose(args);
      },
    });
    return calls;
  }

  it('neither pulls nor builds an image that is present', async () => {
    expect(await callsWith(new Set(['web', 'app']))).toEqual(['up --no-start', 'up --detach']);
  });

  it('obtains only a missing image', async () => {
    expect((await callsWith(new Set(['web']))).filter((call) => !call.startsWith('up'))).toEqual([
      'pull app',
      'build app',
    ]);
  });
});

describe.concurrent('the unit', () => {
  const exited = { service: 'job', state: 'exited' };
  const awaiting = { depends_on: { job: { condition: 'service_completed_successfully' } } };

  it.each([
    ['a one-shot container has completed', { job: { restart: 'on-failure' } }, [exited]],
    ['an awaited container with a health check has completed', { job: { healthcheck: {} }, web: awaiting }, [exited]],
    ['a service is scaled to 0', { job: { ports: [{}], deploy: { replicas: 0 } } }, []],
    ['a container of an inactive profile has failed', {}, [{ ...exited, exitCode: 1 }]],
    ['a container of "compose run" has failed', { job: {} }, [{ ...exited, exitCode: 1, isOneOff: true }]],
    ['a health check has no result yet', { job: {} }, [{ service: 'job', health: 'starting' }]],
  ])('stays active if %s', async (_, services, containers) => {
    expect(await verdictOn(services, ...containers)).toBe('healthy');
  });

  it.each([
    [{}, { ...exited, exitCode: 1 }, 'has exited with 1'],
    [{ restart: 'unless-stopped' }, exited, 'has exited with 0'],
    [{ ports: [{}] }, exited, 'has exited with 0'],
    [{}, { service: 'job', health: 'unhealthy' }, 'is unhealthy'],
  ])('fails for %j with %j', async (job, container, text) => {
    expect(await verdictOn({ job }, container)).toBe(`the container wiki-job-1 ${text}`);
  });

  it('fails if the engine stays silent', async () => {
    const { project, state } = engineWith({}, []);
    state.isSilent = true;
    expect(await watchContainers(project)).toMatch('does not answer');
  });

  it('leaves an unmanaged project alone, and judges it afterwards', async () => {
    const container = { service: 'web', state: 'exited', exitCode: 1, policy: 'always' };
    const policies: string[] = [];
    const { project, state } = engineWith({ web: {} }, [container], () => {
      state.isUnmanaged = policies.push(container.policy) < 2;
    });
    state.isUnmanaged = true;
    expect(await watchContainers(project)).toMatch('has exited with 1');
    expect(policies).toEqual(['always', 'always']);
  });

  it('turns off the policy of a container that was recreated by hand', async () => {
    const container = { service: 'job', policy: 'always' };
    await verdictOn({ job: {} }, container);
    expect(container.policy).toBe('no');
  });
});

describe('a stop', () => {
  it('also ends a container that Compose leaves running', async () => {
    const containers: FakeContainer[] = [{ service: 'web' }, { service: 'job', isOneOff: true }];
    await stopForCertain(engineWith({}, containers).project, healthy);
    expect(containers.map(({ state }) => state)).toEqual(['exited', 'exited']);
  });

  it.each([false, true])(
    'uses the file for its hooks, and the name only if the file is broken: %s',
    async (isBroken) => {
      const { project } = engineWith({}, [{ service: 'web' }]);
      const [docker, compose] = [vi.fn(project.docker), vi.fn(project.compose)];
      if (isBroken) compose.mockRejectedValue(new Error('no file'));
      await stopForCertain({ ...project, docker, compose }, healthy);
      expect(compose.mock.calls.map(([args]) => args)).toEqual([['stop']]);
      expect(docker.mock.calls.some(([args]) => args[0] === 'compose')).toBe(isBroken);
    },
  );

  it('does not end while a container runs', async () => {
    let pauses = 0;
    const { project, state } = engineWith({}, [{ service: 'web' }], () => {
      state.isStuck = ++pauses < 5;
    });
    state.isStuck = true;
    await stopForCertain(project, () => {});
    expect(pauses).toBe(5);
  });

  it('waits for an engine that hangs, until its process has ended', async () => {
    let pauses = 0;
    const { project, state } = engineWith({}, [{ service: 'web' }], () => {
      state.isAlive = ++pauses < 3;
    });
    state.isSilent = true;
    await stopForCertain(project, () => {});
    expect(pauses).toBe(3);
  });

  it('leaves the containers of a removed unit running', async () => {
    const container: FakeContainer = { service: 'web', state: 'running' };
    const { project } = engineWith({}, [container]);
    markReleased(project);
    await stopForCertain(project, healthy);
    expect(container.state).toBe('running');
  });
});

it('takes a Compose file in place of a unit, by its absolute path', () => {
  const file = `${process.cwd()}/wiki/compose.yaml`;
  expect(readUnits('nginx wiki/compose.yaml')).toEqual({ ok: true, value: ['nginx', file] });
  expect(readServiceRequest('./wiki/compose.yaml', {})).toMatchObject({ value: { unit: file } });
  expect(readServiceRequest('/srv/a\nExecStart=b/compose.yaml', {}).ok).toBe(false);
});
