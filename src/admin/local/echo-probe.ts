/** The default probe of `pairbeat drill`: ICMP echo requests, sent by the adapter that the daemon uses for ping nodes. */
import { isIPv6 } from 'node:net';
import type { PingTarget } from '../../core/config/configuration.ts';
import { createPing } from '../../io/ping/ping.ts';
import type { Probe } from '../drill/address-watch.ts';

const targetOf = (address: string): PingTarget => ({ address, family: isIPv6(address) ? 6 : 4 });

export const echoProbe: Probe = {
  name: 'ping',
  everyMs: 5,
  patienceMs: 3000,
  reachesService: false,
  open(answered) {
    // The adapter's fallback, a `ping` process for each request, is too slow to measure with.
    const ping = createPing({ command: { send: () => {}, close: () => {} } });
    ping.open([], { answered });
    return { send: (address) => ping.send([targetOf(address)]), close: () => ping.close() };
  },
};
