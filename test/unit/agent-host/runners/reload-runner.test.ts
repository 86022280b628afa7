import { describe, expect, it } from 'vitest';
import { changedParameters, runReload } from '../../../../src/agent-host/runners/reload-runner.ts';
import type { ProcessResult } from '../../../../src/io/process/agent-process.ts';

const metaData = (actions: string): string => `<resource-agent name="web" version="1.1"><parameters>
  <parameter name="level" reloadable="1"/><parameter name="place"/></parameters><actions>${actions}</actions></resource-agent>`;
const able = metaData('<action name="reload-agent" timeout="20s"/>');

async function run(changed: readonly string[], described: string, exitCode = 0) {
  const called: string[] = [];
  const call = async (action: string): Promise<ProcessResult> => {
    called.push(action);
    const output = action === 'meta-data' ? described : '';
    return { kind: 'exited', exitCode: action === 'meta-data' ? 0 : exitCode, output, errorOutput: '' };
  };
  const { outcome, reason } = await runReload(changed, call, (end) => ({
    outcome: end.kind === 'exited' && end.exitCode === 0 ? 'done' : 'failed',
  }));
  return { outcome, reason, called };
}

describe('parameters that change while a resource runs', () => {
  it('are reloaded if the metadata marks all of them as reloadable', async () => {
    expect(await run(['level'], able)).toMatchObject({ outcome: 'done', called: ['meta-data', 'reload-agent'] });
    expect(await run(['level'], able, 1)).toMatchObject({ outcome: 'failed' });
  });

  it.each([
    ['another one has changed as well', ['level', 'place'], able, /place/],
    ['the agent does not know the action', ['level'], metaData('<action name="reload"/>'), /cannot reload parameters/],
    ['the agent prints no metadata', ['level'], '', /cannot reload parameters/],
  ])('require a restart if %s', async (_, changed, described, reason) => {
    const answer = await run(changed, described);
    expect(answer).toMatchObject({ outcome: 'failed', called: ['meta-data'] });
    expect(answer.reason).toMatch(reason);
  });

  it('are those whose value was changed, added or removed', () => {
    const call = (parameters: Record<string, string>) => ({ resource: 'web', class: 'ocf', type: 'web', parameters });
    expect(changedParameters(call({ a: '1', b: '2', c: '3' }), call({ a: '1', b: '3', d: '4' }))).toEqual([
      'b',
      'c',
      'd',
    ]);
    expect(changedParameters(call({ a: '1' }), call({ a: '1' }))).toEqual([]);
  });
});
