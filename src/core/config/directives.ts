/**
 * The table of all directives of ha.cf and pairbeat.conf, whose entries are in `directives/`. An entry states the name,
 * syntax, default and description of a directive, and whether a reload can apply it. The parsers, the reference pages,
 * the JSON schema, `heartbeat -D` and shell completion all read this table. docs/internals/first-change.md shows how to
 * add a directive.
 */

import { agentDirectives } from './directives/agents.ts';
import { alertDirectives } from './directives/alerts.ts';
import { checkDirectives } from './directives/checks.ts';
import { clusterManagerDirectives } from './directives/cluster-manager.ts';
import { daemonDirectives } from './directives/daemon.ts';
import { linkDirectives } from './directives/links.ts';
import { membershipDirectives } from './directives/membership.ts';
import { tuningDirectives } from './directives/tuning.ts';

/**
 * The syntax of a directive's arguments, which selects its parser. All kinds except `list` and `line` are scalars: if
 * several values are given, the last one applies.
 */
export type Shape =
  | { readonly kind: 'time'; readonly minimumMs: number; readonly auto?: boolean }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'integer'; readonly minimum: number; readonly maximum: number }
  | { readonly kind: 'choice'; readonly choices: readonly string[]; readonly ignoreCase: boolean }
  /** `legacy`, or any spelling of a boolean. */
  | { readonly kind: 'failback' }
  /** With `isJoined`, the words of a line are one value, with commas between them. */
  | { readonly kind: 'word'; readonly isJoined?: true }
  /** Items separated by spaces or commas. Every line adds to the list. */
  | { readonly kind: 'list' }
  /** Arguments that belong together, and that a dedicated parser reads (`parse/line-directive.ts`). */
  | { readonly kind: 'line' };

/**
 * `active`: the directive works as described. `refused`: it is not supported, and ignoring it could do harm, so the
 * configuration is not loaded. `no-effect`: it is accepted, but Pairbeat has no use for it.
 */
export type DirectiveStatus = 'active' | 'refused' | 'no-effect';

/**
 * A receiver of settings: the daemon's state machine for membership and resources (`NodeSettings`), its fencing rules
 * (`FencingSettings`), or the agent host, the separate process that runs resource agents (`HostSettings`).
 */
export type SettingUser = 'node' | 'fencing' | 'agentHost';

export interface Directive {
  readonly name: string;
  readonly file: 'ha.cf' | 'pairbeat.conf';
  /** The heading under which the reference page lists the directive. */
  readonly chapter: string;
  readonly shape: Shape;
  /** The arguments as the reference page shows them. */
  readonly usage: string;
  /** The default as it would be written in the file, or in words if it is computed. Absent if there is none. */
  readonly default?: string;
  readonly status: DirectiveStatus;
  /**
   * True if the value may differ between the nodes, as devices and log files do. If false, a `setting` becomes part of
   * the digest that the nodes compare.
   */
  readonly nodeLocal: boolean;
  /** A reload cannot apply a change of this directive; `heartbeat -R` does. */
  readonly needsRestart?: boolean;
  /**
   * The property of `Configuration.tuning` that receives the value. Only for directives of pairbeat.conf with one value
   * (`tuning.ts`).
   */
  readonly setting?: string;
  /** The parts of Pairbeat that receive `setting` in their own settings. The daemon itself can read every setting. */
  readonly passedTo?: readonly SettingUser[];
  readonly summary: string;
  /** For a directive that is not `active`: why not, and what to do instead. */
  readonly reason?: string;
  /** The values at which a directive that is not `active` requests nothing, so that no finding is reported. */
  readonly harmless?: readonly string[];
  /** If true, a second occurrence is an error, as in Heartbeat. */
  readonly once?: boolean;
  /** True if the packaged Heartbeat 3.0.6 does not know this directive. */
  readonly unknownToHeartbeat?: boolean;
}

export const directives: readonly Directive[] = [
  ...membershipDirectives,
  ...linkDirectives,
  ...agentDirectives,
  ...daemonDirectives,
  ...clusterManagerDirectives,
  ...tuningDirectives,
  ...alertDirectives,
  ...checkDirectives,
];

const byName = new Map(directives.map((directive) => [`${directive.file} ${directive.name}`, directive]));

/** Looks a directive up by its name. Names are case-sensitive, so `Keepalive` is not found. */
export function findDirective(file: Directive['file'], name: string): Directive | undefined {
  return byName.get(`${file} ${name}`);
}

export function directiveNames(file: Directive['file']): string[] {
  return directives.filter((directive) => directive.file === file).map((directive) => directive.name);
}

export function isScalar(directive: Directive): boolean {
  return directive.shape.kind !== 'list' && directive.shape.kind !== 'line';
}
