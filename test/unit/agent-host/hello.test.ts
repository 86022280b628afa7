/** Tests how a daemon starts an agent host and exchanges the hello with it. The host runs from dist. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createAgentHost } from '../../../src/io/agent-host/host-client.ts';
import { connectHost } from '../../../src/io/agent-host/host-connect.ts';
import { hostFiles } from '../../../src/io/agent-host/host-files.ts';
import { builtHostEntry, killHost, recordedHost } from '../../../src/io/agent-host/host-launch.ts';
import { hostProtocolVersion } from '../../../src/io/agent-host/host-messages.ts';
import { processRecord, signal } from '../../../src/io/process/process-identity.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { emptyHello } from '../core/node/lone-node.ts';

const terms = { deadtimeMs: 600_000, marginMs: 1000, realtime: false, realtimePriority: 1 };
const nothing = () => undefined;
const handlers = { result: nothing, lost: nothing, ready: nothing, guardianActed: nothing };
const helloMessage = { type: 'hello', version: hostProtocolVersion, hello: emptyHello };
let directory = '';
let afterwards: (() => void)[] = [];

beforeEach(() => {
  directory = temporaryDirectory();
  afterwards = [];
});

afterEach(() => {
  for (const end of afterwards.toReversed()) end();
  killHost(recordedHost(hostFiles(directory)));
  rmSync(directory, { recursive: true, force: true, maxRetries: 10 });
});

function connect(hostEntry = '/nonexistent', deadtimeMs = terms.deadtimeMs) {
  const places = { runDir: directory, haDir: directory, stateDir: directory };
  const host = createAgentHost({ ...places, environment: {}, hostEntry, log: { write: nothing } });
  afterwards.push(() => host.dismiss(true));
  return host.connect({ ...terms, deadtimeMs }, handlers);
}

/**
 * A fake host that answers every daemon with these messages in one write, after `first`. Returns the text that each
 * daemon has sent.
 */
async function playHost(messages: object[], first: () => void = nothing): Promise<string[]> {
  const received: string[] = [];
  const server = createServer((socket) => {
    const number = received.push('') - 1;
    socket.on('error', nothing);
    socket.on('data', (bytes) => (received[number] += String(bytes)));
    socket.once('data', () => {
      first();
      socket.write(messages.map((message) => `${JSON.stringify(message)}\n`).join(''));
    });
  });
  await new Promise<void>((resolve) => void server.listen(hostFiles(directory).socket, resolve));
  afterwards.push(() => server.close());
  return received;
}

/** The real host, which stops at its first connection if the condition holds at its start. */
const hostThatHangs = (condition: string) => `import { appendFileSync, existsSync } from 'node:fs';
  import { Server } from 'node:net';
  if (${condition}) {
    const { emit } = Server.prototype;
    Server.prototype.emit = function (name, ...rest) {
      if (name === 'connection') process.kill(process.pid, 'SIGSTOP');
      return emit.call(this, name, ...rest);
    };
  }
  await import('${builtHostEntry}');`;

test('the daemon acknowledges a guardian action that arrives together with the hello', async () => {
  const received = await playHost([helloMessage, { type: 'guardianActed', inventory: [] }]);
  await connect();
  await soon(() => expect(received[0]).toContain('"guardianSeen"'));
});

test('a daemon that stalled while it waited for the hello does not kill the host', async () => {
  const received = await playHost(
    [helloMessage],
    () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1100),
  );
  await connect();
  expect(received).toHaveLength(1);
});

test('the daemon stops launching hosts if all of them hang before their hello', async () => {
  const [entry, launches] = [join(directory, 'entry.mjs'), join(directory, 'launches')];
  writeFileSync(launches, '');
  writeFileSync(entry, hostThatHangs(`appendFileSync('${launches}', 'x') ?? true`));
  await expect(connect(entry)).rejects.toThrow('the agent host does not start');
  expect(readFileSync(launches, 'utf8').length).toBeLessThanOrEqual(2);
});

test('the daemon waits for a host that is slow to start and slow to answer', async () => {
  const [entry, launches] = [join(directory, 'entry.mjs'), join(directory, 'launches')];
  writeFileSync(
    entry,
    `import { appendFileSync } from 'node:fs';
    import { Server } from 'node:net';
    const crawl = (ms) => {
      for (const until = Date.now() + ms; Date.now() < until; ) process.kill(process.pid, 'SIGSTOP');
    };
    appendFileSync('${launches}', process.pid + ' ');
    crawl(11_000);
    const { emit } = Server.prototype;
    Server.prototype.emit = function (name, ...rest) {
      if (name === 'connection') crawl(2500);
      return emit.call(this, name, ...rest);
    };
    await import('${builtHostEntry}');`,
  );
  const pids = (): number[] =>
    (existsSync(launches) ? readFileSync(launches, 'utf8') : '').match(/\d+(?= )/g)?.map(Number) ?? [];
  const waking = setInterval(() => pids().map((pid) => signal(pid, 'SIGCONT')), 100);
  afterwards.push(() => clearInterval(waking));
  const { hostPid } = await connect(entry, 4000);
  expect(pids()).toEqual([hostPid]);
});

test('a host that exits at its start is tried twice, and the error gives its exit code', async () => {
  const [entry, launches] = [join(directory, 'entry.mjs'), join(directory, 'launches')];
  writeFileSync(
    entry,
    `import { appendFileSync } from 'node:fs'; appendFileSync('${launches}', 'x'); process.exit(3);`,
  );
  await expect(connect(entry)).rejects.toThrow('exit code 3');
  expect(readFileSync(launches, 'utf8')).toBe('xx');
});

test('a new host that hangs before its hello is replaced', async () => {
  const [entry, once] = [join(directory, 'entry.mjs'), join(directory, 'once')];
  writeFileSync(entry, hostThatHangs(`!existsSync('${once}') && (appendFileSync('${once}', '') ?? true)`));
  expect(await connect(entry)).toMatchObject({ adopted: false });
});

test('a host that has no socket and is in an endless loop is killed', async () => {
  const files = hostFiles(directory);
  const hanging = spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' });
  afterwards.push(() => hanging.kill('SIGKILL'));
  const exited = once(hanging, 'exit');
  writeFileSync(files.identity, JSON.stringify(processRecord(hanging.pid!)));
  const entry = join(directory, 'entry.mjs');
  writeFileSync(entry, '');
  const greet = async () => 'unusable' as const;
  const connection = { entry, runDir: directory, files, greet, hangFactor: () => 0.02, hung: nothing, slow: nothing };
  await expect(connectHost(connection)).rejects.toThrow('the agent host does not start');
  expect(await exited).toEqual([null, 'SIGKILL']);
});
