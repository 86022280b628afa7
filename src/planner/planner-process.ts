/**
 * The main program of the planner, the daemon's child process in crm mode. It holds the cluster's configuration, sends
 * the daemon the part that it needs, runs the scheduler on request, and serves `cib.sock` for tools. This work takes
 * too long for the daemon, which must send keepalives on time.
 *
 * Daemon and planner exchange lines of JSON over standard input and output (`io/planner/messages.ts`). The planner
 * exits when the daemon closes the pipe.
 *
 * A situation is the daemon's current view of both nodes, from which the planner builds a status section for a tool.
 * The planner requests it with `requestSituation`. A question has the same form, but asks for a plan (`ask`). `pair`
 * says whether the peer is reachable, `toPeer` and `fromPeer` carry the messages between the two planners, and `serve`
 * opens the socket.
 */

import { createHash } from 'node:crypto';
import { createInterface } from 'node:readline';
import { isDeepStrictEqual } from 'node:util';
import { createRefusalBudget } from '../core/base/refusal-budget.ts';
import type { Problem } from '../core/base/result.ts';
import { pairEnablingAcls } from '../core/cib/access-control.ts';
import { configurationDigest } from '../core/cib/digest.ts';
import { checkLimits, clusterLimits } from '../core/cib/limits/limits.ts';
import type { Cib } from '../core/cib/model.ts';
import { secretsInTree } from '../core/cib/secret.ts';
import { activeVersion } from '../core/cib/store/state.ts';
import { cibFromTree, cibToTree } from '../core/cib/xml.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';
import { lockDirectory } from '../io/files/directory-lock.ts';
import { createPlainFiles } from '../io/files/plain-files.ts';
import { preparePrivateDirectory } from '../io/files/private-directory.ts';
import { saveLastConfigured } from '../io/planner/last-configured.ts';
import { parseToPlanner } from '../io/planner/message-schemas.ts';
import { encodePlannerLine, type FromPlanner, type ToPlanner } from '../io/planner/messages.ts';
import { shrinkWhenIdle } from '../io/system/heap.ts';
import type { PlainFiles } from '../ports/plain-files.ts';
import type { Configured } from '../ports/planner.ts';
import { prepareAlerts } from './alerts.ts';
import { AttributeWriter } from './attribute-writer.ts';
import { CallNames } from './call-name.ts';
import { withNodes, withoutFormerNodes } from './cib-nodes.ts';
import { serveCib, userNameOf } from './cib-server.ts';
import { CibService } from './cib-service.ts';
import { ConfigurationManager, type NodeNames } from './configuration-manager.ts';
import { ExitReasonExchange } from './exit-reasons.ts';
import { fencingWhenReadyOf } from './fencing-when-ready.ts';
import { outlookSteps } from './outlook.ts';
import { isPeerGone } from './peer-copy.ts';
import { writePermanentFiles } from './permanent-files.ts';
import { PlanService } from './plan-service.ts';
import { type PreparedConfiguration, prepareConfiguration } from './prepare-configuration.ts';
import { type AnswerQuery, serveQueries } from './query-server.ts';
import { withStatus } from './status-section.ts';

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');
const utcOffsetS = (atS: number): number => -60 * new Date(atS * 1000).getTimezoneOffset();
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
const nowS = (): number => Math.floor(Date.now() / 1000);
/** How long to wait for the daemon's view of the cluster. The daemon replies between two of its steps. */
const situationTimeoutMs = 3000;
/** Long enough for the event loop to read the daemon's messages. */
const outlookPauseMs = 2;

export class PlannerProcess {
  readonly #names: NodeNames;
  readonly #send: (message: FromPlanner) => void;
  readonly #callNames = new CallNames();
  readonly #configuration: ConfigurationManager;
  readonly #exitReasons: ExitReasonExchange;
  readonly #attributeWriter: AttributeWriter;
  readonly #situationRequests = new Map<number, (situation: CrmQuestion | undefined) => void>();
  #lastRequestId = 0;
  #planService: PlanService | undefined;
  #cib: Cib | undefined;
  #runDir: string | undefined;
  #configured: Configured | undefined;
  #digest = '';
  /** The time for which the date rules were last evaluated. */
  #preparedAtS = 0;
  /** Is set while a date rule may still change the configuration. */
  #recheckTimer: NodeJS.Timeout | undefined;
  /** Runs read-only commands inside this process. Without it, there is no `query.sock`. */
  readonly #answerQuery: AnswerQuery | undefined;

  constructor(files: PlainFiles, names: NodeNames, send: (message: FromPlanner) => void, answerQuery?: AnswerQuery) {
    this.#names = names;
    this.#send = send;
    this.#answerQuery = answerQuery;
    const sendToPeer = (body: Uint8Array): void => send({ type: 'toPeer', body: Buffer.from(body).toString('base64') });
    this.#configuration = new ConfigurationManager(files, {
      changed: (cib) => this.#configure(cib),
      problem: (problem) => send({ type: 'problem', problem }),
      committed: (problem) => send({ type: 'problem', problem }),
      isPeerGone: async (store) => isPeerGone(store, await this.#requestSituation()),
      send: sendToPeer,
    });
    this.#attributeWriter = new AttributeWriter({
      state: () => this.#configuration.store?.state,
      commit: (candidate) => this.#configuration.commit(candidate),
      nodes: this.#members(),
      now: () => new Date().toISOString(),
      // Tells the daemon which of its queued attributes have been committed, or rejected for good.
      settled: (ids) => send({ type: 'settled', ids }),
      problem: (problem) => send({ type: 'problem', problem }),
    });
    this.#exitReasons = new ExitReasonExchange({
      node: names.node,
      send: sendToPeer,
      situation: () => this.#requestSituation(),
    });
  }

  open(): Promise<void> {
    return this.#configuration.open(this.#names);
  }

  /**
   * Activates a configuration. The daemon gets it before any problem report, because it starts with the first message.
   */
  #configure(cib: Cib): void {
    // The digest is sent in every keepalive, so it must reveal no secret.
    const digest = configurationDigest(cibFromTree(this.#callNames.withoutSecrets(cibToTree(cib))), sha256);
    if (digest === this.#digest) {
      // A confirmation does not change the digest.
      if (fencingWhenReadyOf(cib).fencingWhenReady !== undefined) this.#prepare(cib, digest, nowS());
      return;
    }
    const leftOut = this.#prepare(cib, digest, nowS());
    // `leftOut` lists the configured resources and fence devices that Pairbeat cannot use, such as bundles.
    for (const { resource, why } of leftOut)
      this.#send({ type: 'problem', problem: { code: `crm-left-out-${why}`, fields: { resource } } });
    // An earlier release may have stored more than a commit can add today.
    const limited = checkLimits(cibToTree(cib), clusterLimits);
    if (!limited.ok) this.#send({ type: 'problem', problem: limited.problem });
  }

  /** Evaluates the configuration for the time `atS`, and sends the daemon the result if that is new. */
  #prepare(cib: Cib, digest: string, atS: number): PreparedConfiguration['leftOut'] {
    const environment = {
      nowS: atS,
      utcOffsetS,
      md5,
      nameCall: (definition: string) => this.#callNames.name(definition),
    };
    // The node list is made to match ha.cf, because a former node would shift the numbers of clone instances.
    const memberCib = withoutFormerNodes(withNodes(cib, this.#members()), this.#members());
    const { configuration, calls, fencing, outline, leftOut, recheckInMs } = prepareConfiguration(
      memberCib,
      digest,
      this.#names.node,
      environment,
    );
    this.#planService = new PlanService(cib, environment, this.#members());
    this.#digest = digest;
    this.#cib = cib;
    this.#preparedAtS = atS;
    clearTimeout(this.#recheckTimer);
    this.#recheckTimer =
      recheckInMs === undefined ? undefined : setTimeout(() => this.#prepare(cib, digest, nowS()), recheckInMs).unref();
    const secrets = secretsInTree(cibToTree(cib));
    const { store } = this.#configuration;
    const mayRollBack = store !== undefined && activeVersion(store.state)?.entry.unconfirmed !== undefined;
    // `calls` has the agent and the parameters of each resource.
    const configured = {
      configuration,
      calls,
      fencing,
      alerts: prepareAlerts(cib),
      outline,
      // A rollback would remove the devices and leave fencing on, so that nothing could start.
      ...(mayRollBack ? {} : fencingWhenReadyOf(cib)),
      ...(secrets.length === 0 ? {} : { secrets }),
      ...(pairEnablingAcls(cibToTree(cib)) === undefined ? {} : { areOperatorsReadOnly: true }),
    };
    if (isDeepStrictEqual(configured, this.#configured)) return leftOut;
    this.#configured = configured;
    this.#writeFiles();
    this.#send({ type: 'configured', configured });
    return leftOut;
  }

  #members(): readonly string[] {
    const { node, peer } = this.#names;
    return peer === undefined ? [node] : [node, peer];
  }

  async handle(message: ToPlanner): Promise<void> {
    switch (message.type) {
      case 'ask':
        return this.#answer(message.question);
      case 'assess':
        return this.#assess(message);
      case 'pair':
        return this.#configuration.setPeerStatus(message.pair);
      case 'fromPeer': {
        const body = Buffer.from(message.body, 'base64');
        if (!this.#exitReasons.receive(body)) this.#configuration.fromPeer(body);
        return;
      }
      // The permanent attributes that agents have set, and that are still to be committed.
      case 'pendingAttributes':
        return this.#attributeWriter.setPending(message.attributes);
      case 'reload':
        return this.#configuration.reload();
      case 'ping':
        return this.#send({ type: 'pong' });
      case 'situation':
        this.#situationRequests.get(message.id)?.(message.situation);
        return;
      case 'serve':
        return this.#serve(message);
    }
  }

  /**
   * Sends a plan. A question about another configuration is ignored: the daemon asks again when it receives the current
   * one.
   */
  #answer(question: CrmQuestion): void {
    if (this.#cib === undefined || question.configuration !== this.#digest) return;
    const atS = nowS();
    // A date may have passed before the timer fires, or the clock may have been set back. The scheduler would then see
    // other parameters than the daemon has, and restart the resource with the old ones.
    const mayBeOutdated = atS < this.#preparedAtS || (atS > this.#preparedAtS && this.#recheckTimer !== undefined);
    if (mayBeOutdated) this.#prepare(this.#cib, this.#digest, atS);
    this.#send({ type: 'planned', plan: this.#planService!.answer(question, atS) });
  }

  /** Sends an outlook. It pauses before each run of the scheduler, so that a request for a plan is answered first. */
  async #assess({ question, isTwoNode }: ToPlanner & { readonly type: 'assess' }): Promise<void> {
    const { id } = question;
    const [service, outline] = [this.#planService, this.#configured?.outline];
    if (service === undefined || outline === undefined || question.configuration !== this.#digest)
      return this.#send({ type: 'assessed', id });
    const steps = outlookSteps({ question, isTwoNode, outline, decide: (asked) => service.decide(asked, nowS()) });
    try {
      for (;;) {
        await new Promise((resolve) => setTimeout(resolve, outlookPauseMs));
        const step = steps.next();
        if (step.done) return this.#send({ type: 'assessed', id, outlook: step.value });
      }
    } catch (error) {
      // The daemon would put the same question to each new planner, so none would live to make the real plans. The
      // request stays unanswered, so that it is repeated only after a pause.
      const fields = { report: 'the forecast of a failover', error: String((error as Error).stack ?? error) };
      this.#send({ type: 'problem', problem: { code: 'reporting-fault', fields } });
    }
  }

  /**
   * Writes the attribute files for agents, and the configuration for a restarted daemon. Agents fall back to the socket
   * without them.
   */
  #writeFiles(): void {
    if (this.#runDir === undefined || this.#cib === undefined || this.#configured === undefined) return;
    try {
      saveLastConfigured(this.#runDir, this.#configured);
      writePermanentFiles(this.#runDir, withNodes(this.#cib, this.#members()));
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      const fields = { directory: this.#runDir, error: code ?? message };
      this.#send({ type: 'problem', problem: { code: 'attribute-files-unwritable', fields } });
    }
  }

  /** Only the daemon can judge a commit, because the protection also depends on its files and on the watchdogs. */
  #watchProtection(): () => Promise<Problem | undefined> {
    const replaced = this.#digest;
    const settings = (): unknown => [this.#configured?.fencing, { ...this.#configured?.configuration, digest: '' }];
    const before = settings();
    return async () => {
      if (replaced === '' || isDeepStrictEqual(before, settings())) return undefined;
      const loss = (await this.#requestSituation())?.protectionLoss;
      return loss?.replaced === replaced ? loss.warning : undefined;
    };
  }

  async #serve({ runDir, access }: ToPlanner & { readonly type: 'serve' }): Promise<void> {
    this.#runDir = runDir;
    this.#writeFiles();
    const { store } = this.#configuration;
    if (store === undefined) return;
    const service = new CibService({
      store,
      commit: (candidate) => this.#configuration.commit(candidate),
      temporaryChanges: () => this.#configuration.temporaryChanges,
      inUse: (stored) => this.#configuration.inUse(stored),
      renew: (id) => this.#configuration.renewTemporaryChange(id),
      confirmationLeftMs: () => this.#configuration.confirmationLeftMs,
      situation: async () => {
        const situation = await this.#requestSituation();
        // The daemon sends the queued attributes before its reply. Waiting for their commit lets the reader see what
        // agents have set.
        await this.#attributeWriter.whenIdle();
        return situation === undefined ? undefined : this.#exitReasons.withPeerReasons(situation);
      },
      // Until a configuration is active there is no plan service, so the status is built without parameter digests.
      withStatus: (cib, situation) =>
        this.#planService?.withStatus(cib, situation, nowS()) ??
        withStatus(cib, situation, { nowS: nowS(), digestOf: () => '' }),
      watchProtection: () => this.#watchProtection(),
      nodes: this.#members(),
      now: () => new Date().toISOString(),
      log: (problem) => this.#send({ type: 'problem', problem }),
    });
    const cibBytes = (): number => (activeVersion(store.state)?.document ?? store.state.rejected)?.length ?? 0;
    const mayLog = createRefusalBudget(() => performance.now());
    const logRefusal = (socket: string, uid: number | undefined, { code }: Problem): void => {
      if (!mayLog(String(uid))) return;
      const fields = { who: `user ${userNameOf(uid)} on ${socket}`, reason: code };
      this.#send({ type: 'problem', problem: { code: 'request-refused', fields } });
    };
    const served = await serveCib(runDir, access, (question, user) => service.answer(question, user), {
      refused: (tool, user, problem) => service.logRefusal(tool, user, problem),
      turnedAway: (uid, problem) => logRefusal('cib.sock', uid, problem),
      cibBytes,
    });
    if (!served.ok) this.#send({ type: 'problem', problem: served.problem });
    if (this.#answerQuery === undefined) return;
    const queries = await serveQueries({
      runDir,
      access,
      answer: this.#answerQuery,
      read: (isRoot, withStatus) => service.readParsed(isRoot, withStatus),
      turnedAway: (uid, problem) => logRefusal('query.sock', uid, problem),
      cibBytes,
    });
    if (!queries.ok) this.#send({ type: 'problem', problem: queries.problem });
  }

  #requestSituation(): Promise<CrmQuestion | undefined> {
    const id = ++this.#lastRequestId;
    return new Promise((resolve) => {
      const answered = (situation: CrmQuestion | undefined): void => {
        clearTimeout(timer);
        this.#situationRequests.delete(id);
        resolve(situation);
      };
      const timer = setTimeout(answered, situationTimeoutMs, undefined);
      this.#situationRequests.set(id, answered);
      this.#send({ type: 'requestSituation', id });
    });
  }
}

/** The planner of a killed daemon may still be finishing its last request, and hold the lock. */
const lockTimeoutMs = 8000;

export async function runPlanner(directory: string, names: NodeNames, answerQuery?: AnswerQuery): Promise<void> {
  // The planner is idle most of the time, so its heap is shrunk one second after the last call of `noteActivity`.
  const noteActivity = shrinkWhenIdle();
  // Every piece of work involves a message to the daemon, so sending one marks the process as active. A ping is no work.
  const send = (message: FromPlanner): void => {
    process.stdout.write(encodePlannerLine(message));
    if (message.type !== 'pong') noteActivity();
  };
  // The iterator is created now, so that it buffers the lines that arrive while the store is being opened.
  const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  const prepared = preparePrivateDirectory(directory);
  if (!prepared.ok) return exitWithProblem(send, prepared.problem);
  const lock = await lockDirectory(directory, lockTimeoutMs);
  if (lock === undefined) return exitWithProblem(send, { code: 'configuration-locked', fields: { directory } });
  const planner = new PlannerProcess(createPlainFiles(directory), names, send, answerQuery);
  await planner.open();
  // These report the files that were renamed while the directory was made private.
  for (const problem of prepared.value) send({ type: 'problem', problem });
  for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
    const message = parseToPlanner(line.value);
    if (!message.ok) throw new Error(`invalid message from the daemon: ${message.problem.reason}`);
    void planner.handle(message.value);
  }
  // The socket must close with the daemon, or tools would assume that the cluster is running.
  process.exit(0);
}

/** Reports the problem and exits. The daemon starts another planner, which tries again. */
function exitWithProblem(send: (message: FromPlanner) => void, problem: Problem): never {
  send({ type: 'problem', problem });
  process.exit(1);
}
