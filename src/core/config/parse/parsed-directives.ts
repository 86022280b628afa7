/**
 * The intermediate result of parsing ha.cf or pairbeat.conf, which the line parsers in this folder fill in: the last
 * value of every single-valued directive, and the nodes, links and other lists in file order. It has no defaults yet.
 * The checks in `check/` and `build-configuration.ts` read it.
 */

import type {
  AlertAgentUser,
  AlertTarget,
  BuiltInProgramConfiguration,
  ClientRule,
  LinkConfiguration,
  PingNodeConfiguration,
  PingTarget,
  RespawnConfiguration,
} from '../configuration.ts';
import type { Place, Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { CheckConfiguration, NotifyConfiguration } from '../runtime/checks.ts';
import type { WitnessConfiguration } from '../runtime/witness.ts';
import type { Word } from '../syntax/lexer.ts';
import type { WitnessAddress } from '../syntax/witness-address.ts';
import type { FenceLine } from './fence-line.ts';

export interface Scalar {
  /** A time is in milliseconds, and `auto` is 0. */
  readonly value: string | number | boolean;
  readonly written: string;
  readonly place: Place;
}

export interface NamedPlace {
  readonly name: string;
  readonly place: Place;
}

export interface WitnessLine {
  readonly configuration: WitnessConfiguration;
  readonly addresses: readonly (WitnessAddress & { readonly place: Place })[];
  readonly place: Place;
}

/** The `node=` and `for=` of a `check` or `notify` line. */
export interface TrackingScope {
  readonly place: Place;
  readonly node: Word | undefined;
  readonly groups: readonly Word[] | undefined;
}

export interface PriorityLine {
  readonly group: Word;
  readonly nodes: readonly (NamedPlace & { readonly value: number | undefined })[];
  readonly preempts: boolean;
}

export interface ParsedDirectives {
  readonly scalars: Map<string, Scalar>;
  /** The directives whose value was invalid. The checks that depend on them are skipped. */
  readonly invalid: Set<string>;
  readonly nodes: NamedPlace[];
  readonly links: { readonly link: LinkConfiguration; readonly place: Place }[];
  /** The link lines of a type that Pairbeat cannot open. */
  readonly unsupported: NamedPlace[];
  /** The ping nodes. Heartbeat counts them as links, but the nodes cannot communicate through them. */
  readonly pingNodes: PingNodeConfiguration[];
  /** The positions of the ping nodes in the file. */
  readonly pingPlaces: { readonly place: Place; readonly targets: readonly PingTarget[] }[];
  /** The `respawn` lines for ipfail, pingd and dopd, which the daemon implements itself. */
  readonly builtInPrograms: { readonly helper: BuiltInProgramConfiguration; readonly place: Place }[];
  readonly respawnPrograms: RespawnConfiguration[];
  readonly clients: ClientRule[];
  /** The `stonith` and `stonith_host` lines, including those for the peer. */
  readonly fenceLines: FenceLine[];
  watchdog: string | undefined;
  witness: WitnessLine | undefined;
  /** The `monitor_interval_of` lines of pairbeat.conf. */
  readonly monitorIntervals: { readonly name: string; readonly intervalMs: number; readonly place: Place }[];
  /** The recipients from the `alert_*` lines of pairbeat.conf. */
  readonly alerts: AlertTarget[];
  readonly alertAgentUsers: AlertAgentUser[];
  /** The `check`, `notify` and `priority` lines of pairbeat.conf, including those for the peer. */
  readonly checks: (TrackingScope & { readonly value: CheckConfiguration })[];
  readonly notifications: (TrackingScope & { readonly value: NotifyConfiguration })[];
  readonly priorities: PriorityLine[];
  /** The number of `ucast` lines that name an address of this machine. */
  ownAddressLinks: number;
  /** The number of link lines with an error. If there is one, the lack of links is not reported as well. */
  linkErrors: number;
  readonly environment: Map<string, string>;
  /** The first occurrence of each directive that may appear only once, and of each `apiauth` client. */
  readonly firstPlaces: Map<string, Place>;
}

export interface ParserContext {
  readonly host: HostFacts;
  readonly reporter: Reporter;
  readonly result: ParsedDirectives;
}

export function emptyParsedDirectives(): ParsedDirectives {
  return {
    scalars: new Map(),
    invalid: new Set(),
    nodes: [],
    links: [],
    unsupported: [],
    pingNodes: [],
    pingPlaces: [],
    builtInPrograms: [],
    respawnPrograms: [],
    clients: [],
    fenceLines: [],
    watchdog: undefined,
    witness: undefined,
    monitorIntervals: [],
    alerts: [],
    alertAgentUsers: [],
    checks: [],
    notifications: [],
    priorities: [],
    ownAddressLinks: 0,
    linkErrors: 0,
    environment: new Map(),
    firstPlaces: new Map(),
  };
}
