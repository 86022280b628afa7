/**
 * Keeps systemd from stopping or restarting a unit by itself while the cluster runs it.
 *
 * An instance of `pairbeat-order@.target` is ordered after the unit and before heartbeat.service. So at a shutdown,
 * systemd waits until the cluster has stopped the unit in its turn. At other times the target has no job, and the unit
 * and the daemon do not wait for each other. Unlike a drop-in, the target needs no reload of systemd.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isGivenBack } from '../../io/agents/given-back-units.ts';
import {
  dropInPath,
  formerDropIn,
  removeRuntimeDropIn,
  restartDropIn,
  unitsWithDropIn,
  writeRestartDropIn,
} from '../../io/agents/unit-drop-in.ts';
import { replacePlainFile } from '../../io/files/plain-file.ts';
import type { ServiceManager } from '../../ports/service-manager.ts';

const orderTemplate = `# Written by Pairbeat.
[Unit]
Description=Pairbeat runs %i on this node
After=%i
Before=heartbeat.service
IgnoreOnIsolate=yes
`;
const orderTarget = (unit: string): string => `pairbeat-order@${unit}.target`;

/** The units that start after heartbeat.service. A unit that follows one of them cannot also precede heartbeat. */
const notBeforeHeartbeat = ['heartbeat.service', 'multi-user.target', 'graphical.target'];

/** Each `unit` is the configured name with its suffix. */
export class RunningUnits {
  readonly #unitDir: string;
  /** It has a file for each unit, with the unit's main name. */
  readonly #recordDir: string;
  readonly #manager: ServiceManager;

  constructor(runtimeUnitDir: string, runDir: string, manager: ServiceManager) {
    this.#unitDir = runtimeUnitDir;
    this.#recordDir = join(runDir, 'running-units');
    this.#manager = manager;
  }

  /** Returns the main names of the units. */
  list(): string[] {
    if (!existsSync(this.#recordDir)) return [];
    return readdirSync(this.#recordDir).map((unit) => readFileSync(join(this.#recordDir, unit), 'utf8'));
  }

  isGivenBack(unit: string): boolean {
    return isGivenBack(dirname(this.#recordDir), unit);
  }

  /** Returns the reason if it fails. The next call then tries again. */
  async add(unit: string): Promise<string | undefined> {
    if (existsSync(join(this.#recordDir, unit))) return undefined;
    const definition = await this.#manager.definition(unit);
    if (definition === undefined) return 'systemctl show failed';
    try {
      // systemd breaks an ordering cycle by dropping one of its jobs, which could be the stop of heartbeat itself.
      if (!definition.after.some((name) => notBeforeHeartbeat.includes(name))) {
        const template = join(this.#unitDir, orderTarget(''));
        if (!existsSync(template)) replacePlainFile(template, orderTemplate, 0o644);
        if (!(await this.#manager.setTarget(orderTarget(unit), true))) return `${orderTarget(unit)} did not start`;
      }
      // Normally the program `unit-guard` has done this when the unit was configured.
      if (definition.restartsItself) {
        writeRestartDropIn(this.#unitDir, definition.id);
        if (!(await this.#manager.reload())) return 'systemctl daemon-reload failed';
      }
      mkdirSync(this.#recordDir, { recursive: true });
      replacePlainFile(join(this.#recordDir, unit), definition.id, 0o644);
      return undefined;
    } catch (error) {
      return String(error);
    }
  }

  /** It precedes a stop, which would otherwise wait for heartbeat.service if a shutdown began meanwhile. */
  async remove(unit: string): Promise<void> {
    try {
      await this.#removeFormerDropIn(unit);
      if (!existsSync(join(this.#recordDir, unit))) return;
      rmSync(join(this.#recordDir, unit));
      await this.#manager.setTarget(orderTarget(unit), false);
    } catch {
      // The stop is attempted anyway.
    }
  }

  /** That drop-in makes the unit's stop wait for a `systemctl stop heartbeat`, which waits for this stop. */
  async #removeFormerDropIn(unit: string): Promise<void> {
    const path = dropInPath(this.#unitDir, unit, formerDropIn);
    if (!existsSync(path)) return;
    // An empty file stays if the reload fails, so that the next stop tries again.
    replacePlainFile(path, '', 0o644);
    if (await this.#manager.reload()) removeRuntimeDropIn(this.#unitDir, unit, formerDropIn);
  }

  /** Gives the stopped units their own `Restart=` back when the cluster ends on this node. */
  async restoreRestarts(): Promise<void> {
    const running = this.list();
    const stopped = unitsWithDropIn(this.#unitDir, restartDropIn).filter((unit) => !running.includes(unit));
    for (const unit of stopped) removeRuntimeDropIn(this.#unitDir, unit, restartDropIn);
    if (stopped.length > 0) await this.#manager.reload();
  }
}
