/** The contract of the ping port. It runs on real sockets (loopback), on the ping command, and on the fake. */
import { spawnSync } from 'node:child_process';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { PingTarget } from '../../../../src/core/config/configuration.ts';
import { createPing } from '../../../../src/io/ping/ping.ts';
import type { Ping } from '../../../../src/ports/ping.ts';
import { createFakePing } from '../../../support/fakes/fake-ping.ts';
import { soon } from '../../../support/soon.ts';

/** The first address replies. The second is from a reserved range. */
const here: PingTarget = { address: '127.0.0.1', family: 4 };
const here6: PingTarget = { address: '::1', family: 6 };
const unreachable: PingTarget = { address: '240.0.0.1', family: 4 };

const implementations: readonly { readonly name: string; readonly make: () => Ping }[] = [
  { name: 'sockets', make: () => createPing() },
  { name: 'ping command', make: () => createPing({ native: undefined }) },
  { name: 'in-memory twin', make: () => createFakePing(['127.0.0.1', '::1']) },
];

const isInstalled = spawnSync('ping', ['-V']).error === undefined;

describe.each(implementations)('ping port: $name', ({ name, make }) => {
  const opened: Ping[] = [];
  beforeEach((context) => {
    if (name === 'ping command' && !isInstalled) context.skip('the package iputils-ping is not installed');
  });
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
    const { ping, answers } = open(here, here6);
    ping.send([here6]);
    await soon(() => expect(answers).toEqual(['::1']));
  });

  it('accepts a target that was not passed to open', async () => {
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
