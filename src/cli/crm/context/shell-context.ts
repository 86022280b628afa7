/**
 * What the shell works on: the configuration of the running cluster, a file, or a shadow of either. Commands read it here and
 * commit here, so that each change is shown before, can be tried without effect, and can be undone.
 */

import { type CibSnapshot, commitCib, commitTree, parseSnapshot } from '../../../admin/cib-session.ts';
import type { CibReading, CibSource } from '../../../client/cib-source.ts';
import { type Result, success } from '../../../core/base/result.ts';
import { configurationDifferences, differenceLines } from '../../../core/cib/difference.ts';
import type { Cib, RawElement } from '../../../core/cib/model.ts';
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import { pause } from '../../common/pause.ts';
import type { Remark } from '../configure/cursor.ts';
import { WorkingCopy } from '../configure/working-copy.ts';
import { namesOf, writeCompletionNames } from './completion-names.ts';
import type { Preferences } from './preferences.ts';
import type { SystemAccess } from './system-access.ts';
import { UndoStack } from './undo-stack.ts';

export type { CibSnapshot };

export interface CommitOutcome {
  readonly version: string;
  readonly notice?: string;
  readonly isHeldUp?: true;
  /** What has changed, in lines for a person. */
  readonly difference: readonly string[];
}

export interface CommitOptions {
  /** Of who may take it back by itself. */
  readonly token?: string | undefined;
  /** The cluster takes it back after so long unless somebody confirms it. */
  readonly confirmWithinMs?: number | undefined;
  /** It is taken back by the same command: no step for "undo". */
  readonly skipUndo?: boolean;
  /** The document as it was written; otherwise it follows the one before. */
  readonly root?: RawElement;
}

export interface ShellOptions {
  /** `-c`, `CIB_file` or nothing: the cluster. */
  readonly file: string | undefined;
  readonly json: boolean;
  readonly dryRun: boolean;
  /** Commits what is objected to, and asks nothing. */
  readonly force: boolean;
  /** Waits until the cluster has done what follows from a change. */
  readonly wait: boolean;
  readonly preferences: Preferences;
}

const startingMs = 10_000;
const pollMs = 250;

export class ShellContext {
  readonly system: SystemAccess;
  readonly options: ShellOptions;
  /** The name of the shadow in use. */
  shadow: string | undefined;
  /** The draft of "configure", from its first line to the next commit or refresh. */
  editing: { readonly reading: CibSnapshot; readonly bench: WorkingCopy } | undefined;
  /** Undefined where nobody is there who could answer. */
  prompt: ((text: string) => Promise<string>) | undefined;
  /** Present while one statement is a whole session: the commit behind it gives the one answer that a program reads. */
  deferredRemarks: Remark[] | undefined;
  /** What "cibstatus" has made up. */
  scenario: Cib | undefined;
  readonly #undo: UndoStack;
  #source: CibSource | undefined;
  #sourceOf: string | undefined;
  #lastRead: Cib | undefined;

  constructor(system: SystemAccess, options: ShellOptions) {
    this.system = system;
    this.options = options;
    this.#undo = new UndoStack(system);
  }

  /** The file that commands work on: the shadow CIB in use, or else `options.file`. `undefined` means the cluster. */
  get file(): string | undefined {
    return this.shadow === undefined ? this.options.file : shadowPath(this.system, this.shadow);
  }

  get undo(): UndoStack {
    return this.#undo;
  }

  /** What a misspelt name was perhaps to be. @param kind - node, resource or object. */
  nearestName(kind: string, written: string): string | undefined {
    const names = this.#lastRead === undefined ? [] : namesOf(this.#lastRead.configuration);
    const wanted = kind === 'object' ? 'id' : kind;
    return nearestWord(
      written,
      names.flatMap(([each, name]) => (each === wanted ? name : [])),
    );
  }

  async source(): Promise<Result<CibSource>> {
    const { file } = this;
    if (this.#source !== undefined && this.#sourceOf === file) return success(this.#source);
    const opened = await this.system.openCib(file);
    if (opened.ok) {
      this.#source = opened.value;
      this.#sourceOf = file;
    }
    return opened;
  }

  async read(): Promise<Result<CibSnapshot>> {
    const reading = await this.#readText();
    const snapshot = reading.ok ? parseSnapshot(reading.value) : reading;
    if (!snapshot.ok) return snapshot;
    writeCompletionNames(this.system, snapshot.value.cib);
    this.#lastRead = snapshot.value.cib;
    return snapshot;
  }

  /** A cluster that is just starting has its configuration already, and tells nobody of it yet. */
  async #readText(): Promise<Result<CibReading>> {
    const endMs = Date.now() + startingMs;
    for (;;) {
      const source = await this.source();
      const snapshot = source.ok ? await source.value.read() : source;
      const { interrupted } = this.system.terminal;
      const isStarting = !snapshot.ok && snapshot.problem.code === 'configuration-locked';
      if (!isStarting || interrupted.aborted || Date.now() >= endMs) return snapshot;
      this.#source = undefined;
      await pause(pollMs, interrupted);
    }
  }

  parse(text: string, base = ''): Result<CibSnapshot> {
    return parseSnapshot({ text, base });
  }

  async workbench(): Promise<Result<WorkingCopy>> {
    // Somebody at the prompt may have opened it long ago: until he changes something it is as things are now.
    const isIdle = this.prompt !== undefined && this.editing?.bench.session.isChanged === false;
    if (this.editing !== undefined && !isIdle) return success(this.editing.bench);
    const snapshot = await this.read();
    if (!snapshot.ok) return snapshot;
    this.editing = { reading: snapshot.value, bench: new WorkingCopy(snapshot.value.root) };
    return success(this.editing.bench);
  }

  /** All of it or nothing. With `--dry-run` nothing, and the same answer. */
  async commit(
    before: CibSnapshot,
    after: Cib,
    tool: string,
    { token, root, skipUndo = false, confirmWithinMs }: CommitOptions = {},
  ): Promise<Result<CommitOutcome>> {
    const source = await this.source();
    if (!source.ok) return source;
    const difference = differenceLines(configurationDifferences(before.cib, after), 40);
    const { epoch = '0' } = before.cib.attributes;
    if (this.options.dryRun) return success({ version: `${epoch} (nothing committed)`, difference });
    const request = { tool, ...(confirmWithinMs === undefined ? {} : { confirmWithinMs }) };
    const done = await (root === undefined
      ? commitCib(source.value, before, after, request)
      : commitTree({ source: source.value, base: before.base, root }, request));
    if (!done.ok) return done;
    const { text, ...committed } = done.value;
    const undoEntry = { before: before.text, after: text, tool, ...(token === undefined ? {} : { token }) };
    if (!skipUndo) this.#undo.push(source.value.name, undoEntry);
    return success({ ...committed, difference });
  }
}

export const shadowPath = ({ directories, terminal }: SystemAccess, name: string): string =>
  `${terminal.environment['CIB_shadow_dir'] || `${directories.stateDir}/crm/shadow`}/${name}.xml`;
