/**
 * Runs this node's `check` lines (check-loop.ts), and publishes their states and the `priority` lines as node attributes
 * (core/checks/report.ts). It decides nothing: the core and the planner move groups by those attributes.
 */
import {
  type CheckState,
  checkAttribute,
  checkListAttribute,
  checkListText,
  isInternalCheckAttribute,
  priorityAttribute,
  readCheckReport,
  stateAttribute,
} from '../../core/checks/report.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import type { Log } from '../../ports/log.ts';
import { CheckLoop, type CheckLoopParts } from './check-loop.ts';

export interface ChecksParts extends Omit<CheckLoopParts, 'changed'> {
  /** The live configuration, which a reload updates in place. */
  readonly configuration: Pick<Configuration, 'tracking' | 'localNode'>;
  readonly attributes: () => ReadonlyMap<string, string>;
  /** Sets one of this node's attributes, or deletes it if there is no value. */
  readonly setAttribute: (name: string, value: string | undefined) => void;
  readonly log: Log;
}

export class Checks {
  readonly #parts: ChecksParts;
  readonly #loops = new Map<string, CheckLoop>();
  readonly #logged = new Map<string, CheckState | 'overdue'>();
  #isClosed = false;

  constructor(parts: ChecksParts) {
    this.#parts = parts;
  }

  /** Applies the configuration. Called once the node has booted, and after each reload. */
  update(): void {
    if (this.#isClosed) return;
    const checks = this.#parts.configuration.tracking?.checks ?? [];
    const former = readCheckReport(this.#parts.attributes());
    for (const [name, loop] of this.#loops) {
      if (checks.some((check) => check.name === name)) continue;
      loop.close();
      this.#loops.delete(name);
      this.#logged.delete(name);
    }
    const parts = { ...this.#parts, changed: () => this.#publish() };
    for (const check of checks) {
      const loop = this.#loops.get(check.name);
      if (loop !== undefined) loop.reconfigure(check);
      else this.#loops.set(check.name, new CheckLoop(check, parts, former?.checks.get(check.name)));
    }
    this.#publish();
  }

  close(): void {
    this.#isClosed = true;
    for (const loop of this.#loops.values()) loop.close();
  }

  #publish(): void {
    const { configuration, attributes, setAttribute } = this.#parts;
    // The list comes first, so that a reader of a part of these changes takes the missing results as unknown.
    const wanted = new Map<string, string>();
    if (configuration.tracking !== undefined) wanted.set(checkListAttribute, checkListText([...this.#loops.keys()]));
    for (const { group, value, preempts } of configuration.tracking?.priorities ?? [])
      wanted.set(priorityAttribute(group), JSON.stringify({ value, preempts }));
    for (const [name, loop] of this.#loops) {
      this.#logChange(name, loop);
      wanted.set(checkAttribute(name), JSON.stringify(loop.entry)).set(stateAttribute(name), loop.entry.state);
    }
    const formerNames = [...(readCheckReport(attributes())?.checks.keys() ?? [])];
    const published = [
      ...[...attributes().keys()].filter(isInternalCheckAttribute),
      ...formerNames.map(stateAttribute),
    ];
    for (const [name, value] of wanted) if (attributes().get(name) !== value) setAttribute(name, value);
    for (const name of published) if (!wanted.has(name)) setAttribute(name, undefined);
  }

  #logChange(check: string, { entry: { state, reason } }: CheckLoop): void {
    const { log, configuration } = this.#parts;
    const overdue = state === 'unknown' && reason !== undefined ? 'overdue' : undefined;
    const shown = overdue ?? (state === 'recovering' ? 'passing' : state);
    if (this.#logged.get(check) === shown) return;
    this.#logged.set(check, shown);
    const fields = { check, node: configuration.localNode };
    if (shown === 'passing') log.write('notice', { code: 'check-passes', fields });
    else if (reason !== undefined)
      log.write('warning', { code: overdue ? 'check-overdue' : 'check-failed', fields: { ...fields, cause: reason } });
  }
}
