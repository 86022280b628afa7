/**
 * Instruments a source file so that it contains all its mutants, each behind a switch. One build then holds every
 * mutant, and a process selects one by its number without reloading. An inactive site costs only a few comparisons.
 *
 * A survey is a run of the unchanged program that also evaluates the mutated expressions. A mutant whose value never
 * differs in it is not tried with that test. A side effect of such an expression can only hide a catch, not invent one.
 */
import type { Site } from './guards.ts';

/** The process-wide state that instrumented code reads. */
export interface Switchboard {
  /** The ID of the active mutant, or 0 for none. */
  awake: number;
  /** For each site (by the ID of its first mutant), whether it was reached since the array was cleared. */
  readonly reached: Uint8Array;
  /** The number of site visits that remain before the run counts as endless and throws. */
  fuel: number;
  /** The CPU time of the process at which the fuel is taken away. */
  untilCpuUs: number | undefined;
  /** During a survey, the mutants that have so far had the same value as the original expression. */
  agreeing: Set<number> | undefined;
  visit(site: number): void;
}

/** The global name of the switchboard. If there is none yet, an environment variable selects the active mutant. */
export const switchboardName = 'pairbeatSwitchboard';
export const awakeVariable = 'PAIRBEAT_AWAKE';
const limit = 20_000;
/** The switchboard's code as text, because instrumented files cannot import this module. */
const madeHere = `{
  reached: new Uint8Array(${limit}),
  fuel: Infinity,
  visit(site) {
    this.reached[site] = 1;
    if (this.untilCpuUs && (this.fuel & 255) === 0 && process.cpuUsage().user > this.untilCpuUs) this.fuel = 0;
    if (--this.fuel < 0) throw new Error('does not end');
  },
  compare(site, value, mutants) {
    if (mutants === undefined) return value;
    const { agreeing } = this;
    this.agreeing = undefined;
    for (let index = 0; index < mutants.length; index++) {
      if (!agreeing.has(site + index)) continue;
      try { if (mutants[index]() === value) continue; } catch {}
      agreeing.delete(site + index);
    }
    this.agreeing = agreeing;
    return value;
  },
}`.replaceAll('\n', ' ');

export function instrument(text: string, sites: readonly Site[]): string {
  if (sites.length === 0) return text;
  // The first module that is loaded creates the switchboard.
  const make = `{ awake: Number(process.env.${awakeVariable} ?? 0), ...${madeHere} }`;
  // Add no line, so that line numbers stay the same.
  const head = `const pairbeatMutants: any = ((globalThis as any).${switchboardName} ??= ${make}); `;
  return head + render(text, 0, text.length, sites);
}

export function switchboard(): Switchboard {
  const holder = globalThis as unknown as Record<string, Switchboard | undefined>;
  holder[switchboardName] ??= makeSwitchboard();
  return holder[switchboardName];
}

function makeSwitchboard(): Switchboard {
  return new Function(`return { awake: 0, ...${madeHere} };`)() as Switchboard;
}

/** Returns the text from `start` to `end` with its sites instrumented. Outer sites come before inner ones. */
function render(text: string, start: number, end: number, sites: readonly Site[]): string {
  let out = '';
  let at = start;
  for (let index = 0; index < sites.length;) {
    const site = sites[index]!;
    let next = index + 1;
    while (next < sites.length && sites[next]!.end <= site.end) next++;
    out += text.slice(at, site.start) + renderSite(text, site, sites.slice(index + 1, next));
    at = site.end;
    index = next;
  }
  return out + text.slice(at, end);
}

function renderSite(text: string, site: Site, inner: readonly Site[]): string {
  const first = site.mutants[0]!.id;
  // A survey cannot wait, so such a mutant always counts as different.
  const probes = site.mutants.map(({ code }) => `() => (${/\bawait\b/.test(code) ? 'NaN' : code})`);
  const surveyed = `pairbeatMutants.agreeing && [${probes.join(', ')}]`;
  const asleep = `pairbeatMutants.compare(${first}, (${render(text, site.start, site.end, inner)}), ${surveyed})`;
  const choices = site.mutants.map(({ id, code }) => `pairbeatMutants.awake === ${id} ? (${code}) : `);
  return `(pairbeatMutants.visit(${first}), ${choices.join('')}${asleep})`;
}
