/**
 * Runs the scripts of the `notify` lines when a group changes its state on this node (docs/configure/checks.md). It only
 * observes the core. The agent host runs the scripts of one group in order, and their results move nothing.
 */
import { readCheckReport } from '../../core/checks/report.ts';
import { type Standing, standingOf } from '../../core/checks/standing.ts';
import type { NotifyConfiguration, NotifyState, Program } from '../../core/config/runtime/checks.ts';
import { findGroup } from '../../core/node/groups/find-group.ts';
import { isInTransition } from '../../core/node/ownership/ownership-state.ts';
import { servedHere } from '../../core/node/ping/carrier-view.ts';
import { type NodeState, stageOf } from '../../core/node/state.ts';
import type { AgentHost, HookOutcome } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import type { DaemonAlarm } from '../daemon-alarms.ts';
import { hookTimeoutMs } from '../hooks/hooks.ts';
import { callOf, refusalOf, verdictOn } from './program-call.ts';
import { type NotifiedTarget, notifiedTargets, type Target, type TargetSource, unknownNames } from './targets.ts';

export interface NotifierParts {
  /** The live configuration, which a reload updates in place. */
  readonly configuration: TargetSource;
  readonly node: () => NodeState;
  readonly host: Pick<AgentHost, 'runHook'>;
  readonly log: Log;
  /** Called when the end of a script has changed `alarms`. */
  readonly changed?: () => void;
}

export class Notifier {
  readonly #parts: NotifierParts;
  /** The last state of each target, by its name, and when its scripts were last due. */
  readonly #states = new Map<string, { readonly state: NotifyState; readonly atUs: number }>();
  #watched: readonly NotifiedTarget[] = [];
  /** The configuration from which `#watched` was derived. */
  #source: readonly unknown[] = [];
  #alarms: readonly DaemonAlarm[] = [];
  /** The alarms about scripts whose last run was killed or did not begin, by `scriptKey`. */
  readonly #unfinished = new Map<string, DaemonAlarm>();
  /** What was found when each program was configured. Its first run may be months later. */
  #soundFiles = new Map<string, readonly string[]>();
  /** The groups that ran before this daemon did. Undefined while nothing is to be reported. */
  #adopted: Set<string> | undefined;

  constructor(parts: NotifierParts) {
    this.#parts = parts;
  }

  /** The names in pairbeat.conf that the CIB lacks, and the scripts that did not finish. */
  get alarms(): readonly DaemonAlarm[] {
    return [...this.#alarms, ...this.#unfinished.values()];
  }

  /** Handles `pairbeat cleanup`. */
  clearUnfinished(): void {
    this.#unfinished.clear();
  }

  /** Called once the node has booted. The previous daemon has already announced the `adopted` groups. */
  begin(adopted: readonly string[]): void {
    this.#adopted = new Set(adopted);
  }

  afterStep(): void {
    if (this.#adopted === undefined) return;
    this.#followConfiguration();
    if (this.#watched.length > 0) this.#announce((target, standing) => stateOf(this.#parts.node(), target, standing));
  }

  /** Called when the daemon ends. A group that it leaves running has not stopped. */
  stop(): void {
    const node = this.#parts.node();
    this.#announce(({ keys }) =>
      keys.some((key) => findGroup(node, key)?.ownership === 'running') ? undefined : 'stop',
    );
    this.#adopted = undefined;
  }

  #followConfiguration(): void {
    const { configuration, node, log } = this.#parts;
    const { tracking, groups, crm } = configuration;
    if (this.#source[0] === tracking && this.#source[1] === groups && this.#source[2] === crm) return;
    this.#source = [tracking, groups, crm];
    this.#soundFiles = new Map(
      tracking?.notifications.map(({ program }) => {
        const key = JSON.stringify(program);
        return [key, this.#soundFiles.get(key) ?? soundFilesOf(program)];
      }),
    );
    this.#watched = notifiedTargets(configuration);
    const names = new Set(this.#watched.map(({ target }) => target.name));
    for (const name of this.#states.keys()) if (!names.has(name)) this.#states.delete(name);
    const scripts = new Set(this.#watched.flatMap(({ target, lines }) => lines.map((line) => scriptKey(target, line))));
    for (const key of this.#unfinished.keys()) if (!scripts.has(key)) this.#unfinished.delete(key);
    this.#alarms = unknownNames(configuration).map((name) => {
      const raised = this.#alarms.find(({ problem }) => problem.fields['name'] === name);
      const problem = { code: 'check-target-unknown', fields: { name } };
      if (raised === undefined) log.write('warning', problem);
      return raised ?? { problem, sinceUs: node().nowUs };
    });
  }

  #announce(judge: (target: Target, standing: Standing) => NotifyState | undefined): void {
    const node = this.#parts.node();
    const report = readCheckReport(node.attributes.own);
    for (const { target, lines } of this.#watched) {
      // The state follows the checks as soon as they have risen, without `hold`.
      const standing = standingOf(report, target, true);
      const state = judge(target, standing);
      const last = this.#states.get(target.name);
      if (state === 'master' && last?.state === state && isReclaimedSince(node, target, last.atUs))
        this.#repeat({ target, lines }, standing.priority);
      if (state === undefined || state === last?.state) continue;
      // The first results may yet turn this into `fault`.
      if (state === 'backup' && !standing.isKnown && last?.state !== 'master') continue;
      this.#states.set(target.name, { state, atUs: node.nowUs });
      const wasAdopted = target.keys.filter((key) => this.#adopted?.delete(key)).length === target.keys.length;
      if (state === 'master' && wasAdopted) continue;
      for (const line of lines) if (line.states.includes(state)) this.#run(line, target, state, standing.priority);
    }
  }

  /** Runs the scripts for `master` and `split` after a split. A call that is configured for both runs once. */
  #repeat({ target, lines }: NotifiedTarget, priority: number): void {
    this.#states.set(target.name, { state: 'master', atUs: this.#parts.node().nowUs });
    const due = lines.filter(({ states }) => states.includes('master') || states.includes('split'));
    const calls = new Map(due.map((line) => [JSON.stringify({ ...line, states: [] }), line]));
    for (const line of calls.values()) this.#run(line, target, 'master', priority);
  }

  #run(line: NotifyConfiguration, target: Target, state: NotifyState, priority: number): void {
    const { program, hasArguments, type, name = target.name, timeoutMs = hookTimeoutMs } = line;
    const ended = (outcome?: HookOutcome): void => outcome && this.#record(line, target, state, outcome);
    // An agent host of an older release does not examine the file.
    const reason = refusalOf(program);
    if (reason !== undefined) {
      this.#parts.log.write('warning', { code: 'hook-unsafe', fields: { hook: program.file, reason } });
      return ended({ kind: 'unstarted', how: `it was not run, because ${reason}` });
    }
    const args = [
      ...program.args,
      ...(hasArguments ? [type, name, state.toUpperCase(), String(line.priority ?? priority)] : []),
    ];
    const soundFiles = this.#soundFiles.get(JSON.stringify(program)) ?? [];
    const call = { ...callOf({ ...program, args }, `notify ${target.name}`, timeoutMs), soundFiles };
    // A `master` script that hangs must not keep the `backup` script waiting for a day.
    this.#parts.host.runHook(timeoutMs > hookTimeoutMs ? { ...call, holdsQueueMs: hookTimeoutMs } : call, ended);
  }

  #record(line: NotifyConfiguration, target: Target, state: NotifyState, { kind, how, said }: HookOutcome): void {
    const key = scriptKey(target, line);
    // Only the text distinguishes a kill, also from the agent host of 1.0.0. Many scripts exit with an arbitrary code.
    if (how.startsWith('exit code')) this.#unfinished.delete(key);
    else {
      const cause = kind === 'unstarted' && said !== undefined ? `${how}: ${said}` : how;
      const fields = { script: line.program.file, name: target.name, state, cause };
      this.#unfinished.set(key, { problem: { code: 'notify-unfinished', fields }, sinceUs: this.#parts.node().nowUs });
    }
    this.#parts.changed?.();
  }
}

function soundFilesOf(program: Program): readonly string[] {
  const verdict = verdictOn(program);
  return verdict.kind === 'approved' ? verdict.soundFiles : [];
}

const scriptKey = ({ name }: Target, { states, program }: NotifyConfiguration): string =>
  JSON.stringify([name, states, program]);

/** In crm mode the peer gives up the members of a group one by one, and the scripts wait for the last. */
function isReclaimedSince(node: NodeState, { keys }: Target, sinceUs: number): boolean {
  const groups = keys.flatMap((key) => findGroup(node, key) ?? []);
  if (node.peer.presence === 'up' && groups.some(({ rivalry }) => rivalry !== undefined)) return false;
  return groups.some(({ reclaimedUs = 0 }) => reclaimedUs > sinceUs);
}

/** Returns undefined while the state is changing, and during a shutdown, which ends in `stop`. */
function stateOf(node: NodeState, { keys }: Target, { isFaulty }: Standing): NotifyState | undefined {
  const groups = keys.flatMap((key) => findGroup(node, key) ?? []);
  if (groups.length < keys.length || ['leaving', 'left'].includes(stageOf(node))) return undefined;
  if (groups.some(({ ownership, probe }) => isInTransition(ownership) || probe !== undefined)) return undefined;
  if (groups.every(({ ownership }) => ownership === 'running')) return 'master';
  if (groups.some(({ ownership }) => ownership === 'running')) return undefined;
  const cannotRun = groups.some(
    (group) =>
      group.ownership === 'startFailed' || group.ownership === 'stopFailed' || servedHere(node, group) === false,
  );
  return isFaulty || cannotRun ? 'fault' : 'backup';
}
