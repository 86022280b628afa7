/** Tests how `pairbeat explain` finds a message by its code, a log line or keywords. */
import { describe, expect, it } from 'vitest';
import { catalogue, describeLine, describe as describeProblem } from '../../../src/messages/catalogue.ts';
import { explain } from '../../../src/protocol/explain.ts';

const problem = { code: 'group-stop-failed', fields: { group: 'IPaddr::10.0.0.1', reason: 'exit code 1' } };

describe('explain', () => {
  it('returns the whole entry of a code, with its placeholders', () => {
    expect(explain('group-stop-failed')).toEqual([
      {
        code: 'group-stop-failed',
        what: '{group} could not be stopped: {reason}.',
        meaning: 'It may still run here, so the peer does not start it.',
        advice: 'Stop it by hand, make sure that it has stopped, then run "pairbeat cleanup {group}".',
      },
    ]);
  });

  it('knows the findings of check', () => {
    expect(explain('deadtime-too-small')).toEqual([expect.objectContaining({ code: 'deadtime-too-small' })]);
  });

  it.each([
    ['a file', 'Nov 20 18:06:01 node1 heartbeat: [4711]: ERROR: '],
    ['an old file', 'heartbeat[4711]: 2026/11/20_18:06:01 ERROR: '],
    ['the terminal', ''],
  ])('finds the advice for a line from %s, with the fields filled in', (_name, prefix) => {
    const [found, ...others] = explain(`${prefix}${describeLine(problem)}`);
    expect(others).toEqual([]);
    expect(found?.code).toBe(problem.code);
    expect(found?.advice).toBe(describeProblem(problem).advice);
  });

  it.each([
    ['postgresql-not-installed', { node: 'node2', version: '17', found: '15' }],
    ['postgresql-not-installed', { node: 'node2', found: '15' }],
    ['postgresql-not-installed', { node: 'node2' }],
    ['postgresql-step-failed', { node: 'node2', reason: 'The disk is full.' }],
  ])('keeps exactly the optional parts that the line of %s has: %j', (code, fields) => {
    expect(explain(describeLine({ code, fields }))).toEqual([{ code, ...describeProblem({ code, fields }) }]);
  });

  it('keeps an optional part of the advice if the line cannot show whether it applies', () => {
    const fields = { lost: 'node1', survivor: 'node2', resources: 'web', text: 'no disk', toCorrect: 'node2' };
    const [found] = explain(describeLine({ code: 'survival-not-ready', fields }));
    expect(found?.advice).toMatch(/^Correct that on \{toCorrect\}\. Then run/);
  });

  it('finds nearly every problem by its own line', () => {
    const codes = Object.values(catalogue).flatMap((words) => Object.keys(words));
    const filled = (code: string) => {
      const template = JSON.stringify(Object.values(catalogue).find((words) => Object.hasOwn(words, code))![code]);
      const fields = [...template.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => [name, `the.${name}`]);
      return describeLine({ code, fields: Object.fromEntries(fields) });
    };
    const missed = codes.filter((code) => !explain(filled(code)).some((found) => found.code === code));
    // Some codes have the same text.
    expect(missed.length / codes.length).toBeLessThan(0.05);
  });

  it('lists the entries that contain all keywords, in any order', () => {
    const found = explain('plug fence');
    expect(found.length).toBeGreaterThan(0);
    expect(found.map(({ code }) => code)).toEqual(explain('FENCE plug').map(({ code }) => code));
  });

  it('finds nothing for unknown words or empty input', () => {
    expect(explain('flux capacitor')).toEqual([]);
    expect(explain(' ')).toEqual([]);
  });
});
