/**
 * Defines the failures that `pairbeat prove` injects, and helpers for writing them; the folder `failures` has the
 * actual kinds. A kind, such as "a node lost power", uses a seeded random generator to draw one concrete failure. That
 * consists of a description for the report, and the simulator faults that produce it.
 *
 * A path is one direction of one link, such as `node1>node2#0`.
 */
import { type Fault, roundMs } from '../simulator/faults/fault.ts';
import { pathsOver } from '../simulator/faults/network.ts';
import type { Draw } from '../simulator/world/draw.ts';
import { nodeNames, type Setup } from '../simulator/world/setup.ts';
import type { World } from '../simulator/world/world.ts';
import type { Network, UserPair } from './user-pair.ts';

export interface FailureKind {
  /** A stable identifier, which scripts read. */
  readonly name: string;
  /** A phrase that follows "after" in the report, such as `a node lost power`. */
  readonly title: string;
  /** Returns whether the pair has the component that this failure affects. */
  applies?(pair: UserPair): boolean;
  draw(draw: Draw, moment: FailureContext): Failure;
}

export interface Failure {
  /** The failure with names and times, such as `node1 lost power for 42 s`. */
  readonly description: string;
  /** A fault without `forMs` is never repaired. */
  readonly faults: readonly Fault[];
  /** Schedules a part of the failure for which the simulator has no fault, such as one broken agent. */
  prepare?(world: World): void;
}

const typicalDeadtimeMs = 10_000;

/** The state of the simulated pair at the time of the failure. */
export class FailureContext {
  readonly pair: UserPair;
  /**
   * The pair's setup, or a variant of it with which `pairbeat prove` tests whether a change, such as another link,
   * would help.
   */
  readonly setup: Setup;
  readonly atMs: number;
  /** The node that runs the first group. */
  readonly activeNode: string;
  readonly standbyNode: string;

  /**
   * In crm mode, the resources and Promoted roles on the active node. Each trial of a kind has another one first, so
   * that all of them get their turn to fail.
   */
  readonly victims: readonly string[];

  constructor(pair: UserPair, setup: Setup, atMs: number, activeNode: string, victims: readonly string[] = []) {
    this.victims = victims;
    this.pair = pair;
    this.setup = setup;
    this.atMs = atMs;
    this.activeNode = activeNode;
    this.standbyNode = nodeNames.find((node) => node !== activeNode)!;
  }

  /** Draws a node. The active one is more likely, because its failure matters more. */
  drawNode(draw: Draw): string {
    return draw.chance(0.7) ? this.activeNode : this.standbyNode;
  }

  peerOf(node: string): string {
    return nodeNames.find((candidate) => candidate !== node)!;
  }

  /** Returns the names of the fence devices that this node can use, in the order in which it tries them. */
  fenceDevicesOf(node: string): string[] {
    const { daemonSettings, fencing } = this.setup;
    const configured = daemonSettings?.[(nodeNames as readonly string[]).indexOf(node)]?.fencing?.devices;
    return (
      configured?.map(({ name }) => name) ?? Array.from({ length: fencing?.devices ?? 0 }, (_, at) => `fence${at}`)
    );
  }

  /** Returns the user's name for the simulator's `node1` or `node2`. */
  nameOf(node: string): string {
    return this.pair.names[(nodeNames as readonly string[]).indexOf(node)]!;
  }

  /**
   * Draws a duration between `low` and `high` deadtimes. The upper bound uses a typical deadtime if the pair's is
   * shorter, because real faults do not end sooner for such a pair.
   */
  drawDurationMs(draw: Draw, low: number, high: number): number {
    const { deadtimeMs } = this.pair.setup;
    // `logUniform` makes each order of magnitude equally likely. `roundMs` rounds to the simulator's microseconds.
    return roundMs(Math.round(draw.logUniform(low * deadtimeMs, high * Math.max(deadtimeMs, typicalDeadtimeMs))));
  }

  /**
   * Returns all network paths from these nodes, including the detour (the fallback over the client network while all
   * links are down) and any link that a variant of the setup adds.
   */
  everyPath(from: readonly string[] = bothNodes): string[] {
    return pathsOver([...this.setup.links.keys(), ...this.#detour], from);
  }

  /** Returns the paths that share a network with the clients. */
  clientPaths(): string[] {
    const shared = this.pair.networks.filter(({ carriesClients }) => carriesClients);
    return pathsOver([...shared.flatMap(({ links }) => links), ...this.#detour], bothNodes);
  }

  /** The index of the detour, if there is one. The simulator numbers it after the configured links. */
  get #detour(): number[] {
    const { links, serviceNetwork } = this.setup;
    // `serviceNetwork` means that the pair has a client network without heartbeat links, which the detour uses.
    return serviceNetwork === true ? [links.length] : [];
  }

  /**
   * Builds a simulator fault that begins `laterMs` after the failure. `kind` is a key of `simulator/faults/kinds.ts`.
   */
  fault(kind: string, parameters: object, laterMs = 0): Fault {
    return { atMs: this.atMs + laterMs, kind, ...parameters };
  }
}

/** Returns whether the nodes can reach each other over a network without heartbeat links when all links fail. */
export const hasDetour = ({ setup }: UserPair): boolean => setup.serviceNetwork === true;

export const bothNodes = [...nodeNames];

export const pathsOf = ({ links }: Network): string[] => pathsOver(links, bothNodes);

/** Formats a duration for the report: in tenths of a second below 10 s, but never as 0, and in whole seconds above. */
export const seconds = (ms: number): string =>
  `${ms < 10_000 ? Math.max(0.1, Math.round(ms / 100) / 10) : Math.round(ms / 1000)} s`;
