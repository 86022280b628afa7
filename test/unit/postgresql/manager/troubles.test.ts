/** A server that cannot create sessions or cannot start, and what the manager reports then. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { ocf } from '../../../../resource-agents/context.ts';
import { complaintAttribute, type HostHealth } from '../../../../src/core/health/report.ts';
import { resultOf } from '../../../../src/postgresql/manager/main.ts';
import { Adapters } from '../../../simulation/postgresql/adapters.ts';
import type { SimulatedNode } from '../../../simulation/postgresql/node.ts';
import { World } from '../../../simulation/postgresql/world.ts';

let health: Partial<HostHealth>;
let a: SimulatedNode;
let b: SimulatedNode;

vi.mock('../../../../src/postgresql/manager/cluster-link.ts', () => ({ hostHealth: () => health }));

beforeEach(async () => {
  health = { isFailoverOn: true };
  [a, b] = new World().nodes;
  for (const node of [a, b]) await node.run('start');
  await a.world.pass(3);
  await a.run('promote');
  await a.world.pass(15);
});

function exhaust({ server }: SimulatedNode) {
  const observe = () => Reflect.get(Object.getPrototypeOf(server), 'observation', server);
  return vi
    .spyOn(server, 'observation', 'get')
    .mockImplementation(() => ({ ...observe(), shortage: 'It cannot fork.' }));
}

async function monitorAfter(seconds: number, node: SimulatedNode) {
  await node.world.pass(seconds);
  return (await node.run('monitor')).exitCode;
}

describe('a primary that cannot create sessions', () => {
  const complaintOf = async (seconds: number, node: SimulatedNode) => {
    expect(await monitorAfter(seconds, node)).toBe(node === a ? ocf.promoted : ocf.success);
    return node.daemon.attributes.get(complaintAttribute(node.facts.name));
  };

  it('complains when that lasts, and no longer when it has ended', async () => {
    const fault = exhaust(a);
    expect([await complaintOf(5, a), await complaintOf(15, a)]).toEqual([
      undefined,
      expect.stringContaining('sessions'),
    ]);
    fault.mockRestore();
    expect(await complaintOf(5, a)).toBeUndefined();
  });

  it('has a replica that complains at once about the same trouble', async () => {
    exhaust(b);
    expect(await complaintOf(3, b)).toContain('sessions');
  });

  it('does not complain if the health failover is off', async () => {
    health = { isFailoverOn: false };
    exhaust(a);
    expect(await complaintOf(60, a)).toBeUndefined();
  });
});

it('says why a formerly synchronous copy waits', async () => {
  a.powerOff();
  b.reboot();
  await b.run('start');
  await b.world.pass(10);
  expect(b.report.detail).toMatch(/was synchronous earlier, but \w+ may have continued alone/);
});

it('logs a failed start as a warning from the first attempt', async () => {
  const [log, { parts }] = [vi.fn(), Adapters.prototype];
  const problem = { code: 'start-failed', message: 'PostgreSQL did not start.' } as const;
  vi.spyOn(Adapters.prototype, 'parts').mockImplementationOnce(function (this: Adapters) {
    return { ...parts.call(this), log, rejoin: async () => ({ ok: false, problem }) };
  });
  b.reboot();
  await b.run('start');
  await b.world.pass(8);
  expect(log.mock.calls.filter(([, text]) => text === problem.message)).toEqual([['warning', problem.message]]);
});

it('does not call an I/O error "not installed"', () => {
  expect(resultOf({ code: 'system-error', message: 'EIO.' })).toMatchObject({ exitCode: ocf.generic });
  expect(resultOf({ code: 'not-installed', message: '' })).toMatchObject({ exitCode: 5 });
});
