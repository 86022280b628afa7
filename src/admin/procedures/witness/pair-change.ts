/**
 * What `pairbeat witness add` and `remove` share: they survey the nodes, change their files step by step, and undo all
 * changes if a step fails.
 */

import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { ssh } from '../../ssh.ts';
import { peerOf } from '../../witness-state.ts';
import { localNode } from './local-node.ts';
import { remoteNode } from './remote-node.ts';
import type { NodeSurvey, PairNode } from './steps.ts';
import type { WitnessFiles } from './witness-files.ts';

export interface PairOptions {
  readonly runDir: string;
  /** Changes only this node. The administrator then repeats the command on the peer. */
  readonly isLocal: boolean;
  /** The peer's host for ssh. Default: its node name. */
  readonly peerHost?: string | undefined;
  /** An open connection to the peer, to use instead of ssh. */
  readonly peerSteps?: PairNode;
  /** Logs in as `pairbeat init` does, which may ask for passwords and use sudo. */
  readonly logIn?: ((host: string) => Promise<Result<PairNode>>) | undefined;
  /** Replaces the program ssh, for tests. */
  readonly ssh?: typeof ssh;
  readonly interrupted: AbortSignal;
  /** Receives a sentence after each step. */
  readonly progress: (text: string) => void;
  readonly warn: (text: string) => void;
}

export interface SurveyedNode extends NodeSurvey {
  readonly name: string;
  readonly steps: PairNode;
}

/** A failure, with the node on which it happened. */
export interface NodeProblem extends Problem {
  readonly node?: string;
  /** What became of the files. Absent if none was changed. */
  readonly rollback?: 'complete' | 'incomplete';
}

export type PairResult<Value> = Result<Value, NodeProblem>;

export const onNode = <Value>({ name }: Pick<SurveyedNode, 'name'>, result: Result<Value>): PairResult<Value> =>
  result.ok ? result : { ok: false, problem: { ...result.problem, node: name } };

export const surveyThisNode = ({ runDir }: PairOptions): Promise<Result<SurveyedNode>> => survey(localNode(runDir));

/** `localCommand` is the command line that does without ssh. */
export async function surveyPeer(
  here: SurveyedNode,
  options: PairOptions,
  localCommand: string,
): Promise<PairResult<SurveyedNode>> {
  const { name: peer = '', uuid } = peerOf(here.status) ?? {};
  const host = options.peerHost ?? peer;
  const there = await reachPeer(host, options);
  if (!there.ok && there.problem.code === 'ssh-failed')
    return failure('witness-no-ssh', { ...there.problem.fields, command: localCommand });
  if (!there.ok) return onNode({ name: peer }, there);
  const isPeer = there.value.name === peer && there.value.status.nodes.some((node) => node.self && node.uuid === uuid);
  return isPeer ? there : failure('witness-wrong-peer', { host, peer, node: there.value.name });
}

/** Plain ssh asks nothing and reaches earlier releases too, so it comes first unless the login needs sudo. */
async function reachPeer(host: string, options: PairOptions): Promise<Result<SurveyedNode>> {
  const plain = options.peerSteps ?? remoteNode(host, options.ssh);
  if (options.logIn === undefined) return survey(plain);
  const first = /^(?!(ssh:\/\/)?root@).+@/.test(host) ? undefined : await survey(plain);
  if (first !== undefined && (first.ok || /^(witness-|daemon-not-running)/.test(first.problem.code))) return first;
  const login = await options.logIn(host);
  if (login.ok) return survey(login.value);
  if (options.interrupted.aborted) return failure('witness-interrupted');
  const result = first ?? (await survey(plain));
  const { reason } = login.problem.fields;
  if (!result.ok && reason !== result.problem.fields['reason']) options.warn(describe(login.problem).what);
  return result;
}

async function survey(steps: PairNode): Promise<Result<SurveyedNode>> {
  const surveyed = await steps.survey({});
  if (!surveyed.ok) return surveyed;
  const node = { ...surveyed.value, name: surveyed.value.status.node, steps };
  // The reload would also apply an edit that somebody has left unfinished.
  const edit = node.unapplied.find(({ needsRestart }) => !needsRestart);
  return edit === undefined ? success(node) : failure('witness-unapplied-edit', { node: node.name, line: edit.line });
}

export interface Transaction {
  /** Edits the files of each node in turn, and makes its daemon apply them. */
  edit(change: (files: WitnessFiles, node: SurveyedNode) => WitnessFiles): Promise<PairResult<void>>;
  /** Undoes all edits, and returns the failure with the outcome of that. */
  rollBack(problem: NodeProblem): Promise<PairResult<never>>;
}

export function beginTransaction(nodes: readonly SurveyedNode[], { interrupted, warn }: PairOptions): Transaction {
  // Commands that run on both nodes at once meet at the same node first, where one of them fails.
  const ordered = nodes.toSorted((left, right) => (left.name < right.name ? -1 : 1));
  const edits: { node: SurveyedNode; from: WitnessFiles; to: WitnessFiles }[] = [];
  return {
    async edit(change) {
      for (const node of ordered) {
        if (interrupted.aborted) return failure('witness-interrupted');
        const from = edits.findLast((edit) => edit.node === node)?.to ?? node.files;
        const to = change(from, node);
        const installed = await node.steps.install({ from, to });
        // After any other failure, such as a broken connection, the files may have been written.
        if (installed.ok || installed.problem.code !== 'witness-files-changed') edits.push({ node, from, to });
        if (!installed.ok) return onNode(node, installed);
      }
      return success(undefined);
    },
    async rollBack(problem) {
      if (edits.length === 0) return { ok: false, problem };
      let rollback: NodeProblem['rollback'] = 'complete';
      for (const { node, from, to } of edits.toReversed()) {
        const restored = await node.steps.install({ from: to, to: from });
        if (restored.ok) continue;
        rollback = 'incomplete';
        warn(`the change on ${node.name} could not be undone: ${describe(restored.problem).what}`);
      }
      return { ok: false, problem: { ...problem, rollback } };
    },
  };
}

/** Performs a step on all nodes at once, and returns the answers in the order of the nodes, or the first failure. */
export async function onEach<Value>(
  nodes: readonly SurveyedNode[],
  step: (node: SurveyedNode) => Promise<Result<Value>>,
): Promise<PairResult<Value[]>> {
  const results = await Promise.all(nodes.map(async (node) => onNode(node, await step(node))));
  return (
    results.find((result) => !result.ok) ?? success(results.flatMap((result) => (result.ok ? [result.value] : [])))
  );
}
