/** Keeps systemd from starting a service on a mixture of old and new files: during a copy, and after a power cut in one. */
import { existsSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { dirname } from 'node:path';
import { makeDirectoryDurably, removeDurably, replaceDurably, syncParent } from '../../../durable/files.ts';
import { hasSystemd } from '../../../io/agents/unit-drop-in.ts';
import { type Folders, journalFile, pathsOf, readSets } from '../../../io/kept-files/records.ts';
import { Obstacle } from '../../../io/kept-files/walk.ts';
import { productFile } from '../../../io/system/product-files.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { runProgram } from '../../../readiness/program.ts';
import { propertyOf, showUnits } from '../../../readiness/unit-properties.ts';
import { launcher } from '../../local/unit-file.ts';
import { errorOf } from './services.ts';

const unitPath = '/etc/systemd/system/pairbeat-files.service';
const linkPath = '/etc/systemd/system/multi-user.target.wants/pairbeat-files.service';

const quoted = (word: string): string => JSON.stringify(word).replaceAll('%', '%%');
const undoCommand = ({ stateDir }: Folders): string[] => [
  launcher,
  realpathSync(process.execPath),
  productFile('dist/bin/undo-file-copy.js'),
  stateDir,
];

export const unitText = (folders: Folders): string => `[Unit]
Description=Undo an interrupted copy of "pairbeat add files"
ConditionPathExists=${journalFile(folders)}
Before=heartbeat.service

[Service]
Type=oneshot
TimeoutStartSec=120
ExecStart=${undoCommand(folders).map(quoted).join(' ')}
`;

/** The unit exists while the host has kept paths. A node with other directories is not the one that systemd starts. */
export function updateBootUnit(folders: Folders): void {
  if (folders.stateDir !== defaultDirectories.stateDir || !hasSystemd(folders.runDir)) return;
  const isWanted = pathsOf(readSets(folders)).length > 0;
  if (isWanted && existsSync(linkPath) && readFileSync(linkPath, 'utf8') === unitText(folders)) return;
  removeDurably(linkPath);
  if (!isWanted) return removeDurably(unitPath);
  replaceDurably(unitPath, unitText(folders), 0o644);
  makeDirectoryDurably(dirname(linkPath), 0o755);
  symlinkSync(unitPath, linkPath);
  syncParent(linkPath);
}

/** Makes a start of the units wait until the caller has released its lock, or has died and its copy is undone. */
export async function delayStarts(folders: Folders, units: readonly string[]): Promise<void> {
  if (units.length === 0) return;
  const properties = [
    'Type=oneshot',
    'DefaultDependencies=no',
    'LogLevelMax=notice',
    ...units.map((unit) => `Before=${unit}`),
  ];
  const options = ['--quiet', '--no-block', '--collect', '--description=Copy of files by Pairbeat'];
  const words = [...options, ...properties.map((one) => `--property=${one}`), '--', ...undoCommand(folders)];
  const error = errorOf(await runProgram('systemd-run', words));
  if (error !== undefined) throw new Error(`systemd-run failed: ${error}`);
  const shown = await showUnits(units);
  if (shown.some((one) => /^(start|reload)/.test(propertyOf(one, 'SubState'))))
    throw new Obstacle('kept-files-busy', {});
}
