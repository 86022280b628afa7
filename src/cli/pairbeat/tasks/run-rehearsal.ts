/** Performs `pairbeat rehearse`, and prints its result. */
import { rehearse } from '../../../admin/procedures/rehearsal/rehearse.ts';
import { readSetting, replaceSetting } from '../../../admin/procedures/rehearsal/setting.ts';
import { type RunningPair, runningPair } from '../../../admin/procedures/runner/running-pair.ts';
import { checkReadiness } from '../../../admin/readiness.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { outcomeOf, type RehearsalOutcome, type RehearsedResource } from '../../../protocol/rehearsal.ts';
import { fail, type Invocation, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { findNodes } from './perform-task.ts';

const endings: Readonly<Record<RehearsalOutcome, readonly [number, string]>> = {
  passed: [exitCodes.ok, 'The rehearsal has passed. It has changed nothing on either host.'],
  failed: [
    exitCodes.error,
    'After a takeover, clients would not get what they get now. Correct that on the passive host, and repeat the command. If a difference in files or ports is intended, run "pairbeat readiness accept".',
  ],
  'not-judged': [
    exitCodes.indeterminate,
    'The rehearsal has found no fault, but it has not shown that a takeover works. "pairbeat drill" tests a real one.',
  ],
};

const refusalEnding =
  'A client test that cannot run shows nothing. Correct the test or remove it, and repeat the command.';

function resourceLines({
  resource = 'the client tests',
  node,
  checked,
  findings,
  reason,
  output,
}: RehearsedResource): string[] {
  const quoted = (text: string, said: string | undefined): string[] => [text, ...(said ? [`Output: ${said}`] : [])];
  const subject = `${resource} on ${node}`;
  if (findings.length > 0)
    return [`FAILED      ${subject}`, ...findings.flatMap(({ text, output }) => quoted(`${text}.`, output))];
  if (reason !== undefined) return [`NOT JUDGED  ${subject}`, ...quoted(`The reason is that ${reason}.`, output)];
  return [`PASSED      ${subject}`, `Checked: ${checked.join(', ')}.`];
}

async function openPair(directories: Directories): Promise<Result<RunningPair>> {
  const nodes = process.getuid?.() === 0 ? await findNodes(directories.runDir) : failure('procedure-needs-root');
  return nodes.ok ? success(runningPair(directories, nodes.value, 'rehearse')) : nodes;
}

export async function rehearseAloud(
  invocation: Invocation,
  directories: Directories,
): Promise<Result<readonly RehearsedResource[]>> {
  const { json, terminal } = invocation;
  const pair = await openPair(directories);
  if (!pair.ok) return pair;
  // Nothing needs an undo, and a sandbox ends with its caller. So the first Ctrl-C may end this process.
  const end = (): void => void process.kill(process.pid, 'SIGINT');
  terminal.interrupted.addEventListener('abort', end);
  return rehearse(pair.value, (text) => json || terminal.out(wrap(`${text}.`, terminal.columns, ''))).finally(() =>
    terminal.interrupted.removeEventListener('abort', end),
  );
}

export async function runRehearsal(
  invocation: Invocation,
  directories: Directories,
  automatic: 'on' | 'off' | undefined,
): Promise<number> {
  const { columns } = invocation.terminal;
  const result = await (automatic === undefined
    ? rehearseAloud(invocation, directories)
    : change(directories, automatic === 'on'));
  if (!result.ok) return fail(invocation, result.problem);
  // The status should show the result when the command returns.
  await checkReadiness(directories.runDir, 10_000);
  if ('text' in result.value) {
    const { text, ...data } = result.value;
    return succeed(invocation, data, () => wrap(text, columns, ''));
  }
  const resources = result.value;
  const outcome = outcomeOf(resources);
  const [code, usual] = endings[outcome];
  const kinds = new Set(resources.flatMap(({ findings }) => findings.map(({ kind }) => kind)));
  const ending = kinds.size === 1 && kinds.has('refusal') ? refusalEnding : usual;
  const listed = resources
    .map(resourceLines)
    .map(([head, ...rest]) => `${head}\n${rest.map((line) => wrap(line, columns, '  ', '  ')).join('')}`);
  const last = resources.length === 0 ? 'No service runs on one host only, so there is nothing to rehearse.' : ending;
  return succeed(invocation, { outcome, resources }, () => `\n${listed.join('')}\n${wrap(last, columns, '')}`, code);
}

async function change(
  directories: Directories,
  isOn: boolean,
): Promise<Result<{ isOn: boolean; isOnPeer: boolean; text: string }>> {
  const pair = await openPair(directories);
  if (!pair.ok) return pair;
  const former = await readSetting(pair.value);
  const changed = former.ok ? await replaceSetting(pair.value, former.value, { isOn }) : former;
  if (!changed.ok) return changed;
  const effect = isOn
    ? 'The pair now rehearses the takeover daily, and after a change of packages or files. The first rehearsal begins within two minutes.'
    : 'The pair now rehearses only when you run "pairbeat rehearse".';
  const later = changed.value ? '' : ` ${pair.value.nodes[1]} adopts the setting when it is online with this release.`;
  return success({ isOn, isOnPeer: changed.value, text: effect + later });
}
