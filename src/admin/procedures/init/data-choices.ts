/** Names the data of a unit in the plans of `pairbeat init` and `add service`. */

import { ask } from '../../../client/connection.ts';
import type { Result } from '../../../core/base/result.ts';
import { isWithin } from '../../../core/kept-files/entries.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { Host } from '../../../readiness/check.ts';
import type { Access } from '../../../readiness/containers/engine.ts';
import { plannedPaths } from '../../../readiness/containers/mounts.ts';
import { generatedWorkload, isDockerStopped, workloadOf } from '../../../readiness/containers/workload.ts';
import { canCopy, choicesText, localDisks, plannedFolders } from '../../../readiness/data/choices.ts';
import { parseProperties } from '../../../readiness/unit-properties.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { UnitFacts } from './host.ts';
import type { RunProgram } from './systemd.ts';

/** What cannot be read now is left to the status. */
export async function containerPaths({ project }: UnitFacts, shown: string, access: Access): Promise<string[]> {
  const workload = project ? generatedWorkload(project.name, project.file) : await workloadOf(parseProperties(shown));
  if (workload === undefined || (workload.program === 'docker' && (await isDockerStopped()))) return [];
  const configured = await workload.project();
  return plannedPaths(workload.engine, await workload.containers(configured.name), configured, access);
}

/** `mounts` are the folders that the cluster mounts. */
export async function dataChoices(
  run: RunProgram,
  units: readonly UnitFacts[],
  directories: Host['directories'],
  mounts: readonly string[] = [],
): Promise<string[]> {
  const isOnClusterMount = (path: string): boolean => mounts.some((mount) => isWithin(mount, path));
  const host = { directories, isOnClusterMount };
  const choices = units.map(async (unit) => {
    const shown = await run(['systemctl', 'show', '--', unit.id]);
    if (!shown.ok) return [];
    const sources = await containerPaths(unit, shown.value, 'writable').catch(() => []);
    const folders = plannedFolders(shown.value, host, sources);
    return folders.map((folder) => choicesText(unit.id, folder, localDisks(host).isLocal));
  });
  return (await Promise.all(choices)).flat();
}

export const isCopyable = (folder: string): boolean => canCopy(folder, () => true);

export const withChoiceHint = (choices: readonly string[]): string[] =>
  choices.length === 0
    ? []
    : [...new Set(choices), 'Until you have chosen for each folder, such a unit runs only on the host with its data.'];

/** Names the resources that a node would not take over by itself for lack of a protection. */
export const waitingNotes = (status: StatusReport | undefined): string[] =>
  (status?.protection?.state === 'UNPROTECTED' ? (status.cluster?.resources ?? []) : [])
    .filter(({ awaitsProtection }) => awaitsProtection)
    .map(({ id, agent }) => {
      const choice = agent.startsWith('ocf:') ? '' : ` "pairbeat allow running-twice ${id}" changes that.`;
      return `Two copies of ${id} could do harm. So until the pair has a fence device or a witness, it is taken over only after "pairbeat confirm-off".${choice}`;
    });

/** From now on, the units are taken over without protection only once they are seen to be servers without data. */
export const recordAsNew = (runDir: string, units: readonly string[], node?: string): Promise<Result<unknown>> =>
  inOrder(...units.map((unit) => () => ask(runDir, 'chooseForUnit', { unit, choice: 'new', ...(node && { node }) })));
