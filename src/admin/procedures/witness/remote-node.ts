/**
 * Carries the steps of `pairbeat witness` (`steps.ts`) to the peer. `remoteNode` runs `pairbeat witness step` there over
 * ssh, and `answerStep` is that command. The request is its standard input, so no secret appears in a command line.
 */
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { lastLines, ssh } from '../../ssh.ts';
import type { PairNode, StepName } from './steps.ts';

const object = { type: 'object' } as const;
const texts = { type: 'object', additionalProperties: { type: 'string' } } as const;
const witness = {
  type: 'object',
  required: ['kind', 'addresses', 'name'],
  properties: { kind: { enum: ['etcd', 'qnetd'] }, addresses: { type: 'array', items: { type: 'string' } } },
} as const;
const requiredFields: Readonly<Record<StepName, readonly string[]>> = {
  survey: [],
  test: ['witness', 'credentials'],
  install: ['from', 'to'],
  wait: ['isBound'],
  forget: ['witness', 'credentials'],
};

const parseRequest: JsonParser<{ readonly step: StepName }> = jsonParser({
  type: 'object',
  required: ['step'],
  properties: { step: { enum: Object.keys(requiredFields) }, witness, credentials: texts, from: texts, to: texts },
});

const parseAnswer: JsonParser<Result<never>> = jsonParser({
  type: 'object',
  required: ['ok'],
  anyOf: [
    { required: ['value'], properties: { ok: { const: true }, value: object } },
    {
      required: ['problem'],
      properties: {
        ok: { const: false },
        problem: { ...object, required: ['code', 'fields'], properties: { fields: object } },
      },
    },
  ],
});

export function remoteNode(host: string, run = ssh): PairNode {
  const remote =
    (step: StepName) =>
    async (request: object): Promise<Result<never>> => {
      const ran = await run({ host }, 'pairbeat witness step', JSON.stringify({ ...request, step }), 'any');
      if (!ran.ok) return ran;
      const { code, stdout, stderr } = ran.value;
      if (code === exitCodes.usage) return failure('witness-peer-too-old', { peer: host });
      // The login scripts of the peer may print lines of their own first.
      const answer = parseAnswer(stdout.trim().split('\n').at(-1) ?? '');
      // Standard output is never quoted, because it may contain the peer's files.
      return answer.ok ? answer.value : failure('ssh-failed', { host, reason: lastLines(stderr) || `exit ${code}` });
    };
  return {
    survey: remote('survey'),
    test: remote('test'),
    install: remote('install'),
    wait: remote('wait'),
    forget: remote('forget'),
  };
}

/** Performs the step that `input` requests, and returns the answer for `remoteNode`. */
export async function answerStep(node: PairNode, input: string): Promise<Result<string>> {
  const request = parseRequest(input);
  if (!request.ok || !requiredFields[request.value.step].every((field) => field in request.value))
    return failure('usage', { reason: 'This step is only for "pairbeat witness" on the peer.' });
  const answer = await node[request.value.step](request.value as never);
  return { ok: true, value: `${JSON.stringify(answer)}\n` };
}

/** Carries the steps over a connection that is already open. */
export const connectedNode = (host: string, send: (request: string) => Promise<Result<string>>): PairNode =>
  remoteNode(host, async (_host, _command, input = '') => {
    const answer = await send(input);
    return answer.ok ? success({ code: 0, stdout: answer.value, stderr: '', output: '' }) : answer;
  });
