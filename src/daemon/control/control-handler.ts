/**
 * Carries out the requests that commands such as `pairbeat status` and `hb_standby` send to the daemon's control
 * sockets. Each request has a verb. Queries are answered directly, and most other verbs become a command for the core.
 * `client-connection.ts` has checked the caller's rights and the arguments before a request arrives here.
 *
 * The core is the daemon's pure logic: it takes events and returns effects, and does no I/O. The driver is the loop
 * that feeds it.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { maskData } from '../../core/base/secret.ts';
import type { RequestedChange } from '../../core/node/attributes/reserved-attributes.ts';
import type { NodeCommand } from '../../core/node/events.ts';
import type { FenceProbeReport } from '../../protocol/fence-probe.ts';
import type { LinkTestReport } from '../../protocol/link-test.ts';
import { configurationFor, statusFor, timelineFor } from '../../protocol/public-view.ts';
import type {
  CommandReport,
  ConfigurationReport,
  KeysReport,
  ReloadReport,
  TimelineReport,
  VerbArguments,
} from '../../protocol/schemas.ts';
import type { MembershipReport, StatusReport } from '../../protocol/status.ts';
import { verbs } from '../../protocol/verbs.ts';
import type { LinkQuality } from '../../protocol/web-api.ts';
import type { Driver } from '../driver/driver.ts';
import type { CommandProgress } from '../driver/pending-commands.ts';
import type { FailoverSetting } from '../health/failover-setting.ts';
import type { EventHistory } from '../history/event-history.ts';
import type { Readiness } from '../readiness/readiness.ts';
import type { ChangeKeysOptions } from '../reload/change-keys.ts';
import type { ReloadOptions } from '../reload/reload.ts';
import type { Requests } from '../requests/requests.ts';
import type { GuardUpdates } from '../units/guard-updates.ts';
import type { UnitRecords } from '../units/unit-records.ts';
import type { ResetTest } from '../watchdog/reset-test.ts';
import type { Administration } from './cluster-administration.ts';
import type { Caller, RequestHandler } from './control-server.ts';
import { watchPromptly } from './prompt-watch.ts';
import type { SetupRelay } from './setup-relay.ts';

export interface ControlHandlerOptions {
  readonly failures?: { recordDrill(record: VerbArguments['recordDrill']): void };
  readonly driver: Driver;
  readonly administration: Administration;
  readonly attributeRefusal: (change: RequestedChange, isRoot: boolean) => Problem | undefined;
  readonly standbyRefusal: () => Problem | undefined;
  readonly status: () => StatusReport;
  readonly membership: () => MembershipReport;
  readonly configuration: (caller: Caller) => ConfigurationReport;
  readonly linkTest: (durationMs: number) => Promise<Result<LinkTestReport>>;
  readonly linkQuality: () => readonly LinkQuality[];
  readonly probeFence: (asksPower: boolean) => Promise<Result<FenceProbeReport>>;
  readonly watchdogTest?: Pick<ResetTest, 'run'>;
  readonly readiness?: Pick<Readiness, 'check' | 'accept'>;
  readonly unitGuard?: Pick<GuardUpdates, 'change'> | undefined;
  readonly noteWork?: (note: VerbArguments['plannedWork']) => Promise<void>;
  readonly unitRecords?: Pick<UnitRecords, 'choose'>;
  readonly healthFailover?: Pick<FailoverSetting, 'change'>;
  readonly setupRelay?: Pick<SetupRelay, 'run'>;
  readonly requests?: Pick<Requests, 'ask' | 'setting'>;
  readonly switchOnPeer: () => Promise<Result<void>>;
  readonly reloadKeys: (options: ChangeKeysOptions) => Promise<Result<KeysReport>>;
  /** Restarts the respawn programs that were given up after too many failures. */
  readonly retryRespawnPrograms?: () => void;
  readonly clearAlertAlarms?: () => void;
  readonly reload: (options: ReloadOptions) => Promise<Result<ReloadReport>>;
  readonly restart: (who: string) => Promise<Result<CommandReport>>;
  /** Resolves when the scheduler has had a moment to judge the latest change, so that the status includes it. */
  readonly whenStatusIsCurrent?: () => Promise<void> | undefined;
  /** Returns the effective directives. It is called for each request, because a reload changes them. */
  readonly parameters: () => Readonly<Record<string, string>>;
  readonly timeline: (count: number) => TimelineReport;
  readonly history?: Pick<EventHistory, 'latest' | 'page' | 'lostCommits' | 'lastDrill'> &
    Partial<Pick<EventHistory, 'revision' | 'onActivity'>>;
  readonly nowMs: () => number;
  readonly msUntilKeepalive?: () => number;
  readonly self: string;
  readonly peer: string;
  /** Returns true if a built-in program of this name, such as ipfail, is enabled on this node. */
  readonly hasClient: (name: string) => boolean;
}

/** The interval at which a `watch` request gets a new status. */
const watchIntervalMs = 500;
/** This many history events fit into one answer, even if all are long. */
const historyPageMax = 200;

export function createControlHandler(options: ControlHandlerOptions): RequestHandler {
  const handle = createVerbHandler(options);
  return (...call) => {
    const outcome = handle(...call);
    // The answer to an operator's command, or its refusal, may name a resource of haresources with its arguments.
    return verbs[call[0]].rights === 'operate' && outcome instanceof Promise
      ? outcome.then((answer) => maskData(answer))
      : outcome;
  };
}

function createVerbHandler(options: ControlHandlerOptions): RequestHandler {
  const { driver, administration } = options;
  const runCommand = (command: NodeCommand, { who }: Caller, wait = true): Promise<Result<CommandReport>> =>
    awaitCommand(options, driver.command(command, who), wait);

  return (...call) => {
    // Testing `verb` narrows `args` to `VerbArguments[verb]`.
    const [verb, args, caller] = call;
    switch (verb) {
      // `statusFor` and the like remove confidential details if the caller is not an operator.
      case 'status':
        return Promise.resolve(args.immediately === true ? undefined : options.whenStatusIsCurrent?.()).then(() =>
          success(statusFor(caller, options.status())),
        );
      case 'membership':
        return Promise.resolve(success(options.membership()));
      case 'parameters':
        return Promise.resolve(success(options.parameters()));
      case 'timeline': {
        const { count = 100 } = args;
        // The history quotes agents and names users, so only operators get it.
        const history = caller.isOperator ? options.history?.latest(Math.min(count, historyPageMax)) : undefined;
        const report = timelineFor(caller, options.timeline(count));
        return Promise.resolve(success(history === undefined ? report : { ...report, history }));
      }
      case 'history': {
        const page = options.history?.page(args.sinceMs ?? 0, args.count ?? historyPageMax);
        return (page ?? Promise.resolve({ events: [] })).then(success);
      }
      case 'watch':
        return args.prompt === true ? watchPromptly(options, caller) : watch(options, caller);
      case 'clientStatus':
        return clientStatus(options, args);
      case 'recordDrill':
        options.failures?.recordDrill(args);
        return Promise.resolve(options.history?.lastDrill.record(args, caller.who)).then(() =>
          success<CommandReport>({ state: 'done' }),
        );
      case 'linkQuality':
        return Promise.resolve(success(options.linkQuality()));
      case 'linkTest':
        return options.linkTest(args.seconds * 1000);
      // As in hb_standby, `scope` selects `all` groups, those that prefer this node (`local`), or the others
      // (`foreign`). With `wait`, the answer comes when the handover has finished, and not as soon as it is accepted.
      case 'standby':
      case 'takeover': {
        const { scope, groups, wait } = args;
        return runCommand({ verb, scope, ...(groups === undefined ? {} : { groups }) }, caller, wait === true);
      }
      case 'setNode':
        return administration.setNode(args, caller.who).then(asReport);
      case 'addNode':
        return Promise.resolve(asReport(administration.addNodes(args.nodes)));
      case 'deleteNode':
        return Promise.resolve(asReport(administration.deleteNodes(args.nodes, caller.who)));
      case 'outdatePeer':
        return outdatePeer(options, args, caller.who);
      case 'cleanup': {
        // `looks` is the protocol's name for probing the resource again. A cleanup clears recorded failures. Without a
        // group it covers everything, including the respawn programs.
        const { looks: reprobe, ...target } = args;
        if (target.group === undefined) {
          options.retryRespawnPrograms?.();
          options.clearAlertAlarms?.();
        }
        return runCommand({ verb, ...target, ...(reprobe === undefined ? {} : { reprobe }) }, caller);
      }
      case 'attribute': {
        const problem = options.attributeRefusal(args, caller.isRoot === true);
        return problem === undefined ? runCommand({ verb, ...args }, caller) : Promise.resolve({ ok: false, problem });
      }
      // Sets the fail count of a resource, in crm mode.
      case 'failures':
        return runCommand({ verb, ...args }, caller);
      // Stops managing a group without stopping it, until `manage`. The time is read here, because the core has no
      // clock.
      case 'unmanage': {
        const at = `${new Date().toISOString().slice(0, 19)}Z`;
        return runCommand({ verb, ...args, at }, caller);
      }
      case 'manage':
        return runCommand({ verb, ...args }, caller);
      case 'setStandby': {
        const problem = args.isOn && args.onPeer !== true ? options.standbyRefusal() : undefined;
        return problem === undefined ? runCommand({ verb, ...args }, caller) : Promise.resolve({ ok: false, problem });
      }
      case 'watchdogTest':
        return (
          options.watchdogTest?.run(args.dryRun === true, caller.who, caller.gone) ??
          Promise.resolve(failure('watchdog-test-no-device', { node: options.self }))
        );
      case 'checkReadiness':
        return options.readiness?.check(args.waitMs) ?? Promise.resolve(failure('readiness-unfinished'));
      case 'acceptDifferences':
        return options.readiness?.accept(args) ?? Promise.resolve(failure('readiness-unfinished'));
      case 'guardUnits':
        return options.unitGuard?.change(args.isOn) ?? Promise.resolve(failure('unit-guard-no-systemd'));
      case 'chooseForUnit':
        return options.unitRecords?.choose(args) ?? Promise.resolve(failure('daemon-starting'));
      case 'healthFailover':
        return options.healthFailover?.change(args.isOn) ?? Promise.resolve(failure('daemon-starting'));
      case 'plannedWork':
        return options.noteWork?.(args).then(() => success(null)) ?? Promise.resolve(failure('daemon-starting'));
      case 'procedureStep':
        return options.setupRelay?.run(args) ?? Promise.resolve(failure('procedure-needs-crm'));
      case 'postgresqlSetup':
        return options.setupRelay?.run(args) ?? Promise.resolve(failure('postgresql-needs-crm'));
      case 'askAsClient':
        return options.requests?.ask(args) ?? Promise.resolve(failure('daemon-starting'));
      case 'setRequests':
        return (
          options.requests?.setting.change(args.requests, args.awaited) ?? Promise.resolve(failure('daemon-starting'))
        );
      case 'probeFence':
        return options.probeFence(args.power === true);
      // An administrator states that the peer is powered off, which replaces fencing.
      case 'confirmOff':
        return runCommand({ verb, ...args, node: args.node.toLowerCase() }, caller);
      case 'fence': {
        const node = args.node.toLowerCase();
        return args.action === 'on' ? switchOn(options, node) : runCommand({ verb, node, action: args.action }, caller);
      }
      // Clears the record of a past split brain, which the status shows until then.
      case 'acknowledgeSplit':
        options.history?.lostCommits.acknowledge();
        return runCommand({ verb }, caller);
      case 'configuration':
        return Promise.resolve(success(configurationFor(caller, options.configuration(caller))));
      case 'reloadKeys':
        return options.reloadKeys({ ...args, who: caller.who });
      case 'reload':
        return options.reload({ ...args, who: caller.who });
      case 'restart':
        return options.restart(caller.who);
      case 'stop':
        driver.requestStop();
        return Promise.resolve(success<CommandReport>({ state: 'accepted' }));
    }
  };
}

/** Powers the peer on. For this node there is nothing to do, since it is evidently running. */
async function switchOn(
  { self, peer, switchOnPeer }: ControlHandlerOptions,
  node: string,
): Promise<Result<CommandReport>> {
  if (node !== self && node !== peer) return fail({ code: 'node-unknown', fields: { node, nodes: `${self} ${peer}` } });
  const done = node === self ? success(undefined) : await switchOnPeer();
  return done.ok ? success({ state: 'done' }) : done;
}

/**
 * Waits until the core has accepted the command, and with `wait` also until it has finished. Both promises of
 * `progress` resolve with a problem, or with undefined for success.
 */
async function awaitCommand(
  options: ControlHandlerOptions,
  progress: CommandProgress,
  wait: boolean,
): Promise<Result<CommandReport>> {
  const beganMs = options.nowMs();
  const refused = await progress.accepted;
  if (refused !== undefined) return fail(refused);
  if (!wait) return success({ state: 'accepted' });
  const failed = await progress.finished;
  return failed === undefined ? success({ state: 'done', durationMs: options.nowMs() - beganMs }) : fail(failed);
}

const clientTimeoutMs = 5000;

/** Answers `cl_status clientstatus`: whether a client program, such as ipfail, is online on a node. */
async function clientStatus(
  { driver, self, peer, hasClient }: ControlHandlerOptions,
  { node, client, timeoutMs = clientTimeoutMs }: VerbArguments['clientStatus'],
): Promise<Result<{ state: 'online' | 'offline' }>> {
  const name = node.toLowerCase();
  if (name === self) return success({ state: hasClient(client) ? 'online' : 'offline' });
  if (name !== peer) return failure('node-unknown', { node, nodes: `${self} ${peer}` });
  // The core asks the peer. The command succeeds if the program is online there, and fails with `client-offline` if
  // not.
  const { finished } = driver.command({ verb: 'askClient', client }, 'cl_status');
  const timeoutAbort = new AbortController();
  const silence = pause(timeoutMs, 'silent' as const, { signal: timeoutAbort.signal, ref: false }).catch(
    () => undefined,
  );
  const problem = await Promise.race([finished, silence]);
  timeoutAbort.abort();
  if (problem === 'silent') return failure('client-unanswered', { node: name, client, timeoutMs });
  if (problem === undefined) return success({ state: 'online' });
  return problem.code === 'client-offline' ? success({ state: 'offline' }) : { ok: false, problem };
}

/**
 * Asks the peer to mark its DRBD copy as outdated. DRBD names the peer by its host name, which may include a domain.
 * The answer waits for the outcome, because DRBD acts on it.
 */
function outdatePeer(
  options: ControlHandlerOptions,
  { resource, peer, timeoutMs }: VerbArguments['outdatePeer'],
  who: string,
): Promise<Result<CommandReport>> {
  const name = peer.toLowerCase();
  if (name !== options.peer && name.split('.')[0] !== options.peer)
    return Promise.resolve(failure('node-unknown', { node: peer, nodes: `${options.self} ${options.peer}` }));
  return awaitCommand(options, options.driver.command({ verb: 'outdatePeer', resource, timeoutMs }, who), true);
}

const asReport = (result: Result<void>): Result<CommandReport> =>
  result.ok ? success<CommandReport>({ state: 'done' }) : result;

const fail = (problem: Problem): Result<CommandReport> => ({ ok: false, problem });

async function* watch(options: ControlHandlerOptions, caller: Caller): AsyncIterable<Result<StatusReport>> {
  const { gone } = caller;
  while (!gone.aborted) {
    yield success(statusFor(caller, options.status()));
    // The pause rejects when the client disconnects, and leaves no listener behind.
    await pause(watchIntervalMs, undefined, { signal: gone }).catch(() => undefined);
  }
}
