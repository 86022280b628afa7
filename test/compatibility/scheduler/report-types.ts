/** The form in which the results of both schedulers are compared: that of `pairbeat simulate --json`. */
export type {
  ActionEntry,
  ResourceTable,
  SimulationReport,
  TransitionEntry,
} from '../../../src/core/scheduler/report/report.ts';
