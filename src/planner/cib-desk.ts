/**
 * Answers tools that read or change the configuration of the cluster. What they read has a status section, made for each reader
 * from what the daemon knows; what they commit is checked before the store has it.
 *
 * Whoever may write a configuration has root on both nodes: its agents run as root. So operators who are not root read it without
 * its passwords, and change only what starts nothing new (operator-change.ts).
 */

import { createHmac, randomBytes } from 'node:crypto';
import { failure, type Problem, type Result, success } from '../core/base/result.ts';
import { emptyCibText } from '../core/cib/empty.ts';
import type { Cib } from '../core/cib/model.ts';
import type { LoadedVersion } from '../core/cib/store/load.ts';
import { activeVersion, type Candidate, type Committed } from '../core/cib/store/state.ts';
import { runningVersion } from '../core/cib/store/store.ts';
import { versionText } from '../core/cib/store/version.ts';
import { parseCib, printCib } from '../core/cib/xml.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';
import type { ConfigurationStore } from '../io/files/configuration-store.ts';
import type { CibCommit, CibQuestion, CibRead } from '../protocol/cib-messages.ts';
import { committedText, readDocument } from './configuration-file.ts';
import { withNodes } from './named-nodes.ts';
import { asOperatorReads, asOperatorWrites } from './operator-change.ts';

/** Somebody may commit at the same time. */
const confirmAttempts = 5;

export interface Reader {
  /** For the history: `root`, `alice`. */
  readonly name: string;
  /** Root, or the user who runs the cluster. */
  readonly isRoot: boolean;
}

export interface DeskParts {
  readonly store: Pick<ConfigurationStore, 'state'>;
  readonly commit: (candidate: Candidate) => Promise<Result<Committed>>;
  /** Of a configuration that is there for now: until it is taken back. */
  readonly trialLeftMs: () => number;
  /** What the daemon knows now; `undefined` where none runs. */
  readonly situation: () => Promise<CrmQuestion | undefined>;
  /** The status section for that. */
  readonly withStatus: (cib: Cib, situation: CrmQuestion) => Cib;
  /** Names of the nodes, for a configuration that does not name them yet. */
  readonly nodes: readonly string[];
  /** Wall clock, for people. */
  readonly now: () => string;
}

export class CibDesk {
  readonly #parts: DeskParts;
  /** Of a document whose passwords somebody may not see he gets no digest either: he could try them out on it. */
  readonly #key = randomBytes(32);

  constructor(parts: DeskParts) {
    this.#parts = parts;
  }

  answer(question: CibQuestion, reader: Reader): Promise<Result<CibRead | CibCommit>> {
    if (question.ask === 'read') return this.read(reader);
    return question.ask === 'confirm' ? this.#confirm(question, reader) : this.#commit(question, reader);
  }

  async read(reader: Reader): Promise<Result<CibRead>> {
    const { state } = this.#parts.store;
    if (state.condition === 'unreadable' && state.unwritten === undefined) return failure('configuration-unreadable');
    const situation = await this.#parts.situation();
    const said = { base: this.#baseFor(reader), ...this.#pending() };
    const document = this.#active?.document ?? state.rejected;
    const text = document === undefined ? emptyCibText : new TextDecoder().decode(document);
    const parsed = parseCib(text);
    // Whoever mends it has to see it as it is.
    if (!parsed.ok) return reader.isRoot ? success({ text, ...said }) : parsed;
    const named = withNodes(parsed.value.cib, this.#parts.nodes);
    const cib = situation === undefined ? named : this.#parts.withStatus(named, situation);
    const whole: Cib = { ...cib, attributes: { ...cib.attributes, ...this.#origin() } };
    return success({ text: printCib(reader.isRoot ? whole : asOperatorReads(whole)), ...said });
  }

  get #active(): LoadedVersion | undefined {
    return activeVersion(this.#parts.store.state);
  }

  #pending(): Pick<CibRead, 'pending'> {
    const { version, tool, trial } = this.#active?.entry ?? {};
    if (trial === undefined) return {};
    const { beforeVersion, who } = trial;
    const versions = { version: versionText(version), before: versionText(beforeVersion) };
    return { pending: { leftMs: this.#parts.trialLeftMs(), ...versions, who, tool: tool ?? '' } };
  }

  /** What is there stays, as a version that is not on trial any more. */
  async #confirm({ tool }: CibQuestion & { readonly ask: 'confirm' }, reader: Reader): Promise<Result<CibCommit>> {
    for (let attempt = 1; ; attempt++) {
      const current = this.#active;
      const { trial, digest } = current?.entry ?? {};
      if (current === undefined || trial === undefined || digest === undefined)
        return failure('crm-nothing-to-confirm');
      if (!reader.isRoot && reader.name !== trial.who) return rootNeeded;
      const committed = await this.#parts.commit({
        document: new TextDecoder().decode(current.document),
        parent: digest,
        who: reader.name,
        when: this.#parts.now(),
        tool,
        endsTrial: true,
      });
      if (committed.ok) return success(commitOf(committed.value));
      if (committed.problem.code !== 'configuration-stale' || attempt === confirmAttempts) return committed;
    }
  }

  #baseFor({ isRoot }: Reader): string {
    const digest = this.#active?.entry.digest ?? '';
    return isRoot || digest === '' ? digest : createHmac('sha256', this.#key).update(digest).digest('hex');
  }

  #origin(): Record<string, string> {
    const { state } = this.#parts.store;
    const current = this.#active;
    if (current === undefined) return {};
    const { who, when, tool, node } = current.entry;
    const said = { 'cib-last-written': when, 'update-origin': node, 'update-client': tool, 'update-user': who };
    return {
      num_updates: String(runningVersion(state)?.numUpdates ?? 0),
      ...Object.fromEntries(Object.entries(said).filter(([, value]) => value !== '')),
    };
  }

  async #commit(question: CibQuestion & { readonly ask: 'commit' }, reader: Reader): Promise<Result<CibCommit>> {
    const { store, commit, now } = this.#parts;
    const read = readDocument(question.text);
    if (!read.ok) return read;
    const permitted = reader.isRoot ? read : this.#permitted(read.value);
    if (!permitted.ok) return permitted;
    const isOfNow = question.base === this.#baseFor(reader);
    const isFirst = isOfNow && question.confirmWithinMs !== undefined && this.#active === undefined;
    const before = isFirst ? await this.#commitWhatIs(question, reader) : undefined;
    if (before?.ok === false) return before;
    const candidate: Candidate = {
      document: committedText(permitted.value),
      parent: isOfNow ? (this.#active?.entry.digest ?? '') : question.base,
      who: reader.name,
      when: now(),
      tool: question.tool,
      adopts: store.state.condition === 'foreign',
      ...(question.confirmWithinMs === undefined ? {} : { confirmWithinMs: question.confirmWithinMs }),
    };
    const committed = await commit(candidate);
    if (!committed.ok) return committed;
    const done = commitOf(committed.value);
    const trial = this.#active?.entry.trial;
    if (trial === undefined || question.confirmWithinMs !== undefined) return success(done);
    // Of all that there is to say of it this matters most.
    const fields = { who: trial.who, seconds: Math.ceil(this.#parts.trialLeftMs() / 1000) };
    return success({ ...done, notice: { code: 'configuration-on-trial', fields } });
  }

  /** What comes back if nobody confirms the first version of all: nothing, or a file that could not be taken up yet. */
  async #commitWhatIs(
    { tool }: CibQuestion & { readonly ask: 'commit' },
    { name }: Reader,
  ): Promise<Result<Committed>> {
    const { store, commit, now } = this.#parts;
    const { rejected, condition } = store.state;
    const found = rejected === undefined ? success(emptyCibText) : readDocument(rejected);
    if (!found.ok) return found;
    const document = typeof found.value === 'string' ? found.value : committedText(found.value);
    return commit({ document, parent: '', who: name, when: now(), tool, adopts: condition === 'foreign' });
  }

  #permitted(wanted: Cib): Result<Cib> {
    const current = this.#active;
    const now = current === undefined ? undefined : parseCib(new TextDecoder().decode(current.document));
    if (now?.ok !== true) return rootNeeded;
    const changed = asOperatorWrites(withNodes(now.value.cib, this.#parts.nodes), wanted);
    return changed === undefined ? rootNeeded : success(changed);
  }
}

const rootNeeded = failure('cib-root-needed');

function commitOf({ version, notice }: Committed): CibCommit {
  return { version: versionText(version), ...(notice === undefined ? {} : { notice: notice satisfies Problem }) };
}
