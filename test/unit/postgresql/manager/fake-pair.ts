/** Two real instance managers with servers, disks and daemons in memory. It needs vitest's fake timers. */
import { vi } from 'vitest';
import type { AgentResult } from '../../../../resource-agents/context.ts';
import type { ActionRequest, InstanceFacts, PairFacts } from '../../../../src/core/agent-kit/resident.ts';
import { success } from '../../../../src/core/base/result.ts';
import { parseReplicationReport, type ReplicationReport } from '../../../../src/core/replication/report.ts';
import { Actions } from '../../../../src/postgresql/manager/actions.ts';
import type { ClusterLink } from '../../../../src/postgresql/manager/cluster-link.ts';
import { answerCommand } from '../../../../src/postgresql/manager/commands.ts';
import { Instance } from '../../../../src/postgresql/manager/instance.ts';
import type { ManagerParts } from '../../../../src/postgresql/manager/parts.ts';
import type { StoredRecord } from '../../../../src/postgresql/manager/record-file.ts';
import type { DataState, Observation, Outcome, Server } from '../../../../src/postgresql/server/types.ts';

export const pass = (seconds: number): Promise<unknown> => vi.advanceTimersByTimeAsync(seconds * 1000);

const ok = success(undefined);
const refused: Outcome<never> = { ok: false, problem: { code: 'system-error', message: 'It failed.' } };

export class FakeNode {
  readonly name: string;
  peer: FakeNode = this;
  server: 'stopped' | 'standby' | 'following' | 'primary' = 'stopped';
  commitsWait = false;
  configurationError: string | undefined;
  /** Replaces the observation until the server stops. */
  symptom: Observation | undefined;
  data: { systemId: string; checkpoint: bigint; created: string } | undefined;
  record: StoredRecord | undefined;
  readonly faults = new Set<'start' | 'replication' | 'promotion' | 'record' | 'slow checkpoint'>();
  readonly attributes = new Map<string, string>();
  readonly markers = new Map<string, string>();
  parameters: Record<string, string> = {};
  pair: Partial<PairFacts> = {};
  generation = 1;
  facts: InstanceFacts = {
    id: 'db',
    name: 'db',
    state: 'stopped',
    heldAtVersion: 0,
    isManaged: true,
    role: 'stopped',
    hasOnePrimary: true,
  };
  #manager: { readonly instance: Instance; readonly actions: Actions } | undefined;

  constructor(name: string) {
    this.name = name;
  }

  get score(): string | undefined {
    return this.attributes.get(`master-${this.facts.name}`);
  }

  get report(): ReplicationReport {
    return parseReplicationReport(this.attributes.get(`pairbeat-replication-${this.facts.name}`) ?? '');
  }

  get isStreaming(): boolean {
    return this.server === 'following' && this.peer.server === 'primary' && !this.faults.has('replication');
  }

  async run(type: ActionRequest['type']): Promise<AgentResult> {
    if (type === 'start') Object.assign(this.facts, { state: 'started', heldAtVersion: this.facts.heldAtVersion + 2 });
    if (type === 'promote' && this.facts.role === 'stopped') this.facts.role = 'held';
    const instance = this.#manager?.instance ?? (await Instance.open(this.#parts()));
    this.#manager ??= { instance, actions: new Actions(instance) };
    const request = { type, id: 0, timeoutMs: 30_000, parameters: this.parameters, peerAddresses: ['peer'] };
    const results: AgentResult[] = [];
    void this.#manager.actions.run(request).then((result) => results.push(result));
    while (results[0] === undefined) await pass(0.01);
    if (type === 'demote') this.facts.role = 'stopped';
    return results[0];
  }

  /** Returns the refusal. */
  async force(): Promise<string | undefined> {
    return (await answerCommand(this.#manager!.instance, { type: 'force' }))!.refusal;
  }

  killManager(): void {
    if (this.#manager !== undefined) this.#manager.instance.isStarted = false;
    this.#manager = undefined;
  }

  /** The node is up again at once, with its instance stopped. */
  reboot(): void {
    this.killManager();
    this.markers.clear();
    this.attributes.clear();
    this.server = 'stopped';
    this.generation += 1;
    Object.assign(this.facts, { state: 'stopped', role: 'stopped' });
  }

  #parts(): ManagerParts {
    return {
      resource: this.facts.name,
      pgdata: '/data',
      replicaTimeoutMs: 5000,
      link: this.#link(),
      server: this.#server(),
      log: () => undefined,
      inspect: async () => ({ data: this.#dataState(), created: this.data?.created ?? '', isStandby: false }),
      recordFile: {
        directory: '/records',
        read: async () => this.record,
        write: async (record) => {
          if (!this.faults.has('record')) this.record = record;
          return !this.faults.has('record');
        },
      },
      rejoin: async ({ beforeChange }) => {
        if (this.faults.has('replication') || this.peer.server !== 'primary') return refused;
        if (this.data === undefined && !(await beforeChange('copy'))) return refused;
        this.data = { ...this.peer.data!, created: this.data?.created ?? 'copied' };
        this.server = 'following';
        return ok;
      },
    };
  }

  #link(): ClusterLink {
    const { peer } = this;
    return {
      facts: () => ({
        pid: 1,
        self: this.name,
        peer: peer.name,
        generation: this.generation,
        peerGeneration: peer.generation,
        peerIs: 'up',
        hasFencing: true,
        isProtected: true,
        instances: [
          {
            ...this.facts,
            ...(peer.facts.state === 'stopped' && { peerStoppedAtVersion: peer.facts.heldAtVersion + 1 }),
          },
        ],
        ...this.pair,
      }),
      attribute: (_node, name) => peer.attributes.get(name),
      publish: (_node, name, value) => {
        if (this.attributes.get(name) !== value) setTimeout(() => peer.#manager?.instance.round(), 1);
        if (value === undefined) this.attributes.delete(name);
        else this.attributes.set(name, value);
        return true;
      },
      marker: (name) => this.markers.get(name),
      setMarker: (name, value) =>
        void (value === undefined ? this.markers.delete(name) : this.markers.set(name, value)),
    };
  }

  #server(): Server {
    const set = async (change: Partial<FakeNode>): Promise<Outcome> => {
      Object.assign(this, change);
      return ok;
    };
    return {
      inspectData: async () => this.#dataState(),
      observe: async () =>
        this.symptom ?? {
          ...this.#observation(),
          ...(this.configurationError && { configurationError: this.configurationError }),
        },
      startStandby: async () => (this.faults.has('start') ? refused : set({ server: 'standby' })),
      promote: async ({ synchronous }) =>
        this.faults.has('promotion') ? refused : set({ server: 'primary', commitsWait: synchronous }),
      requireSynchronous: async () => {
        this.commitsWait = true;
        if (this.faults.has('slow checkpoint')) await new Promise((resolve) => setTimeout(resolve, 60_000));
        return success(100n);
      },
      releaseSynchronous: async () => (this.configurationError ? refused : set({ commitsWait: false })),
      checkpoint: async () => ok,
      stop: () => set({ server: 'stopped', symptom: undefined }),
      close: () => undefined,
    };
  }

  #dataState(): DataState {
    if (this.data === undefined) return { kind: 'empty' };
    const { systemId: systemIdentifier, checkpoint } = this.data;
    const unused = { state: '', redo: 0n, minRecoveryPoint: 0n, segmentBytes: 1, limits: {} };
    return { kind: 'present', control: { systemIdentifier, checkpoint, timeline: 1, ...unused } };
  }

  #observation(): Observation {
    if (this.server === 'stopped') return { kind: 'stopped', hasOrphans: false };
    if (this.server !== 'primary')
      return { kind: 'standby', isStreaming: this.isStreaming, received: 100n, replayed: 100n };
    const row = { isStreaming: true, isSynchronous: this.commitsWait, flushed: 100n, lagBytes: 0, replayLagMs: 0 };
    const replica = this.peer.isStreaming ? row : undefined;
    return { kind: 'primary', timeline: 1, flushed: 100n, isSynchronousConfigured: this.commitsWait, replica };
  }
}

/** Only the first node has a database, and nothing runs. */
export function newPair(): readonly [FakeNode, FakeNode] {
  const [one, other] = [new FakeNode('node1'), new FakeNode('node2')];
  [one.peer, other.peer] = [other, one];
  one.data = { systemId: '1', checkpoint: 50n, created: 'first' };
  return [one, other];
}

export async function start(...nodes: readonly FakeNode[]): Promise<void> {
  for (const node of nodes) await node.run('start');
  await pass(3);
}
