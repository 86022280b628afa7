/** One simulated machine, with a real instance manager. A script or the scheduler orders its actions. */
import type { AgentResult } from '../../../resource-agents/context.ts';
import type { InstanceFacts, PairFacts } from '../../../src/core/agent-kit/resident.ts';
import { parseReplicationReport, type ReplicationReport } from '../../../src/core/replication/report.ts';
import type { StoredRecord } from '../../../src/postgresql/manager/record-file.ts';
import type { Call } from './adapters.ts';
import { type Action, SimulatedAgent } from './agent.ts';
import { SimulatedDaemon } from './daemon.ts';
import { type DataDirectory, SimulatedServer } from './server.ts';
import { Lifetime } from './time.ts';
import type { World } from './world.ts';

/** The name of a call makes every such call fail. */
export type LastingFault = Call | 'replication' | 'heartbeat' | 'lag' | 'fsync' | 'slow checkpoint';

export class SimulatedNode {
  readonly world: World;
  readonly name: string;
  readonly server: SimulatedServer;
  readonly daemon: SimulatedDaemon = new SimulatedDaemon(this);
  readonly agent: SimulatedAgent = new SimulatedAgent(this);
  readonly faults = new Set<LastingFault>();
  readonly markers = new Map<string, string>();
  readonly log: string[] = [];
  readonly facts: InstanceFacts = {
    id: 'db',
    name: 'db',
    state: 'stopped',
    heldAtVersion: 0,
    isManaged: true,
    role: 'stopped',
    hasOnePrimary: true,
  };
  peer: SimulatedNode = this;
  boot: Lifetime;
  /** The record that a read returns, and the one that survives a power cut. */
  record: StoredRecord | undefined;
  durableRecord: StoredRecord | undefined;
  parameters: Record<string, string> = {};
  /** Overrides the daemon's facts. */
  pair: Partial<PairFacts> = {};

  constructor(world: World, name: string) {
    this.world = world;
    this.name = name;
    this.boot = new Lifetime(world.time);
    this.server = new SimulatedServer(this);
  }

  get score(): string | undefined {
    return this.daemon.attributes.get(`master-${this.facts.name}`);
  }

  get report(): ReplicationReport {
    return parseReplicationReport(this.daemon.attributes.get(`pairbeat-replication-${this.facts.name}`) ?? '');
  }

  get isStrict(): boolean {
    return this.parameters['strict'] === 'true';
  }

  trace(text: string): void {
    this.world.trace(`${this.name} ${text}`);
  }

  /** Performs an action, and changes the daemon's facts around it. */
  async order(type: Action): Promise<AgentResult> {
    const { daemon, facts } = this;
    const { generation } = daemon;
    if (type === 'start') daemon.setFacts({ state: 'started' });
    if (type === 'stop') daemon.setFacts({ state: 'stopping' });
    if (type === 'promote' && facts.role === 'stopped') daemon.setFacts({ role: 'held' });
    const result = await this.agent.perform(type);
    if (type !== 'monitor' || result.reason) this.trace(`${type} returns ${result.exitCode} ${result.reason ?? ''}`);
    if (type === 'demote') this.world.checks.demoted(this);
    if (type === 'demote' && generation === daemon.generation) daemon.setFacts({ role: 'stopped' });
    if (type === 'stop' && generation === daemon.generation) daemon.setFacts({ state: 'stopped' });
    return result;
  }

  /** Orders an action, and lets the time pass until it has ended. */
  run(type: Action): Promise<AgentResult> {
    return this.world.finish(this.order(type));
  }

  /** Runs `pairbeat postgresql promote`, and returns its refusal. */
  async force(): Promise<string | undefined> {
    const undo = this.world.checks.acceptLoss();
    const status = await this.world.finish(this.agent.command({ type: 'force' }));
    const refusal = status === undefined ? 'The instance is not started.' : status.refusal;
    this.trace(`is forced: ${refusal ?? 'done'}`);
    if (refusal !== undefined) undo();
    return refusal;
  }

  replaceData(data: DataDirectory | undefined): void {
    this.server.kill();
    this.server.data = data;
    this.world.checks.replaced.add(this);
    this.trace(`data is replaced: created ${data?.created}, ${data?.wal.length} records`);
  }

  powerOff(): void {
    this.trace('loses power');
    this.boot.end();
    this.agent.killManager();
    this.server.kill();
    this.markers.clear();
    this.record = this.durableRecord;
    this.daemon.isRunning = false;
    this.daemon.attributes.clear();
    Object.assign(this.facts, { state: 'stopped', role: 'stopped' });
  }

  powerOn(state: 'stopped' | 'unknown'): void {
    this.boot = new Lifetime(this.world.time);
    this.daemon.start(state);
  }

  /** The node is up again at once, with its instance stopped. */
  reboot(): void {
    this.powerOff();
    this.powerOn('stopped');
  }
}
