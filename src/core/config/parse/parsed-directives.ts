/**
 * What ha.cf (or pairbeat.conf) says, line by line, before anything is compared with anything else: the last value of
 * every scalar, the nodes and links in their order. build-configuration.ts makes a meaning of it.
 */
import type {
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
import type { FenceLine } from './fence-line.ts';

export interface Scalar {
  /** Milliseconds for times; 0 for `auto`. */
  readonly value: string | number | boolean;
  readonly written: string;
  readonly place: Place;
}

export interface NamedPlace {
  readonly name: string;
  readonly place: Place;
}

export interface ParsedDirectives {
  readonly scalars: Map<string, Scalar>;
  /** Directives with a value that was not understood: what hangs on them is not judged. */
  readonly invalid: Set<string>;
  readonly nodes: NamedPlace[];
  readonly links: { readonly link: LinkConfiguration; readonly place: Place }[];
  /** Media that this version cannot open. */
  readonly unsupported: NamedPlace[];
  /** Heartbeat counts ping nodes as media; nodes cannot hear each other through them. */
  readonly pingNodes: PingNodeConfiguration[];
  /** Where they are written. */
  readonly pingPlaces: { readonly place: Place; readonly targets: readonly PingTarget[] }[];
  readonly builtInPrograms: { readonly helper: BuiltInProgramConfiguration; readonly place: Place }[];
  readonly respawnPrograms: RespawnConfiguration[];
  readonly clients: ClientRule[];
  /** `stonith` and `stonith_host`, also those for other machines. */
  readonly fenceLines: FenceLine[];
  watchdog: string | undefined;
  /** `monitor_interval_of` lines of pairbeat.conf. */
  readonly monitorIntervals: { readonly name: string; readonly intervalMs: number; readonly place: Place }[];
  /** `alert_*` lines of pairbeat.conf that name somebody. */
  readonly alerts: AlertTarget[];
  /** ucast lines that name an address of this machine. */
  ownAddressLinks: number;
  /** A link was refused: that there is none is then no finding of its own. */
  linkErrors: number;
  readonly environment: Map<string, string>;
  /** First line of directives that may come once, and of API clients. */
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
    monitorIntervals: [],
    alerts: [],
    ownAddressLinks: 0,
    linkErrors: 0,
    environment: new Map(),
    firstPlaces: new Map(),
  };
}
