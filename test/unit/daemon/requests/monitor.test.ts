/** What the monitor of the requests publishes about a unit that does not answer, in simulated time. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { findingsAttribute, startingAttribute, unansweredAttribute } from '../../../../src/core/findings/report.ts';
import { complaintAttribute, sicknessAttribute } from '../../../../src/core/health/report.ts';
import { createRecovery } from '../../../../src/core/node/recovery/recovery-state.ts';
import { RequestMonitor } from '../../../../src/daemon/requests/monitor.ts';
import type { ServicePrograms } from '../../../../src/daemon/requests/programs.ts';
import type { Operation } from '../../../../src/ports/agents.ts';
import { configurationOf, engineOf } from '../fake-daemon.ts';

const { sendRequest } = vi.hoisted(() => ({ sendRequest: vi.fn(() => new Promise(() => undefined)) }));
vi.mock('../../../../src/io/requests/send.ts', async (original) => ({
  ...(await original<object>()),
  sendRequest,
}));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  sendRequest.mockReset();
});

function silentUnit(isHeld = false, reason = 'unconfirmed') {
  const { node } = engineOf(configurationOf('node1', { haresources: 'node1 systemd::shop\n' }));
  const groups = node.groups.map((group) => ({ ...group, ownership: 'running' as const }));
  const [recovery, key] = [createRecovery(), groups[0]!.key];
  recovery.cases.set(`self service ${key}`, {
    side: 'self',
    source: 'service',
    cause: '',
    moving: [key],
    sinceUs: 0,
    reason,
  });
  const published = new Map<string, string | undefined>();
  const logged: string[] = [];
  const programs: Partial<ServicePrograms> = {
    sample: async () => ({ states: 'S', cpuMs: 0 }),
    tryWithoutClients: async () => (isHeld ? 'passes' : 'fails'),
  };
  const monitor = new RequestMonitor({
    node: () => ({ ...node, groups, recovery }),
    nowMs: () => Date.now(),
    programs: programs as ServicePrograms,
    publish: (name, value) => void published.set(name, value),
    log: { write: (_level: string, { code }: { code: string }) => logged.push(code) } as never,
  });
  /** Returns the attribute for a start, and the findings. */
  const after = async (seconds: number): Promise<(string | undefined)[]> => {
    for (let second = 0; second < seconds; second += 1) {
      monitor.update([{ unit: 'shop.service', url: 'http://127.0.0.1:8000/', accepts: 'below500' }]);
      await vi.advanceTimersByTimeAsync(1000);
    }
    return [startingAttribute, findingsAttribute].map((attribute) => published.get(attribute('systemd::shop')));
  };
  const resource = groups[0]!.configuration.resources[0]!;
  const complaint = () => published.get(complaintAttribute('systemd::shop'));
  const start = () => monitor.beforeOperation({ id: 1, action: 'start', resource } as Operation);
  const leaveAndReturn = async (): Promise<void> => {
    Object.assign(groups[0]!, { ownership: 'stopped' });
    await after(1);
    start();
    Object.assign(groups[0]!, { ownership: 'running' });
  };
  return { after, complaint, start, leaveAndReturn, logged, node, published };
}

it('publishes a start instead of an outage, until the start is no longer recent', async () => {
  const { after, start } = silentUnit();
  await after(1);
  start();
  expect(await after(100)).toEqual(['true', undefined]);
  expect(await after(25)).toEqual([undefined, expect.stringMatching(/^outage: .*no answer/)]);
});

it('marks an outage as that of a request, for the timeline', async () => {
  const { after, published } = silentUnit();
  await after(5);
  expect(published.get(unansweredAttribute('systemd::shop'))).toBeUndefined();
  await after(7);
  expect(published.get(unansweredAttribute('systemd::shop'))).toBe('true');
});

it('publishes an outage of a unit that it has not seen start, with the clients as its cause', async () => {
  expect(await silentUnit().after(12)).toEqual([undefined, expect.stringMatching(/^outage: .*no answer/)]);
  expect(await silentUnit(true).after(130)).toEqual([
    undefined,
    expect.stringMatching(/^outage: .*only without its clients/),
  ]);
});

it('promises no recovery, and suggests another request only on a host without a symptom', async () => {
  const { after, node } = silentUnit();
  expect((await after(12))[1]).toMatch(/no answer[^.]*\. If the service has changed on purpose/);
  const sickness = JSON.stringify({ kind: 'hungDisk', cause: 'the disk hangs', stage: 'suspect' });
  node.attributes.hidden.set(sicknessAttribute, sickness);
  expect((await after(1))[1]).toMatch(/no answer[^.]*$/);
});

it('complains about a lasting outage, unless the clients are its cause', async () => {
  const units = [silentUnit(), silentUnit(true)];
  for (const { after } of units) await after(130);
  expect(units.map(({ complaint }) => complaint())).toEqual([
    expect.stringMatching(/8000.*no answer.*"now"/),
    undefined,
  ]);
});

it('confirms a complaint only when the arbiter waits for that', async () => {
  const units = [silentUnit(), silentUnit(false, 'no-better-host'), silentUnit(true, 'moved-too-often')];
  for (const { after } of units) await after(130);
  expect(units.map(({ complaint }) => JSON.parse(complaint()!).isUnconfirmed)).toEqual([undefined, true, true]);
});

it('logs the end of an outage only after a request has passed, also if the unit was away', async () => {
  const { after, leaveAndReturn, logged } = silentUnit();
  sendRequest.mockResolvedValue({ kind: 'wrong', cause: 'the HTTP status is 500' });
  await after(12);
  await leaveAndReturn();
  await after(12);
  expect(logged).toEqual(['request-fails', 'request-fails']);
  await leaveAndReturn();
  sendRequest.mockResolvedValue(undefined);
  await after(12);
  expect(logged.slice(2)).toEqual(['request-passes']);
});
