/** Begins or ends the standby of a node, as `pairbeat standby` and `pairbeat online` do. */
import type { Result } from '../../../core/base/result.ts';
import { withPair } from '../../everyday/open-pair.ts';
import { type Outcome, online, standby } from '../../everyday/operations.ts';
import type { TaskContext } from '../runner/task.ts';

const timeoutMs = 600_000;

export const setStandby = (
  { pair, interrupted, progress }: TaskContext,
  node: string,
  isOn: boolean,
  tool: string,
): Promise<Result<Outcome>> =>
  withPair({ runDir: pair.directories.runDir, tool, timeoutMs, interrupted, note: progress }, (opened) =>
    isOn ? standby(opened, node, false) : online(opened, node),
  );
