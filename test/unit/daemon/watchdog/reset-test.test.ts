/** Runs the watchdog's test on a simulated machine, with the agent host's real feeding and the peer's real meter. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createWatchdog } from '../../../../src/agent-host/guardian/watchdog.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import type { HostEnforcement } from '../../../../src/core/lease/host-lease.ts';
import type { NodeState } from '../../../../src/core/node/state.ts';
import { ResetMeter } from '../../../../src/daemon/watchdog/reset-meter.ts';
import { ResetTest } from '../../../../src/daemon/watchdog/reset-test.ts';
import {
  decodeTestMessage,
  encodeTestMessage,
  type TestMessage,
} from '../../../../src/daemon/watchdog/test-message.ts';
import { canPeerContinueAlone, planTest } from '../../../../src/daemon/watchdog/test-plan.ts';
import { TestRecords } from '../../../../src/daemon/watchdog/test-records.ts';
import { WatchdogReliance } from '../../../../src/daemon/watchdog/watchdog-reliance.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const overWire = (message: TestMessage) => decodeTestMessage(encodeTestMessage(message))!;

/** A guest whose device has a timeout of 10 s. */
class Machine {
  identity = 'iTCO_wdt';
  firesAfterMs = 20_000;
  hardware = { isGuest: true, id: 'q35-8.0' };
  holding = 'stopped';
  presence = 'up';
  peerAbility = 'watchdog';
  /** Undefined for a peer of an earlier release. */
  meter: ResetMeter | undefined = new ResetMeter();
  isDiskFull = false;
  resets = 0;
  #stored: Uint8Array | undefined;

  async boot() {
    vi.clearAllTimers();
    const records = new TestRecords(
      {
        read: async () => success(this.#stored),
        write: async (_name, bytes) => {
          if (this.isDiskFull) return failure('disk-full');
          this.#stored = bytes;
          return success(undefined);
        },
      },
      this.hardware,
    );
    await records.open();
    const delivered: HostEnforcement[] = [];
    const reliance = new WatchdogReliance({
      records,
      listedDriver: () => undefined,
      deliver: (one) => delivered.push(one),
    });
    const host = this.#startHost(reliance);
    const node = () =>
      ({
        options: { self: 'node1', peer: 'node2' },
        peer: { presence: this.presence, product: 'pairbeat' },
        lease: { peerAbility: this.peerAbility },
      }) as NodeState;
    const group = { key: 'web', owner: 'node2', resources: [], holdings: { node1: this.holding } };
    const test: ResetTest = new ResetTest({
      records,
      bootId: `boot ${this.resets}`,
      intervalMs: 200,
      plan: () => planTest(node(), { groups: [group] }, reliance.view),
      canPeerContinueAlone: () => canPeerContinueAlone(node()),
      setTesting: (isTesting) => (isTesting ? host.beginTest() : host.endTest()),
      isTesting: () => reliance.view?.isTesting === true,
      send: (message) => {
        const answer = this.meter?.receive(overWire(message), Date.now() + 777_000);
        if (answer !== undefined) test.receive(overWire(answer));
      },
      outcomeChanged: () => reliance.update(),
      nowMs: () => Date.now(),
      log: { write: () => {} },
    });
    void test.resume();
    await vi.advanceTimersByTimeAsync(1000);
    const command = new AbortController();
    /** Returns the code with which the command has ended within this time, if it has. */
    const run = async (forMs = 60_000, isDryRun = false): Promise<string | undefined> => {
      let code: string | undefined;
      void test.run(isDryRun, 'root', command.signal).then((result) => {
        code = result.ok ? 'ok' : result.problem.code;
      });
      await vi.advanceTimersByTimeAsync(forMs);
      return code;
    };
    return {
      run,
      test,
      host,
      command,
      reliance,
      report: () => reliance.report(),
      promisedMs: () => delivered.at(-1)?.watchdogMs,
    };
  }

  reset(): void {
    this.resets += 1;
    vi.clearAllTimers();
  }

  #startHost(reliance: WatchdogReliance) {
    let countdown: NodeJS.Timeout | undefined;
    const feed = () => {
      clearTimeout(countdown);
      countdown = setTimeout(() => this.reset(), this.firesAfterMs);
      return success(undefined);
    };
    const driver = { identity: this.identity, hasMagicClose: true };
    const host = createWatchdog({
      clock: { nowUs: () => 1, wallSeconds: () => 0 },
      log: () => {},
      changed: (view) => reliance.viewChanged(view),
      open: () =>
        success({
          driver,
          feed,
          noWayOut: false,
          timeoutSeconds: () => 10,
          setTimeoutSeconds: () => success(10),
          release() {},
        }),
    });
    host.configure({ device: '/dev/watchdog', timeoutSeconds: 10, keepaliveMs: 1000 });
    host.keepaliveSent();
    setInterval(() => host.keepaliveSent(), 1000);
    setInterval(() => host.feedIfArmed(), 250);
    reliance.enforcementReported({ watchdogMs: host.promisedMs()!, limitsAddresses: false });
    return host;
  }
}

type Booted = Awaited<ReturnType<Machine['boot']>>;
const machineWith = (traits: Partial<Machine> = {}): Machine => Object.assign(new Machine(), traits);

describe('a TCO timer', () => {
  it('needs no test on real hardware', async () => {
    expect((await machineWith({ hardware: { isGuest: false, id: 'server' } }).boot()).promisedMs()).toBe(20_000);
  });

  it('is relied on in a guest only after its test, and only on the same machine type', async () => {
    const machine = machineWith();
    const before = await machine.boot();
    expect([before.promisedMs(), before.report()?.doubt]).toEqual([undefined, 'untested']);
    await before.run();
    const after = await machine.boot();
    expect([machine.resets, after.promisedMs()]).toEqual([1, 20_000]);
    expect(after.report()?.lastTest).toMatchObject({ outcome: 'passed', resetAfterMs: 19_800, limitMs: 22_500 });
    expect((await machine.boot()).promisedMs()).toBe(20_000);
    machine.hardware = { isGuest: true, id: 'q35-7.2' };
    expect((await machine.boot()).promisedMs()).toBeUndefined();
  });

  it('gains nothing from the test of another driver', async () => {
    const machine = machineWith({ identity: 'Software Watchdog', firesAfterMs: 10_000 });
    await (await machine.boot()).run();
    machine.identity = 'iTCO_wdt';
    expect((await machine.boot()).report()?.doubt).toBe('untested');
  });

  it.each([
    [false, [{ watchdogMs: 20_000, limitsAddresses: false }]],
    [true, [{ limitsAddresses: false }]],
  ])('is recognised behind an agent host of release 1.0.0 (guest: %s)', (isGuest, expected) => {
    const delivered: HostEnforcement[] = [];
    const reliance = new WatchdogReliance({
      records: new TestRecords({ read: vi.fn(), write: vi.fn() }, { isGuest, id: '' }),
      listedDriver: () => ({ identity: 'iTCO_wdt', hasMagicClose: true }),
      deliver: (one) => delivered.push(one),
    });
    reliance.enforcementReported({ watchdogMs: 10_000, limitsAddresses: false });
    reliance.viewChanged({ device: '/dev/watchdog', state: 'armed', timeoutSeconds: 10 });
    expect(delivered).toEqual(expected);
  });
});

describe('the test of the watchdog', () => {
  it.each([13_000, 1e9])('ends the reliance on a device that needs %i ms, until it passes', async (firesAfterMs) => {
    const machine = machineWith({ identity: 'i6300ESB timer', firesAfterMs });
    const node = await machine.boot();
    expect(node.promisedMs()).toBe(10_000);
    expect([await node.run(), machine.resets, node.promisedMs()]).toEqual(['watchdog-test-failed', 0, undefined]);
    machine.firesAfterMs = 10_000;
    const repaired = await machine.boot();
    expect(repaired.promisedMs()).toBeUndefined();
    await repaired.run();
    expect((await machine.boot()).promisedMs()).toBe(10_000);
  });

  it.each<[Partial<Machine>, string]>([
    [{ holding: 'running' }, 'watchdog-test-node-busy'],
    [{ holding: 'stop-failed' }, 'watchdog-test-node-busy'],
    [{ holding: 'unknown' }, 'watchdog-test-node-busy'],
    [{ presence: 'silent' }, 'watchdog-test-no-peer'],
    [{ meter: undefined }, 'watchdog-test-no-peer'],
    [{ peerAbility: 'unreachable' }, 'watchdog-test-peer-depends'],
    [{ isDiskFull: true }, 'disk-full'],
  ])('is refused with %o', async (traits, code) => {
    const machine = machineWith(traits);
    expect([await (await machine.boot()).run(), machine.resets]).toEqual([code, 0]);
  });

  it('resets nothing in a dry run', async () => {
    const machine = machineWith();
    expect([await (await machine.boot()).run(60_000, true), machine.resets]).toEqual(['ok', 0]);
  });

  it.each<[string, (node: Booted, machine: Machine) => unknown]>([
    ['the command ends', ({ command }) => command.abort()],
    ['the daemon stops', ({ test }) => test.close()],
    ['the agent host ends it', ({ host }) => host.endTest()],
    ['the agent host is lost', ({ reliance }) => reliance.hostLost()],
    ['the peer is lost', (_, machine) => Object.assign(machine, { presence: 'silent' })],
    ['the peer loses the witness', (_, machine) => Object.assign(machine, { peerAbility: 'unreachable' })],
  ])('is cancelled without a reset or a result if %s', async (_, happen) => {
    const machine = machineWith();
    const node = await machine.boot();
    await node.run(15_000);
    expect(await node.run(0)).toBe('watchdog-test-running');
    happen(node, machine);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(machine.resets).toBe(0);
    machine.reset();
    expect((await machine.boot()).report()?.doubt).toBe('untested');
  });

  it.each<[string, number, (machine: Machine) => unknown]>([
    ['the power fails early', 3000, (machine) => machine.reset()],
    ['only the daemon restarts', 15_000, () => {}],
    ['the peer has restarted', 60_000, (machine) => Object.assign(machine, { meter: new ResetMeter() })],
  ])('has no result if %s', async (_, afterMs, happen) => {
    const machine = machineWith();
    await (await machine.boot()).run(afterMs);
    happen(machine);
    expect((await machine.boot()).report()?.doubt).toBe('untested');
  });
});
