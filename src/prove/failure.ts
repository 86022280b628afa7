/** A failure that a pair is taken through: some faults of the simulator, and what an administrator would call them. */
import { type Fault, roundMs } from '../simulator/faults/fault.ts';
import { pathsOver } from '../simulator/faults/network.ts';
import type { Draw } from '../simulator/world/draw.ts';
import { nodeNames, type Setup } from '../simulator/world/setup.ts';
import type { Network, UserPair } from './user-pair.ts';

export interface FailureKind {
  /** Stable: scripts read it. */
  readonly name: string;
  /** Goes on behind "after": `a node lost power`. */
  readonly title: string;
  /** Whether this pair has what it strikes. */
  applies?(pair: UserPair): boolean;
  draw(draw: Draw, moment: FailureContext): Failure;
}

export interface Failure {
  /** With names and times: `node1 lost power for 42 s`. */
  readonly description: string;
  readonly faults: readonly Fault[];
}

/** A deadtime as most pairs have it. */
const typicalDeadtimeMs = 10_000;

/** What a failure may look at when it strikes. */
export class FailureContext {
  readonly pair: UserPair;
  /** That of the pair, or with the line that is being tried. */
  readonly setup: Setup;
  readonly atMs: number;
  /** Runs the first group. */
  readonly activeNode: string;
  readonly standbyNode: string;

  constructor(pair: UserPair, setup: Setup, atMs: number, activeNode: string) {
    this.pair = pair;
    this.setup = setup;
    this.atMs = atMs;
    this.activeNode = activeNode;
    this.standbyNode = nodeNames.find((node) => node !== activeNode)!;
  }

  /** More often the one whose failure matters. */
  drawNode(draw: Draw): string {
    return draw.chance(0.7) ? this.activeNode : this.standbyNode;
  }

  peerOf(node: string): string {
    return nodeNames.find((candidate) => candidate !== node)!;
  }

  nameOf(node: string): string {
    return this.pair.names[(nodeNames as readonly string[]).indexOf(node)]!;
  }

  /** So many deadtimes, since it matters on which side of one it falls; no cable is back within a second or two every time. */
  drawDurationMs(draw: Draw, low: number, high: number): number {
    const { deadtimeMs } = this.pair.setup;
    return roundMs(Math.round(draw.logUniform(low * deadtimeMs, high * Math.max(deadtimeMs, typicalDeadtimeMs))));
  }

  /** Every way between the nodes, also one that was added. */
  everyPath(from: readonly string[] = bothNodes): string[] {
    return pathsOver([...this.setup.links.keys(), ...this.#detour], from);
  }

  /** What goes over the cables that clients come through. */
  clientPaths(): string[] {
    const shared = this.pair.networks.filter(({ carriesClients }) => carriesClients);
    return pathsOver([...shared.flatMap(({ links }) => links), ...this.#detour], bothNodes);
  }

  get #detour(): number[] {
    const { links, serviceNetwork } = this.setup;
    return serviceNetwork === true ? [links.length] : [];
  }

  fault(kind: string, parameters: object, laterMs = 0): Fault {
    return { atMs: this.atMs + laterMs, kind, ...parameters };
  }
}

/** Over a network without heartbeats the nodes still find each other when no link gets through. */
export const hasDetour = ({ setup }: UserPair): boolean => setup.serviceNetwork === true;

export const bothNodes = [...nodeNames];

export const pathsOf = ({ links }: Network): string[] => pathsOver(links, bothNodes);

export const seconds = (ms: number): string =>
  `${ms < 10_000 ? Math.max(0.1, Math.round(ms / 100) / 10) : Math.round(ms / 1000)} s`;
