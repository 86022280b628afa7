/** The work that a task does on one host. The command performs it on its own host, and `procedure-step` on the peer. */
import { failure, type Result } from '../../../core/base/result.ts';
import type { Directories } from '../../../protocol/directories.ts';

export interface NodeContext extends Directories {
  readonly node: string;
}

/** Inputs and answers must survive JSON, and fit into one message after compression. */
export type NodeStep<Input extends object = object, Answer = void> = (input: Input) => Promise<Result<Answer>>;

export interface StepTable<Steps extends object> {
  /** The key in `step-tables.ts`. The peer performs the steps of one table in sequence. */
  readonly name: string;
  on(context: NodeContext): Steps;
}

/** Turns an exception, such as that of a full disk, into a failure. */
export async function attemptOn<Value>(node: string, action: () => Promise<Result<Value>>): Promise<Result<Value>> {
  try {
    return await action();
  } catch (error) {
    return failure('procedure-step-failed', { node, reason: `${(error as Error).message}.` });
  }
}

export function performNodeStep(
  table: StepTable<object>,
  context: NodeContext,
  name: string,
  input: object,
): Promise<Result<unknown>> {
  return attemptOn(context.node, async () => {
    const step = new Map<string, NodeStep<object, unknown>>(Object.entries(table.on(context))).get(name);
    return step === undefined ? failure('procedure-node-too-old', { node: context.node }) : step(input);
  });
}

/** Returns an object that has the steps of a table, and passes each call to `send`. */
export const stepsThrough = <Steps extends object>(send: (step: string, input: object) => Promise<object>): Steps =>
  new Proxy({} as Steps, {
    get: (_, step: string) => (step === 'then' ? undefined : (input: object = {}) => send(step, input)),
  });
