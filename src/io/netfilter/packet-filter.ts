/**
 * Implements `PacketFilter` for the built-in agents that need firewall rules, such as a cluster address that both nodes
 * share. Rules are loaded through libnftables, or through the `nft` command if the library is missing. They are passed
 * as input and never as arguments, and no shell is involved. Additional hardware addresses are set with `ip` and
 * `bridge`.
 *
 * The file also counts the open TCP connections of an address, from which an agent learns whether it is still in use.
 */
import { readFileSync } from 'node:fs';
import type { PacketFilter } from '../../../resource-agents/context.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type RunCommand, runCommand } from '../netlink/command-tools.ts';
import { type Nftables, nftables } from './nftables.ts';

export function createPacketFilter(
  run: RunCommand = runCommand,
  library: () => Nftables | undefined = nftables,
): PacketFilter {
  const nft = (commands: string): Promise<Result<string>> | Result<string> => {
    const native = library();
    if (native === undefined) return run('nft', ['-f', '-'], commands);
    const { ok, text } = native.run(commands);
    return ok ? success(text) : failure('command-failed', { command: 'nft', reason: text });
  };
  return {
    async load(rules) {
      const answer = await nft(rules);
      return answer.ok ? success(undefined) : refused(answer);
    },
    // Lists the rules of the tables. A table that does not exist contributes nothing.
    async show(tables) {
      const answers = await Promise.all(tables.map((table) => nft(`list table ${table}\n`)));
      const failed = answers.find((answer) => !answer.ok && !/No such file/.test(reasonOf(answer)));
      if (failed !== undefined) return refused(failed);
      return success(answers.map((answer) => (answer.ok ? answer.value : '')).join('\n'));
    },
    // Makes the device receive, or stop receiving, frames for an additional hardware address.
    async setReceiveAddress(link, hardware, isReceiving) {
      // The lowest bit of the first byte marks a multicast address.
      const isGroup = (Number.parseInt(hardware.slice(0, 2), 16) & 1) === 1;
      // A unicast address goes into the device's own address filter (`self`), where it does not expire (`permanent`).
      const answer = isGroup
        ? await run('ip', ['maddress', isReceiving ? 'add' : 'delete', hardware, 'dev', link.name])
        : await run('bridge', [
            'fdb',
            isReceiving ? 'replace' : 'delete',
            hardware,
            'dev',
            link.name,
            'self',
            'permanent',
          ]);
      // These errors are harmless: the change was made before, or the device receives all frames anyway and keeps no
      // list.
      if (answer.ok || /File exists|No such file|Cannot assign|not supported/.test(reasonOf(answer)))
        return success(undefined);
      return refused(answer);
    },
    connections: (address) => countConnections(address),
  };
}

/** Counts the open TCP connections with this local address, from /proc/net/tcp and tcp6. */
function countConnections(address: Uint8Array): number {
  const wanted = kernelText(address);
  // An IPv4 connection to an IPv6 socket is listed in tcp6, under the address `::ffff:a.b.c.d`.
  const mapped = address.length === 4 ? `0000000000000000FFFF0000${wanted}` : undefined;
  let count = 0;
  for (const file of ['/proc/self/net/tcp', '/proc/self/net/tcp6']) {
    for (const line of readLines(file)) {
      const [, local = '', , state = ''] = line.trim().split(/\s+/);
      const localAddress = local.split(':')[0];
      if ((localAddress === wanted || localAddress === mapped) && !inactiveStates.has(state)) count += 1;
    }
  }
  return count;
}

/** The TCP states TIME_WAIT, CLOSE and LISTEN (include/net/tcp_states.h). */
const inactiveStates: ReadonlySet<string> = new Set(['06', '07', '0A']);

/** Formats an address as /proc/net/tcp does: 32-bit hexadecimal numbers in host byte order. */
function kernelText(address: Uint8Array): string {
  const numbers = new Uint32Array(address.slice().buffer);
  return Array.from(numbers, (number) => number.toString(16).padStart(8, '0').toUpperCase()).join('');
}

function readLines(file: string): string[] {
  try {
    return readFileSync(file, 'latin1').split('\n').slice(1);
  } catch {
    return [];
  }
}

const reasonOf = (answer: Result<string>): string => (answer.ok ? '' : String(answer.problem.fields['reason'] ?? ''));

/** Uses the first line of the error, in which `nft` names the cause. The other lines quote the input. */
function refused(answer: Result<string>): Result<never> {
  const reason = reasonOf(answer).split('\n')[0] ?? '';
  return failure('packet-filter-refused', { reason: /ENOENT/.test(reason) ? 'the command is not installed' : reason });
}
