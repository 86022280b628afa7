/** The command's access to the running pair. Everything goes through this node's daemon. */
import { setTimeout as delay } from 'node:timers/promises';
import type { CibSource } from '../../../client/cib-source.ts';
import { liveCib } from '../../../client/cluster-cib.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { type SetupStep, stepTimeoutMs } from '../../../protocol/postgresql-setup.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { changeCib, readSnapshot } from '../../cib-session.ts';
import type { Both } from '../init/host.ts';
import { pack, unpack } from '../runner/packing.ts';
import type { NodeSteps } from './node/steps.ts';

export type AskNode = <Step extends SetupStep>(
  step: Step,
  input: Parameters<NodeSteps[Step]>[0],
) => ReturnType<NodeSteps[Step]>;

export interface Pair {
  readonly nodes: Both<AskNode>;
  status(): Promise<Result<StatusReport>>;
  readCib(): Promise<Result<Cib>>;
  changeCib(edit: (cib: Cib) => Cib): Promise<Result<unknown>>;
  clearFailures(resource: string): Promise<unknown>;
  deleteTransientAttribute(node: string, name: string): Promise<unknown>;
  pause(ms: number): Promise<void>;
}

export async function onBoth<Value>(
  { nodes }: Pair,
  step: (node: AskNode, side: 0 | 1) => Promise<Result<Value>>,
): Promise<Result<Both<Value>>> {
  const [here, there] = await Promise.all([step(nodes[0], 0), step(nodes[1], 1)]);
  if (!here.ok) return here;
  return there.ok ? success([here.value, there.value]) : there;
}

function nodeOf(runDir: string, onPeer: boolean): AskNode {
  const askNode = async (step: SetupStep, input: object): Promise<object> => {
    const packed = pack(input);
    if (!packed.ok) return packed;
    const answer = await ask(
      runDir,
      'postgresqlSetup',
      { step, onPeer, packed: packed.value },
      { timeoutMs: 2 * stepTimeoutMs },
    );
    if (!answer.ok) return answer;
    return unpack(answer.value.packed) ?? failure('postgresql-step-failed', { reason: 'The answer cannot be read.' });
  };
  return askNode as AskNode;
}

export function runningPair(runDir: string): Pair {
  async function withCib<Value>(use: (source: CibSource) => Promise<Result<Value>>): Promise<Result<Value>> {
    const source = await liveCib(runDir);
    if (!source.ok) return source;
    return source.value === undefined
      ? failure('postgresql-node-unavailable', { node: 'This node', state: 'offline' })
      : use(source.value);
  }
  return {
    nodes: [nodeOf(runDir, false), nodeOf(runDir, true)],
    status: () => ask(runDir, 'status', {}),
    async readCib() {
      const snapshot = await withCib(readSnapshot);
      return snapshot.ok ? success(snapshot.value.cib) : snapshot;
    },
    changeCib: (edit) => withCib((source) => changeCib(source, 'pairbeat add postgresql', (cib) => success(edit(cib)))),
    clearFailures: (group) => ask(runDir, 'cleanup', { group }),
    deleteTransientAttribute: (node, name) => ask(runDir, 'attribute', { node, name }),
    pause: (ms) => delay(ms),
  };
}
