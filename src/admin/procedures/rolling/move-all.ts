/** Moves every service to one node, as `pairbeat move` does. The cluster removes the constraints if the command dies. */
import type { Result } from '../../../core/base/result.ts';
import { withPair } from '../../everyday/open-pair.ts';
import { move, type Outcome } from '../../everyday/operations.ts';
import type { TaskContext } from '../runner/task.ts';
import { movableFrom } from './ready.ts';

const timeoutMs = 600_000;

/** `tool` names the command in the history of the configuration. */
export const moveAllTo = (
  { pair, interrupted, progress }: TaskContext,
  node: string,
  tool: string,
): Promise<Result<Outcome>> =>
  withPair(
    { runDir: pair.directories.runDir, tool, timeoutMs, interrupted, readiness: 'checked', note: progress },
    (opened) =>
      move(
        opened,
        pair.nodes.flatMap((name) => movableFrom(opened.before, name)),
        node,
      ),
  );
