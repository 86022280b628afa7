/**
 * Runs the programs of the `respawn` and `failfast` lines of ha.cf. The pure state machine in the core decides when to
 * start, signal or give up a program, and this file performs its effects. The programs run in the agent host because it
 * forks cheaply and outlives the daemon, so they keep running through a restart of the daemon.
 *
 * Each program runs as its configured user in its own session, with /dev/null for input and output.
 *
 * The agent host is the separate process that runs resource agents. Events and log codes call the programs services.
 */
import type { ChildProcess } from 'node:child_process';
import type { Problem } from '../../core/base/result.ts';
import type { RespawnConfiguration } from '../../core/config/configuration.ts';
import {
  programText,
  type RespawnEffect,
  type RespawnEvent,
  type RespawnExit,
  type RespawnView,
  viewOf,
} from '../../core/respawn/program.ts';
import { createRespawnState, respawnDeadline, stepRespawn } from '../../core/respawn/supervisor.ts';
import { resetOutOfMemoryScore } from '../../io/process/oom-score.ts';
import { signal } from '../../io/process/process-identity.ts';
import { spawnAs } from '../../io/process/spawn-as-user.ts';
import { findUser, type User } from '../../io/system/users.ts';
import type { Clock } from '../../ports/clock.ts';
import type { LogLevel } from '../../ports/log.ts';
import type { RespawnRecord } from './respawn-record.ts';

export interface RespawnSystem {
  readonly clock: Clock;
  /** Stores the process IDs of the programs, so that the next host can end them if this one crashes. */
  readonly record: RespawnRecord;
  /** Returns the environment of agents. The user's own variables are added to it. */
  environment(): Readonly<Record<string, string>>;
  log(level: LogLevel, message: Problem): void;
  /** Called after every step, with the state of all programs. */
  changed(programs: readonly RespawnView[]): void;
  /** Called when a failfast program has died. `failed` must be called if the machine cannot be rebooted. */
  reboot(failed: () => void): void;
  readonly findUser?: (name: string) => Promise<User | undefined>;
}

export interface RespawnRunner {
  configure(programs: readonly RespawnConfiguration[]): void;
  /** Starts again the programs that were given up after too many quick exits. */
  retry(): void;
  views(): readonly RespawnView[];
  /**
   * Stops all programs in reverse order, and calls `done` when none is left. A call of `configure` in the meantime
   * drops `done`.
   */
  stopAll(done: () => void): void;
}

export function createRespawnRunner(system: RespawnSystem): RespawnRunner {
  const state = createRespawnState();
  /** The programs that are starting or running, by ID. The value is undefined until the process exists. */
  const processes = new Map<string, ChildProcess | undefined>();
  const pendingSignals = new Map<string, 'SIGTERM' | 'SIGKILL'>();
  let timer: NodeJS.Timeout | undefined;
  let whenStopped: (() => void) | undefined;
  /** No program is started before the processes that a crashed host left have ended. */
  const ready = system.record.endLeftovers().then((count) => {
    if (count > 0) system.log('warning', { code: 'services-left-behind', fields: { count } });
  });

  const step = (event: RespawnEvent): void => {
    for (const effect of stepRespawn(state, event, system.clock.nowUs())) performEffect(effect);
    clearTimeout(timer);
    const dueUs = respawnDeadline(state);
    if (dueUs !== undefined)
      timer = setTimeout(() => step({ type: 'timer' }), Math.max(0, Math.ceil((dueUs - system.clock.nowUs()) / 1000)));
    system.changed(state.list.map(viewOf));
    // A program stays in the list until its process has ended, so an empty list completes `stopAll`.
    if (state.list.length > 0) return;
    const done = whenStopped;
    whenStopped = undefined;
    done?.();
  };

  const performEffect = (effect: RespawnEffect): void => {
    switch (effect.type) {
      case 'log':
        return system.log(effect.level, effect.message);
      case 'spawn':
        processes.set(effect.id, undefined);
        void ready.then(() => spawn(effect.id, effect.configuration));
        return;
      case 'signal': {
        const pid = processes.get(effect.id)?.pid;
        // The program is still waiting for the lookup of its user. It gets the signal as soon as it has started.
        if (pid === undefined) pendingSignals.set(effect.id, effect.signal);
        // The negative ID addresses the whole process group, so that the program's children get the signal too.
        else signal(-pid, effect.signal);
        return;
      }
      case 'reboot':
        return system.reboot(() => step({ type: 'rebootFailed', id: effect.id }));
    }
  };

  const spawn = async (id: string, configuration: RespawnConfiguration): Promise<void> => {
    const user = await (system.findUser ?? findUser)(configuration.user);
    const end =
      user === undefined ? notStarted(`there is no user ${configuration.user}`) : start(id, configuration, user);
    if (end !== undefined) onEnded(id, end);
  };

  /** Starts the program. Returns a result only if the start failed synchronously. */
  const start = (id: string, configuration: RespawnConfiguration, user: User): RespawnExit | undefined => {
    try {
      const { child, withGroups } = spawnAs(user, configuration.file, configuration.args, {
        cwd: '/',
        env: { ...system.environment(), ...userVariables(user) },
        detached: true,
        stdio: 'ignore',
      });
      child.once('error', (error) => {
        if (child.pid === undefined) onEnded(id, notStarted(codeOf(error)));
      });
      if (child.pid === undefined) return undefined;
      onStarted(id, configuration, child, child.pid);
      // This platform lacks the system calls that set the supplementary groups of the user, so the program runs without
      // them.
      if (!withGroups)
        system.log('warning', { code: 'service-without-groups', fields: { program: configuration.file } });
      return undefined;
    } catch (error) {
      return notStarted(codeOf(error));
    }
  };

  const onStarted = (id: string, configuration: RespawnConfiguration, child: ChildProcess, pid: number): void => {
    // The host may be protected from the OOM killer, and the program must not inherit that protection.
    resetOutOfMemoryScore(pid);
    processes.set(id, child);
    record();
    const fields = { program: programText(configuration), pid, user: configuration.user };
    system.log('info', { code: 'service-started', fields });
    child.once('exit', (exitCode, signalName) =>
      onEnded(
        id,
        signalName === null ? { kind: 'exited', exitCode: exitCode ?? 0 } : { kind: 'signalled', signal: signalName },
      ),
    );
    const pendingSignal = pendingSignals.get(id);
    if (pendingSignal !== undefined) signal(-pid, pendingSignal);
    pendingSignals.delete(id);
  };

  const onEnded = (id: string, end: RespawnExit): void => {
    processes.delete(id);
    pendingSignals.delete(id);
    record();
    step({ type: 'ended', id, end });
  };

  const record = (): void =>
    system.record.write([...processes.values()].map((child) => child?.pid).filter((pid) => pid !== undefined));

  return {
    configure(programs) {
      whenStopped = undefined;
      step({ type: 'configured', services: programs });
    },
    retry: () => step({ type: 'retry' }),
    views: () => state.list.map(viewOf),
    stopAll(done) {
      whenStopped = done;
      step({ type: 'configured', services: [] });
    },
  };
}

function userVariables({ name, home }: User): Record<string, string> {
  return { USER: name, LOGNAME: name, HOME: home ?? '/' };
}

const notStarted = (reason: string): RespawnExit => ({ kind: 'not-started', reason });

const codeOf = (error: unknown): string =>
  (error as NodeJS.ErrnoException).code ?? (error instanceof Error ? error.message : String(error));
