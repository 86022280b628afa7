/** Tests the watchdog and the refusal of starts under a lease order, with a fake device and virtual time. */
import { describe, expect, it } from 'vitest';
import { createWatchdog } from '../../../../src/agent-host/guardian/watchdog.ts';
import { type Inheritance, LeaseEnforcer } from '../../../../src/agent-host/lease/lease-enforcer.ts';
import { success } from '../../../../src/core/base/result.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import { type HostEnforcement, type HostLease, leaseEndedReason } from '../../../../src/core/lease/host-lease.ts';
import type { AgentAction } from '../../../../src/ports/agents.ts';

const settings = { device: '/dev/watchdog', timeoutSeconds: 2, keepaliveMs: 100 };
const ended: HostLease = { untilUs: 0, limitsAddresses: false, exemptGroups: [] };

/** `rounded` is the timeout that the device sets on request, or undefined if it does not know its timeout. */
function createNode(
  inheritance: Partial<Inheritance> = {},
  rounded = (seconds: number): number | undefined => seconds,
) {
  let nowUs = 1e6;
  let timer: { atUs: number; run(): void } | undefined;
  const device = { isArmed: false, seconds: 0, fedUs: 0, hasReset: false, closings: 0 };
  const held: string[] = [];
  const reports: HostEnforcement[] = [];
  const clock = { nowUs: () => nowUs, wallSeconds: () => 0 };
  const watchdog = createWatchdog({
    clock,
    log: () => undefined,
    changed: () => undefined,
    open() {
      Object.assign(device, { isArmed: true, fedUs: nowUs });
      return success({
        driver: { identity: 'Software Watchdog', hasMagicClose: true },
        noWayOut: false,
        timeoutSeconds: () => undefined,
        setTimeoutSeconds(seconds) {
          Object.assign(device, { seconds: rounded(seconds) ?? 60, fedUs: nowUs });
          return rounded(seconds) === undefined ? { ok: false, problem: 'EINVAL' } : success(device.seconds);
        },
        feed: () => success(void Object.assign(device, { fedUs: nowUs })),
        release: () => void Object.assign(device, { isArmed: false, closings: device.closings + 1 }),
      });
    },
  });
  watchdog.configure(settings);
  const enforcer = new LeaseEnforcer(
    {
      clock,
      watchdog,
      timers: {
        after(delayUs, run) {
          timer = { atUs: nowUs + delayUs, run };
          return () => {
            timer = undefined;
          };
        },
      },
      addresses: { apply: (_, done) => done(), areLimited: () => true },
      activeGroups: () => held.map(groupKey),
      report: (enforcement) => void reports.push(enforcement),
    },
    { hasResources: false, isInventoryLost: false, ...inheritance },
  );
  const pass = (ms: number): void => {
    for (let step = 0; step < ms / 10; step += 1) {
      nowUs += 10_000;
      if (device.isArmed && nowUs >= device.fedUs + device.seconds * 1e6) device.hasReset = true;
      if (timer !== undefined && timer.atUs <= nowUs) timer.run();
    }
  };
  const renew = (more: Partial<HostLease> = {}): void => {
    pass(10);
    enforcer.order({ ...ended, untilUs: nowUs + 1.5e6, ...more });
  };
  const admit = (action: AgentAction, type = 'web') => {
    const resource = { written: type, kind: 'script', type, args: [] } as const;
    return enforcer.admit({ id: 1, group: groupKey('g'), index: 0, resource, action, timeoutMs: 1 });
  };
  const restart = (wanted: typeof settings | undefined): void => {
    enforcer.restartBegins(30);
    enforcer.daemonConnected();
    watchdog.configureFromNextKeepalive(wanted);
  };
  return { enforcer, device, held, reports, pass, renew, admit, restart };
}

function servingNode(rounded?: (seconds: number) => number | undefined) {
  const node = createNode({}, rounded);
  node.renew();
  node.held.push('g');
  return node;
}

it('resets a node that holds a resource after its lease, whatever the daemon still sends', () => {
  const { enforcer, device, reports, pass } = servingNode();
  pass(3000);
  expect(device.hasReset).toBe(false);
  enforcer.keepaliveSent();
  enforcer.order(ended);
  pass(500);
  expect(device.hasReset).toBe(true);
  expect(reports).toEqual([{ watchdogMs: 2000, limitsAddresses: false }]);
});

it('does not reset a node that has stopped everything in time, and disarms the device at exit', () => {
  const { enforcer, device, held, pass } = servingNode();
  pass(2500);
  held.pop();
  pass(20_000);
  expect(enforcer.hostExits()).toBe(false);
  expect(device).toMatchObject({ hasReset: false, isArmed: false });
});

it('does not reset a node for an exempt group', () => {
  const { device, pass, renew } = servingNode();
  renew({ exemptGroups: ['g'] });
  pass(20_000);
  expect(device).toMatchObject({ hasReset: false, isArmed: true });
});

it('neither resets a booting node for what it has found, nor promises to', () => {
  const { enforcer, device, held, reports, pass, renew } = createNode();
  held.push('g');
  enforcer.order(ended);
  pass(20_000);
  expect(device).toMatchObject({ hasReset: false, isArmed: true });
  renew();
  pass(3500);
  expect(device.hasReset).toBe(true);
  expect(reports.map(({ watchdogMs }) => watchdogMs)).toEqual([undefined, 2000]);
});

it('a successor does not touch the device for inherited resources until it has a valid order', () => {
  const { enforcer, device, held, pass, renew, admit } = createNode({
    lease: { ...ended, untilUs: 1e12 },
    watchdog: settings,
    hasResources: true,
  });
  held.push('g');
  enforcer.keepaliveSent();
  pass(1000);
  expect([device.fedUs, admit('start')]).toEqual([0, leaseEndedReason]);
  renew();
  expect([device.isArmed, admit('start')]).toEqual([true, undefined]);
});

it('neither extends nor disarms the device while a resource is held', () => {
  const { enforcer, device, restart } = servingNode();
  restart(settings);
  enforcer.onlyUnmanagedLeft();
  enforcer.daemonLeft();
  expect(enforcer.hostExits()).toBe(true);
  expect(device).toMatchObject({ isArmed: true, seconds: 2, closings: 0 });
});

const relyingOn = (watchdogMs: number | undefined): Partial<HostLease> => ({
  reliedOn: { limitsAddresses: false, ...(watchdogMs === undefined ? {} : { watchdogMs }) },
});

describe.each([
  ['no device', undefined, undefined, { isArmed: false }],
  ['another device', { ...settings, device: '/dev/watchdog1' }, undefined, { isArmed: true, closings: 1 }],
  ['a longer timeout', { ...settings, timeoutSeconds: 9 }, 9000, { seconds: 9, closings: 0 }],
])('settings with %s', (_, wanted, watchdogMs, after) => {
  it.each([
    ['a node that serves', () => servingNode()],
    [
      'an idle node',
      () => {
        const node = createNode();
        node.renew();
        return node;
      },
    ],
    ['the successor of a killed host', () => createNode({ lease: ended, watchdog: settings, hasResources: true })],
  ])('apply on %s only when the peer has stored them', (_node, create) => {
    const { enforcer, device, reports, renew, restart } = create();
    restart(wanted);
    enforcer.keepaliveSent();
    for (let count = 0; count < 10; count += 1) renew(relyingOn(2000));
    expect(device).toMatchObject({ isArmed: true, seconds: 2, closings: 0 });
    expect(reports.at(-1)).toEqual({ watchdogMs, armedMs: 2000, limitsAddresses: false });
    renew(relyingOn(watchdogMs));
    expect(device).toMatchObject(after);
  });

  it('wait until nothing runs if the daemon does not say what the peer has stored', () => {
    const { device, held, renew, restart } = servingNode();
    restart(wanted);
    for (let count = 0; count < 10; count += 1) renew();
    expect(device).toMatchObject({ isArmed: true, seconds: 2, closings: 0 });
    held.pop();
    renew();
    expect(device).toMatchObject(after);
  });
});

it('keeps the timeout that the peer has stored after a boot with a longer one', () => {
  const { enforcer, device, reports, renew, restart } = createNode();
  restart({ ...settings, timeoutSeconds: 31, keepaliveMs: 5000 });
  enforcer.keepaliveSent();
  for (let count = 0; count < 10; count += 1) renew(relyingOn(2000));
  expect([device.seconds, reports]).toEqual([2, [{ watchdogMs: 31_000, armedMs: 2000, limitsAddresses: false }]]);
  renew(relyingOn(31_000));
  expect(device).toMatchObject({ seconds: 31, closings: 0 });
});

it('takes back a timeout that the device has rounded up beyond the reported one', () => {
  const { device, reports, renew, restart } = servingNode((seconds) => (seconds > 2 ? 60 : seconds));
  restart({ ...settings, timeoutSeconds: 9 });
  for (let count = 0; count < 4; count += 1) renew(relyingOn(9000));
  expect(device.seconds).toBe(2);
  renew(relyingOn(undefined));
  expect(reports.map(({ watchdogMs }) => watchdogMs)).toEqual([2000, 9000, undefined, 60_000]);
});

it('ends the extension of a restart that began without an order', () => {
  const { enforcer, device, reports, renew, restart } = createNode();
  enforcer.keepaliveSent();
  restart(settings);
  expect(device.seconds).toBe(32);
  renew();
  expect([device.seconds, reports[0]?.watchdogMs]).toEqual([2, 2000]);
});

it('reports no timeout that the device does not confirm', () => {
  expect(servingNode(() => undefined).reports).toEqual([{ limitsAddresses: false }]);
});

it('after the order has ended, only keepalives feed the device', () => {
  const { enforcer, device, held, pass } = servingNode();
  held.pop();
  enforcer.order(undefined);
  pass(2000);
  expect(device.hasReset).toBe(true);
});

it('refuses starts after the lease, and that of an address as soon as no lifetime fits', () => {
  const { pass, renew, admit } = createNode();
  renew({ limitsAddresses: true });
  pass(700);
  expect([admit('start'), admit('start', 'IPaddr')]).toEqual([undefined, leaseEndedReason]);
  pass(800);
  expect([admit('start'), admit('migrate_from'), admit('stop'), admit('status')]).toEqual([
    leaseEndedReason,
    leaseEndedReason,
    undefined,
    undefined,
  ]);
});
