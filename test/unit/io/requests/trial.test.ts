/** Tells real servers that their clients have blocked from hung ones, in a network namespace. The clients keep reconnecting. */
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { ability, program, succeeds } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';

const killsSocket = `
import socket, subprocess
server = socket.create_server(('127.0.0.1', 80)); client = socket.create_connection(('127.0.0.1', 80))
assert subprocess.check_output(['ss', '-HtK', 'state', 'established'])`;
const inNamespace = ['--net', '--pid', '--fork', '--kill-child', 'sh', '-c', 'ip link set lo up; exec "$@"', 'sh'];

needs(program('nft', 'nftables'));
needs(
  ability('python3, a network namespace, and a kernel that drops sockets', () =>
    succeeds('unshare', [...inNamespace, '/usr/bin/python3', '-c', killsSocket]),
  ),
);

/** It runs the server, the clients and the trial, and then uses a connection to another port that was open all along. */
const stage = `
import os, select, socket, subprocess, sys, threading, time
from concurrent.futures import ThreadPoolExecutor
source, count, port, *trial = sys.argv[1:]
server, second, foreign = [socket.create_server(('', one), backlog=4) for one in (80, 81, 82)]
def accept(): return server.accept()[0]
def deadlock(*_): threading.Event().wait()
def answer(client, how=lambda: None):
    try:
        text = b''
        while not text.endswith(b'\\r\\n\\r\\n'): text += client.recv(999) or 1 / 0
        how(); client.send(b'HTTP/1.0 200 OK\\r\\n\\r\\n')
    except Exception: pass
    client.close()
def spawn(work, *args): threading.Thread(target=work, args=args, daemon=True).start()
def hold():
    while True:
        try:
            with socket.create_connection(('127.0.0.1', int(port)), source_address=('127.0.0.2', 0)) as client:
                client.send(b'GET'); client.recv(1)
        except OSError: pass
spawn(exec, source, globals())
bystander = socket.create_connection(('127.0.0.1', 82))
for _ in range(int(count)): spawn(hold)
while subprocess.check_output(['ss', '-Htn', 'src', '127.0.0.2']).count(b'\\n') < min(int(count), 3): time.sleep(0.05)
subprocess.run(trial, check=True)
bystander.send(b'!'); assert foreign.accept()[0].recv(1) == b'!'
assert subprocess.check_output(['nft', 'list', 'ruleset']) == b''
os._exit(0)
`;

const contents = `
import { spawnSync } from 'node:child_process';
import { tryWithoutClients } from './trial.ts';
const run = async ([file, ...args]) => {
  const { status, stdout } = spawnSync(file === process.argv[1] ? 'false' : file, args, { encoding: 'utf8' });
  return status === 0 ? { ok: true, value: stdout } : { ok: false };
};
const request = { url: 'http://127.0.0.1/', address: '127.0.0.1', accepts: 'success' };
const listeners = [80, 81].map((port) => ({ protocol: 'tcp', address: '0.0.0.0', port }));
console.log(await tryWithoutClients(run, request, listeners, []));
`;

const resolveDir = fileURLToPath(new URL('../../../../src/io/requests', import.meta.url));
const trial = buildSync({
  stdin: { contents, resolveDir },
  bundle: true,
  platform: 'node',
  format: 'esm',
  write: false,
}).outputFiles[0]!.text;

async function outcomeOf(server: string, clients: number, port = 80, missingProgram = 'none'): Promise<string> {
  const node = [process.execPath, '--input-type=module', '-e', trial, missingProgram];
  const words = ['/usr/bin/python3', '-c', stage, server, String(clients), String(port), ...node];
  return (await execa('unshare', [...inNamespace, ...words])).stdout;
}

const limited = `
free = threading.Semaphore(2)
while True:
    client = accept()
    if free.acquire(False): spawn(lambda one: (answer(one), free.release()), client)
    else: client.close()`;

it.concurrent.for<[string, string, number, number?]>([
  ['has one worker', 'while True: answer(accept())', 1],
  ['has a full queue', 'while True: answer(accept())', 30],
  ['queues connections for a small pool', 'pool = ThreadPoolExecutor(2)\nwhile True: pool.submit(answer, accept())', 9],
  ['turns clients away at its limit', limited, 4],
  [
    'is held on another of its ports',
    'while True: answer(select.select([second, server], [], [])[0][0].accept()[0])',
    2,
    81,
  ],
])('finds that clients have blocked a server that %s', async ([, server, clients, port], { expect }) => {
  expect(await outcomeOf(server, clients, port)).toBe('passes');
});

it.concurrent.for<[string, string, number]>([
  ['has no clients', 'deadlock()', 0],
  ['has a full queue', 'deadlock()', 30],
  ['deadlocks at each request, beside idle clients', 'while True: spawn(answer, accept(), deadlock)', 3],
])('finds that a server is hung that %s', async ([, server, clients], { expect }) => {
  expect(await outcomeOf(server, clients)).toBe('fails');
});

it('finds that a server is hung also on a host without nft', async () => {
  expect(await outcomeOf('deadlock()', 3, 80, 'nft')).toBe('fails');
});
