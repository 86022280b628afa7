/**
 * The planner: has the configuration of the cluster, tells the daemon what of it concerns it, and answers questions of daemon and
 * tools. It ends with its daemon, whose end of the pipes is then closed.
 */

import { createHash } from 'node:crypto';
import { createInterface } from 'node:readline';
import type { Problem, Result } from '../core/base/result.ts';
import { configurationDigest } from '../core/cib/digest.ts';
import type { Cib } from '../core/cib/model.ts';
import { cibFromTree, cibToTree } from '../core/cib/xml.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';
import { lockDirectory } from '../io/files/directory-lock.ts';
import { createPlainFiles } from '../io/files/plain-files.ts';
import { preparePrivateDirectory } from '../io/files/private-directory.ts';
import { keepConfigured } from '../io/planner/last-configured.ts';
import type { FromPlanner, ToPlanner } from '../io/planner/messages.ts';
import { shrinkAtRest } from '../io/system/heap.ts';
import type { PlainFiles } from '../ports/plain-files.ts';
import type { Configured } from '../ports/planner.ts';
import type { CibRead } from '../protocol/cib-messages.ts';
import { prepareAlerts } from './alerts.ts';
import { Adviser } from './answer.ts';
import { AttributeClerk } from './attribute-clerk.ts';
import { CallNames } from './call-name.ts';
import { prepare } from './calls.ts';
import { CibDesk } from './cib-desk.ts';
import { serveCib } from './cib-server.ts';
import { ConfigurationKeeper, type KeeperNames } from './configuration-keeper.ts';
import { FailureWords } from './failure-words.ts';
import { withNodes, withoutFormerNodes } from './named-nodes.ts';
import { writePermanentFiles } from './permanent-files.ts';
import { type AnswerCommand, hearQuestions } from './script-questions.ts';
import { withStatus } from './situation.ts';

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
const nowS = (): number => Math.floor(Date.now() / 1000);
/** For the daemon to say how things are: it is asked between two of its steps. */
const situationMs = 3000;

export class PlannerProcess {
  readonly #names: KeeperNames;
  readonly #tell: (message: FromPlanner) => void;
  readonly #callNames = new CallNames();
  readonly #keeper: ConfigurationKeeper;
  readonly #words: FailureWords;
  readonly #clerk: AttributeClerk;
  readonly #asked = new Map<number, (situation: CrmQuestion | undefined) => void>();
  #lastAsked = 0;
  #adviser: Adviser | undefined;
  #cib: Cib | undefined;
  #runDir: string | undefined;
  #configured: Configured | undefined;
  #digest = '';
  /** Absent: scripts call the programs. */
  readonly #answerCommand: AnswerCommand | undefined;
  #hearNoMore = (): void => undefined;

  constructor(
    files: PlainFiles,
    names: KeeperNames,
    tell: (message: FromPlanner) => void,
    answerCommand?: AnswerCommand,
  ) {
    this.#names = names;
    this.#tell = tell;
    this.#answerCommand = answerCommand;
    const send = (body: Uint8Array): void => tell({ type: 'toPeer', body: Buffer.from(body).toString('base64') });
    this.#keeper = new ConfigurationKeeper(files, {
      changed: (cib) => this.#configure(cib),
      problem: (problem) => tell({ type: 'problem', problem }),
      send,
    });
    this.#clerk = new AttributeClerk({
      state: () => this.#keeper.store?.state,
      commit: (candidate) => this.#keeper.commit(candidate),
      nodes: this.#members(),
      now: () => new Date().toISOString(),
      settled: (ids) => tell({ type: 'settled', ids }),
      problem: (problem) => tell({ type: 'problem', problem }),
    });
    this.#words = new FailureWords({ node: names.node, send, situation: () => this.#situation() });
  }

  open(): Promise<void> {
    return this.#keeper.open(this.#names);
  }

  /** First of all: the daemon begins with the first answer that it gets. */
  #configure(cib: Cib): void {
    // It stands in every keepalive.
    const digest = configurationDigest(cibFromTree(this.#callNames.withoutSecrets(cibToTree(cib))), sha256);
    if (digest === this.#digest) return;
    const environment = { nowS: nowS(), md5, nameCall: (definition: string) => this.#callNames.name(definition) };
    const ofPair = withoutFormerNodes(withNodes(cib, this.#members()), this.#members());
    const { configuration, calls, fencing, leftOut } = prepare(ofPair, digest, this.#names.node, environment);
    this.#adviser = new Adviser(cib, environment, this.#members());
    this.#digest = digest;
    this.#cib = cib;
    this.#configured = { configuration, calls, fencing, alerts: prepareAlerts(cib) };
    this.#writeFiles();
    this.#tell({ type: 'configured', configured: this.#configured });
    for (const { resource, why } of leftOut)
      this.#tell({ type: 'problem', problem: { code: `crm-left-out-${why}`, fields: { resource } } });
  }

  #members(): readonly string[] {
    const { node, peer } = this.#names;
    return peer === undefined ? [node] : [node, peer];
  }

  async take(message: ToPlanner): Promise<void> {
    switch (message.type) {
      case 'ask':
        return this.#answer(message.question);
      case 'pair':
        return this.#keeper.pair(message.pair);
      case 'fromPeer': {
        const body = Buffer.from(message.body, 'base64');
        if (!this.#words.hear(body)) this.#keeper.fromPeer(body);
        return;
      }
      case 'owed':
        return this.#clerk.take(message.owed);
      case 'reload':
        return this.#keeper.reload();
      case 'situation':
        this.#asked.get(message.id)?.(message.situation);
        return;
      case 'serve':
        return this.#serve(message);
    }
  }

  /** A question about another configuration is not answered: the daemon will ask again when it has heard of this one. */
  #answer(question: CrmQuestion): void {
    if (this.#adviser === undefined || question.configuration !== this.#digest) return;
    this.#tell({ type: 'planned', plan: this.#adviser.answer(question, nowS()) });
  }

  /** For scripts, which ask over the socket where they cannot read them, and for the next daemon. */
  #writeFiles(): void {
    if (this.#runDir === undefined || this.#cib === undefined || this.#configured === undefined) return;
    try {
      keepConfigured(this.#runDir, this.#configured);
      writePermanentFiles(this.#runDir, withNodes(this.#cib, this.#members()));
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      const fields = { directory: this.#runDir, error: code ?? message };
      this.#tell({ type: 'problem', problem: { code: 'attribute-files-unwritable', fields } });
    }
  }

  async #serve({ runDir, access }: ToPlanner & { readonly type: 'serve' }): Promise<void> {
    this.#runDir = runDir;
    this.#writeFiles();
    const { store } = this.#keeper;
    if (store === undefined) return;
    const desk = new CibDesk({
      store,
      commit: (candidate) => this.#keeper.commit(candidate),
      trialLeftMs: () => this.#keeper.trialLeftMs,
      situation: async () => {
        const situation = await this.#situation();
        // The daemon has told before it answered what is owed: whoever reads sees what scripts were told.
        await this.#clerk.done();
        return situation === undefined ? undefined : this.#words.withWords(situation);
      },
      withStatus: (cib, situation) =>
        this.#adviser?.withStatus(cib, situation, nowS()) ??
        withStatus(cib, situation, { nowS: nowS(), digestOf: () => '' }),
      nodes: this.#members(),
      now: () => new Date().toISOString(),
    });
    const served = await serveCib(runDir, access, (question, reader) => desk.answer(question, reader));
    if (!served.ok) this.#tell({ type: 'problem', problem: served.problem });
    const failed = (problem: Problem): void => this.#tell({ type: 'problem', problem });
    const read = (): Promise<Result<CibRead>> => desk.read({ name: 'root', isRoot: true });
    this.#hearNoMore();
    if (this.#answerCommand !== undefined)
      this.#hearNoMore = hearQuestions({ runDir, read, answer: this.#answerCommand, failed });
  }

  #situation(): Promise<CrmQuestion | undefined> {
    const id = ++this.#lastAsked;
    return new Promise((resolve) => {
      const answered = (situation: CrmQuestion | undefined): void => {
        clearTimeout(timer);
        this.#asked.delete(id);
        resolve(situation);
      };
      const timer = setTimeout(answered, situationMs, undefined);
      this.#asked.set(id, answered);
      this.#tell({ type: 'look', id });
    });
  }
}

/** The planner of a daemon that was killed may still be at its last answer. */
const lockMs = 8000;

export async function runPlanner(directory: string, names: KeeperNames, answerCommand?: AnswerCommand): Promise<void> {
  const worked = shrinkAtRest();
  // Whatever it does ends in a word to the daemon, or begins with a look at the situation.
  const tell = (message: FromPlanner): void => {
    process.stdout.write(`${JSON.stringify(message)}\n`);
    worked();
  };
  const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  const prepared = preparePrivateDirectory(directory);
  if (!prepared.ok) return giveUp(tell, prepared.problem);
  const lock = await lockDirectory(directory, lockMs);
  if (lock === undefined) return giveUp(tell, { code: 'configuration-locked', fields: { directory } });
  const planner = new PlannerProcess(createPlainFiles(directory), names, tell, answerCommand);
  await planner.open();
  for (const problem of prepared.value) tell({ type: 'problem', problem });
  for (let line = await lines.next(); line.done !== true; line = await lines.next())
    void planner.take(JSON.parse(line.value) as ToPlanner);
  // The socket goes with the daemon: tools must not take this for a running cluster.
  process.exit(0);
}

/** The daemon starts another one, which may find things mended. */
function giveUp(tell: (message: FromPlanner) => void, problem: Problem): never {
  tell({ type: 'problem', problem });
  process.exit(1);
}
