/**
 * `pairbeat watchdog-test`: lets the watchdog reset this node. The daemon runs the test (src/daemon/watchdog). If it
 * passes, this command ends with the machine, and the status shows the result after the boot.
 */
import type { Command } from 'commander';
import { execa } from 'execa';
import { ask } from '../../../client/connection.ts';
import { failure, type Result } from '../../../core/base/result.ts';
import type { WatchdogTestPlan } from '../../../protocol/supervision-report.ts';
import { fail, type Invocation, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { isConfirmed } from '../confirmation.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface Options extends CommonOptions {
  readonly yes?: boolean;
  readonly dryRun?: boolean;
}

/** The daemon waits for the peer, the disk and the agent host. */
const preparationMs = 60_000;

export function addWatchdogTest(program: Command, session: Session): void {
  const command = program
    .command('watchdog-test')
    .option('--yes', 'do not ask for confirmation')
    .option('--dry-run', 'check that the test could run, but reset nothing')
    .description('let the watchdog reset this idle node while the peer measures the time, and record the result');
  withCommonOptions(command).action(async (options: Options) => {
    const invocation = invocationOf(session, 'watchdog-test', options);
    const plan = await runTest(invocation, directoriesOf(session, options).runDir, options);
    if (!plan.ok) return session.finish(fail(invocation, plan.problem));
    session.finish(succeed(invocation, { dryRun: true, plan: plan.value }, () => 'Nothing was reset.\n'));
  });
}

async function runTest(
  { terminal, json }: Invocation,
  runDir: string,
  options: Options,
): Promise<Result<WatchdogTestPlan>> {
  const plan = await ask(runDir, 'watchdogTest', { dryRun: true }, { timeoutMs: preparationMs });
  if (!plan.ok)
    return plan.problem.code === 'unknown-verb' ? failure('watchdog-test-old-host', { node: 'this node' }) : plan;
  if (!json) terminal.out(wrap(planText(plan.value), terminal.columns, '', ''));
  if (options.dryRun === true) return plan;
  if (options.yes !== true && (json || !(await isConfirmed(`Reset ${plan.value.node} now?`))))
    return failure('watchdog-test-not-confirmed');
  // The reset loses whatever the kernel has not written.
  await execa('sync', { timeout: preparationMs, reject: false });
  if (!json) terminal.out('Waiting for the reset. Ctrl-C cancels the test.\n');
  return ask(runDir, 'watchdogTest', {}, { timeoutMs: preparationMs + plan.value.limitMs });
}

function planText({ node, peer, device, identity, timeoutSeconds, limitMs }: WatchdogTestPlan): string {
  return [
    `The test stops feeding ${device} (${identity || 'unknown driver'}, timeout ${timeoutSeconds} s), which must reset ${node} within ${(limitMs / 1000).toFixed(1)} s, without a shutdown.`,
    `${peer} measures the time. It treats the reset as a failure of ${node}, and fences it if it has a device.`,
    `When ${node} has rejoined, "pairbeat status" there shows the result.`,
  ].join(' ');
}
