/** Asks a witness, as a client without credentials, whether such a client could take a vote. It changes nothing. */
import { isIP } from 'node:net';
import { createSecureContext } from 'node:tls';
import type { Problem } from '../../core/base/result.ts';
import type { WitnessConfiguration } from '../../core/config/runtime/witness.ts';
import { isLoopback } from '../../core/config/syntax/witness-address.ts';
import type { WitnessAnswer } from '../../core/lease/witness-request.ts';
import { Dialer, type DialOptions } from './dial/dialer.ts';
import { endpointOf } from './dial/endpoint.ts';
import { readCredentials } from './etcd/credentials.ts';
import { interpretResponse, probeKey } from './etcd/gateway.ts';
import { createAgent } from './etcd/http-agent.ts';
import { httpPost } from './etcd/http-post.ts';
import { recordKey } from './etcd/record.ts';
import { Connection } from './qnetd/connection.ts';

const timeoutMs = 5000;
/** etcd logs each client that it refuses, so a secured etcd is seldom asked. */
const repeatMs = { open: 3000, qnetd: 10_000, etcd: 600_000 };

/** Returns undefined also for a server that does not answer, which the request with credentials then reports. */
export async function findOpening(
  { kind, addresses, name }: Omit<WitnessConfiguration, 'credentialsDirectory'>,
  ca: string | undefined,
  options?: DialOptions,
): Promise<Problem | undefined> {
  const dialer = new Dialer(options);
  async function probe(address: string): Promise<Problem | undefined> {
    const { host, port } = endpointOf(address);
    if (kind === 'qnetd') {
      const connection = new Connection(address, await dialer.dial(host, Number(port)));
      const reply = await connection.request({ type: 'preinit', clusterName: name });
      connection.end();
      const isOpen = reply.ok && (reply.value.requiresTls === false || reply.value.requiresCertificate === false);
      return isOpen ? { code: 'qnetd-open', fields: { address } } : undefined;
    }
    if (isLoopback(host)) return undefined;
    const subject = `${isIP(host) ? 'IP' : 'DNS'}:${host}`;
    const fields = { address, subject, port: Number(port), url: address.replace('http:', 'https:') };
    if (address.startsWith('http:')) return { code: 'witness-etcd-plain', fields };
    const call = probeKey(recordKey(name));
    const agent = createAgent(address, ca === undefined ? undefined : createSecureContext({ ca }), dialer);
    const deadlineMs = performance.now() + timeoutMs;
    const response = await httpPost({ ...call, address, token: undefined, agent, deadlineMs });
    agent.destroy();
    const isOpen = response.ok && interpretResponse(call, response.value, address).ok;
    return isOpen ? { code: 'witness-etcd-open', fields: { address } } : undefined;
  }
  const found = await Promise.all(addresses.map((address) => probe(address).catch(() => undefined)));
  dialer.close();
  return found.find((problem) => problem !== undefined);
}

/** Returns a function that adds `isOpen` to the answers. It probes in the background, and again after each outage. */
export function watchOpening(
  configuration: WitnessConfiguration,
  options: DialOptions,
): (answer: WitnessAnswer) => WitnessAnswer {
  let isOpen = false;
  let dueMs = 0;
  return (answer) => {
    if (!answer.ok) dueMs = 0;
    else if (performance.now() >= dueMs) {
      dueMs = performance.now() + repeatMs[configuration.kind];
      const read = readCredentials(configuration.credentialsDirectory);
      void findOpening(configuration, read.ok ? read.value.files['ca.pem'] : undefined, options).then((problem) => {
        isOpen = problem !== undefined;
        if (isOpen) dueMs = performance.now() + repeatMs.open;
      });
    }
    return answer.ok && isOpen ? { ...answer, isOpen } : answer;
  };
}
