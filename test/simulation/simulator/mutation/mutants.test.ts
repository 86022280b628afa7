/** Tests the list of hand-written mutants and the code that generates mutants, without running any mutant. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkerExceptions } from '../../../../src/simulator/checkers/exceptions.ts';
import { projectRoot as root } from '../../../support/project-root.ts';
import { mutants } from '../mutant-list.ts';
import { findGuards } from './guards.ts';
import { changedSource, firstSeeds } from './hand-made.ts';
import { instrument, switchboard } from './instrument.ts';
import { killedBefore, lineOf, summarize } from './report-generated.ts';
import { situations } from './situations.ts';

describe('hand-written mutants', () => {
  it('are at least thirty, with unique names', () => {
    expect(mutants.length).toBeGreaterThanOrEqual(30);
    expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
  });

  it('each change code that occurs exactly once', () => {
    const errors = mutants.flatMap((mutant) => {
      try {
        return changedSource(mutant) === readFileSync(join(root, mutant.file), 'utf8')
          ? [`${mutant.name}: no change`]
          : [];
      } catch (error) {
        return [String(error)];
      }
    });
    expect(errors).toEqual([]);
  });

  it('name scenarios and tests that exist', () => {
    const paths = mutants.flatMap(({ test, scenario }) =>
      scenario === undefined ? (test ?? []) : `test/simulation/scenarios/${scenario}.txt`,
    );
    expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
  });

  it('have a stored seed if only a seed catches them', () => {
    const bySeed = mutants.filter(({ test, scenario, situation }) => (test ?? scenario ?? situation) === undefined);
    expect(Object.keys(firstSeeds).sort()).toEqual(bySeed.map(({ name }) => name).sort());
  });

  it('cover both modes and the witness in a short run', () => {
    const short = mutants.flatMap(({ isInShortRun, situation }) =>
      isInShortRun && situation ? [situations[situation]] : [],
    );
    const kinds = short.map((each) => ('scene' in each ? 'crm' : 'witness' in each ? 'witness' : 'haresources'));
    expect(new Set(kinds)).toEqual(new Set(['crm', 'witness', 'haresources']));
  });
});

describe('each exception of a checker', () => {
  it('has a mutant that this checker must catch in the simulator', () => {
    const covered = mutants.flatMap(({ by, test, exceptions = [] }) =>
      exceptions.filter((name) => test === undefined && name.startsWith(`${by}: `)),
    );
    expect(checkerExceptions.filter((name) => !covered.includes(name))).toEqual([]);
  });

  it('is used in one place, so that a new condition cannot borrow the mutant of another', () => {
    const folder = join(root, 'src/simulator');
    const used = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .flatMap((name) => [...readFileSync(join(folder, name), 'utf8').matchAll(/isExcused\(\s*(['"])(.+?)\1,/g)]);
    expect(used.map((match) => match[2]).sort()).toEqual(checkerExceptions.toSorted());
  });
});

describe('guards', () => {
  const versionsOf = (body: string): string[] => {
    const sites = findGuards('x.ts', `function f(a: number, b?: number): unknown { ${body} }`, 1);
    return sites.flatMap(({ mutants: found }) => found.map(({ key }) => key.replace('x.ts f: ', '')));
  };

  it('are made false, made true, or negated', () => {
    expect(versionsOf('if (g(a)) return 1;')).toEqual(['g(a) => false', 'g(a) => true', 'g(a) => !(g(a))']);
    expect(versionsOf('return g(a) ? 1 : 2;')).toEqual(['g(a) => !(g(a))']);
  });

  it('lose one operand, or are off by one', () => {
    expect(versionsOf('return g(a) && g(b);')).toEqual(['g(a) && g(b) => g(a)', 'g(a) && g(b) => g(b)']);
    expect(versionsOf('return a < 3;')).toEqual(['a < 3 => a >= 3', 'a < 3 => a <= 3']);
    expect(versionsOf('return (a ?? 1) <= 3;')).toEqual([
      '(a ?? 1) <= 3 => (a ?? 1) > 3',
      '(a ?? 1) <= 3 => (a ?? 1) < 3',
    ]);
  });

  it('get different keys when the same code occurs twice in a function', () => {
    expect(versionsOf('return g(a === 1, a === 1);')).toEqual(['a === 1 => a !== 1', 'a === 1 => a !== 1 #2']);
  });

  it('are not found in types or outside functions', () => {
    expect(findGuards('x.ts', 'type A<B> = B extends true ? 1 : 2; const c = 1 < 2;', 1)).toEqual([]);
  });
});

describe('an instrumented file', () => {
  const text = 'export function f(a) { if (a > 1 && a < 5) return 1; return a === 7 ? 2 : 3; }';
  const sites = findGuards('x.ts', text, 1);
  const made = instrument(text, sites);
  const all = sites.flatMap(({ mutants: found }) => found);
  const reached = new Uint8Array(100);
  const switches = { ...switchboard(), reached };
  const f = evaluate(made, switches);

  it('behaves like the original while no mutant is active', () => {
    expect([0, 1, 2, 4, 5, 7].map(f)).toEqual([3, 3, 1, 1, 3, 2]);
  });

  it.each(all)('behaves like $code when that mutant is active', ({ id, code, site }) => {
    const { start, end } = sites.find(({ mutants: found }) => found[0]!.id === site)!;
    const wrong = evaluate(`${text.slice(0, start)}${code}${text.slice(end)}`, switches);
    switches.awake = id;
    const values = [0, 1, 2, 3, 4, 5, 6, 7, 8];
    expect(values.map(f)).toEqual(values.map(wrong));
    switches.awake = 0;
  });

  it('records the sites that were reached', () => {
    reached.fill(0);
    f(0);
    const codes = all.filter(({ site }) => reached[site] === 1).map(({ code }) => code);
    expect(codes).toContain('a >= 1');
    expect(codes).not.toContain('a <= 5');
  });

  it('finds the mutants whose value differs in a survey, and returns the original value', () => {
    const agreeing = new Set(all.map(({ id }) => id));
    switches.agreeing = agreeing;
    expect([0, 2, 5].map(f)).toEqual([3, 1, 3]);
    switches.agreeing = undefined;
    expect(all.filter(({ id }) => agreeing.has(id)).map(({ code }) => code)).toEqual(['a >= 1']);
  });

  it('aborts an endless loop', () => {
    const loop = 'export function f(a) { while (a > -1) a += 1; return a; }';
    const live = switchboard();
    const endless = evaluate(instrument(loop, findGuards('x.ts', loop, 1)), live);
    live.fuel = 1000;
    expect(() => endless(1)).toThrow('does not end');
    live.fuel = Number.POSITIVE_INFINITY;
    expect(endless(-2)).toBe(-2);
  });

  function evaluate(source: string, global: object): (a: number) => unknown {
    const body = source.replaceAll(/(: any|as any)/g, '').replace('export ', '');
    return new Function('globalThis', 'process', `${body}; return f;`)({ pairbeatSwitchboard: global }, process) as (
      a: number,
    ) => unknown;
  }
});

describe('the report', () => {
  const mutant = (key: string) => ({ id: 1, key, file: 'x.ts', line: 1, site: 1, code: '' });
  const judged = (key: string) => ({ mutant: key, judgement: 'equivalent' as const, why: 'because' });

  it('reads the killed mutants from an earlier output', () => {
    const [one, two] = [
      { ...mutant('x.ts f: a => b'), line: 7 },
      { ...mutant('x.ts f: a => c'), line: 7 },
    ];
    const killed = { mutant: one, outcome: 'killed', by: 'seed', objector: 'S2', seeds: 12, reached: true } as const;
    const output = [lineOf(killed), lineOf({ mutant: two, outcome: 'survived', reached: true })].join('\n');
    expect(killedBefore(output, [one, two])).toEqual([killed]);
    // The mutant may have moved to another line.
    expect(killedBefore(output, [{ ...one, line: 8 }])).toMatchObject([{ outcome: 'killed', by: 'seed' }]);
  });

  it('keeps the judgement of a survivor whose function or variable was renamed', () => {
    const verdicts = ['x.ts mayStart: count > 0 => count >= 0', 'x.ts mayStart: count > 0 => true'].map(
      (key) => ({ mutant: mutant(key), outcome: 'survived', reached: true }) as const,
    );
    expect(summarize(verdicts, [judged('x.ts isFree: n > 0 => n >= 0')], true)).toMatchObject({
      judged: ['x.ts mayStart: count > 0 => count >= 0'],
      unjudged: ['x.ts mayStart: count > 0 => true'],
      gone: [],
    });
  });

  it('lists survivors without a judgement, and outdated judgements', () => {
    const verdicts = [
      { mutant: mutant('killed'), outcome: 'killed', by: 'seed', seeds: 3, reached: true },
      { mutant: mutant('survived'), outcome: 'survived', reached: true },
      { mutant: mutant('judged'), outcome: 'survived', reached: true },
    ] as const;
    const report = summarize(verdicts, [judged('judged'), judged('killed'), judged('gone')], true);
    expect(report).toMatchObject({
      unjudged: ['survived'],
      judged: ['judged'],
      caughtSince: ['killed'],
      gone: ['gone'],
      meanSeedsToKill: 3,
    });
    expect(summarize(verdicts, [judged('gone')], false).gone).toEqual([]);
  });
});
