/** The contract of the `AgentHost` port. The same tests run on the real agent host and on the fake. */
import { afterEach, expect, it } from 'vitest';
import { groupKey, nodeName } from '../../../src/core/base/types.ts';
import type { ResourceConfiguration } from '../../../src/core/config/configuration.ts';
import type {
  AgentAction,
  AgentHost,
  AgentHostHandlers,
  FenceProbeResult,
  FenceResult,
  GuardianSettings,
  HostHello,
  InventoryEntry,
  OperationResult,
} from '../../../src/ports/agents.ts';

export type ScriptBehaviour = 'normal' | 'start-fails' | 'start-hangs' | 'stop-fails' | 'start-lies';

export type FenceBehaviour = 'works' | 'fails' | 'hangs' | 'lies';

export interface AgentHostHarness {
  /** Creates the client of one daemon. `dismiss(true)` disconnects it and leaves the host running. */
  createHost(): AgentHost;
  behave(type: string, behaviour: ScriptBehaviour): void;
  /** Sets the behaviour of the fence device `fence_test`. */
  behaveFence(behaviour: FenceBehaviour): void;
  /** Returns the nodes that were really powered off. */
  switchedOff(): string[];
  /** Returns whether the resource really runs. */
  runs(resource: ResourceConfiguration): boolean;
  killHost(hostPid: number): void;
  nowUs(): number;
  /** Lets time pass until the condition holds. */
  until(condition: () => boolean): Promise<void>;
  close(): Promise<void>;
}

/** The deadtime is long enough that a busy machine does not trigger the guardian. */
const longDeadtime: GuardianSettings = { deadtimeMs: 60_000, marginMs: 1000, realtime: false, realtimePriority: 1 };
const quickTerms: GuardianSettings = { ...longDeadtime, deadtimeMs: 400, marginMs: 40 };

class DaemonHand {
  readonly results = new Map<number, OperationResult>();
  readonly fenced = new Map<number, FenceResult>();
  readonly probed: FenceProbeResult[] = [];
  readonly lost: string[] = [];
  readonly ready: HostHello[] = [];
  readonly acted: (readonly InventoryEntry[])[] = [];
  hello: HostHello | undefined;
  readonly host: AgentHost;
  private readonly harness: AgentHostHarness;
  private ids = 0;

  constructor(harness: AgentHostHarness) {
    this.harness = harness;
    this.host = harness.createHost();
  }

  async connect(guardianSettings: GuardianSettings = longDeadtime): Promise<HostHello> {
    const handlers: AgentHostHandlers = {
      result: (result) => void this.results.set(result.id, result),
      fenced: (result) => void this.fenced.set(result.attempt, result),
      fenceDeviceProbed: (result) => void this.probed.push(result),
      lost: (reason) => void this.lost.push(reason),
      ready: (hello) => void this.ready.push(hello),
      guardianActed: (inventory) => void this.acted.push(inventory),
    };
    this.hello = await this.host.connect(guardianSettings, handlers);
    this.host.keepaliveSent(this.harness.nowUs());
    return this.hello;
  }

  begin(action: AgentAction, resource: ResourceConfiguration, index = 0, timeoutMs = 10_000): number {
    this.ids += 1;
    this.host.run({ id: this.ids, group: groupKey('web'), index, resource, action, timeoutMs });
    return this.ids;
  }

  beginFence(timeoutMs = 10_000, device = 'fence_test'): number {
    this.ids += 1;
    this.host.fence({ attempt: this.ids, device, action: 'off', target: nodeName('node2'), timeoutMs });
    return this.ids;
  }

  async fenceResult(attempt: number): Promise<FenceResult> {
    await this.harness.until(() => this.fenced.has(attempt));
    return this.fenced.get(attempt)!;
  }

  async result(id: number): Promise<OperationResult> {
    await this.harness.until(() => this.results.has(id));
    return this.results.get(id)!;
  }

  run(action: AgentAction, resource: ResourceConfiguration, index = 0, timeoutMs = 10_000): Promise<OperationResult> {
    return this.result(this.begin(action, resource, index, timeoutMs));
  }
}

export function script(type: string): ResourceConfiguration {
  return { written: `${type}::one`, kind: 'script', type, args: ['one'] };
}

export function agentHostContract(open: () => Promise<AgentHostHarness>): void {
  let harness: AgentHostHarness | undefined;
  const hands: DaemonHand[] = [];
  const daemon = async (guardianSettings?: GuardianSettings): Promise<DaemonHand> => {
    harness ??= await open();
    const client = new DaemonHand(harness);
    hands.push(client);
    await client.connect(guardianSettings);
    return client;
  };
  afterEach(async () => {
    for (const client of hands.splice(0)) client.host.dismiss(false);
    await harness?.close();
    harness = undefined;
  });

  it('starts a resource, reports it as running, and stops it, all idempotently', async () => {
    const client = await daemon();
    const web = script('web');
    expect(client.hello).toMatchObject({ adopted: false, inventory: [], guardianActed: false });
    expect(await client.run('status', web)).toMatchObject({ outcome: 'not-running' });
    for (const _ of [1, 2]) expect(await client.run('start', web)).toMatchObject({ outcome: 'done' });
    expect(harness!.runs(web)).toBe(true);
    expect(await client.run('status', web)).toMatchObject({ outcome: 'running' });
    for (const _ of [1, 2]) expect(await client.run('stop', web)).toMatchObject({ outcome: 'done' });
    expect(harness!.runs(web)).toBe(false);
  });

  it('reports why a start failed, and does not claim that the resource is stopped', async () => {
    const client = await daemon();
    harness!.behave('web', 'start-fails');
    expect(await client.run('start', script('web'))).toMatchObject({
      outcome: 'failed',
      exitCode: 3,
      reason: 'start refused',
    });
    client.host.dismiss(true);
    const next = await daemon();
    expect(next.hello?.inventory).toMatchObject([{ state: 'unknown' }]);
  });

  it('times out a start that hangs', async () => {
    const client = await daemon();
    harness!.behave('web', 'start-hangs');
    expect(await client.run('start', script('web'), 0, 300)).toMatchObject({ outcome: 'timeout' });
    expect(await client.run('stop', script('web'))).toMatchObject({ outcome: 'done' });
    expect(harness!.runs(script('web'))).toBe(false);
  });

  it('remembers a failed stop for the next daemon (S9, a failed stop blocks every start)', async () => {
    const client = await daemon();
    await client.run('start', script('web'));
    harness!.behave('web', 'stop-fails');
    expect(await client.run('stop', script('web'))).toMatchObject({ outcome: 'failed', reason: 'stop refused' });
    client.host.dismiss(true);
    const next = await daemon();
    expect(next.hello).toMatchObject({ adopted: true, inventory: [{ state: 'stop-failed' }] });
    expect(harness!.runs(script('web'))).toBe(true);
  });

  it("keeps a restarted daemon's resources running and hands them over", async () => {
    const client = await daemon();
    await client.run('start', script('web'), 1);
    client.host.dismiss(true);
    const next = await daemon();
    expect(next.hello).toMatchObject({
      adopted: true,
      guardianActed: false,
      inventory: [{ group: 'web', index: 1, state: 'running' }],
    });
    expect(next.hello?.lastBeatUs).toBeGreaterThan(0);
    expect(harness!.runs(script('web'))).toBe(true);
  });

  it('lets a second daemon supersede the first', async () => {
    const first = await daemon();
    const second = await daemon();
    first.begin('start', script('web'));
    expect(await second.run('status', script('web'))).toMatchObject({ outcome: 'not-running' });
    expect(second.hello?.adopted).toBe(true);
  });

  it('answers `unknown` when its process dies, and the next host reports its inventory', async () => {
    const client = await daemon();
    await client.run('start', script('before'));
    harness!.behave('web', 'start-hangs');
    const id = client.begin('start', script('web'));
    await harness!.until(() => harness!.runs(script('web')));
    harness!.killHost(client.hello!.hostPid);
    expect(await client.result(id)).toMatchObject({ outcome: 'unknown' });
    await harness!.until(() => client.ready.length > 0);
    expect(client.lost).toHaveLength(1);
    expect(client.ready[0]).toMatchObject({ adopted: false, inventory: [{ state: 'unknown' }, { state: 'unknown' }] });
    expect(await client.run('stop', script('web'))).toMatchObject({ outcome: 'done' });
    expect(harness!.runs(script('web'))).toBe(false);
  });

  it('stops everything when the daemon falls silent, and informs it', async () => {
    const client = await daemon();
    expect(await client.run('start', script('database'), 0)).toMatchObject({ outcome: 'done' });
    expect(await client.run('start', script('web'), 1)).toMatchObject({ outcome: 'done' });
    client.host.reconfigure({ guardianSettings: quickTerms });
    await harness!.until(() => !harness!.runs(script('database')) && !harness!.runs(script('web')));
    await harness!.until(() => client.acted.length > 0);
    client.host.reconfigure({ guardianSettings: longDeadtime });
    // This waits until the host has the new deadtime. A keepalive that it saw earlier would count by the short one.
    expect(await client.run('status', script('web'), 1)).toMatchObject({ outcome: 'not-running' });
    client.host.keepaliveSent(harness!.nowUs());
    // The daemon has acknowledged the action, so its starts are accepted again.
    expect(await client.run('start', script('web'), 1)).toMatchObject({ outcome: 'done' });
  });

  it('stops everything when the daemon is gone for good', async () => {
    const client = await daemon(quickTerms);
    await client.run('start', script('web'));
    client.host.dismiss(true);
    await harness!.until(() => !harness!.runs(script('web')));
  });

  it('runs operations on one resource one after another', async () => {
    const client = await daemon();
    const start = client.begin('start', script('web'));
    const stop = client.begin('stop', script('web'));
    const status = client.begin('status', script('web'));
    const results = [await client.result(start), await client.result(stop), await client.result(status)];
    expect(results.map((result) => result.outcome)).toEqual(['done', 'done', 'not-running']);
    expect(results[1]!.startedUs).toBeGreaterThanOrEqual(results[0]!.finishedUs);
    expect(results[2]!.startedUs).toBeGreaterThanOrEqual(results[1]!.finishedUs);
  });

  it('reveals by a probe that an agent has falsely reported a successful start', async () => {
    const client = await daemon();
    harness!.behave('web', 'start-lies');
    expect(await client.run('start', script('web'))).toMatchObject({ outcome: 'done' });
    expect(await client.run('status', script('web'))).toMatchObject({ outcome: 'not-running' });
  });

  it('fences a node, and confirms that only when the device has', async () => {
    const client = await daemon();
    expect(await client.fenceResult(client.beginFence())).toMatchObject({ outcome: 'confirmed', verified: true });
    expect(harness!.switchedOff()).toEqual(['node2']);
    for (const [behaviour, outcome] of [
      ['fails', 'failed'],
      ['lies', 'failed'],
    ] as const) {
      harness!.behaveFence(behaviour);
      const result = await client.fenceResult(client.beginFence());
      expect(result, behaviour).toMatchObject({ outcome, verified: false });
      expect(result.detail, behaviour).not.toBe('');
    }
    expect(harness!.switchedOff()).toEqual(['node2']);
  });

  it('reports an unknown outcome for a fence device that hangs', async () => {
    const client = await daemon();
    harness!.behaveFence('hangs');
    expect(await client.fenceResult(client.beginFence(300))).toMatchObject({ outcome: 'unknown', verified: false });
  });

  it('reports an unknown outcome for an attempt whose host died, and runs the next attempt', async () => {
    const client = await daemon();
    harness!.behaveFence('hangs');
    const attempt = client.beginFence();
    harness!.killHost(client.hello!.hostPid);
    expect(await client.fenceResult(attempt)).toMatchObject({ outcome: 'unknown', verified: false });
    harness!.behaveFence('works');
    expect(await client.fenceResult(client.beginFence())).toMatchObject({ outcome: 'confirmed' });
  });

  it('probes a fence device', async () => {
    const client = await daemon();
    const probe = { device: 'fence_test', target: nodeName('node2'), timeoutMs: 10_000 };
    client.host.probeFenceDevice(probe);
    await harness!.until(() => client.probed.length === 1);
    harness!.behaveFence('fails');
    client.host.probeFenceDevice(probe);
    await harness!.until(() => client.probed.length === 2);
    expect(client.probed).toMatchObject([
      { device: 'fence_test', ok: true },
      { device: 'fence_test', ok: false },
    ]);
    expect(harness!.switchedOff()).toEqual([]);
  });
}
