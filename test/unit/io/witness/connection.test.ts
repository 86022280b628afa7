/** Tests the daemon's connection to the witness client: with the built program and real etcd, and with faulty clients. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Problem } from '../../../../src/core/base/result.ts';
import type { WitnessConfiguration } from '../../../../src/core/config/runtime/witness.ts';
import { productFile } from '../../../../src/io/system/product-files.ts';
import { connectWitness, type WitnessConnectionOptions } from '../../../../src/io/witness/connection.ts';
import { needs } from '../../../support/needs.ts';
import { soon } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { holderAfter } from './conformance.ts';
import { type EtcdServer, etcdPrograms, startEtcd } from './etcd/etcd-server.ts';

const longMs = 60_000;

function connect(configuration: WitnessConfiguration, options: WitnessConnectionOptions = {}) {
  const exits: Problem[] = [];
  const onExit = (problem: Problem): void => void exits.push(problem);
  const witness = connectWitness(configuration, { self: 'alpha', peer: 'beta' }, { ...options, onExit });
  onTestFinished(witness.close);
  return { witness, exits };
}

/** Returns the process IDs of the clients that this process has started. */
function clients(): number[] {
  const children = readFileSync(`/proc/${process.pid}/task/${process.pid}/children`, 'latin1').match(/\d+/g) ?? [];
  return children
    .filter((pid) => readFileSync(`/proc/${pid}/cmdline`, 'latin1').includes('witness-client'))
    .map(Number);
}

async function signalClient(signal: NodeJS.Signals): Promise<void> {
  await soon(() => expect(clients()).toHaveLength(1));
  for (const pid of clients()) process.kill(pid, signal);
}

describe('the witness client', () => {
  needs(...etcdPrograms);
  let etcd: EtcdServer;
  beforeAll(async () => {
    etcd = await startEtcd({ isSecure: true });
  });
  afterAll(() => etcd.close());

  it('answers, survives a signal to the process group, and ends with the connection', async () => {
    const { witness, exits } = connect(etcd.configurationFor('plain'));
    expect(await holderAfter(witness, 'create')).toBe('nobody');
    await signalClient('SIGTERM');
    expect(await holderAfter(witness, 'claim')).toBe('self');
    witness.close();
    await soon(() => expect(clients()).toEqual([]));
    expect(await witness.ask('claim', longMs)).toMatchObject({ problem: { code: 'witness-closed' } });
    expect(exits).toEqual([]);
  });

  it.each(['SIGKILL', 'SIGSTOP'] as const)('is replaced after %s', async (signal) => {
    const { witness, exits } = connect(etcd.configurationFor(signal), { hangMs: 1000 });
    await holderAfter(witness, 'seize');
    await signalClient(signal);
    expect((await witness.ask('claim', 50)).ok).toBe(false);
    await soon(() => expect(exits).toMatchObject([{ code: 'witness-client-ended' }]));
    expect(await holderAfter(witness, 'claim')).toBe('self');
  });

  it('does not carry out a request that timed out while it was stopped', async () => {
    const { witness } = connect(etcd.configurationFor('late'), { hangMs: longMs });
    await holderAfter(witness, 'seize');
    await signalClient('SIGSTOP');
    expect(await witness.ask('release', 50)).toMatchObject({ problem: { code: 'witness-timeout' } });
    await signalClient('SIGCONT');
    const source = { id: expect.any(String) };
    expect(await witness.ask('check', longMs)).toEqual({ ok: true, holder: 'self', source });
  });

  it('exits at the end of its input, as when the daemon is killed', async () => {
    const client = spawn(process.execPath, [productFile('dist/bin/witness-client.js')]);
    const identity = { self: 'alpha', peer: 'beta' };
    client.stdin.end(`${JSON.stringify({ type: 'open', configuration: etcd.configurationFor('end'), identity })}\n`);
    expect(await once(client, 'exit')).toEqual([0, null]);
  });
});

describe('a faulty client', () => {
  /** `body` runs for each request, with its `id` and a function `reply(id, answer)`. */
  function connectTo(body: string) {
    const folder = temporaryDirectory();
    const entry = join(folder, 'client.cjs');
    writeFileSync(
      entry,
      `const reply = (id, answer) => console.log(JSON.stringify({ id, answer }));
      require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { id } = JSON.parse(line);
        if (id !== undefined) { ${body} }
      });`,
    );
    const configuration = { kind: 'etcd', addresses: ['unused'], name: 'web', credentialsDirectory: folder } as const;
    return connect(configuration, { entry, hangMs: longMs });
  }

  it('cannot answer a request with the late answer to the one before', async () => {
    const { witness } = connectTo(`if (id === 2) {
      reply(1, { ok: true, holder: 'self' });
      reply(2, { ok: true, holder: 'self', isUnbroken: true });
    }`);
    expect(await witness.ask('claim', 20)).toMatchObject({ problem: { code: 'witness-timeout' } });
    expect(await witness.ask('claim', longMs)).toEqual({ ok: true, holder: 'self', isUnbroken: true });
  });

  it.each([
    ['an invalid answer', "reply(id, { ok: true, holder: 'me' });", 'invalid message'],
    ['an endless line', "process.stdout.write('x'.repeat(1 << 20));", 'size limit'],
    ['an exit', 'process.exit(3);', 'exit code 3'],
  ])('fails the open request with %s', async (_title, body, reason) => {
    expect(await connectTo(body).witness.ask('claim', longMs)).toEqual({
      ok: false,
      problem: { code: 'witness-client-ended', fields: { reason: expect.stringContaining(reason) } },
    });
  });

  it('is restarted after growing pauses', async () => {
    const { witness, exits } = connectTo('process.exit(3);');
    const startMs = performance.now();
    await soon(async () => {
      await witness.ask('claim', longMs);
      expect(exits).toHaveLength(4);
    });
    expect(performance.now() - startMs).toBeGreaterThan(250 + 500 - 10);
  });
});
