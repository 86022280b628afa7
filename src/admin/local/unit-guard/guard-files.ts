/**
 * The files of the unit guard in /etc/systemd/system. A drop-in makes each unit depend on its start markers. That is a
 * condition and not an assertion, so a refused start fails neither a boot nor a package's script.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ExclusiveUnit } from '../../../daemon/units/guard-request.ts';
import {
  makeDirectoryDurably,
  removeDurably,
  removeEmptyDirectoryDurably,
  replaceDurably,
} from '../../../durable/files.ts';
import { markerDirectory, markerOfUnit } from '../../../io/agents/start-markers.ts';
import { containerDropIn, dropInPath, engineStarters, unitsWithDropIn } from '../../../io/agents/unit-drop-in.ts';
import { escaped as escapedWord } from '../unit-file.ts';

export interface GuardPlaces {
  readonly unitDir: string;
  readonly haDir: string;
  readonly runDir: string;
  /** A file that exists only while a release with the guard is installed. */
  readonly program: string;
}

/** `systemctl status` shows this name. It sorts after `override.conf`, which could reset the conditions. */
export const guardDropIn: string = 'zz-only-the-cluster-starts-this-unit.conf';
export const databaseDropIn: string = 'zz-pairbeat-postgresql.conf';
const releaseUnit = 'pairbeat-free-units.service';

export const escaped = (path: string): string => path.replaceAll('%', '%%');
const markerCommand = (runDir: string, unit: string): string =>
  `install -D -m 644 /dev/null ${join(markerDirectory(runDir), markerOfUnit(unit))}`;

function dropInText({ unit, markers, triggers }: ExclusiveUnit, { runDir }: GuardPlaces): string {
  const folder = markerDirectory(runDir);
  // Several conditions with `|` would join those of the unit itself, and any one of them would then permit a start.
  const condition =
    markers.length === 1 ? `PathExists=${folder}/${markers[0]}` : `PathExistsGlob=${folder}/{${markers.join(',')}}`;
  return `# Written by Pairbeat. This unit starts only on the node where the cluster runs it.
# To start it by hand, first run "pairbeat maintenance on".
# If Pairbeat is broken, make sure that the peer does not run the unit, and first run:
#   ${markerCommand(runDir, unit)}
[Unit]
Wants=${[releaseUnit, ...triggers].join(' ')}
After=${releaseUnit}
Condition${condition}
`;
}

/** The unit needs no program of Pairbeat, because it runs when Pairbeat may be gone. */
function releaseUnitText(units: readonly ExclusiveUnit[], { unitDir, haDir, runDir, program }: GuardPlaces): string {
  return `# Written by Pairbeat. Each guarded unit starts this one first, and systemd skips it while the pair exists.
[Unit]
Description=Free the units of a Pairbeat pair that was removed
DefaultDependencies=no
RequiresMountsFor="${escaped(haDir)}" "${escaped(program)}"
StartLimitIntervalSec=0
ConditionPathExists=|!${escaped(join(haDir, 'ha.cf'))}
ConditionPathExists=|!${escaped(program)}
ConditionPathExists=|${unitDir}/heartbeat.service.d/pairbeat-switch.conf

[Service]
Type=oneshot
${units.map(({ unit }) => `ExecStart=/usr/bin/${markerCommand(runDir, unit)}\n`).join('')}`;
}

/** Returns the text of each file by its path, in the order in which they must be written. */
export function guardFiles(units: readonly ExclusiveUnit[], places: GuardPlaces): Map<string, string> {
  if (units.length === 0) return new Map();
  return new Map([
    [join(places.unitDir, releaseUnit), releaseUnitText(units, places)],
    ...units.map((one) => [dropInPath(places.unitDir, one.unit, guardDropIn), dropInText(one, places)] as const),
  ]);
}

/** Keeps each engine from starting the containers of the given units. `engines` has the engines of each unit. */
export function containerFiles(
  units: readonly ExclusiveUnit[],
  engines: readonly (readonly string[])[],
  { unitDir, haDir, runDir, program }: GuardPlaces,
): [string, string][] {
  return [...engineStarters].flatMap(([engine, starter]): [string, string][] => {
    const own = units.filter((_, at) => engines[at]?.includes(engine));
    const words = [process.execPath, join(dirname(program), 'stray-containers.js'), runDir, engine, haDir];
    const command = `-/usr/bin/env ${words.map(escapedWord).join(' ')}`;
    // podman 4 cannot change a restart policy, so such a container is stopped after its start.
    const text = `# Written by Pairbeat. The containers of these units start only on the node where the cluster runs them.
[Service]
${own.map(({ unit, markers }) => `X-Unit=${unit} ${markers.join(' ')}\n`).join('')}ExecStartPre=${command}
${engine === 'podman' ? `ExecStartPost=${command} started\n` : ''}`;
    return own.length === 0 ? [] : [[dropInPath(unitDir, starter, containerDropIn), text]];
  });
}

/** Returns the paths in the order in which they must be removed. */
function installedGuardFiles(unitDir: string): string[] {
  const dropIns = [guardDropIn, databaseDropIn, containerDropIn].flatMap((name) =>
    unitsWithDropIn(unitDir, name).map((unit) => dropInPath(unitDir, unit, name)),
  );
  return [...dropIns, ...[join(unitDir, releaseUnit)].filter(existsSync)];
}

/** Returns the actions after which exactly the `wanted` files are installed. They throw the file system's errors. */
export function guardChanges(unitDir: string, wanted: ReadonlyMap<string, string>): (() => void)[] {
  const outdated = [...wanted].filter(([path, text]) => !existsSync(path) || readFileSync(path, 'utf8') !== text);
  const obsolete = installedGuardFiles(unitDir).filter((path) => !wanted.has(path));
  const write = (path: string, text: string): void => {
    makeDirectoryDurably(dirname(path), 0o755);
    replaceDurably(path, text, 0o644);
  };
  const remove = (path: string): void => {
    const folder = dirname(path);
    removeDurably(path);
    if (folder !== unitDir && readdirSync(folder).length === 0) removeEmptyDirectoryDurably(folder);
  };
  return [...obsolete.map((path) => () => remove(path)), ...outdated.map((file) => () => write(...file))];
}
