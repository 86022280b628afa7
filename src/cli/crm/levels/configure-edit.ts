/**
 * Implements `crm configure edit` and `filter`, which pass the draft, or some of its objects, through an editor or
 * another program.
 *
 * The objects are printed as statements with their passwords, and the result is loaded back into the draft. If the
 * edited text has errors, an interactive user can reopen it, so the changes are not lost.
 *
 * The draft is the configuration with the changes that are not yet committed.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readConfigurationText } from '../../../admin/input-text.ts';
import { reasonOf } from '../../../client/bounded-input.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { idOf } from '../configure/elements.ts';
import { load } from '../configure/load.ts';
import { configurationText } from '../configure/show.ts';
import { splitCommand } from '../configure/tokenize.ts';
import type { WorkingCopy } from '../configure/working-copy.ts';
import type { Call } from '../context/command.ts';
import { printRemarks, reportLineError, sourceOfLine } from '../context/output.ts';
import type { ShellContext } from '../context/shell-context.ts';
import { keepRunningResources } from './configure-deletion.ts';

/** Returns the editor's program and arguments: from the `editor` option, from EDITOR, or vi. */
export const editorOf = ({ options, system }: ShellContext): readonly string[] =>
  splitCommand(options.preferences.editor || system.terminal.environment['EDITOR'] || 'vi');

/**
 * Returns the objects with these IDs; `selected` is undefined (all) if there are no IDs. If an ID is unknown, it
 * reports that and returns the exit code.
 */
export function selection(call: Call, { draft }: WorkingCopy['session'], ids: readonly string[]) {
  const missing = ids.find((id) => draft.find(id) === undefined);
  if (missing !== undefined)
    return call.refuse({ code: 'crm-no-such-object', fields: { id: missing, kind: 'object' } });
  return { selected: ids.length === 0 ? undefined : ids.flatMap((id) => draft.find(id) ?? []) };
}

export async function editDraft(call: Call, { session }: WorkingCopy): Promise<number> {
  const { context, words } = call;
  const { system } = context;
  const { draft } = session;
  const chosen = selection(call, session, words);
  if (typeof chosen === 'number') return chosen;
  const { selected } = chosen;
  const folder = mkdtempSync(join(tmpdir(), 'crm-edit-'));
  const file = join(folder, 'configuration.crm');
  // `reveal` prints passwords instead of masking them, so only the user may read the file.
  const before = configurationText(draft, { selected, reveal: true });
  writeFileSync(file, before, { mode: 0o600 });
  const [program = 'vi', ...argv] = editorOf(context);
  try {
    for (;;) {
      const code = await system.runProgram(program, [...argv, file]);
      if (code !== 0) return call.refuse({ code: 'crm-editor-failed', fields: { editor: program, code } });
      const text = readEditedFile(call, file);
      if (typeof text === 'number') return text;
      if (text === before) return call.answer({ changed: false }, 'Nothing was changed.\n');
      if (await applyEditedText(context, session, { text, selected, file: 'configuration.crm' })) return exitCodes.ok;
      const again = await context.prompt?.('Edit it again? [y]es, [n]o, discard this edit: ');
      if (again === undefined || !/^y/i.test(again)) return exitCodes.error;
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Returns the text, or the exit code after the error has been reported. */
function readEditedFile(call: Call, path: string): string | number {
  try {
    return readConfigurationText(path);
  } catch (error) {
    return call.refuse({ code: 'file-not-readable', fields: { path, error: reasonOf(error) } });
  }
}

/** Runs `filter "sed s/10s/30s/"`. The command is split into words here and is never given to a shell. */
export async function filterDraft(call: Call, { session }: WorkingCopy): Promise<number> {
  const { context } = call;
  const [command = '', ...ids] = call.words;
  const [program, ...argv] = splitCommand(command);
  if (program === undefined) return call.misuse('The program is missing');
  const chosen = selection(call, session, ids);
  if (typeof chosen === 'number') return chosen;
  const { selected } = chosen;
  const before = configurationText(session.draft, { selected, reveal: true });
  const { code, output } = await context.system.programOutput(program, argv, before);
  if (code !== 0) return call.refuse({ code: 'crm-filter-failed', fields: { program, code } });
  const isApplied = await applyEditedText(context, session, { text: output, selected, file: program });
  return isApplied ? exitCodes.ok : exitCodes.error;
}

interface EditedText {
  readonly text: string;
  /** The objects that were printed into the text, or undefined for the whole configuration. */
  readonly selected: readonly RawElement[] | undefined;
  /** The name of the text in error messages. */
  readonly file: string;
}

/** Loads the edited text into the draft and returns true, or prints the errors and leaves the draft unchanged. */
async function applyEditedText(
  context: ShellContext,
  session: WorkingCopy['session'],
  { text, selected, file }: EditedText,
): Promise<boolean> {
  const before = session.draft.root;
  // An object that the user has removed from the text is deleted, except a node.
  const editedIds = selected?.filter(({ name }) => name !== 'node').map(idOf);
  // `replace` makes the text the whole configuration, and `update` changes only the objects in `editedIds` or in the
  // text. `faults` are errors, and `remarks` are warnings.
  const { faults, remarks } = load(session, selected === undefined ? 'replace' : 'update', text, editedIds);
  for (const { fault, line } of faults) reportLineError(context, fault, { file, line });
  if (faults.length > 0) return false;
  // If the edit has deleted a running resource, this restores the draft to `before` and returns an error, unless crm
  // runs with --force. That error belongs to no line of the text, so it is reported with an empty one.
  const refusal = await keepRunningResources(context, session.draft, before);
  if (refusal === undefined) printRemarks(context, remarks, []);
  else reportLineError(context, refusal, sourceOfLine(''));
  return refusal === undefined;
}
