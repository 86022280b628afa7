/**
 * The `configure` level of the crm shell, in which statements change a draft and `commit` makes the draft the active
 * configuration.
 *
 * This file defines the commands that need files, programs or the cluster, such as `commit`, `verify`, `load` and
 * `save`. The shell passes every other line of this level to `runConfigureLine`, which executes it in the session of
 * ../configure/session.ts.
 *
 * The working copy holds the draft, and the `session` that edits it. Its `document()` is the draft as a CIB, or
 * undefined if the draft is invalid. `context.editing.reading` is the CIB from which the draft was made. `remarks` are
 * warnings.
 *
 * The shell checks a command's arguments against its `syntax`, or else its `usage`, before it calls `run`.
 * `call.answer` prints a result (its data with `--json`, otherwise its text), and `call.refuse` prints a failure. Both
 * return the exit code. A command with `hasNoDryRun` cannot preview its effect, so the shell does not run it under
 * `--dry-run`.
 */

import { statSync } from 'node:fs';
import { readConfigurationStream, readConfigurationText } from '../../../admin/input-text.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { describe } from '../../../messages/catalogue.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { isResource } from '../configure/draft.ts';
import { isUnforcedDeletion } from '../configure/edits.ts';
import { graphText } from '../configure/graph.ts';
import { isLoadMethod, load } from '../configure/load.ts';
import { configurationText } from '../configure/show.ts';
import type { WorkingCopy } from '../configure/working-copy.ts';
import type { Call, Level } from '../context/command.ts';
import { printPaged, printRemarks, reportLineError, sourceOfLine } from '../context/output.ts';
import type { ShellContext } from '../context/shell-context.ts';
import { simulationFlags } from '../context/syntax.ts';
import { commit, previewOf, previewText, validateDraft } from './configure-commit.ts';
import { deletionWarnings, undoIfRunning } from './configure-deletion.ts';
import { editDraft, filterDraft, selection } from './configure-edit.ts';
import { confirm } from './confirm.ts';

export const configure: Level = {
  name: 'configure',
  aliases: ['cfg', 'conf'],
  summary: 'edit the configuration in a draft, and apply it with "commit"',
  commands: [
    {
      keyword: 'commit',
      usage: '[force] [--confirm TIME]',
      syntax: {
        // crmsh's `replace` is accepted and has no effect.
        forms: [
          '[force|--force|replace] [--confirm] [force|--force]',
          '[force|--force|replace] --confirm TIME [force|--force]',
        ],
      },
      summary: 'show the effects of the draft and apply it',
      examples: ['commit', 'commit --confirm 60s'],
      run: commit,
    },
    {
      keyword: 'confirm',
      usage: '',
      hasNoDryRun: true,
      summary: 'keep a change that was committed with --confirm',
      examples: ['confirm'],
      run: confirm,
    },
    {
      keyword: 'verify',
      usage: '',
      summary: 'check the draft against the schema and the resource agents',
      examples: ['verify'],
      run: withWorkingCopy((call, workingCopy) => {
        // `true` also checks the primitives that have not changed, and repeats existing warnings.
        const { errors, remarks } = validateDraft(call, workingCopy, true);
        if (!call.context.options.json) printRemarks(call.context, remarks, errors);
        const warnings = remarks.map(({ text }) => text);
        const code = errors.length === 0 ? exitCodes.ok : exitCodes.error;
        return call.context.options.json ? call.answer({ errors, warnings }, '', code) : code;
      }),
    },
    {
      keyword: 'simulate',
      aliases: ['ptest'],
      usage: '',
      // These are crmsh's flags for details of the output. They are accepted and have no effect.
      syntax: { options: simulationFlags },
      summary: 'show the actions that committing the draft would cause',
      examples: ['simulate'],
      run: withWorkingCopy((call, workingCopy) => {
        const document = workingCopy.document();
        const snapshot = call.context.editing?.reading;
        if (document === undefined || snapshot === undefined)
          return call.misuse('The draft is not valid; run "verify" for details');
        const preview = previewOf(snapshot, document.cib);
        return call.answer(preview, previewText(preview));
      }),
    },
    {
      keyword: 'validate-all',
      usage: 'RESOURCE',
      summary: 'check one resource against its agent',
      examples: ['validate-all vip'],
      run: withWorkingCopy((call, workingCopy) => {
        const [id = ''] = call.words;
        const resource = workingCopy.session.draft.find(id);
        if (resource === undefined || !isResource(resource))
          return call.refuse({ code: 'crm-no-such-object', fields: { id, kind: 'resource' } });
        const { errors, warnings } = workingCopy.checkResource(resource, call.context.system);
        const messages = [...errors, ...warnings];
        const code = errors.length > 0 ? exitCodes.error : exitCodes.ok;
        return call.answer({ objections: messages }, messages.map((text) => `${text}\n`).join(''), code);
      }),
    },
    {
      keyword: 'schema',
      usage: '',
      summary: 'print the schema version of the configuration',
      examples: ['schema'],
      run: withWorkingCopy((call) => {
        const schema = call.context.editing?.reading.cib.attributes['validate-with'] ?? 'none';
        return call.answer({ schema }, `${schema}\n`);
      }),
    },
    {
      keyword: 'load',
      usage: '[xml] update|replace|push FILE',
      summary: 'load statements from a file; one error rejects the whole file',
      examples: ['load update web.crm', 'load replace whole.crm'],
      run: withWorkingCopy(loadFile),
    },
    {
      keyword: 'save',
      usage: '[xml] [ID ...] FILE|-',
      summary: 'write the draft, or part of it, to a file, including passwords',
      examples: ['save whole.crm', 'save web vip web.crm'],
      run: withWorkingCopy(saveFile),
    },
    {
      keyword: 'edit',
      usage: '[ID ...]',
      summary: 'open the draft, or part of it, in an editor',
      examples: ['edit', 'edit web'],
      run: withWorkingCopy(editDraft),
    },
    {
      keyword: 'filter',
      usage: '"PROGRAM" [ID ...]',
      summary: 'pipe the draft, or part of it, through a program and load the output',
      examples: [`filter "sed s/10s/30s/" web`],
      run: withWorkingCopy(filterDraft),
    },
    {
      keyword: 'graph',
      usage: '[FILE]',
      syntax: { forms: ['[dot] [FILE]'] },
      summary: 'print resources and constraints as a Graphviz graph',
      examples: ['graph', 'graph pair.dot'],
      run: withWorkingCopy((call, workingCopy) => {
        const document = workingCopy.document();
        if (document === undefined) return call.misuse('The draft is not valid; run "verify" for details');
        const text = graphText(document.cib);
        const file = call.words.find((word) => word !== 'dot');
        if (file === undefined) return call.answer({ graph: text }, text);
        const written = call.context.system.replaceFile(file, text);
        return written.ok ? call.answer({ file }, '') : call.refuse(written.problem, exitCodes.error);
      }),
    },
    {
      keyword: 'refresh',
      usage: '',
      summary: 'discard the draft and read the active configuration again',
      examples: ['refresh'],
      run: (call) => {
        call.context.editing = undefined;
        return call.answer({}, '');
      },
    },
    {
      keyword: 'default-timeouts',
      aliases: ['default_timeouts'],
      usage: 'RESOURCE ...',
      summary: 'set the operation timeouts that the agents advise',
      examples: ['default-timeouts fs'],
      run: withWorkingCopy((call, workingCopy) => {
        const error = workingCopy.applyAdvisedTimeouts(call.words, call.context.system.askAgent);
        return error === undefined
          ? exitCodes.ok
          : reportLineError(call.context, { message: error }, sourceOfLine(call.line));
      }),
    },
  ],
};

/**
 * Runs a statement or an editing command, which is any line of this level that is not one of the commands above.
 * Returns the exit code.
 */
export async function runConfigureLine(context: ShellContext, line: string): Promise<number> {
  const workingCopy = await context.workingCopy();
  if (!workingCopy.ok)
    return reportLineError(context, { message: describe(workingCopy.problem).what }, sourceOfLine(line));
  const { session } = workingCopy.value;
  session.isSorted = context.options.preferences['sort-elements'] === 'yes';
  const { output, error, remarks } = session.run(line);
  if (error !== undefined) return reportLineError(context, error, sourceOfLine(line));
  // `erase`, and `delete` without `force`, are reverted if they have removed a running resource.
  const refusal = isUnforcedDeletion(line) ? await undoIfRunning(context, session.draft) : undefined;
  if (refusal !== undefined) return reportLineError(context, refusal, sourceOfLine(line));
  // `crm --json` with a single statement: the commit that follows prints the warnings, in its one JSON document.
  if (context.deferredRemarks !== undefined && session.isChanged) {
    context.deferredRemarks.push(...remarks);
    return exitCodes.ok;
  }
  if (context.options.json) {
    const data = {
      apiVersion: '1',
      request: 'crm configure',
      text: output,
      remarks,
      status: { code: 0, message: 'OK' },
    };
    context.system.terminal.out(`${JSON.stringify(data, null, 2)}\n`);
    return exitCodes.ok;
  }
  if (output !== '') await printPaged(context, output);
  printRemarks(context, remarks, []);
  return exitCodes.ok;
}

function withWorkingCopy(run: (call: Call, workingCopy: WorkingCopy) => number | Promise<number>) {
  return async (call: Call): Promise<number> => {
    const workingCopy = await call.context.workingCopy();
    return workingCopy.ok ? run(call, workingCopy.value) : call.refuse(workingCopy.problem);
  };
}

/** `update` adds and replaces objects. `replace` and `push` both replace the whole configuration. */
async function loadFile(call: Call, workingCopy: WorkingCopy): Promise<number> {
  const { context, words } = call;
  const [method = '', file = ''] = words[0] === 'xml' ? words.slice(1) : words;
  if (!isLoadMethod(method)) return call.misuse('The method must be update, replace or push');
  if (file === '') return call.misuse('The file name is missing');
  const isStandardInput = file === '-';
  if (isStandardInput && context.prompt !== undefined)
    return call.misuse('At the prompt, name a file, or type the statements without "load"');
  const { input, terminal } = context.system;
  let text: string;
  try {
    text = isStandardInput ? await readConfigurationStream(input, terminal.interrupted) : readConfigurationText(file);
  } catch (error) {
    // Node appends the system call and the path, as in ", open 'web.crm'". The message below already names the file.
    const reason = (error as Error).message.replace(/, \w+( '.*')?$/, '');
    const message = `could not ${isStandardInput ? 'read standard input' : `open ${file}`}: ${reason}`;
    return reportLineError(context, { message }, sourceOfLine(call.line));
  }
  const isEmptyPipe = text.trim() === '' && (isStandardInput || statSync(file, { throwIfNoEntry: false })?.isFIFO());
  if (isEmptyPipe && method !== 'update' && !context.options.force)
    return call.refuse({ code: 'crm-input-empty', fields: {} });
  const { draft } = workingCopy.session;
  const before = draft.root;
  const { faults, remarks } = load(workingCopy.session, method, text);
  // Unlike `delete`, a load may remove running resources. The user gets a warning for each.
  printRemarks(context, [...remarks, ...(await deletionWarnings(context, draft, before))], []);
  for (const { fault, line } of faults) reportLineError(context, fault, { file, line });
  return faults.length === 0 ? exitCodes.ok : exitCodes.error;
}

function saveFile(call: Call, workingCopy: WorkingCopy): number {
  const { context, words } = call;
  const isXml = words[0] === 'xml';
  const ids = isXml ? words.slice(1) : [...words];
  const file = ids.pop();
  if (file === undefined) return call.misuse('The file name is missing');
  const { draft } = workingCopy.session;
  const chosen = selection(call, workingCopy.session, ids);
  // A number is the exit code after an unknown ID has been reported. Without IDs, `selected` is undefined, meaning all.
  if (typeof chosen === 'number') return chosen;
  const { selected } = chosen;
  // `reveal` prints passwords. `isWhole` prints every inner ID that is referred to, so that the file can be loaded
  // again.
  const text = isXml
    ? (selected ?? [draft.root]).map((object) => writeXml(object)).join('')
    : configurationText(draft, { selected, reveal: true, isWhole: true, isSorted: workingCopy.session.isSorted });
  if (file === '-') {
    context.system.terminal.out(text);
    return exitCodes.ok;
  }
  const written = context.system.replaceFile(file, text);
  return written.ok ? exitCodes.ok : call.refuse(written.problem, exitCodes.error);
}
