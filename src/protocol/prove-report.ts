/**
 * Defines the input and the result of `pairbeat prove`, which runs the user's configuration through many simulated
 * failures. It reports the failures after which a resource ran on both nodes or stayed down, and the settings that
 * would have prevented that. The result is also the command's `--json` output. All times are simulated seconds.
 */
import type { Problem, Result } from '../core/base/result.ts';

export interface ProveReport {
  readonly directory: string;
  readonly nodes: readonly string[];
  /** The lines that only the peer's files have. The simulated peer used the timing settings among them. */
  readonly onlyThere: readonly string[];
  /**
   * Whether the resources would survive the failure of a node, according to the files alone. If the nodes differ, this
   * is the worse state.
   */
  readonly protection: {
    readonly state: 'PROTECTED' | 'UNPROTECTED' | 'CANNOT FAIL OVER';
    readonly reason: string;
    readonly advice: string;
  };
  /** Names the losses that no fence device can confirm, even if they were accepted. */
  readonly fencingGap?: string;
  /** Each simulated failure has a seed, from which it can be repeated. `failures` is their number. */
  readonly firstSeed: number;
  readonly failures: number;
  readonly kinds: readonly ProvedKind[];
  readonly ranTwice: readonly RanTwice[];
  /** The configuration changes that would have prevented some bad results. Each was simulated with the same seeds. */
  readonly preventions: readonly Prevention[];
  readonly longestOutage?: LongestOutage;
  readonly stayedDown: readonly StayedDown[];
  /** Only in crm mode: the other bad results, and what was found out about the CIB before any failure. */
  readonly setbacks?: readonly Setback[];
  readonly cib?: ProvedCib;
  /** The runs in which Pairbeat violated one of its own invariants. These are bugs and not configuration errors. */
  readonly faults: readonly { readonly seed: number; readonly text: string }[];
}

export interface ProvedCib {
  /** Where the CIB was read. */
  readonly source: string;
  /** The resources that should run, but do not start even without a failure. */
  readonly neverStarted: readonly { readonly resource: string; readonly why: string }[];
  /** A change with which more resources start. If `isAssumed`, none starts without it, so all trials included it. */
  readonly startsWith?: Pick<Prevention, 'what' | 'lines'> & { readonly isAssumed: boolean };
  /** What the simulation leaves out or guesses, in sentences. */
  readonly notSimulated: readonly string[];
}

/** A kind of failure that had a bad `result` other than a double run or a lasting outage, in `times` of `tried` runs. */
export interface Setback {
  readonly kind: string;
  readonly title: string;
  readonly tried: number;
  readonly times: number;
  readonly result: 'ran-apart' | 'started-early' | 'moved-back' | 'fenced-each-other';
  /** The result in a sentence, with the names of the resources. */
  readonly what: string;
  readonly seed: number;
  readonly preventedBy: readonly number[];
}

/** The totals for one kind of failure. `ranTwice` counts the runs in which a resource ran on both nodes. */
export interface ProvedKind {
  readonly kind: string;
  /** A description of the failure that completes the phrase "after ...". */
  readonly title: string;
  readonly tried: number;
  readonly ranTwice: number;
  readonly stayedDown: number;
  /** The longest of the outages that ended without an operator. */
  readonly longestOutageSeconds: number;
}

/** A kind of failure after which a resource ran on both nodes, in `times` of `tried` runs. */
export interface RanTwice {
  readonly kind: string;
  readonly title: string;
  readonly tried: number;
  readonly times: number;
  readonly longestSeconds: number;
  readonly resources: readonly string[];
  /** The seed of the worst run. `pairbeat prove --seed` prints that run step by step. */
  readonly seed: number;
  readonly failure: string;
  /** The positions in `preventions` of the changes that prevent this, counted from 1. */
  readonly preventedBy: readonly number[];
}

export interface Prevention {
  readonly what: string;
  readonly lines: readonly ConfigurationLine[];
  /**
   * The number of failures that were simulated again with these lines. After `stillTwice` of them, a resource still ran
   * on both nodes.
   */
  readonly triedAgain: number;
  readonly stillTwice: number;
}

export interface ConfigurationLine {
  /** The name of a file, or `crm configure` for a statement that changes the CIB. */
  readonly file: string;
  readonly line: string;
}

export interface LongestOutage {
  readonly kind: string;
  readonly title: string;
  readonly seconds: number;
  readonly group: string;
  readonly seed: number;
  readonly failure: string;
  /** A configuration line that shortens the outage after the same failures. */
  readonly shorterWith?: ConfigurationLine & { readonly seconds: number; readonly triedAgain: number };
}

/** A kind of failure after which a group did not come back by itself, in `times` of `tried` runs. */
export interface StayedDown {
  readonly kind: string;
  readonly title: string;
  readonly tried: number;
  readonly times: number;
  readonly group: string;
  readonly why: string;
  readonly advice: string;
  readonly seed: number;
  /** Only in crm mode: the positions in `preventions` of the changes that prevent this, counted from 1. */
  readonly preventedBy?: readonly number[];
}

/** The step-by-step account of one simulated failure. */
export interface ProveStory {
  readonly seed: number;
  readonly failure: string;
  readonly story: readonly string[];
  readonly ranTwiceSeconds: number;
  readonly outageSeconds: number;
  readonly fault?: string;
}

export interface ProveQuestion {
  /** The number of failures. The default depends on the mode. */
  readonly seeds?: number;
  readonly cib?: CibAccess;
  /** If this is set, only this seed is run, and the result is a `ProveStory`. */
  readonly story?: number;
  readonly peer?: PeerConfiguration;
  /** Set if the files are this node's own. Both simulated nodes then have this machine's watchdog. */
  readonly stateDir?: string;
  readonly signal: AbortSignal;
  readonly onProgress: (done: number, all: number) => void;
}

/** The files that `--cib` names. Without any, the other fields lead to the cluster's own CIB. */
export interface CibChoice {
  readonly files: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly directories: { readonly runDir: string; readonly stateDir: string };
}

/** The simulation's access to the user's CIB. It is used only in crm mode. */
export interface CibAccess {
  /** Whether the command line names a CIB, which is a mistake in haresources mode. */
  readonly isNamed: boolean;
  read(): Promise<Result<{ readonly source: string; readonly xml: string }>>;
  /** Returns the XML after these statements of `crm configure`, or `undefined` if one fails. Nothing is committed. */
  changed(xml: string, statements: readonly string[]): string | undefined;
}

/** The peer's active configuration, as the peer reported it to the local daemon. */
export interface PeerConfiguration {
  readonly node: string;
  /** The settings that must be equal on both nodes, as the peer's normalized lines (`Configuration.digestLines`). */
  readonly meaning: readonly string[];
}

export type ProveAnswer =
  | { readonly ok: true; readonly value: ProveReport | ProveStory }
  | { readonly ok: false; readonly problem: Problem; readonly findings: readonly string[] };
