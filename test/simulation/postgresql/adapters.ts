/** The parts of one manager process. Every call can be slow or fail, and a fault can strike before and after its effect. */
import { success } from '../../../src/core/base/result.ts';
import type { ClusterLink } from '../../../src/postgresql/manager/cluster-link.ts';
import type { Inspection } from '../../../src/postgresql/manager/local-copy.ts';
import type { ManagerParts } from '../../../src/postgresql/manager/parts.ts';
import type { StoredRecord } from '../../../src/postgresql/manager/record-file.ts';
import type { RejoinMethod, RejoinRequest } from '../../../src/postgresql/rejoin/types.ts';
import type { Lsn, Observation, Outcome, StopLimits } from '../../../src/postgresql/server/types.ts';
import type { SimulatedNode } from './node.ts';
import { contains, copyOf, isUsable, lsnOf, type SimulatedServer } from './server.ts';
import type { Lifetime } from './time.ts';

export const calls = [
  ...['facts', 'attribute', 'publish', 'marker', 'read', 'record', 'inspect', 'observe', 'port'],
  ...['start', 'promotion', 'require', 'release', 'checkpoint', 'stop', 'rejoin'],
] as const;
export type Call = (typeof calls)[number];

export const replicaTimeoutMs = 5000;
const ok = success(undefined);
const refused: Outcome<never> = { ok: false, problem: { code: 'system-error', message: 'It failed.' } };

export class Adapters {
  readonly #node: SimulatedNode;
  readonly #server: SimulatedServer;
  readonly #process: Lifetime;

  constructor(node: SimulatedNode, process: Lifetime) {
    this.#node = node;
    this.#server = node.server;
    this.#process = process;
  }

  parts(): ManagerParts {
    const node = this.#node;
    return {
      resource: node.facts.name,
      pgdata: '/data',
      replicaTimeoutMs,
      clock: this.#process,
      freshId: () => node.world.freshId(),
      link: this.#link(),
      log: (level, text) => {
        if (this.#process.hasEnded) return;
        node.log.push(text);
        node.trace(`${level}: ${text}`);
      },
      runningPort: () => this.#call('port', () => 5432),
      inspect: () => this.#call('inspect', () => this.#inspect()),
      rejoin: (request) => this.#call('rejoin', () => this.#rejoin(request)),
      recordFile: {
        directory: '/records',
        read: () => this.#call('read', () => (this.#fails('read') ? undefined : node.record)),
        write: (record) => this.#call('record', () => this.#write(record)),
      },
      server: {
        inspectData: () => this.#call('inspect', () => this.#inspect().data),
        observe: (timeoutMs) => this.#call('observe', () => this.#observe(timeoutMs)),
        startStandby: (signal) => this.#call('start', () => this.#start(signal)),
        promote: ({ synchronous }, signal) => this.#call('promotion', () => this.#promote(synchronous, signal)),
        requireSynchronous: (signal) => this.#call('require', () => this.#require(signal)),
        releaseSynchronous: () => this.#call('release', () => this.#release()),
        checkpoint: () => this.#call('checkpoint', () => success(this.#server.checkpoint())),
        stop: (limits) => this.#call('stop', () => this.#stop(limits)),
        close: () => undefined,
      },
    };
  }

  /** Lets a fault strike, and returns whether the manager is still alive. */
  #survives(call: Call): boolean {
    if (!this.#process.hasEnded) this.#node.world.disturbance.strike(this.#node, call);
    return !this.#process.hasEnded;
  }

  #delayMs(call: Call): number {
    return this.#node.world.disturbance.delayMs(call);
  }

  #pause(call: Call): Promise<void> {
    this.#survives(call);
    return this.#process.sleep(this.#delayMs(call));
  }

  #fails(call: Call): boolean {
    return this.#node.faults.has(call) || this.#node.world.disturbance.fails(this.#node, call);
  }

  /** The result is late, so it may be out of date when the manager receives it. */
  async #call<Value>(call: Call, perform: () => Value | Promise<Value>): Promise<Value> {
    if (!this.#survives(call)) return new Promise(() => undefined);
    const value = await perform();
    await this.#pause(call);
    return value;
  }

  async #waitWhile(holds: () => boolean, signal?: AbortSignal): Promise<void> {
    for (let pauseMs = 2; holds() && !signal?.aborted; pauseMs = Math.min(100, 2 * pauseMs))
      await this.#process.sleep(pauseMs);
  }

  #link(): ClusterLink {
    const node = this.#node;
    const { daemon, markers } = node;
    return {
      facts: () => (this.#survives('facts') ? daemon.pairFacts() : undefined),
      attribute: (_node, name) => (this.#survives('attribute') ? daemon.peerAttributes.get(name) : undefined),
      publish: (_node, name, value) => {
        if (daemon.attributes.get(name) === value) return true;
        if (this.#survives('publish') && !this.#fails('publish')) daemon.setAttribute(name, value);
        return false;
      },
      marker: (name) => markers.get(name),
      setMarker: (name, value) => {
        if (!this.#survives('marker')) return;
        if (value === undefined) markers.delete(name);
        else markers.set(name, value);
        node.trace(`marker ${name} is ${value}`);
        node.world.checks.checkClaims();
        this.#survives('marker');
      },
    };
  }

  #inspect(): Inspection {
    const { data, dataState } = this.#server;
    return {
      data: this.#fails('inspect') ? { kind: 'unreadable', reason: 'It failed.' } : dataState,
      created: data?.created ?? '',
      isStandby: data?.isStandby ?? false,
    };
  }

  /** A write can fail before it is visible, before it is durable, or after both. */
  async #write(record: StoredRecord): Promise<boolean> {
    const node = this.#node;
    node.trace(`writes ${JSON.stringify(record)}`);
    if (this.#fails('record')) return false;
    node.record = record;
    await this.#pause('record');
    if (node.faults.has('fsync') || this.#fails('record')) return false;
    node.durableRecord = record;
    node.world.checks.checkClaims();
    return !this.#fails('record');
  }

  async #observe(timeoutMs: number): Promise<Observation> {
    if (this.#server.symptom?.kind === 'unresponsive') await this.#process.sleep(timeoutMs);
    return this.#server.observation;
  }

  async #start(signal: AbortSignal): Promise<Outcome> {
    const server = this.#server;
    await this.#waitWhile(() => server.state === 'stopping', signal);
    await this.#pause('start');
    if (signal.aborted || !isUsable(server.data)) return refused;
    if (server.state === 'stopped' && !this.#fails('start')) server.start(this.#delayMs('start'));
    await this.#waitWhile(() => server.state === 'starting', signal);
    return server.state === 'standby' ? ok : refused;
  }

  async #promote(isSynchronous: boolean, signal: AbortSignal): Promise<Outcome> {
    const server = this.#server;
    await this.#pause('promotion');
    if (signal.aborted || server.state === 'stopped' || this.#fails('promotion')) return refused;
    server.configure(isSynchronous ? 'synchronous' : 'free');
    server.promote(this.#delayMs('promotion'));
    await this.#pause('promotion');
    await this.#waitWhile(() => server.state === 'starting' || server.state === 'standby', signal);
    return server.state === 'primary' && !this.#fails('promotion') ? ok : refused;
  }

  #answers(call: Call): boolean {
    const { state, symptom, configurationError } = this.#server;
    return state === 'primary' && symptom === undefined && configurationError === undefined && !this.#fails(call);
  }

  async #require(signal: AbortSignal): Promise<Outcome<Lsn>> {
    const server = this.#server;
    if (signal.aborted || server.state === 'stopped' || this.#fails('require')) return refused;
    server.configure('synchronous');
    await this.#pause('require');
    if (!this.#answers('require')) return refused;
    // This commit does not wait yet.
    server.commit();
    server.checkpoint();
    if (this.#node.faults.has('slow checkpoint')) await this.#process.sleep(60_000);
    return this.#answers('require') && server.commitsWait ? success(lsnOf(server.data!.wal.length)) : refused;
  }

  #release(): Outcome {
    if (this.#server.state === 'stopped' || this.#fails('release')) return refused;
    this.#server.configure('free');
    return this.#answers('release') ? ok : refused;
  }

  async #stop({ fastMs }: StopLimits): Promise<Outcome> {
    const server = this.#server;
    if (this.#process.hasEnded || this.#fails('stop')) return refused;
    if (fastMs === 0) server.kill();
    else server.shutDown(Math.min(fastMs, this.#delayMs('stop')));
    await this.#waitWhile(() => server.state === 'stopping');
    return ok;
  }

  async #rejoin(request: RejoinRequest): Promise<Outcome<RejoinMethod>> {
    for (let pauseMs = 100; ; pauseMs = Math.min(3000, 2 * pauseMs)) {
      const outcome = await this.#rejoinOnce(request);
      if (outcome.ok || request.signal.aborted) return outcome;
      request.onProgress({ phase: 'waiting', problem: outcome.problem });
      const endMs = this.#process.nowMs() + pauseMs;
      await this.#waitWhile(() => this.#process.nowMs() < endMs, request.signal);
    }
  }

  async #rejoinOnce({ signal, beforeChange, onProgress }: RejoinRequest): Promise<Outcome<RejoinMethod>> {
    const server = this.#server;
    const source = this.#node.peer.server;
    const proceeds = async (): Promise<boolean> => {
      await this.#pause('rejoin');
      return !signal.aborted && server.reachesPeer && source.state === 'primary' && !this.#fails('rejoin');
    };
    if (server.isStreaming) return success('follow');
    onProgress({ phase: 'checking' });
    if (!(await proceeds()) || server.state === 'primary') return refused;
    if (server.data !== undefined && server.data.systemId !== source.data!.systemId) return refused;
    const reuse = contains(source.data, server.data?.wal.at(-1)) ? 'follow' : 'rewind';
    const method = isUsable(server.data) ? reuse : 'copy';
    if (method !== 'copy' && !(await this.#start(signal)).ok) return refused;
    if (method !== 'follow') {
      if (!(await beforeChange(method)) || signal.aborted) return refused;
      if (!(await this.#stop({ fastMs: 10_000 })).ok || !(await proceeds())) return refused;
      const created = (method === 'rewind' && server.data?.created) || this.#node.world.freshId();
      const data = copyOf(source.data!, { created, isStandby: true, isUnfinished: true });
      server.data = data;
      this.#node.trace(`${method} begins`);
      this.#node.world.checks.checkClaims();
      onProgress({ phase: method === 'copy' ? 'copying' : 'rewinding', percent: 0 });
      if (!(await proceeds())) return refused;
      data.isUnfinished = false;
    }
    onProgress({ phase: 'starting' });
    if (!(await this.#start(signal)).ok || this.#process.hasEnded) return refused;
    server.follows = true;
    source.send();
    return server.isStreaming ? success(method) : refused;
  }
}
