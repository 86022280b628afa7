/** Defines the options and the results of `pairbeat demo`, which its front end and src/demo share. */

export interface DemoTimers {
  readonly keepaliveMs: number;
  readonly deadtimeMs: number;
}

/** The timers that `pairbeat init` chooses on a good network. */
export const initTimers: DemoTimers = { keepaliveMs: 500, deadtimeMs: 2000 };

/** Returns a sentence that states the timers, and whether they are those of `pairbeat init`. */
export function timersSentence({ keepaliveMs, deadtimeMs }: DemoTimers): string {
  const times = `The keepalive is ${keepaliveMs} ms and the deadtime ${deadtimeMs} ms`;
  return keepaliveMs === initTimers.keepaliveMs && deadtimeMs === initTimers.deadtimeMs
    ? `${times}, as "pairbeat init" sets them.`
    : `${times}, but "pairbeat init" sets ${initTimers.keepaliveMs} ms and ${initTimers.deadtimeMs} ms.`;
}

export type DemoMode = 'crm' | 'haresources';

/** The story in the terminal: a crash and planned moves, and in crm mode also a fault of the passive host. */
export interface StoryRequest {
  readonly kind: 'story';
  readonly timers: DemoTimers | 'seed';
  readonly mode: DemoMode;
  readonly keep: boolean;
  readonly output: 'live' | 'plain' | 'none';
}

/** A pair that keeps running, with its web page. */
export interface WebRequest {
  readonly kind: 'web';
  readonly timers: DemoTimers | 'seed';
  readonly mode: DemoMode;
  readonly address: string;
  readonly port: number;
}

export type DemoRequest = StoryRequest | WebRequest | { readonly kind: 'shell'; readonly node: string };

/** One move of the address in the story. */
export interface DemoScene {
  readonly title: string;
  readonly from: string;
  readonly to: string;
  readonly outageMs: number;
}

/** What a user of `--web` needs once the pair serves. */
export interface DemoStart {
  readonly url: string;
  readonly user: string;
  readonly password: string;
  readonly mode: DemoMode;
  /** The run directories of node1 and node2, for `--run-dir`. They stay valid when a node restarts. */
  readonly runDirs: readonly [string, string];
  /** Why the machine gives the demo no namespaces. With it, the address is only a file. */
  readonly pretended?: string;
}

export interface DemoOutcome {
  readonly exitCode: number;
  readonly scenes?: readonly DemoScene[];
  /** As in `DemoStart`. */
  readonly pretended?: string;
}
