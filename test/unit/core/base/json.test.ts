import { describe, expect, it } from 'vitest';
import { type JsonParser, jsonParser, jsonValidator } from '../../../../src/core/base/json.ts';

const schema = { type: 'object', properties: { pid: { type: 'integer' } }, required: ['pid'] } as const;
const parse = jsonParser(schema);

describe('jsonParser', () => {
  it('returns the value, with unknown properties and the type of the schema', () => {
    const result = parse('{"pid":7,"newer":true}');
    const pid: number | undefined = result.ok ? result.value.pid : undefined;
    expect(pid).toBe(7);
    expect(result).toEqual({ ok: true, value: { pid: 7, newer: true } });
  });

  it.each(['', '{"pid":', 'pid'])('reports %j as a syntax error', (text) => {
    expect(parse(text)).toMatchObject({ ok: false, problem: { kind: 'syntax' } });
  });

  it.each([
    ['{"pid":"7"}', 'pid must be integer'],
    ['{}', "the value must have required property 'pid'"],
    ['null', 'the value must be object'],
  ])('names the violation in %s', (text, reason) => {
    expect(parse(text)).toMatchObject({ ok: false, problem: { kind: 'schema', reason } });
  });

  it('validates what the reviver returns', () => {
    const reviving: JsonParser<{ readonly pid: number }> = jsonParser(schema, (key, value) =>
      key === 'pid' ? Number(value) : value,
    );
    expect(reviving('{"pid":"7"}')).toEqual({ ok: true, value: { pid: 7 } });
  });
});

describe('jsonValidator', () => {
  it('validates a value that is already parsed', () => {
    const validate = jsonValidator(schema);
    expect([validate({ pid: 1 }).ok, validate({ pid: 1.5 }).ok]).toEqual([true, false]);
  });
});
