/** Runs one case of the recovery matrix, and judges it after the state, the accident and each repair. */
import { usPerSecond } from '../../../../src/core/base/types.ts';
import { conditionProblems } from '../../../../src/core/node/status/condition.ts';
import { describeWithAdvice } from '../../../../src/messages/catalogue.ts';
import type { Repair } from '../../../../src/simulator/faults/fault.ts';
import { cleanUp } from '../../../../src/simulator/faults/operator.ts';
import type { Machine } from '../../../../src/simulator/world/machine.ts';
import { presentCore } from '../../../../src/simulator/world/versions.ts';
import { expectationOf, type RecoveryException, recoveryExceptions } from '../../../support/recovery-judge.ts';
import { describeWorld } from '../describe-world.ts';
import type { SimulatedCase } from './cases.ts';
import { Site, tickS, together } from './site.ts';
import { accidentSteps, stateSteps } from './steps.ts';

export interface CaseOutcome {
  readonly failure: string | undefined;
  readonly exceptions: ReadonlySet<RecoveryException>;
}

/** The service must stay up for longer than a lease, because a node can serve for one after it has lost the right to. */
const steadyUs = 4 * usPerSecond;
const settlesWithinUs = 150 * usPerSecond;
/** A late pair is watched for this long, so that the failure says whether it recovers at all. */
const overtimeS = 40;
const commandsMax = 3;

/** A case that ends in an exception runs twice: once the wait must end with the repair, and once with the command. */
export function runCase(kind: SimulatedCase, onTrace?: (line: string) => void): CaseOutcome {
  const unattended = new Run(new Site(kind, onTrace), false).outcome();
  if (unattended.failure !== undefined || unattended.exceptions.size === 0) return unattended;
  const { failure, exceptions } = new Run(new Site(kind, onTrace), true).outcome();
  return { failure, exceptions: new Set([...unattended.exceptions, ...exceptions]) };
}

class Run {
  readonly #site: Site;
  readonly #isAttended: boolean;
  readonly #exceptions = new Set<RecoveryException>();
  /** Powers on the machines that the operator has switched off to confirm that. */
  readonly #powerOns: Repair[] = [];
  #statusFailure: string | undefined;

  constructor(site: Site, isAttended: boolean) {
    this.#site = site;
    this.#isAttended = isAttended;
  }

  outcome(): CaseOutcome {
    const site = this.#site;
    const { world, kind } = site;
    this.#boot();
    const endState = stateSteps[kind.state](site, site.machineOf(kind.holder));
    if (endState !== undefined) this.#judge('in the state');
    const endAccident = accidentSteps[kind.accident](site, site.machineOf(kind.target));
    this.#judge('after the accident');
    const repairs = [
      ['after the repair', endAccident],
      ['after the end of the state', endState],
    ] as const;
    for (const [stage, repair] of kind.endsFirst === 'accident' ? repairs : repairs.toReversed()) {
      if (repair === undefined || world.violation !== undefined) continue;
      repair();
      this.#judge(stage);
    }
    if (this.#powerOns.length > 0 && world.violation === undefined) {
      together(this.#powerOns)();
      this.#judge('after the return of the peer');
    }
    const { violation } = world;
    if (violation) world.trace(undefined, 'world', () => `\n${describeWorld(world).join('\n')}`);
    return {
      failure: violation ? `${violation.checker}: ${violation.text}` : this.#statusFailure,
      exceptions: this.#exceptions,
    };
  }

  #boot(): void {
    const site = this.#site;
    const { world, kind } = site;
    if (kind.state === 'mixed-releases') site.machineOf(kind.holder).version = 'previous';
    for (const machine of world.machines) machine.powerOn();
    // The seed spreads the accidents over the keepalive interval.
    site.wait(2.5 + (world.seed % 500) / 1000);
    if (site.observer.server !== site.active) this.#fail('the preferred node does not serve after the boot');
  }

  #judge(stage: string, commands = 0): void {
    const { world, observer } = this.#site;
    if (world.violation !== undefined) return;
    world.trace(undefined, 'judge', () => stage);
    if (this.#comesToServe(stage) || world.violation !== undefined) return;
    const expectation = expectationOf(observer.facts);
    if (expectation.kind === 'no-node') return;
    if (expectation.kind === 'must-serve') return this.#failAsLate(stage);
    const { exception } = expectation;
    this.#exceptions.add(exception);
    world.trace(world.machines[expectation.node], 'waits', () => exception);
    if (!this.#isAttended) return;
    if (commands === commandsMax) return this.#fail(`${stage}, the command does not end the wait ${exception}`);
    this.#attend(exception, world.machines[expectation.node]);
    this.#judge(commands === 0 ? `${stage} and the command for ${exception}` : stage, commands + 1);
  }

  /** Returns false if no node serves at some moment after the bound. */
  #comesToServe(stage: string): boolean {
    const { world, observer } = this.#site;
    const beganUs = world.nowUs;
    let downUs = beganUs;
    let dueUs = beganUs;
    observer.changedUs = beganUs;
    while (world.violation === undefined) {
      this.#site.wait(tickS);
      if (observer.server === undefined) {
        downUs = world.nowUs;
        dueUs = Math.max(observer.changedUs + observer.boundUs, observer.areInContact ? 0 : dueUs);
      }
      if (world.nowUs - beganUs > settlesWithinUs) this.#fail(`${stage}, the daemons keep restarting`);
      if (
        observer.server === undefined &&
        downUs > dueUs &&
        !(isBooting(world.machines) && expectationOf(observer.facts).kind !== 'must-serve')
      )
        return false;
      if (world.nowUs - Math.max(downUs, observer.changedUs) >= this.#steadyUs() && !isBooting(world.machines)) break;
    }
    return true;
  }

  /** A daemon without its peer decides again at the end of `initdead`, and of the lease that covers a restart. */
  #steadyUs(): number {
    const { world, observer, kind } = this.#site;
    if (observer.areInContact) return steadyUs;
    if (kind.accident === 'upgrade' && world.witness !== undefined) return steadyUs + 30 * usPerSecond;
    return (
      steadyUs +
      (world.machines.some((each) => each.daemon?.runs && observer.of(each).startedAlone)
        ? 1000 * world.setup.initdeadMs
        : 0)
    );
  }

  #attend(exception: RecoveryException, machine: Machine): void {
    const site = this.#site;
    const { world } = site;
    const running = world.machines.filter((each) => each.daemon?.runs);
    // Nothing monitors an unmanaged resource, so only its own node notices its loss.
    this.#checkStatus(exception, exception === 'maintenance' ? running : [machine]);
    if (exception === 'standby') site.commit(machine, { standby: undefined });
    else if (exception === 'maintenance') for (const each of running) site.endMaintenance(each);
    else if (exception === 'failed-stop' || exception === 'failed-start')
      for (const each of running) cleanUp(world, each, undefined);
    else {
      this.#powerOns.push(site.cutPower(machine.other));
      site.wait(3);
      site.confirmOff(machine);
    }
  }

  #checkStatus(exception: RecoveryException, machines: readonly Machine[]): void {
    const daemons = machines.flatMap(({ daemon }) => daemon ?? []);
    if (daemons.some(({ core }) => core !== presentCore)) return;
    const status = daemons
      .flatMap(({ engine }) => conditionProblems(engine.node))
      .map(({ problem }) => describeWithAdvice(problem));
    if (!status.some((line) => recoveryExceptions[exception].command.test(line)))
      this.#statusFailure ??= `status: no line names the command for ${exception}: ${status.join(' ')}`;
  }

  #failAsLate(stage: string): void {
    const { world, observer } = this.#site;
    const { changedUs, boundUs, facts } = observer;
    world.trace(undefined, 'late', () => JSON.stringify(facts));
    this.#site.wait(overtimeS, () => observer.server !== undefined);
    const seconds = (us: number): string => `${(us / usPerSecond).toFixed(1)} s`;
    const late = `a node serves only after ${seconds(world.nowUs - changedUs)} instead of ${seconds(boundUs)}`;
    this.#fail(`${stage}, ${observer.server === undefined ? 'no node serves' : late}`);
  }

  #fail(text: string): void {
    const { world } = this.#site;
    world.violate('recovery', text);
  }
}

/** Returns whether a machine has been reset, and is about to return. */
function isBooting(machines: readonly Machine[]): boolean {
  return machines.some(({ powered, hasPowerSupply }) => hasPowerSupply && !powered);
}
