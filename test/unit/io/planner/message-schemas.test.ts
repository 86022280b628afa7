import { describe, expect, it } from 'vitest';
import { parseFromPlanner, parseToPlanner } from '../../../../src/io/planner/message-schemas.ts';

describe('the messages between daemon and planner', () => {
  it.each([
    '{"type":"planned","plan":{"id":1,"tasks":[],"idle":[]}}',
    '{"type":"look","id":1,"addedLater":true}',
    '{"type":"addedLater"}',
  ])('accepts %s from the planner', (line) => {
    expect(parseFromPlanner(line).ok).toBe(true);
  });

  it.each([
    'null',
    '{"type":',
    '{"type":"planned"}',
    '{"type":"planned","plan":{"id":1,"tasks":[{"task":"start"}],"idle":[]}}',
    '{"type":"configured","configured":{}}',
    '{"type":"toPeer","body":7}',
  ])('rejects %s from the planner', (line) => {
    expect(parseFromPlanner(line).ok).toBe(false);
  });

  it('accepts a request from the daemon only with the properties of its type', () => {
    expect(parseToPlanner('{"type":"reload"}').ok).toBe(true);
    expect(parseToPlanner('{"type":"ask"}').ok).toBe(false);
  });
});
