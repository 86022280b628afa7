/** The steps of `pairbeat add service`, `remove` and `upgrade` for a Compose project. */

import { mayBeGenerated } from '../../../core/base/compose-unit.ts';
import { success } from '../../../core/base/result.ts';
import type { Project } from '../../../readiness/containers/engine.ts';
import { endExemptions, readProjects, releaseUnit, undoUnit, writeUnit } from '../init/compose-unit.ts';
import type { NewProject } from '../init/host.ts';
import { runProgram } from '../init/systemd.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { onBoth, type RunningPair } from '../runner/running-pair.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';
import { type UnitSurvey, unitDir } from './host-steps.ts';

interface ComposeSteps {
  readonly write: NodeStep<NewProject>;
  readonly undo: NodeStep<NewProject, boolean>;
  readonly release: NodeStep<{ readonly unit: string }, boolean>;
  readonly readProjects: NodeStep<object, Record<string, Project>>;
  readonly endExemptions: NodeStep<{ readonly projects: Record<string, Project> }>;
}

export const composeSteps: StepTable<ComposeSteps> = {
  name: 'compose',
  on: () => ({
    write: (project) => writeUnit(runProgram, unitDir, project),
    undo: (project) => undoUnit(runProgram, unitDir, project),
    release: ({ unit }) => releaseUnit(runProgram, unitDir, unit),
    readProjects: () => readProjects(unitDir),
    endExemptions: ({ projects }) => endExemptions(runProgram, unitDir, projects),
  }),
};

/** Returns the projects by node. A host that has the unit already has no entry. */
export function projectsOf(
  { nodes }: RunningPair,
  surveys: readonly UnitSurvey[],
): { projects?: Record<string, NewProject> } {
  const entries = surveys.flatMap(({ unit: { project } }, side) => (project ? [[nodes[side]!, project] as const] : []));
  return entries.length === 0 ? {} : { projects: Object.fromEntries(entries) };
}

export const writeStep = ({ pair }: TaskContext, unit: string, projects: Record<string, NewProject>): TaskStep => ({
  title: `Write ${unit} on both hosts, and turn off the restart policies of its containers`,
  perform: () =>
    onBoth(pair, composeSteps, async (steps, node) =>
      projects[node] ? steps.write(projects[node]) : success(undefined),
    ),
  undo: () =>
    onBoth(pair, composeSteps, async (steps, node) => (projects[node] ? steps.undo(projects[node]) : success(false))),
});

/** A unit whose volume is removed too stays, because Docker would not wait for the mount at boot. */
export const releaseSteps = (
  { pair }: TaskContext,
  units: readonly { readonly id: string; readonly unit: string; readonly volumes?: unknown }[],
): TaskStep[] =>
  units
    .filter(({ unit, volumes }) => mayBeGenerated(unit) && volumes === undefined)
    .map(({ id, unit }) => ({
      title: `Remove ${unit} if Pairbeat has written it, and leave its containers to Docker`,
      perform: (notes) =>
        onBoth(pair, composeSteps, async (steps) => {
          const released = await steps.release({ unit });
          if (released.ok && released.value) notes.set(`compose ${id}`, 'true');
          return released;
        }),
    }));
