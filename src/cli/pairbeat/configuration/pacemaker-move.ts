/**
 * What `pairbeat import pacemaker` and `pairbeat export pacemaker` have in common: they write the converted files to a
 * directory and print the remarks. With `--switch` they then hand the running resources to the other cluster manager.
 * src/admin/procedures/switch does the work. This file is loaded only when one of the two commands runs.
 */

import { resolve } from 'node:path';
import {
  type CibConverter,
  type Conversion,
  type Converted,
  readConversion,
  writeConversion,
} from '../../../admin/procedures/switch/conversion.ts';
import { thisMachine } from '../../../admin/procedures/switch/machine.ts';
import { type ManagerName, otherThan } from '../../../admin/procedures/switch/managers.ts';
import { switchBegunOn } from '../../../admin/procedures/switch/marker.ts';
import { checkStartingPoint, machinesOf, prepareSwitch } from '../../../admin/procedures/switch/prepare-switch.ts';
import { qdeviceRemarks } from '../../../admin/procedures/switch/qdevice.ts';
import { lockSwitch, runSwitch, turnBack } from '../../../admin/procedures/switch/run-switch.ts';
import {
  loadState,
  type StepName,
  type SwitchState,
  saveState,
  stepNames,
} from '../../../admin/procedures/switch/switch-state.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import { maskData } from '../../../core/base/secret.ts';
import { removeDurably, renameDurably } from '../../../durable/files.ts';
import { describe } from '../../../messages/catalogue.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { fail, type Invocation, printProblem, succeed } from '../../common/report.ts';
import { remarkText } from './import-source.ts';
import type { MoveOptions } from './pacemaker-move-options.ts';

export interface Move {
  readonly invocation: Invocation;
  readonly options: MoveOptions;
  readonly target: ManagerName;
  /** The directory for the converted files, unless `--output` names another. */
  readonly defaultFolder: string;
  /** Whether the user has named input files, which a switch does not take. */
  readonly namesInput: boolean;
  convert(): Promise<Converted>;
  cibConverter(nodes: readonly string[]): CibConverter;
}

const stepWaitMs = 180_000;

const commandFor = (target: ManagerName): string => `pairbeat ${target === 'Pairbeat' ? 'import' : 'export'} pacemaker`;

function misuseOf({ options, namesInput }: Move): string | undefined {
  const isSwitch = options.switch === true || options.back === true;
  if (options.switch && options.back) return '--switch and --back exclude each other.';
  if (options.back && options.dryRun) return '--back and --dry-run exclude each other.';
  if (options.acceptActions && !isSwitch) return '--accept-actions needs --switch or --back.';
  if (options.output === '-') return '--output takes a directory here, because there are several files.';
  if (isSwitch && (namesInput || options.haDir !== undefined || options.runDir !== undefined))
    return 'A switch works on the running cluster, so it takes no input files, --ha-dir or --run-dir.';
  return undefined;
}

export async function runMove(move: Move): Promise<number> {
  const { invocation, options } = move;
  const reason = misuseOf(move);
  if (reason !== undefined) return fail(invocation, { code: 'usage', fields: { reason } });
  if (options.switch || options.back) return guideSwitch(move);
  const converted = await move.convert();
  if (!converted.ok) return refuse(invocation, converted.problem);
  const folder = options.output ?? move.defaultFolder;
  const { files } = converted.value;
  const written = options.dryRun ? success(undefined) : writeConversion(folder, files, options.replace === true);
  if (!written.ok) return fail(invocation, written.problem);
  const names = Object.keys(files);
  const data = { directory: folder, files: options.dryRun ? [] : names, ...reportOf(converted.value) };
  const output = options.output === undefined ? '' : ` --output ${options.output}`;
  return succeed(invocation, data, () => {
    const result = options.dryRun ? 'Nothing was written.' : `Written to ${folder}: ${names.join(', ')}`;
    const next = `The cluster is unchanged. To move it with its resources running, run on one node:\n  ${commandFor(move.target)} --switch${output}\n`;
    return `${result}\n\n${remarksText(invocation, converted.value)}${next}`;
  });
}

const described = (remarks: readonly Problem[]): object[] =>
  maskData(remarks).map((remark) => ({ ...remark, ...describe(remark) }));

const reportOf = ({ nodes, remarks }: Conversion): object => ({ nodes, remarks: described(remarks) });

const remarksText = ({ terminal }: Invocation, { remarks }: Conversion): string =>
  `What will behave differently:\n${remarks.map((remark) => remarkText(terminal, remark)).join('')}\n`;

/** Prints every reason. The last one decides the exit code, and is the problem of the JSON output. */
function refuse(invocation: Invocation, problems: readonly Problem[]): number {
  for (const problem of problems.slice(0, -1)) printProblem(invocation.terminal, invocation.request, problem);
  return fail(invocation, problems.at(-1)!);
}

function stepText(step: StepName, from: ManagerName, to: ManagerName): string {
  const texts: Readonly<Record<StepName, string>> = {
    maintenance: `Putting ${from} into maintenance mode`,
    stop: `Stopping ${from} on both nodes, with the resources left running`,
    install: `Putting the files of ${to} in place`,
    start: `Starting ${to} on both nodes`,
    probe: 'Probing the resources, and restoring the node attributes',
    manage: `Checking that ${to} would change nothing, and ending the maintenance`,
  };
  return `[${stepNames.indexOf(step) + 1}/${stepNames.length}] ${texts[step]}\n`;
}

async function guideSwitch(move: Move): Promise<number> {
  const { invocation, options, target } = move;
  const { terminal } = invocation;
  const progress = (text: string): void => (invocation.json ? terminal.error(text) : terminal.out(text));
  const locked = process.getuid?.() === 0 ? await lockSwitch() : failure('switch-needs-root');
  const recorded = locked.ok ? loadState() : locked;
  if (!recorded.ok) return fail(invocation, recorded.problem);
  let state = recorded.value;
  if (state !== undefined && (state.target !== target || options.dryRun || (state.isGoingBack && !options.back)))
    return fail(invocation, {
      code: 'switch-unfinished',
      fields: { command: `${commandFor(state.target)} ${state.isGoingBack ? '--back' : '--switch'}` },
    });
  if (state === undefined && options.back)
    return fail(invocation, { code: 'switch-none', fields: { command: commandFor(otherThan(target).name) } });
  if (state === undefined) {
    const usable = await checkStartingPoint(thisMachine('this node'), target, switchBegunOn());
    if (!usable.ok) return fail(invocation, usable.problem);
    const converted = await move.convert();
    if (!converted.ok) return refuse(invocation, converted.problem);
    progress(`${remarksText(invocation, converted.value)}Checking both nodes\n`);
    const prepared = await prepare(move, converted.value, progress);
    if (!prepared.ok) return failBeforeSwitch(invocation, prepared.problem);
    if (options.dryRun)
      return succeed(invocation, reportOf(converted.value), () => 'The switch can begin. Nothing was changed.\n');
    state = prepared.value;
  }

  const nodes = state.nodes.map((node) =>
    node.host === undefined ? node : { ...node, host: options.peer ?? node.host },
  );
  const finished = await runSwitch(
    { ...(options.back ? turnBack(state) : state), nodes },
    {
      machines: machinesOf(nodes),
      acceptsActions: options.acceptActions === true,
      interrupted: terminal.interrupted,
      waitMs: stepWaitMs,
      convertCib: move.cibConverter(nodes.map(({ name }) => name)),
      save: saveState,
      onStep: (step, from, to) => progress(stepText(step, from, to)),
    },
  );
  if (!finished.ok) {
    const code = fail(invocation, finished.problem);
    const forward = options.back ? '' : `  To continue: ${commandFor(target)} --switch\n`;
    terminal.error(
      `The switch is unfinished. The resources were left running, but NOTHING WOULD RECOVER THEM.\n${forward}  To go back:  ${commandFor(target)} --back\n`,
    );
    return code;
  }
  if (!options.back && options.output === undefined) retire(move.defaultFolder);
  const { wasInMaintenance } = state;
  const remarks = finished.value === 'Pacemaker' ? await qdeviceRemarks(machinesOf(nodes)) : [];
  const data = { manager: finished.value, maintenance: wasInMaintenance, remarks: described(remarks) };
  return succeed(invocation, data, () => {
    const left =
      remarks.length === 0
        ? ''
        : `\nWhat is left to do:\n${remarks.map((remark) => remarkText(terminal, remark)).join('')}`;
    const maintenance = wasInMaintenance ? ' The cluster is in maintenance mode, as it was before.' : '';
    const check = finished.value === 'Pairbeat' ? 'pairbeat status' : 'crm_mon -1';
    return `${finished.value} runs the resources.${maintenance} Check it with "${check}".\n${left}`;
  });
}

function failBeforeSwitch(invocation: Invocation, problem: Problem): number {
  const code = fail(invocation, problem);
  if (!invocation.json) invocation.terminal.error('The cluster is unchanged.\n');
  return code;
}

/** Takes the files of an earlier run, which the user may have edited, or else writes them now. */
async function prepare(
  move: Move,
  conversion: Conversion,
  progress: (text: string) => void,
): Promise<Result<SwitchState>> {
  const { options, target } = move;
  const folder = options.output ?? move.defaultFolder;
  if (resolve(folder) === defaultDirectories.haDir)
    return failure('usage', { reason: `The switch itself installs the files in ${folder}. Name another directory.` });
  const earlier = options.replace ? success(undefined) : readConversion(folder, Object.keys(conversion.files));
  if (!earlier.ok) return earlier;
  if (earlier.value !== undefined) progress(`The files come from ${folder}, and the CIB from the running cluster.\n`);
  else if (!options.dryRun) {
    const written = writeConversion(folder, conversion.files, options.replace === true);
    if (!written.ok) return written;
  }
  return prepareSwitch({
    ...conversion,
    target,
    files: earlier.value ?? conversion.files,
    peerHost: options.peer,
    acceptsActions: options.acceptActions === true,
    convertCib: move.cibConverter(conversion.nodes),
  });
}

/** Renames the directory of a finished switch, so that a later switch does not install these files again. */
function retire(folder: string): void {
  try {
    removeDurably(`${folder}.done`, { recursive: true });
    renameDurably(folder, `${folder}.done`);
  } catch {
    // The user has removed it.
  }
}
