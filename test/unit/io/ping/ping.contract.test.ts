/** The contract of the ping port. It runs on real sockets (loopback), on the ping command, and on the fake. */
import { afterEach, describe, expect, it } from 'vitest';
import type { PingTarget } from '../../../../src/core/config/configuration.ts';
import { createPing } from '../../../../src/io/ping/ping.ts';
import { libc, linux } from '../../../../src/io/system/libc.ts';
import type { Ping } from '../../../../src/ports/ping.ts';
import { ability, ipv6, succeeds } from '../../../support/abilities.ts';
import { createFakePing } from '../../../support/fakes/fake-ping.ts';
import { needs } from '../../../support/needs.ts';
import { soon } from '../../../support/soon.ts';

/** The loopback addresses reply. Their broadcast address does not, and no request for it leaves the machine. */
const here: PingTarget = { address: '127.0.0.1', family: 4 };
const here6: PingTarget = { address: '::1', family: 6 };
const unreachable: PingTarget = { address: '127.255.255.255', family: 4 };

const implementations: readonly { readonly name: string; readonly make: () => Ping }[] = [
  { name: 'sockets', make: () => createPing() },
  { name: 'ping command', make: () => createPing({ native: undefined }) },
  { name: 'in-memory twin', make: () => createFakePing(['127.0.0.1', '::1']) },
];

const IPPROTO_ICMP = 1;
const icmpSockets = ability('the right to open an ICMP socket (CAP_NET_RAW or net.ipv4.ping_group_range)', () =>
  [linux.SOCK_DGRAM, linux.SOCK_RAW].some((type) => {
    const fd = libc()?.socket(linux.AF_INET, type, IPPROTO_ICMP) ?? -1;
    if (fd >= 0) libc()?.close(fd);
    return fd >= 0;
  }),
);
const pingCommand = ability('a working ping (Debian package iputils-ping)', () =>
  succeeds('ping', ['-c', '1', here.address]),
);

describe.each(implementations)('ping port: $name', ({ name, make }) => {
  if (name === 'sockets') needs(icmpSockets);
  if (name === 'ping command') needs(pingCommand);
  const opened: Ping[] = [];
  afterEach(() => {
    for (const ping of opened.splice(0)) ping.close();
  });

  function open(...targets: PingTarget[]): { readonly ping: Ping; readonly answers: string[] } {
    const ping = make();
    opened.push(ping);
    const answers: string[] = [];
    const problems = ping.open(targets, { answered: (address) => void answers.push(address) });
    expect(problems.map((problem) => problem.code)).toEqual(
      name === 'ping command' ? [...new Set(targets.map((target) => target.family))].map(() => 'ping-by-command') : [],
    );
    return { ping, answers };
  }

  it('reports an address that replies', async () => {
    const { ping, answers } = open(here);
    ping.send([here]);
    await soon(() => expect(answers).toEqual(['127.0.0.1']));
  });

  it('does the same over IPv6', async () => {
    if (name !== 'in-memory twin') needs(ipv6);
    const { ping, answers } = open(here, here6);
    ping.send([here6]);
    await soon(() => expect(answers).toEqual(['::1']));
  });

  it('accepts a target that was not passed to open', async () => {
    if (name !== 'in-memory twin') needs(ipv6);
    const { ping, answers } = open(here);
    ping.send([here6]);
    await soon(() => expect(answers).toEqual(['::1']));
  });

  it('reports nothing for an address that does not reply', async () => {
    const { ping, answers } = open(unreachable, here);
    ping.send([unreachable, here]);
    await soon(() => expect(answers).toEqual(['127.0.0.1']));
  });

  it('reports one reply per request', async () => {
    const { ping, answers } = open(here);
    ping.send([here]);
    await soon(() => expect(answers).toHaveLength(1));
    ping.send([here]);
    await soon(() => expect(answers).toHaveLength(2));
    ping.send([]);
    await new Promise((resolve) => setImmediate(resolve));
    expect(answers).toHaveLength(2);
  });

  it('is silent once it is closed, and may be closed twice', async () => {
    const { ping, answers } = open(here);
    ping.send([here]);
    ping.close();
    ping.send([here]);
    ping.close();
    const other = open(here);
    other.ping.send([here]);
    await soon(() => expect(other.answers).toHaveLength(1));
    expect(answers).toEqual([]);
  });
});
