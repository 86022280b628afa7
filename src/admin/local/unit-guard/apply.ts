/** Brings the drop-ins of this node in line with the configured units, with at most one reload of systemd. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  type GuardRequest,
  type GuardResult,
  type GuardSetting,
  newerSetting,
  parseGuardSetting,
} from '../../../daemon/units/guard-request.ts';
import { removeDurably, replaceDurably } from '../../../durable/files.ts';
import type { AgentDirectories } from '../../../io/agents/script-lookup.ts';
import {
  removeRuntimeDropIn,
  restartDropIn,
  unitsWithDropIn,
  writeRestartDropIn,
} from '../../../io/agents/unit-drop-in.ts';
import { readPlainFile } from '../../../io/files/plain-file.ts';
import type { ServiceManager, UnitDefinition } from '../../../ports/service-manager.ts';
import type { Systemd } from '../../../postgresql/units/systemctl.ts';
import { databaseGuard } from './database-guard.ts';
import { containerFiles, type GuardPlaces, guardChanges, guardFiles } from './guard-files.ts';
import { surveyUnits } from './survey.ts';

export interface GuardMachine extends Omit<AgentDirectories, 'haDir'>, Pick<GuardPlaces, 'unitDir' | 'program'> {
  readonly runtimeUnitDir: string;
  readonly manager: Pick<ServiceManager, 'definition' | 'reload'>;
  readonly systemd: Systemd;
  /** Returns the container engines that each unit uses. */
  enginesOf(units: readonly string[]): Promise<string[][]>;
}

/** Throws if systemd or the file system fails. The next call then completes the change. */
export async function applyGuard(request: GuardRequest, machine: GuardMachine): Promise<GuardResult> {
  const { manager, unitDir, runtimeUnitDir } = machine;
  const places = { ...request, ...machine };
  const setting = storeSetting(request);
  if (request.resources === 'unknown') return { setting, units: [], earlyStarts: [], unordered: [] };
  const { controlled, ...found } = await surveyUnits(request.resources, places, async (unit) => {
    const definition = await manager.definition(unit);
    if (definition === undefined) throw new Error(`"systemctl show ${unit}" failed`);
    return definition;
  });
  const database = request.hasDatabase ? await databaseGuard(machine.systemd, places) : undefined;
  const containers = containerFiles(found.units, await machine.enginesOf(found.units.map(({ unit }) => unit)), places);
  const changes = [
    ...restartChanges(runtimeUnitDir, controlled),
    ...guardChanges(
      unitDir,
      new Map([...guardFiles(setting.isOn ? found.units : [], places), ...(database?.files ?? []), ...containers]),
    ),
  ];
  const reloadDue = join(request.runDir, 'unit-reload-due');
  if (changes.length > 0) replaceDurably(reloadDue, '', 0o600);
  for (const change of changes) change();
  if (existsSync(reloadDue)) {
    if (!(await manager.reload())) throw new Error('"systemctl daemon-reload" failed');
    removeDurably(reloadDue);
  }
  await database?.startBackupUnits();
  return { setting, ...found };
}

/** Returns the newer of the requested and the stored setting. The guard is on until a command turns it off. */
function storeSetting({ stateDir, setting }: GuardRequest): GuardSetting {
  const path = join(stateDir, 'unit-guard.json');
  const parsed = parseGuardSetting(readPlainFile(path, 4096)?.toString() ?? '');
  const stored = parsed.ok ? parsed.value : { serial: 0, isOn: true };
  const newer = newerSetting(stored, setting);
  if (newer !== stored) replaceDurably(path, `${JSON.stringify(newer)}\n`, 0o644);
  return newer;
}

function restartChanges(directory: string, controlled: readonly UnitDefinition[]): (() => void)[] {
  const present = new Set(unitsWithDropIn(directory, restartDropIn));
  const configured = new Set(controlled.map(({ id }) => id));
  const missing = controlled.filter(({ id, restartsItself }) => restartsItself && !present.has(id)).map(({ id }) => id);
  const obsolete = [...present].filter((unit) => !configured.has(unit));
  return [
    ...missing.map((unit) => () => writeRestartDropIn(directory, unit)),
    ...obsolete.map((unit) => () => removeRuntimeDropIn(directory, unit, restartDropIn)),
  ];
}
