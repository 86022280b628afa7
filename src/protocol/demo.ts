/** Defines the options and the results of `pairbeat demo`, which its front end and src/demo share. */

export interface DemoTimers {
  readonly keepaliveMs: number;
  readonly deadtimeMs: number;
}

export type DemoMode = 'crm' | 'haresources';

/** The story in the terminal: a crash, a failback and two handovers. */
export interface StoryRequest {
  readonly kind: 'story';
  readonly timers: DemoTimers | 'seed';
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
