/**
 * Stands in for the cluster: it probes, starts, monitors, promotes by score, recovers and fences. It gives the Promoted
 * role to one node at a time, which the main simulator checks for the real daemon.
 */
import { ocf } from '../../../resource-agents/context.ts';
import type { SimulatedNode } from './node.ts';

const tickMs = 100;
const monitorMs = 2000;
const deadtimeMs = 1000;

const scoreOf = ({ score }: SimulatedNode): number => Number(score) || 0;

export class Scheduler {
  readonly #mistaken = new Set<SimulatedNode>();
  readonly standby = new Set<SimulatedNode>();
  /** These nodes may run the instance, but not the Promoted role. */
  readonly banned = new Set<SimulatedNode>();
  fenceMs = 2000;

  manage(node: SimulatedNode): void {
    void this.#runActions(node);
    void this.#watchPeer(node);
  }

  powerOn(node: SimulatedNode): void {
    if (!node.boot.hasEnded) return;
    node.powerOn('unknown');
    this.manage(node);
  }

  /** Orders one promotion whatever the score is, as a plan from an outdated score does. */
  ignoreScore(node: SimulatedNode): void {
    this.#mistaken.add(node);
  }

  reset(): void {
    for (const nodes of [this.#mistaken, this.standby, this.banned]) nodes.clear();
  }

  async #watchPeer({ boot, daemon, peer, world }: SimulatedNode): Promise<void> {
    for (let silentMs = 0; ;) {
      await boot.sleep(deadtimeMs / 2);
      silentMs = daemon.hasContact || !daemon.isRunning ? 0 : silentMs + deadtimeMs / 2;
      if (silentMs >= deadtimeMs && daemon.peerIs === 'up') daemon.setPeer('lost');
      if (silentMs < deadtimeMs + this.fenceMs || daemon.peerIs !== 'lost') continue;
      if (!peer.boot.hasEnded) {
        peer.powerOff();
        world.time.after(5000, () => this.powerOn(peer));
      }
      daemon.setPeer('ended');
    }
  }

  async #runActions(node: SimulatedNode): Promise<void> {
    const { boot, daemon, facts } = node;
    let hasFailed = false;
    let monitoredMs = 0;
    for (;;) {
      await boot.sleep(tickMs);
      const mustStop: boolean = hasFailed || this.standby.has(node);
      if (!daemon.isRunning) continue;
      if (facts.state === 'unknown') hasFailed = !(await this.#probe(node));
      else if (!facts.isManaged) continue;
      else if (facts.state === 'stopped')
        hasFailed = !this.standby.has(node) && (await node.order('start')).exitCode !== ocf.success;
      else if (facts.role === 'held' && (mustStop || this.banned.has(node))) await node.order('demote');
      else if (mustStop) await node.order('stop');
      else if (this.#choosesToPromote(node)) hasFailed = (await node.order('promote')).exitCode !== ocf.success;
      else if (boot.nowMs() >= monitoredMs + monitorMs) {
        hasFailed = (await node.order('monitor')).exitCode !== (facts.role === 'held' ? ocf.promoted : ocf.success);
        monitoredMs = boot.nowMs();
      }
    }
  }

  async #probe(node: SimulatedNode): Promise<boolean> {
    const { generation } = node.daemon;
    const { exitCode } = await node.order('monitor');
    const isUnpromoted = exitCode === ocf.success || exitCode === ocf.notRunning;
    const state = exitCode === ocf.notRunning ? 'stopped' : 'started';
    if (generation === node.daemon.generation) node.daemon.setFacts({ state, role: isUnpromoted ? 'stopped' : 'held' });
    return isUnpromoted || exitCode === ocf.promoted;
  }

  #choosesToPromote(node: SimulatedNode): boolean {
    const { daemon, facts, peer } = node;
    if (facts.role !== 'stopped' || peer.facts.role !== 'stopped' || this.banned.has(node)) return false;
    const hearsPeer = daemon.peerIs === 'up' && daemon.hasContact && daemon.peerGeneration === peer.daemon.generation;
    if (!hearsPeer && daemon.peerIs !== 'ended') return false;
    const rival = hearsPeer && !this.banned.has(peer) ? scoreOf(peer) : 0;
    return this.#mistaken.delete(node) || (scoreOf(node) > 0 && scoreOf(node) >= rival);
  }
}
