/**
 * The interface through which the simulated world drives the CIB stores of both nodes, in crm-mode runs that simulate
 * commits. The implementation is in the tests. It is also a checker, because it verifies that no committed
 * configuration is lost.
 */
import type { Checker } from '../checkers/checker.ts';
import type { Machine } from './machine.ts';

export interface Configurations extends Checker {
  /** Called before a daemon starts on the machine, so that the store loads the configuration from its disk. */
  begins(machine: Machine): void;
  /** Called when the daemon on the machine has exited, and with it the planner, the process that hosts the store. */
  ended(machine: Machine): void;
  powerLost(machine: Machine): void;
  /**
   * Commits a change on the machine. The change is drawn from the seed `change`. Returns `missed` if no commit is
   * possible there now, so that the fault injector tries again later.
   */
  edit(machine: Machine, change: number): 'missed' | undefined;
  /** Ends all faults of the stores. */
  heal(): void;
  /** Returns the differences and unfinished commits that remain. The list is empty when the stores agree. */
  missing(): readonly string[];
}
