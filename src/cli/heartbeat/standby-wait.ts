/** `hb_standby --wait` in crm mode, which waits until no resource is left on this node, or none can leave any more. */
import { ask } from '../../client/connection.ts';
import type { Problem } from '../../core/base/result.ts';
import { pause } from '../common/pause.ts';
import { printProblem } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';
import { span } from '../common/text.ts';

const pollMs = 100;
/** The scheduler is consulted, and progress is printed, at this interval. Most handovers are complete by then. */
const checkMs = 5000;
/** Planned actions may never begin, for example if they come after a fencing that keeps failing. */
const idleMaxMs = 300_000;

/** Returns the exit code. */
export async function waitForStandby(runDir: string, node: string, terminal: Terminal): Promise<number> {
  const fail = (problem: Problem): number => {
    printProblem(terminal, 'hb_standby', problem);
    return 1;
  };
  const beganMs = performance.now();
  let [checkedMs, busyMs] = [beganMs, beganMs];
  let reportedNames = '';
  while (!terminal.interrupted.aborted) {
    const isCheckDue = performance.now() - checkedMs >= checkMs;
    // This comes before the status, so that a resource that stops in between is not reported as staying.
    const progress = isCheckDue ? await (await import('../../admin/progress.ts')).readProgress(runDir) : undefined;
    const status = await ask(runDir, 'status', {});
    if (!status.ok) return fail(status.problem);
    // In crm mode each entry of `groups` is one resource. `holdings` is its state on each node.
    const here = status.value.groups.filter(({ holdings }) => !/^(stopped|start-failed)$/.test(holdings[node] ?? ''));
    const resource = here[0]?.key;
    if (resource === undefined) {
      terminal.out(`Done [all] in ${span(performance.now() - beganMs)}.\n`);
      return 0;
    }
    if (isCheckDue) {
      checkedMs = performance.now();
      const names = here.map(({ key }) => key).join(', ');
      const isChanging = here.some(({ holdings }) => /^(starting|stopping)$/.test(holdings[node] ?? ''));
      if (isChanging || progress?.stage === 'acting' || names !== reportedNames) busyMs = checkedMs;
      if ((progress?.stage === 'settled' && !isChanging) || checkedMs - busyMs >= idleMaxMs) {
        const reason = progress?.explain(resource).replace(/\.$/, '') ?? '';
        return fail({ code: 'standby-incomplete', fields: { node, resources: names, reason } });
      }
      if (names !== reportedNames)
        terminal.error(`Still running here: ${names}. For the reason: crm explain ${resource}\n`);
      reportedNames = names;
    }
    await pause(pollMs, terminal.interrupted);
  }
  return 1;
}
