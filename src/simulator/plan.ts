/**
 * Defines a simulation plan: the pair's setup, the list of faults, and the seed for the normal variation of network,
 * disks, agents and clocks. A plan fully determines a run. It is usually drawn from a seed, and can be written to a
 * JSON file, edited and run again.
 */

import { readFileSync } from 'node:fs';
import { type JsonParser, type JsonResult, jsonParser } from '../core/base/json.ts';
import type { Fault } from './faults/fault.ts';
import { describeFault } from './faults/injector.ts';
import { faultNames } from './faults/kinds.ts';
import { plainSetup, type Setup } from './world/setup.ts';

const faultsSchema = {
  type: 'array',
  items: { type: 'object', properties: { kind: { type: 'string' } }, required: ['kind'] },
} as const;
const planSchema = {
  type: 'object',
  properties: { seed: { type: 'number' }, setup: { type: 'object' }, faults: faultsSchema },
} as const;
const parseWrittenPlan: JsonParser<WrittenPlan> = jsonParser(planSchema);
const parseEditedPlan: JsonParser<readonly Fault[] | WrittenPlan> = jsonParser({ anyOf: [faultsSchema, planSchema] });

function valueOrThrow<Value>(parsed: JsonResult<Value>): Value {
  if (!parsed.ok) throw new Error(parsed.problem.reason);
  return parsed.value;
}

export interface Plan {
  readonly seed: number;
  readonly setup: Setup;
  /** The resources (`group#index`) whose script does not support `status`, and so always reports "stopped". */
  readonly mute: readonly string[];
  /** The node that is powered on first, and the delay before the other. */
  readonly boot: { readonly first: string; readonly secondMs: number };
  /** The duration of the fault period. After it, everything is repaired and the pair must recover. */
  readonly faultsForMs: number;
  readonly faults: readonly Fault[];
  /** A description of the faults, for the reader of the plan. */
  readonly theme?: string;
}

/**
 * Parses a plan that a developer edited. The text is a list of faults or any part of a plan, and `base` supplies the
 * rest.
 */
export function editedPlan(base: Plan, text: string): Plan {
  const edited = valueOrThrow(parseEditedPlan(text));
  const plan = Array.isArray(edited)
    ? { ...withoutTheme(base), faults: edited }
    : readPlan(edited as WrittenPlan, withoutTheme(base));
  for (const { kind } of plan.faults)
    if (!(faultNames as string[]).includes(kind)) throw new Error(`there is no fault "${kind}"`);
  return plan;
}

/** Removes the theme, which no longer describes an edited list of faults. */
function withoutTheme({ theme: _, ...plan }: Plan): Plan {
  return plan;
}

/** A plan as it is written in a file. Its setup has only the values that differ from `plainSetup`. */
export type WrittenPlan = Partial<Omit<Plan, 'setup'>> & { readonly setup?: Partial<Setup> };

function readPlan(written: WrittenPlan, base: Plan): Plan {
  const setup = written.setup === undefined ? base.setup : { ...plainSetup, ...written.setup };
  return { ...base, ...written, setup };
}

export function planOf(written: WrittenPlan): Plan {
  return readPlan(written, emptyPlan);
}

const emptyPlan: Plan = {
  seed: 1,
  setup: plainSetup,
  mute: [],
  boot: { first: 'node1', secondMs: 0 },
  faultsForMs: 0,
  faults: [],
};

export function loadPlan(file: string): Plan {
  return planOf(valueOrThrow(parseWrittenPlan(readFileSync(file, 'utf8'))));
}

/** Formats a plan as JSON with one fault per line, so that faults are easy to delete. */
export function writtenPlan(plan: Plan): string {
  const { faults, setup, ...rest } = plan;
  const different = Object.entries(setup).filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(plainSetup[name as keyof Setup]),
  );
  const head = JSON.stringify({ ...rest, setup: Object.fromEntries(different) });
  const list = faults.map((fault) => `  ${JSON.stringify(fault)}`).join(',\n');
  // Reopen the JSON object by dropping its closing brace, and append the faults.
  return `${head.slice(0, -1)},\n"faults":[\n${list}\n]}\n`;
}

/**
 * Formats a plan for people: one line for the pair and one for each fault. A group appears as `KEY@OWNER(...)`: its
 * name, its preferred node, and the first letter of each resource's type.
 */
export function describePlan({ seed, setup, faultsForMs, faults, boot, theme }: Plan): string[] {
  const groups = setup.groups
    .map((group) => `${group.key}@${group.owner}(${group.resources.map((resource) => resource.type[0]).join('')})`)
    .join(' ');
  return [
    `seed ${seed}: keepalive ${setup.keepaliveMs} ms, deadtime ${setup.deadtimeMs} ms, initdead ${setup.initdeadMs} ms, ` +
      `${setup.links.length} links, failback ${setup.autoFailback}, ${groups}; ${boot.first} first, the other ${boot.secondMs} ms later; ` +
      `faults for ${faultsForMs} ms${theme === undefined ? '' : `, theme: ${theme}`}`,
    ...faults.map((fault) => `${(fault.atMs / 1000).toFixed(6).padStart(11)}   ${describeFault(fault)}`),
  ];
}
