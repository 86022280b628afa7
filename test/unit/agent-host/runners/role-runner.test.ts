import { describe, expect, it } from 'vitest';
import { runRole } from '../../../../src/agent-host/runners/role-runner.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { ProcessResult } from '../../../../src/io/process/agent-process.ts';
import type { AgentAction, Operation } from '../../../../src/ports/agents.ts';

const resource = { written: 'db#promoted', kind: 'call', type: 'ocf:x:y', args: ['c', 'promoted'] } as const;
const operation = (action: AgentAction): Operation => ({
  id: 1,
  group: groupKey('db#promoted'),
  index: 0,
  resource,
  action,
  timeoutMs: 1000,
});

/** Runs the action with an agent that exits with these codes, in this order. */
async function run(action: AgentAction, ...codes: readonly number[]) {
  const called: string[] = [];
  const call = async (name: string): Promise<ProcessResult> => {
    called.push(name);
    return { kind: 'exited', exitCode: codes[called.length - 1]!, output: '', errorOutput: '' };
  };
  const { outcome } = await runRole(operation(action), call, (end) => {
    const exitCode = end.kind === 'exited' ? end.exitCode : -1;
    return { outcome: exitCode === 0 ? 'done' : 'failed', exitCode };
  });
  return [outcome, ...called].join(' ');
}

describe('the Promoted role', () => {
  it.each([
    [8, 'running'],
    [191, 'running'],
    [0, 'not-running'],
    [190, 'not-running'],
    [7, 'not-running'],
    [9, 'failed'],
    [1, 'failed'],
  ])('with exit code %i of monitor is %s', async (code, outcome) => {
    expect(await run('status', code)).toBe(`${outcome} monitor`);
  });

  it('is started by promote alone', async () => {
    expect(await run('start', 0)).toBe('done promote');
    expect(await run('start', 1)).toBe('failed promote');
  });

  it('is stopped if demote succeeds, or if the instance is not promoted afterwards', async () => {
    expect(await run('stop', 0)).toBe('done demote');
    expect(await run('stop', 1, 0)).toBe('done demote monitor');
    expect(await run('stop', 7, 7)).toBe('done demote monitor');
    expect(await run('stop', 1, 8)).toBe('failed demote monitor');
    expect(await run('stop', 1, 9)).toBe('failed demote monitor');
  });
});
