/**
 * `stonith_admin --validate`: has a fence agent check a set of parameters with its action `validate-all`, which
 * switches no power. pcs calls it before it creates or changes a fence device, and reads the XML output.
 */
import { execa } from 'execa';
import { readMetadata } from '../../../core/agent-kit/read-metadata.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { commandElements, mistakeInOptions, pairsOf } from './agent-call.ts';
import { usageError } from './argument-checks.ts';
import { localAgents } from './resource-agents.ts';

/**
 * The cluster adds the target to each call, so agents require it although no configuration has it. This name belongs to
 * no machine.
 */
const placeholderTarget = 'validation.invalid';
/** The parameters by which an agent could be given another action than the validation. */
const actionParameter = /^(action|option|operation)$/i;

export async function validateFenceAgent(call: Call, timeoutMs: number): Promise<number> {
  const agent = call.options.get('agent');
  if (!agent) return usageError(call, 'Name the fence agent with --agent');
  const pairs = pairsOf(call.options.all('option'));
  // The agent reads one parameter from each line.
  const hasLineBreak = pairs.flat().some((text) => /[\r\n]/.test(text));
  const mistake = mistakeInOptions(call) ?? (hasLineBreak ? '--option cannot contain a line break' : undefined);
  if (mistake !== undefined) return usageError(call, mistake);
  const installed = await localAgents(call);
  const program = installed.fenceAgent(agent);
  if (program === undefined) {
    printResult(call, agent, { code: 2, stdout: '', stderr: `Agent ${agent} not found` });
    return exitCodes['no-such-object'];
  }
  const { parameters } = readMetadata(installed.metadata('stonith', '', agent) ?? '');
  const declares = (name: string): boolean => parameters.some((parameter) => parameter.name === name);
  const given = new Map(pairs.map(([name, value]) => [name.trim(), value]));
  const targetParameter = given.get('pcmk_host_argument') ?? ['plug', 'port'].find(declares) ?? 'none';
  if (targetParameter !== 'none' && ![targetParameter, 'plug', 'port'].some((name) => given.has(name)))
    given.set(targetParameter, placeholderTarget);
  // The cluster itself interprets `pcmk_*` and `provides`.
  const passed = [...given].filter(([name]) => !actionParameter.test(name) && !/^(pcmk_|provides$)/.test(name));
  const input = [...passed, ['action', 'validate-all']].map(([name, value]) => `${name}=${value}\n`).join('');
  const options = { input, timeout: timeoutMs, killSignal: 'SIGKILL', reject: false } as const;
  const { exitCode = 1, stdout = '', stderr = '', timedOut } = await execa(program, options);
  printResult(call, agent, { code: exitCode, stdout, stderr });
  if (timedOut) return call.fail(exitCodes.timeout);
  return exitCode === 0 ? exitCodes.ok : exitCodes.error;
}

function printResult(call: Call, agent: string, outcome: Parameters<typeof commandElements>[0]): void {
  const valid = outcome.code === 0;
  const lines = [`Validation of ${agent} ${valid ? 'succeeded' : 'failed'}`, outcome.stdout, outcome.stderr];
  call.print(
    lines.filter((line) => line !== '').join('\n'),
    element('validate', { agent, valid }, commandElements(outcome)),
  );
}
