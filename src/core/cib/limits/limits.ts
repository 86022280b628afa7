/**
 * The limits on what a CIB amounts to once it is expanded (docs/reference/limits.md). They are checked in linear time,
 * before anything evaluates the CIB.
 *
 * They are no part of validation, because a stored CIB of an earlier release may exceed them, and must still load and
 * stay editable. A change is refused only if it adds to an excess.
 */
import { patternPartsMax } from '../../base/linear-pattern.ts';
import { compilePosixPattern } from '../../base/posix-pattern.ts';
import { type Problem, type Result, success } from '../../base/result.ts';
import { groupsMax } from '../../config/resources/groups-max.ts';
import type { RawElement } from '../model.ts';
import { xmlLimits } from '../xml/read.ts';
import { parseCib } from '../xml.ts';
import { constraintElements, sumOf } from './constraint-demand.ts';
import { ExpandedSizes, nestingMax } from './expanded-size.ts';
import { resourceDemands } from './resource-demand.ts';

export const clusterLimits = {
  nesting: nestingMax,
  resources: groupsMax,
  instances: 4096,
  /** The time for a plan grows with the square of the instances of a clone, and operators can set `clone-max`. */
  copies: 512,
  elements: 250_000,
  pattern: patternPartsMax,
  id: 1024,
  /** Linux starts no program that has a variable of 128 KiB, or 2 MiB of them. */
  value: 127 << 10,
  environment: 512 << 10,
  /** The agent host of every release accepts 4 MiB of settings. */
  total: 3 << 20,
} as const;

type Measure = keyof typeof clusterLimits;
export type CibLimits = Readonly<Partial<Record<Measure, number>>>;

/** A CIB in a file runs no agents, and is limited only so that commands can evaluate it. */
export const fileLimits: CibLimits = {
  nesting: nestingMax,
  instances: 200_000,
  elements: xmlLimits.elements,
  pattern: patternPartsMax,
};

export interface Excess {
  readonly measure: Measure;
  readonly amount: number;
  readonly limit: number;
  readonly id?: string;
}

const sectionsForAgents = ['nodes', 'resources', 'rsc_defaults', 'op_defaults', 'alerts'];

/** @param root - the `<cib>` element. */
export function excessesOf(root: RawElement, limits: CibLimits): Excess[] {
  const found: Excess[] = [];
  const note = (measure: Measure, amount: number, element?: RawElement): void => {
    const [limit, id] = [limits[measure], element?.attributes['id']?.slice(0, 64)];
    if (limit !== undefined && amount > limit) found.push({ measure, amount, limit, ...(id ? { id } : {}) });
  };
  const sections = root.children.flatMap(({ name, children }) => (name === 'configuration' ? children : []));
  const section = (wanted: string): RawElement[] =>
    sections.flatMap(({ name, children }) => (name === wanted ? children : []));
  const sizes = new ExpandedSizes(root);
  for (const part of sections.flatMap(({ children }) => children)) note('nesting', sizes.of(part).depth, part);

  const demands = resourceDemands(section, sizes);
  const sum = (field: 'keys' | 'instances' | 'elements' | 'keptBytes'): number =>
    sumOf(demands, (demand) => demand[field]);
  const primitives = demands.map(({ primitive }) => primitive);
  note('resources', sum('keys'));
  note('instances', sum('instances'));
  const copies = sumOf(demands, ({ instances }) => Math.max(0, instances - 2));
  note('copies', copies);
  const evaluated = sum('elements') + constraintElements(section, primitives, sizes);
  const resolved = sumOf(sections, (part) => sizes.of(part).elements);
  note('elements', Math.max(evaluated, resolved));

  for (const part of [...section('constraints'), ...section('fencing-topology')]) {
    const pattern = part.attributes['rsc-pattern']?.replace(/^!/, '') ?? part.attributes['target-pattern'];
    if (pattern !== undefined && limits.pattern !== undefined && isTooComplex(pattern))
      note('pattern', Number.POSITIVE_INFINITY, part);
  }
  for (const part of [...primitives, ...section('nodes')]) note('id', part.attributes['id']?.length ?? 0, part);
  for (const part of sectionsForAgents.flatMap(section)) note('value', sizes.of(part).longest, part);
  for (const { primitive, environmentBytes } of demands) note('environment', environmentBytes, primitive);
  for (const alert of section('alerts')) note('environment', sizes.of(alert).bytes, alert);
  note('total', sum('keptBytes'));
  return found;
}

const isTooComplex = (pattern: string): boolean =>
  pattern.length > patternPartsMax || compilePosixPattern(pattern)?.isBounded === false;

export function problemOf({ measure, amount, limit, id }: Excess): Problem {
  if (measure === 'resources') return { code: 'crm-configuration-too-many', fields: { resources: amount, limit } };
  return { code: 'cib-over-limit', fields: { measure, limit, ...(id === undefined ? {} : { id }) } };
}

/**
 * Fails if the CIB exceeds a limit by more than the one that it replaces. The amounts are compared and not their owners,
 * so that a resource can be renamed.
 *
 * @param readBefore - returns the replaced CIB, if there is one. It is called only if a limit is exceeded.
 * @param leeway - the share of a limit by which an existing excess may grow.
 */
export function checkLimits(
  root: RawElement,
  limits: CibLimits,
  readBefore?: () => RawElement | undefined,
  leeway = repairLeeway,
): Result<undefined> {
  const excesses = excessesOf(root, limits);
  const before = excesses.length === 0 ? undefined : readBefore?.();
  const former = before === undefined ? [] : excessesOf(before, limits);
  for (const measure of new Set(excesses.map((excess) => excess.measure))) {
    const known = largestFirst(former, measure);
    const added = largestFirst(excesses, measure).find(
      ({ amount, limit }, rank) => amount > (known[rank]?.amount ?? 0) + Math.floor(leeway * limit),
    );
    if (added !== undefined) return { ok: false, problem: problemOf(added) };
  }
  return success(undefined);
}

/** Parses the CIB of a file for a command that is going to evaluate it. */
export function parseLimitedCib(text: string): ReturnType<typeof parseCib> {
  const parsed = parseCib(text);
  const limited = parsed.ok ? checkLimits(parsed.value.positions.root, fileLimits) : parsed;
  return limited.ok ? parsed : limited;
}

/** Stopping or moving a resource adds a little, and a repair may have to begin with that. */
const repairLeeway = 0.01;

const largestFirst = (excesses: readonly Excess[], wanted: Measure): Excess[] =>
  excesses.filter(({ measure }) => measure === wanted).sort((left, right) => right.amount - left.amount);
