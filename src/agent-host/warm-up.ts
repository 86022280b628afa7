/**
 * Warms up the code path of an address start when the agent host starts. The first run of that code takes milliseconds,
 * later runs take tenths of one, and a takeover is usually a first run. So the host performs complete operations on a
 * fake network. It then makes the real system calls with a device index that does not exist, which the kernel refuses
 * without changing anything.
 *
 * The agent host is the separate process that runs resource agents for the daemon.
 */

import { setImmediate as nextTurn } from 'node:timers/promises';
import type { AddressFamily, NetworkAddress, NetworkLink, NetworkTools } from '../../resource-agents/context.ts';
import { bytesOfAddress } from '../../resource-agents/ipaddr/address-text.ts';
import { success } from '../core/base/result.ts';
import { groupKey } from '../core/base/types.ts';
import { encodeLine, lineReader } from '../io/agent-host/host-messages.ts';
import { parseMessageFromHost, parseMessageToHost } from '../io/agent-host/host-schemas.ts';
import { createBuiltInRunner } from '../io/agents/built-in/runner.ts';
import type { HostSettings } from '../io/agents/host-settings.ts';
import type { AgentAction, Operation } from '../ports/agents.ts';
import type { Clock } from '../ports/clock.ts';
import { createInventory } from './inventory/inventory.ts';
import { createExecutor } from './runners/executor.ts';

/** The number of rounds on the fake network. The code is repeated so that the JavaScript engine compiles it. */
const rounds = 60;
/** The number of rounds with real system calls. */
const realRounds = 20;
/** Addresses from the documentation ranges of RFC 5737 and RFC 3849, which no real network uses. */
const address = '192.0.2.1';
const addresses: Readonly<Record<AddressFamily, string>> = { ipv4: address, ipv6: '2001:db8::1' };

export async function warmUp(net: NetworkTools, clock: Clock, settings: HostSettings): Promise<void> {
  const runOperation = createWarmUpRunner(clock, settings);
  for (let round = 0; round < rounds; round += 1) {
    // Yields to the event loop, so that the warm-up does not hold up a daemon's messages.
    await nextTurn();
    runOperation('start');
    runOperation('stop');
  }
  for (let round = 0; round < realRounds; round += 1) {
    await nextTurn();
    for (const family of ['ipv4', 'ipv6'] as const) await exerciseSystemCalls(net, family);
  }
}

/** Returns a function that takes one operation through the whole path: encoding, parsing, execution and result. */
function createWarmUpRunner(clock: Clock, settings: HostSettings): (action: AgentAction) => void {
  // Inventory records are serialized to warm up that code too, but nothing is written.
  const inventory = createInventory({ append: (record) => void JSON.stringify(record) }, []);
  const builtIn = createBuiltInRunner({
    net: fakeNetwork(),
    nowUs: clock.nowUs,
    haDir: () => settings.haDir,
    conflictCheck: () => true,
    log: () => undefined,
    conflict: () => undefined,
  });
  // `tokenPrefix` only begins the IDs of the operations.
  const executor = createExecutor({ clock, inventory, builtIn, settings: () => settings, tokenPrefix: 'warm-up' });
  const readResult = lineReader(parseMessageFromHost, () => undefined);
  const readRequest = lineReader(parseMessageToHost, (message) => {
    if (message.type !== 'run') return;
    executor.submit(message.operation, (result) => void readResult(encodeLine({ type: 'result', result })));
  });
  return (action) => void readRequest(encodeLine({ type: 'run', operation: operationFor(action) }));
}

function operationFor(action: AgentAction): Operation {
  const argument = `${address}/24/warm0`;
  // `script` is the kind of every plain haresources entry, even if a built-in agent serves it.
  const resource = { written: argument, kind: 'script', type: 'IPaddr', args: [argument] } as const;
  return { id: 1, group: groupKey('warm-up'), index: 0, resource, action, timeoutMs: 1000 };
}

/** No device has the index 0, so the calls that would change or send something fail. Their results are ignored. */
async function exerciseSystemCalls(net: NetworkTools, family: AddressFamily): Promise<void> {
  const bytes = bytesOfAddress(addresses[family]) ?? new Uint8Array();
  const nowhere: NetworkAddress = { index: 0, family, address: bytes, prefixLength: 32, secondary: false };
  await net.links();
  await net.addresses();
  await net.routes(family);
  await net.addAddress(nowhere);
  await net.deleteAddress(nowhere);
  await net.announce(noLink, family, bytes);
  net.probe(noLink, family, bytes)?.close();
}

const noLink: NetworkLink = {
  index: 0,
  name: 'none',
  hardware: new Uint8Array(6),
  up: true,
  loopback: false,
  ethernet: true,
};

function fakeNetwork(): NetworkTools {
  const link: NetworkLink = { ...noLink, index: 1, name: 'warm0' };
  let held: NetworkAddress[] = [];
  return {
    links: () => success([link]),
    addresses: () => success(held),
    routes: () => success([]),
    addAddress(added) {
      held = [added];
      return success('added');
    },
    deleteAddress() {
      held = [];
      return success('deleted');
    },
    setLinkUp: () => success(undefined),
    sourceRoutes: () => success([]),
    setSourceRoute: () => success(undefined),
    deleteSourceRoute: () => success('absent'),
    addRoute: () => success('added'),
    deleteRoute: () => success('absent'),
    announce: () => success(undefined),
    probe: () => ({ answeredBy: () => undefined, close: () => undefined }),
  };
}
