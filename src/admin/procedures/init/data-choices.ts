/** Names the data of a unit in the plans of `pairbeat init` and `add service`. */
import { type Result, success } from '../../../core/base/result.ts';
import { isWithin } from '../../../core/kept-files/entries.ts';
import type { Host } from '../../../readiness/check.ts';
import { choicesText, plannedFolders } from '../../../readiness/data/choices.ts';
import { judgeData } from '../../../readiness/data/record.ts';
import { attemptOn } from '../runner/node-steps.ts';
import type { UnitFacts } from './host.ts';
import type { RunProgram } from './systemd.ts';

const properties = '--property=Id,MainPID,ControlGroup,StateDirectory,DynamicUser';

/** `mounts` are the folders that the cluster mounts. */
export async function dataChoices(
  run: RunProgram,
  units: readonly UnitFacts[],
  directories: Host['directories'],
  mounts: readonly string[] = [],
): Promise<string[]> {
  const isOnClusterMount = (path: string): boolean => mounts.some((mount) => isWithin(mount, path));
  const choices = units.map(async ({ id }) => {
    const shown = await run(['systemctl', 'show', properties, '--', id]);
    const folders = shown.ok ? plannedFolders(shown.value, { directories, isOnClusterMount }) : [];
    return folders.map((folder) => choicesText(id, folder));
  });
  return (await Promise.all(choices)).flat();
}

export const withChoiceHint = (choices: readonly string[]): string[] =>
  choices.length === 0 ? [] : [...new Set(choices), 'The status is DEGRADED until you have chosen for each folder.'];

export const startJudgingData = (node: string, { stateDir }: Host['directories']): Promise<Result<void>> =>
  attemptOn(node, async () => success(judgeData(stateDir)));
