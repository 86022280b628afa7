/** Finds out whether the running cluster still has work to do, for a command that waits for a result. */
import { instanceOf } from '../core/config/crm-configuration.ts';
import { explain } from '../core/scheduler/explain/explain.ts';
import { readSnapshot } from './cib-session.ts';
import { openCib } from './open-cib.ts';
import { pendingWorkOf, previewCluster } from './preview/preview.ts';

export interface Progress {
  /** An agent is running, or actions are only planned, or the scheduler has nothing left to do. */
  readonly stage: 'acting' | 'planned' | 'settled';
  /** Returns why the resource is where it is, and any advice. */
  explain(key: string): string;
}

/** Returns `undefined` if the live CIB cannot be read, for example because the planner is restarting. */
export async function readProgress(runDir: string): Promise<Progress | undefined> {
  const source = await openCib({ environment: {}, directories: { runDir } });
  if (!source.ok || !source.value.isLive) return undefined;
  const snapshot = await readSnapshot(source.value);
  const preview = snapshot.ok ? previewCluster(snapshot.value.cib) : snapshot;
  if (!preview.ok) return undefined;
  const { inProgress, planned } = pendingWorkOf(preview.value);
  const idleStage = planned.length > 0 ? 'planned' : 'settled';
  return {
    stage: inProgress.length > 0 ? 'acting' : idleStage,
    explain(key) {
      const { sentence = '', advice = '' } = explain(preview.value.simulation.decision, instanceOf(key)) ?? {};
      return `${sentence} ${advice}`.trim();
    },
  };
}
