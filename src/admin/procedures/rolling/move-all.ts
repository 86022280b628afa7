/** Moves every service to one node, as `pairbeat move` does. The cluster removes the constraints if the command dies. */
import type { Result } from '../../../core/base/result.ts';
import { isUniqueInstance } from '../../drill/plan.ts';
import { withPair } from '../../everyday/open-pair.ts';
import { move, type Outcome } from '../../everyday/operations.ts';
import { type Unit, unitsOf } from '../../everyday/units.ts';
import type { TaskContext } from '../runner/task.ts';

const timeoutMs = 600_000;

const isMovable = ({ nodes, members }: Unit): boolean => nodes.length === 1 && !members.some(isUniqueInstance);

/** `tool` names the command in the history of the configuration. */
export const moveAllTo = (
  { pair, interrupted, progress }: TaskContext,
  node: string,
  tool: string,
): Promise<Result<Outcome>> =>
  withPair(
    { runDir: pair.directories.runDir, tool, timeoutMs, interrupted, readiness: 'checked', note: progress },
    (opened) => move(opened, unitsOf(opened.before).filter(isMovable), node),
  );
