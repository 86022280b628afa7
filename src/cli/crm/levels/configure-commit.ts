/**
 * Implements `crm configure commit`, and the preview that `commit` and `simulate` print.
 *
 * The draft is validated first, and errors block the commit unless it is forced. At a terminal, the user sees the
 * resulting actions and outages, and is asked before a commit that stops resources. A script is never asked. With
 * `--confirm TIME`, the commit is reverted unless `crm confirm` is run on either node in time, which protects against a
 * change that cuts off the user's own access.
 *
 * The draft is the configuration with the changes made since it was read (`context.editing`).
 */

import { actionsCausedBy, actionText, type Preview, previewCluster } from '../../../admin/preview/preview.ts';
import { certificateWarnings } from '../../../admin/procedures/web/new-addresses.ts';
import { locationsOf } from '../../../admin/resource-locations.ts';
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import { configurationDifferences, differenceLines } from '../../../core/cib/difference.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseDurationMs } from '../../../core/cib/values.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { ValidationResult, WorkingCopy } from '../configure/working-copy.ts';
import type { Call } from '../context/command.ts';
import { printError, printRemarks, printWarning } from '../context/output.ts';
import type { CibSnapshot } from '../context/shell-context.ts';
import { postgresqlWarnings } from '../doctor/postgresql.ts';
import { explainPlacement } from '../preview/explanation.ts';
import { missingFenceDevice } from '../preview/missing-fence-device.ts';
import { outagesOf, outageText } from '../preview/outage.ts';
import { confirmChange } from '../preview/replication.ts';
import { deadlineText, startRollbackTimer } from './confirm.ts';
import { answerAfterWaiting } from './wait.ts';

const dayMs = 86_400_000;

export async function commit(call: Call): Promise<number> {
  const { context, words } = call;
  const { options, system, editing } = context;
  const at = words.indexOf('--confirm');
  const confirmMs = at < 0 ? undefined : (parseDurationMs(words[at + 1] ?? '60s') ?? 0);
  if (confirmMs !== undefined && !(confirmMs >= 1000 && confirmMs <= dayMs))
    return call.misuse('--confirm takes a time from 1s to 24h, such as 60s');
  if (editing === undefined || !editing.workingCopy.session.isChanged) return exitCodes.ok;
  // `snapshot` is the CIB as it was read when the draft was begun. The commit is based on that version.
  const { reading: snapshot, workingCopy } = editing;
  const isForced = options.force || words.includes('force') || words.includes('--force');
  const { errors, remarks } = validateDraft(call, workingCopy, false);
  // `after` is undefined if the draft is not a readable CIB. Not even `force` can commit that.
  const after = workingCopy.document();
  // `deferredRemarks` are the warnings of a single statement under `--json`, kept for this one JSON document.
  const warnings = [...(context.deferredRemarks ?? []), ...remarks].map(({ text }) => text);
  if (!options.json) printRemarks(context, remarks, errors);
  if (after !== undefined && errors.length > 0 && !isForced && !options.json)
    printError(
      context,
      'INFO: Nothing was committed. To commit despite these errors, use "crm -F" or "commit force".\n',
    );
  if (after === undefined || (errors.length > 0 && !isForced))
    return options.json ? call.answer({ errors, warnings }, '', exitCodes.error) : exitCodes.error;
  if (!(await confirmChange(call, snapshot.cib, after.cib))) return exitCodes.error;
  // A script prints the preview only as JSON, or in a dry run.
  const isPreviewed = options.json || options.dryRun || context.prompt !== undefined;
  const preview = isPreviewed ? previewOf(snapshot, after.cib) : emptyPreview;
  if (options.dryRun) return call.answer({ ...preview, warnings }, previewText(preview));
  if (context.prompt !== undefined && !options.json) {
    system.terminal.out(previewText(preview));
    const isHarmful = preview.outages.length > 0 || preview.stops.length > 0;
    if (isHarmful && !isForced && options.preferences.confirm === 'yes') {
      const answer = await context.prompt('Commit this? [y]es, [n]o, keep editing: ');
      if (!/^y/i.test(answer)) {
        system.terminal.out(
          'Nothing was committed. The draft is kept: "show changed" lists it, and "refresh" discards it.\n',
        );
        return exitCodes.error;
      }
    }
  }
  const source = await context.source();
  // A cluster enforces the deadline itself. For a CIB file, a background process has to wait for it.
  // Only the CIB of a running cluster has a `confirm` method.
  const isForCluster = source.ok && source.value.confirm !== undefined;
  const rollbackTimer = confirmMs === undefined || isForCluster ? undefined : startRollbackTimer(context, confirmMs);
  const done = await context.commit(snapshot, after.cib, 'crm configure', {
    // The token marks this commit in the undo history, so that the background process can find it.
    token: rollbackTimer?.token,
    // The draft's XML tree, with its attributes in the order in which they were written.
    root: after.root,
    isForced,
    confirmWithinMs: isForCluster ? confirmMs : undefined,
  });
  if (!done.ok) {
    rollbackTimer?.cancel();
    if (context.repetition !== undefined && (await context.repetition.retries.shouldRepeat(done.problem))) {
      context.repetition.isOvertaken = true;
      return exitCodes.old;
    }
    const code = call.refuse(done.problem, exitCodes.error);
    if (context.prompt !== undefined && /^(configuration-stale|cib-file-changed)$/.test(done.problem.code))
      system.terminal.error(keepDraftText);
    return code;
  }
  context.editing = undefined;
  // `notice` is a warning that the commit is stored on this node only.
  printWarning(context, done.value.notice);
  const unfenced = isForCluster ? await missingFenceDevice(context, snapshot.cib, after.cib) : undefined;
  const uncovered = isForCluster ? certificateWarnings(system.directories.haDir, snapshot.cib, after.cib) : [];
  for (const warning of [unfenced ?? [], uncovered].flat()) {
    warnings.push(warning);
    printWarning(context, warning);
  }
  if (confirmMs !== undefined && !options.json) system.terminal.out(deadlineText(confirmMs, isForCluster));
  // This prints the result and, with `crm --wait`, waits until the cluster has carried out the change.
  return answerAfterWaiting(call, done.value, { ...done.value, ...preview, warnings }, '');
}

/** Adds the warnings that depend on the cluster's status, which the draft does not have. */
export function validateDraft({ context }: Call, workingCopy: WorkingCopy, isWhole: boolean): ValidationResult {
  const { errors, remarks } = workingCopy.validate(context.system, isWhole);
  const hasDatabase = workingCopy.session.draft
    .objects()
    .some(({ attributes }) => traitsOf(attributes).feature === 'postgresql');
  const current = hasDatabase ? context.editing?.reading.cib : undefined;
  const more = current === undefined ? [] : postgresqlWarnings(current, workingCopy.document()?.cib, isWhole);
  return { errors, remarks: [...remarks, ...more.map((text) => ({ level: 'WARNING', text }) as const)] };
}

/**
 * The advice after a conflicting commit. The problem's own advice is to repeat the command, but an interactive draft
 * may hold an hour of work.
 */
const keepDraftText = `Your draft is kept. To merge it with the current configuration, run:
  save mine.crm
  refresh
  load update mine.crm
`;

interface CommitPreview {
  readonly difference: readonly string[];
  readonly actions: readonly string[];
  readonly stops: readonly string[];
  readonly outages: readonly string[];
  /** The new resources that would not start, each with the reason. */
  readonly idle: readonly string[];
}

const emptyPreview: CommitPreview = { difference: [], actions: [], stops: [], outages: [], idle: [] };

/**
 * Runs the scheduler on the old and the new CIB, and keeps the actions that only the new one causes. The list of
 * changes is limited to 40 lines.
 */
export function previewOf({ cib }: Pick<CibSnapshot, 'cib'>, after: Cib): CommitPreview {
  const difference = differenceLines(configurationDifferences(cib, after), 40);
  const [old, next] = [previewCluster(cib), previewCluster(after)];
  // If the scheduler cannot run on one of the CIBs, the preview lists only the changes.
  if (!old.ok || !next.ok) return { ...emptyPreview, difference };
  const actions = actionsCausedBy(old.value, next.value);
  return {
    difference,
    actions: actions.map(actionText),
    stops: actions.filter(({ action }) => action === 'stop').map(actionText),
    outages: outagesOf(next.value.simulation.decision, actions).map(outageText),
    idle: notStartedIn(cib, after, next.value),
  };
}

/** One explanation may follow a chain of constraints through the whole configuration. */
const explainedMax = 40;

/**
 * Explains why new resources would not start. This is how a new user learns that nothing starts without a fence device.
 */
function notStartedIn({ configuration }: Cib, after: Cib, next: Preview): readonly string[] {
  const known = new Set(configuration.resources.map(({ id }) => id));
  const fresh = after.configuration.resources.filter(({ id }) => !known.has(id));
  const idle = fresh.filter(({ id }) => locationsOf(next.simulation.after, id).length === 0);
  const explanations = idle.slice(0, explainedMax).flatMap(({ id }) => explainPlacement(next, id) ?? []);
  const more = idle.length > explainedMax ? [`${idle.length - explainedMax} more resources will not start.`] : [];
  const advice = new Set(explanations.flatMap((why) => (why.advice === undefined ? [] : [`-> ${why.advice}`])));
  return [...explanations.map(({ sentence }) => sentence), ...more, ...advice];
}

export function previewText({ difference, actions, outages, idle }: CommitPreview): string {
  const listed = (title: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : `${title}\n${lines.map((line) => `  ${line}\n`).join('')}`;
  const none = actions.length === 0 ? 'No resource is started, stopped or moved.\n' : '';
  return `${listed('Changes:', difference)}${none}${listed('Actions:', actions)}${listed('Resources that will not start:', idle)}${listed('Expected outage:', outages)}`;
}
