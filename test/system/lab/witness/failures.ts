/**
 * The failures that the witness trials play, each as one round. A round begins with a whole, PROTECTED pair, and ends by
 * undoing its failure. witness.lab.test.ts checks after each round that the observer has never seen two owners.
 */
import { eventually, expectAtMost, expectEqual, expectTrue } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { type CutDirection, sendSignal, sleep } from '../../../../src/demo/lab/machine.ts';
import { link, pathToWitness, type Trial } from './trial.ts';

export interface Round {
  readonly trial: Trial;
  readonly active: Host;
  readonly standby: Host;
  /** Counts from 0. */
  readonly number: number;
}

/** If the address has moved, a round returns the milliseconds from the failure until the other node answered. */
export type Failure = (round: Round) => Promise<unknown>;

export const activeLosesPower: Failure = async ({ trial, active, standby }) => {
  const tookMs = await trial.takeover(standby, active.crash());
  await trial.undisturbed(standby, () => bringBack(trial, active));
  return tookMs;
};

export const standbyLosesPower: Failure = ({ trial, active, standby }) =>
  trial.undisturbed(active, async () => {
    standby.crash();
    await trial.outlastLease();
    await bringBack(trial, standby);
  });

/** The direction is that of the lost frames, as the active node sees it. */
export const linkFails =
  (direction: CutDirection): Failure =>
  ({ trial, active }) =>
    trial.undisturbed(active, async () => {
      await active.cut({ ...link, direction });
      await trial.untilVote(active);
      await trial.outlastLease();
      await active.heal(link);
      await trial.whole();
    });

export const activeIsCutOff: Failure = async ({ trial, active, standby }) => {
  await active.cut(pathToWitness);
  const tookMs = await trial.takeover(standby, await active.cut(link));
  await trial.undisturbed(standby, async () => {
    for (const cable of [pathToWitness, link]) await active.heal(cable);
    await trial.whole();
  });
  return tookMs;
};

/** The witness is killed in one round, and frozen in the next. */
export const witnessThenStandbyLost: Failure = ({ trial, active, standby, number }) =>
  trial.undisturbed(active, async () => {
    const { server } = trial;
    const isKilled = number % 2 === 0;
    await (isKilled ? server.stop() : server.freeze());
    await trial.until(active, 'the standby has ceded its vote', ({ cededBy }) => cededBy === standby.name);
    standby.crash();
    await trial.outlastLease();
    await (isKilled ? server.start() : server.thaw());
    await bringBack(trial, standby);
  });

/** The pair has a fence device. The round ends only when the witness protects the pair again. */
export const witnessThenActiveLost: Failure = async ({ trial, active, standby }) => {
  await trial.undisturbed(active, async () => {
    await trial.server.stop();
    for (const host of [active, standby])
      await trial.until(host, 'the pair relies on its devices', ({ fallback }) => fallback === 'active');
    await trial.outlastLease();
  });
  expectEqual(await trial.isPermanent(active), true, 'the address has no lifetime');
  const tookMs = await trial.takeover(standby, active.crash());
  expectEqual(trial.power?.requests.at(-1)?.target, active.name, 'the node that was fenced');
  await trial.undisturbed(standby, async () => {
    await trial.server.start();
    await bringBack(trial, active);
  });
  expectEqual(await trial.isPermanent(standby), false, 'the address has no lifetime');
  return tookMs;
};

/**
 * In every other round the restart falls at a random moment before or around the claim. A lease may then end, as it may
 * whenever qnetd restarts, but one node must serve again while the split lasts.
 */
export const witnessRestartsInSplit: Failure = async ({ trial, active, number }) => {
  const isAfterVote = number % 2 === 0;
  const wasInterrupted = trial.watch(active);
  await active.cut(link);
  await (isAfterVote ? trial.untilVote(active) : sleep(Math.random() * trial.options.deadtimeMs));
  await trial.server.stop();
  await trial.server.start();
  await trial.outlastLease();
  await trial.owner();
  if (isAfterVote && trial.options.kind === 'etcd')
    expectEqual(wasInterrupted(), false, 'the node with the vote has lost the address');
  await active.heal(link);
};

export const processesKilled: Failure = async ({ trial, active, standby }) => {
  const atUs = freeze(trial, active);
  // They are frozen first, so that none can react to the end of another.
  for (const pid of trial.processes(active)) sendSignal(pid, 'SIGKILL');
  const tookMs = await trial.takeover(standby, atUs);
  expectEqual(trial.processes(active), [], 'the processes that are left');
  await trial.undisturbed(standby, () => bringBack(trial, active));
  return tookMs;
};

export const processesFrozen: Failure = async ({ trial, active, standby }) => {
  const tookMs = await trial.takeover(standby, freeze(trial, active));
  await trial.undisturbed(standby, async () => {
    active.resume();
    await trial.whole();
  });
  return tookMs;
};

/** The former standby returns in one round, and the active node in the next. */
export const bothLosePower: Failure = async ({ trial, active, standby, number }) => {
  const [first, second] = number % 2 === 0 ? [standby, active] : [active, standby];
  for (const host of [active, standby]) host.crash();
  await returnsAlone(trial, first, trial.options.kind === 'etcd');
  await trial.start(second);
};

export const bothLosePowerInTurn: Failure = async ({ trial, active, standby }) => {
  standby.crash();
  await trial.untilVote(active);
  active.crash();
  await returnsAlone(trial, standby, false);
  standby.crash();
  await returnsAlone(trial, active, trial.options.kind === 'etcd');
  await trial.start(standby);
};

export const daemonsRestart: Failure = ({ trial, active, standby }) =>
  trial.undisturbed(active, async () => {
    for (const host of [active, standby]) {
      await trial.run(host, 'heartbeat', '-R');
      await trial.whole();
    }
    await trial.outlastLease();
  });

/** Each daemon is started again at once, as by a service manager. */
export const daemonsCrash: Failure = ({ trial, active, standby }) =>
  trial.undisturbed(active, async () => {
    for (const host of [active, standby]) {
      trial.pair.daemon(host).kill('SIGKILL');
      await trial.pair.daemon(host).exited;
      await bringBack(trial, host);
    }
    await trial.outlastLease();
  });

/** The node that remains needs no witness, so each stop is followed by a loss of the witness. */
export const cleanStops: Failure = async ({ trial, active, standby }) => {
  const goesOnAlone = async (remaining: Host, stopped: Host): Promise<void> => {
    await remaining.cut(pathToWitness);
    await trial.outlastLease();
    await remaining.heal(pathToWitness);
    await bringBack(trial, stopped);
  };
  await trial.undisturbed(active, async () => {
    expectEqual(await trial.pair.stop(standby), 0, 'the exit code of the standby');
    await goesOnAlone(active, standby);
  });
  const atUs = trial.lab.nowUs();
  expectEqual(await trial.pair.stop(active), 0, 'the exit code of the active node');
  const tookMs = await trial.takeover(standby, atUs);
  expectAtMost(tookMs, trial.options.deadtimeMs, 'the milliseconds of a handover, which waits for no lease');
  await trial.undisturbed(standby, () => goesOnAlone(standby, active));
  return tookMs;
};

/** In maintenance mode, the address outlives the lease of a frozen or stopped node, and the peer does not start it. */
export const frozenInMaintenance: Failure = ({ trial, active }) =>
  trial.undisturbed(active, async () => {
    const setMaintenance = async (isOn: boolean): Promise<void> => {
      await trial.run(active, 'crm', 'configure', 'property', `maintenance-mode=${isOn}`);
      const sentence = isOn ? 'the address is permanent' : 'the address has a lifetime again';
      await eventually(
        sentence,
        () => trial.isPermanent(active),
        (isPermanent) => isPermanent === isOn,
      );
    };
    await setMaintenance(true);
    freeze(trial, active);
    await trial.outlastLease();
    active.resume();
    await trial.pair.settled();
    expectEqual(await trial.pair.stop(active), 0, 'the exit code of the active node');
    await trial.outlastLease();
    await trial.start(active);
    await trial.pair.settled();
    await setMaintenance(false);
    await trial.whole();
  });

/** Stops all of Pairbeat's processes on the host, and returns the time. */
export function freeze(trial: Trial, host: Host): number {
  const pids = trial.processes(host);
  expectTrue(pids.length >= 3, 'the daemon, the agent host and the witness client run', host.processes());
  for (const pid of pids) host.pause(pid);
  return trial.lab.nowUs();
}

async function bringBack(trial: Trial, host: Host): Promise<void> {
  await trial.start(host);
  await trial.whole();
}

/** Boots one host while the other is off, and checks whether it serves without an operator. */
async function returnsAlone(trial: Trial, host: Host, serves: boolean): Promise<void> {
  const initdeadMs = trial.shortenInitdead();
  await trial.start(host);
  const sinceUs = trial.lab.nowUs();
  if (serves) return void (await trial.owner(host));
  await trial.until(host, 'it reaches the witness', ({ reachable }) => reachable === true);
  await sleep(initdeadMs);
  await trial.outlastLease();
  expectEqual(await trial.ownersSince(sinceUs), [], 'the nodes that have answered');
  expectEqual((await trial.pair.status(host))?.protection.state, 'CANNOT FAIL OVER', 'the state of the waiting node');
}
