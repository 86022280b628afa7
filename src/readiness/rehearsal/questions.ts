/** Asks the services in a sandbox as their clients would. */
import { basename, parse } from 'node:path';
import { isLoopback } from '../../core/network/client-request.ts';
import { explainShebangFault } from '../../io/agents/shebang.ts';
import { summarizeOutput } from '../../io/process/output-summary.ts';
import { identify } from '../../io/requests/propose.ts';
import { type Reply, sendRequest } from '../../io/requests/send.ts';
import { listenersCommand, listensOn, parseListeners } from '../../io/system/listening-ports.ts';
import { runProgram } from '../program.ts';
import type { ClientTest, Endpoint, Observation, Script, ScriptedUnit } from './script.ts';

const testTimeoutMs = 30_000;
const timeouts = { connectMs: 2000, answerMs: 15_000 };

/** Returns a test for the endpoints on which a socket listens now. */
export async function listening(): Promise<(endpoint: Endpoint) => boolean> {
  const [program, ...args] = listenersCommand;
  const end = await runProgram(program, args);
  const sockets = parseListeners(end.kind === 'exited' ? end.output : '');
  return ({ protocol, port, address }) =>
    sockets.some((one) => one.protocol === protocol && one.port === port && listensOn(one, address));
}

function describe(scheme: string, reply: Reply): Pick<Observation, 'result' | 'isGood'> {
  if (reply.kind === 'http')
    return { result: `answers ${scheme.toUpperCase()} with the status ${reply.status}`, isGood: reply.status < 500 };
  if (reply.kind === 'dns') return { result: 'answers DNS queries', isGood: true };
  // Whether a greeting comes in time depends on the load.
  const isGood = ['connected', 'greeting', 'tlsAlert'].includes(reply.kind);
  return { result: isGood ? 'accepts connections' : 'gives no answer', isGood };
}

export async function sendRequests({ resource, requests }: ScriptedUnit): Promise<Observation[]> {
  const observations: Observation[] = [];
  for (const request of requests) {
    const failed = await sendRequest(request, timeouts);
    const result = failed === undefined ? 'passes' : `fails, because ${failed.cause}`;
    observations.push({ resource, kind: 'request', subject: `the request ${request.url}`, result, isGood: !failed });
  }
  return observations;
}

export async function probePorts({ resource, endpoints }: ScriptedUnit): Promise<Observation[]> {
  const isListening = await listening();
  const askPort = async (endpoint: Endpoint): Promise<Observation> => {
    const { protocol, address, port } = endpoint;
    const subject = `${protocol.toUpperCase()} port ${port} of ${isLoopback(address) ? 'the loopback address' : address}`;
    const isOpen = isListening(endpoint);
    const answer =
      isOpen && (protocol === 'tcp' || port === 53)
        ? describe(...(await identify(endpoint, address, address, 4000)))
        : { result: isOpen ? 'is open' : 'is closed', isGood: isOpen };
    return { resource, kind: 'port', subject, ...answer };
  };
  return Promise.all(endpoints.map(askPort));
}

/** As in `ready.d`, a test with the name of a resource concerns that resource. */
export const isTestOf = (file: string, resource: string): boolean =>
  [basename(file), parse(file).name].includes(resource);

export async function runTest({ file, refusal }: ClientTest, { addresses, units }: Script): Promise<Observation> {
  const resource = units.find((one) => isTestOf(file, one.resource))?.resource;
  const subject = `the test ${file}`;
  const refused = (output: string): Observation => ({
    resource,
    kind: 'refusal',
    subject,
    result: 'is not run',
    isGood: false,
    output,
  });
  if (refusal !== undefined) return refused(refusal);
  const env = { PAIRBEAT_ADDRESS: addresses[0] ?? '127.0.0.1', PAIRBEAT_ADDRESSES: addresses.join(' ') };
  const end = await runProgram(file, [], { env, timeout: testTimeoutMs });
  const isGood = end.kind === 'exited' && end.exitCode === 0;
  // If `env` lacks the interpreter, the test only seems to have run.
  const fault = isGood ? undefined : explainShebangFault(file);
  if (fault !== undefined) return refused(fault);
  if (end.kind === 'failed' && !end.reason.startsWith('SIG')) return refused(end.reason);
  const output =
    end.kind === 'exited'
      ? (summarizeOutput(end.output, end.errorOutput) ?? `exit code ${end.exitCode}`)
      : end.kind === 'timeout'
        ? `it takes more than ${testTimeoutMs / 1000} s`
        : `it was ended by ${end.reason}`;
  return { resource, kind: 'test', subject, result: isGood ? 'passes' : 'fails', isGood, ...(!isGood && { output }) };
}
