import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { get as getPlain } from 'node:http';
import { get as getEncrypted } from 'node:https';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { makeKeyPair } from '../../../src/admin/procedures/web/certificate.ts';
import { type RunningServer, serve } from '../../../src/serve/server.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { accountsFile, ann, startDaemon, tryToServe } from './web/site.ts';

const timeout = 60_000;

async function host() {
  const run = temporaryDirectory(0o755);
  const { runDir } = await startDaemon();
  const { chain, key } = makeKeyPair(['127.0.0.1'], Date.now());
  const tls = { certificateFile: join(run, 'cert.pem'), keyFile: join(run, 'key.pem') };
  writeFileSync(tls.certificateFile, chain);
  writeFileSync(tls.keyFile, key, { mode: 0o600 });
  const free = await serve({ runDir, address: '127.0.0.1', port: 0 });
  const { port, close } = (free as { value: RunningServer }).value;
  await close();

  const logged: string[] = [];
  const log = (line: string) => void logged.push(line);
  async function start(unit: 'pairbeat-web' | 'pairbeat-serve', address = '127.0.0.1') {
    const folder = join(run, unit);
    mkdirSync(folder);
    const own = unit === 'pairbeat-web' ? { tls, users: accountsFile([ann]) } : {};
    const server = await tryToServe({ runDir, address, port, log, environment: { RUNTIME_DIRECTORY: folder }, ...own });
    if (!server.ok) throw new Error(server.problem.code);
    return () => server.value.close().then(() => rmSync(folder, { recursive: true }));
  }
  const statusOf = (scheme: 'http' | 'https', path: string) =>
    new Promise<number | undefined>((resolve) => {
      const get = scheme === 'http' ? getPlain : getEncrypted;
      get({ host: '127.0.0.1', port, path, ca: chain, agent: false }, (response) =>
        resolve(response.resume().statusCode),
      ).on('error', () => resolve(undefined));
    });
  return { start, statusOf, logged };
}

it.each([
  ['pairbeat-web', 'pairbeat-serve'],
  ['pairbeat-serve', 'pairbeat-web'],
] as const)('serves the metrics and the page on one port if %s starts before %s', { timeout }, async (...units) => {
  const { start, statusOf } = await host();
  for (const unit of units) await start(unit);
  expect([await statusOf('http', '/metrics'), await statusOf('https', '/api/session')]).toEqual([200, 200]);
  expect(await statusOf('http', '/api/session'), 'the sign-in needs TLS').toBe(404);
});

it('answers plain HTTP only while pairbeat-serve runs, and only at its address', { timeout }, async () => {
  const { start, statusOf } = await host();
  await start('pairbeat-web');
  await (await start('pairbeat-serve'))();
  expect(await statusOf('http', '/metrics')).toBeUndefined();
  await start('pairbeat-serve', '127.0.0.2');
  expect([await statusOf('http', '/metrics'), await statusOf('https', '/metrics')]).toEqual([undefined, 200]);
});

it('logs an error if the page has the port at only one of the addresses of pairbeat-serve', { timeout }, async () => {
  const { start, logged } = await host();
  await start('pairbeat-web');
  await start('pairbeat-serve', '0.0.0.0');
  await vi.waitFor(() => expect(logged.join()).toMatch(/on 0\.0\.0\.0, .* on 127\.0\.0\.1.*PAIRBEAT_LISTEN/), {
    timeout,
  });
});

it('keeps the metrics after the page has stopped', { timeout }, async () => {
  const { start, statusOf } = await host();
  const stopPage = await start('pairbeat-web');
  await start('pairbeat-serve');
  await stopPage();
  await vi.waitFor(async () => expect(await statusOf('http', '/metrics')).toBe(200), { timeout });
});
