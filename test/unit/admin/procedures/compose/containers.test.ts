import { describe, expect, it } from 'vitest';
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
  const state = { startedWith: [] as string[], isSilent: false, isStuck: false, isAlive: true };
  const stop = (ones: readonly FakeContainer[]): void => {
    for (const one of state.isStuck ? [] : ones) one.state = 'exited';
  };
  const project: Managed = {
    name: 'wiki',
    folder: temporaryDirectory(),
    pause: async () => onPause(),
    hasEngineProcess: () => state.isAlive,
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
