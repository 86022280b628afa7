/**
 * Sends a failing request once more, while the service has no other clients: nftables holds them off, and the kernel
 * drops their connections, as a restart would. If the request passes then, the clients were the cause, and they would
 * follow the address (docs/reference/requests.md).
 */
import { randomInt } from 'node:crypto';
import { isIP, isIPv6 } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { Result } from '../../core/base/result.ts';
import { type AddressedRequest, isLoopback, parseUrl } from '../../core/network/client-request.ts';
import type { Listener } from '../system/listening-ports.ts';
import { sendRequest } from './send.ts';

export type TrialOutcome = 'passes' | 'fails';

/** The first process of a container, and its side of the published ports. */
export interface InnerPorts {
  readonly pid: number;
  readonly ports: readonly number[];
}

type Run = (argv: readonly [string, ...string[]]) => Promise<Result<string>>;

const patienceMs = 5000;

export async function tryWithoutClients(
  run: Run,
  request: AddressedRequest,
  listeners: readonly Listener[],
  containers: readonly InnerPorts[],
): Promise<TrialOutcome> {
  const { scheme, port } = parseUrl(request.url) ?? {};
  // Otherwise the request passes a proxy, whose connections from this host must reach the service.
  const isDirect = listeners.some((one) => one.port === port);
  // The parts of a service may need each other on loopback.
  const held = listeners.filter(
    (one) => one.port === port || (one.protocol === 'tcp' && !(isDirect && isLoopback(one.address))),
  );
  const table = `inet pairbeat_trial_${process.pid}`;
  const isHeld = held.length > 0 && (await run(['nft', holdingRules(table, held, isDirect && scheme !== 'dns')])).ok;
  const ofHost = held.filter(({ protocol }) => protocol === 'tcp');
  const places = [{ pid: process.pid, filters: ofHost.map(filterOf) }];
  for (const { pid, ports } of containers) places.push({ pid, filters: ports.map((one) => `sport = :${one}`) });
  try {
    let dropped = '';
    // Without a filter, ss would drop every connection.
    for (const { pid, filters } of places.filter((place) => place.filters.length > 0)) {
      const ss = ['ss', '-HtnK', 'state', 'connected', 'exclude', 'time-wait', `( ${filters.join(' or ')} )`] as const;
      const list = await run(pid === process.pid ? ss : ['nsenter', `--net=/proc/${pid}/ns/net`, ...ss]);
      if (list.ok) dropped += list.value;
    }
    const endMs = performance.now() + patienceMs;
    // A server that turns clients away at its limit needs a moment to notice that they are gone.
    do {
      await delay(200);
      const leftMs = Math.max(endMs - performance.now(), 1000);
      // The rules let a privileged port of this host pass.
      const options = { connectMs: leftMs, answerMs: leftMs, localPort: randomInt(700, 1024) };
      if ((await sendRequest(request, options)) === undefined) return 'passes';
    } while (dropped.trim() !== '' && performance.now() < endMs);
    return 'fails';
  } finally {
    if (isHeld) await run(['nft', `delete table ${table}`]);
  }
}

const isSpecific = (address: string): boolean => isIP(address) !== 0 && !['0.0.0.0', '::'].includes(address);

const filterOf = ({ address, port }: Listener): string =>
  isSpecific(address) ? `src ${isIPv6(address) ? `[${address}]` : address}:${port}` : `sport = :${port}`;

/** The ports expire in the kernel, so the rules end even if this process is killed. Two hooks precede Docker's NAT. */
function holdingRules(table: string, held: readonly Listener[], holdsLocal: boolean): string {
  const ports = [...new Set(held.map(({ port }) => `${port} timeout 15s`))];
  const rules = held.map(({ protocol, address, port }) => {
    const target = isSpecific(address) ? `${isIPv6(address) ? 'ip6' : 'ip'} daddr ${address}` : 'fib daddr type local';
    return `${protocol} dport ${port} ${protocol} dport @ports ${target} drop`;
  });
  const chain = (hook: string, match: string): string =>
    `chain ${hook} { type filter hook ${hook} priority -300; ${rules.map((rule) => `${match} ${rule};`).join(' ')} };`;
  const chains = [chain('prerouting', 'iif != lo'), chain('input', 'iif != lo')];
  if (holdsLocal) chains.push(chain('output', 'th sport >= 1024'));
  return `table ${table} { set ports { type inet_service; flags timeout; elements = { ${ports.join()} }; }; ${chains.join(' ')} }`;
}
