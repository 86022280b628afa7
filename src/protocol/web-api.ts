/**
 * Defines the HTTP interface between the web page (src/web) and `pairbeat serve` (src/serve/web). Both ship in one
 * package. Only `GET api/status` is also read by another release, the peer's server, so its fields may only be added.
 *
 * Every answer is JSON. A refusal has an HTTP status of 400 or above and the body `Refusal`. Every request but GET has a
 * JSON body, and, apart from the sign-in, the session's token in the header `x-pairbeat-token`.
 *
 *   GET    api/events                 server-sent events named `view`, each a `PageView`: after a change, and every second
 *   GET    api/status                 `NodeView` of this node
 *   GET    api/session                `PageSession`
 *   POST   api/session                `SignIn`, answered with `PageSession`
 *   DELETE api/session                signs out, answered with `PageSession`
 *   GET    api/timeline               `Timeline`
 *   GET    api/versions               `ConfigurationVersions`
 *   GET    api/difference?version=V   `Answer`, whose lines begin with `+`, `-` or a space
 *   GET    api/explain?resource=KEY   `Explanation`
 *   GET    api/what-if?event=E&subject=S   `Answer`, for a `WhatIfEvent`
 *   POST   api/preview                `Action`, answered with `Preview`
 *   POST   api/run                    `ActionOrder`, answered with `Answer`
 *   POST   api/demo                   `{ button: string }`, only in `pairbeat demo --web`, answered with `{}`
 */
import type { HistoryEvent } from '../core/journal/history/event.ts';
import type { Verdict } from './cluster-model.ts';
import type { StatusReport } from './status.ts';

export const tokenHeader = 'x-pairbeat-token';

export interface Refusal {
  readonly code: string;
  /** What happened and what it means. */
  readonly text: string;
  readonly advice: string;
}

export interface PageView {
  /** Milliseconds since 1970 by the server's clock, which may differ from the browser's. */
  readonly nowMs: number;
  readonly own: NodeView;
  /** What the peer's server reports. It is absent without `--peer`. */
  readonly peer?: NodeView;
  /** Whether the nodes cannot hear each other, or report different states. The page then shows both views. */
  readonly areViewsApart: boolean;
  /** The delay and loss of this node's links. The list is empty until they have been measured. */
  readonly links: readonly LinkQuality[];
  /** Changes whenever the timeline or the list of versions may have changed. */
  readonly revision: string;
  readonly demo?: DemoView;
}

/** The status of one node. With a `problem`, the node does not answer now, and `status` is the last one, if any. */
export interface NodeView {
  readonly status?: StatusReport;
  /** The age of `status`. */
  readonly ageMs: number;
  readonly problem?: Refusal;
  /** It replaces `status` for a visitor of a private page who has not signed in. */
  readonly summary?: Pick<Verdict, 'state' | 'canFailOver'> & { readonly serving: readonly string[] };
}

export interface LinkQuality {
  /** The name of the link, as in `NodeReport.links`. */
  readonly link: string;
  /** The median of the recent round trips. It is absent if no probe came back. */
  readonly roundTripMs?: number;
  /** The share of the recent probes that got no answer, from 0 to 1. */
  readonly loss: number;
  /** The recent round trips, oldest first, with `null` for a lost probe. */
  readonly recentMs: readonly (number | null)[];
}

export interface DemoView {
  readonly buttons: readonly { readonly id: string; readonly label: string; readonly group: string }[];
  /** The address that the client asks. */
  readonly address: string;
  /** The client's answers in the last minute, oldest first, about ten a second. An unanswered one has no `node`. */
  readonly answers: readonly { readonly atMs: number; readonly node?: string; readonly delayMs?: number }[];
  /** The longest gap between two answers during the last outage. */
  readonly lastOutageMs?: number;
}

export interface SignIn {
  readonly user: string;
  readonly password: string;
}

export interface PageSession {
  /** Present while signed in. */
  readonly user?: { readonly name: string; readonly token: string };
  /** Why nobody can sign in here. It is absent if that is possible. */
  readonly noSignIn?: Refusal;
  /** Why this visitor cannot read the events, reasons, versions and what-if answers. It is absent if they can. */
  readonly noDetails?: Refusal;
  /** Why this visitor cannot run actions. It is absent if they can. */
  readonly noActions?: Refusal;
}

export interface Timeline {
  /** The events of both nodes in the last 30 days, oldest first. Without the right to details, only failovers. */
  readonly events: readonly HistoryEvent[];
  /** The number of older events that were left out. Failovers are never left out. */
  readonly omitted: number;
}

export interface ConfigurationVersions {
  /** Newest first. */
  readonly versions: readonly {
    readonly version: string;
    readonly atMs?: number;
    readonly who?: string;
    readonly tool?: string;
  }[];
  /** What the list cannot show in this mode. */
  readonly note?: string;
}

export interface Explanation {
  /** The command that prints the same. */
  readonly command: string;
  readonly sentence: string;
  readonly advice?: string;
  readonly nodes: readonly { readonly node: string; readonly text: string }[];
}

/** The subject is the name of a node, the name of a link, or the `key` of a resource. A split has none. */
export type WhatIfEvent = 'node-down' | 'link-down' | 'fail' | 'split' | 'witness-down';

/** The output of a command. */
export interface Answer {
  readonly command: string;
  readonly lines: readonly string[];
}

/** `resource` is the `key` of a `ClusterResource`. Without one, `maintenance` and `cleanup` apply to all. */
export type Action =
  | { readonly kind: 'standby'; readonly node: string; readonly isOn: boolean }
  | { readonly kind: 'move'; readonly resource: string; readonly node: string }
  | { readonly kind: 'maintenance'; readonly resource?: string; readonly isOn: boolean }
  | { readonly kind: 'cleanup'; readonly resource?: string }
  | { readonly kind: 'undo' };

/** What an action would do. `command` is the equivalent command, quoted for a shell. */
export interface Preview extends Answer {
  /** Identifies this preview. An action is refused if its preview has changed since the user saw it. */
  readonly digest: string;
}

export interface ActionOrder {
  readonly action: Action;
  readonly digest: string;
}
