/** Tests the guards of the web page's server: who may see and do what, and which requests and options it refuses. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { IncomingMessage } from 'node:http';
import { request as send } from 'node:https';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { failure, success } from '../../../../src/core/base/result.ts';
import { accountsText } from '../../../../src/protocol/web-accounts.ts';
import type { PageSession, Preview } from '../../../../src/protocol/web-api.ts';
import { Access, type AccessOptions } from '../../../../src/serve/web/access.ts';
import { checkSignIn, isLoopback } from '../../../../src/serve/web/options.ts';
import { PasswordCheck } from '../../../../src/serve/web/password-check.ts';
import { openssl } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { accountsFile, ann, Browser, detail, password, startDaemon, startSite, tryToServe, vic } from './site.ts';

const cleanup = { kind: 'cleanup' };
/** Stands in for `crm`, and prints its arguments. */
const programOf = () => ['/bin/echo', 'ran'] as const;
const withActions = () => ({ users: accountsFile([ann, vic]), hasActions: true, programOf });

describe('the files of the page', () => {
  it('are served with a strict policy, and no others', async () => {
    const pageDir = temporaryDirectory(0o755);
    for (const name of ['index.html', 'page.js', 'other.txt']) writeFileSync(join(pageDir, name), name);
    const { browser } = await startSite({ pageDir });
    const { text, headers } = await browser.ask('GET /');
    expect(text).toBe('index.html');
    expect(headers['content-security-policy']).toMatch(/^default-src 'self';.*frame-ancestors 'none'$/);
    expect(headers['content-security-policy']).not.toContain('unsafe');
    expect(headers['x-content-type-options']).toBe('nosniff');
    expect((await browser.ask('GET /page.js')).headers['content-type']).toContain('text/javascript');
    expect((await browser.ask('GET /page.css')).body.code).toBe('web-page-missing');
    expect((await browser.ask('GET /other.txt')).status).toBe(404);
    expect((await browser.ask('GET /api/status')).headers['cache-control']).toBe('no-store');
  });
});

describe('a request', () => {
  it('for the page needs a known Host, and one for monitoring does not', async () => {
    const { browser } = await startSite({ hosts: ['Pair.example'] });
    const statusOf = async (path: string, host: string) =>
      (await browser.ask(`GET ${path}`, undefined, { host })).status;
    for (const host of ['localhost:1', '[::1]:9664', '192.0.2.1', 'pair.EXAMPLE.:9664'])
      expect(await statusOf('/api/session', host), host).toBe(200);
    for (const path of ['/', '/api/status', '/api/events'])
      for (const host of ['other.example', '127.0.0.1.other.example', 'x@localhost'])
        expect(await statusOf(path, host), host).toBe(421);
    for (const path of ['/metrics', '/health', '/primary']) expect(await statusOf(path, 'other.example')).toBe(200);
  });

  it('from another origin is refused', async () => {
    const { browser } = await startSite(withActions());
    await browser.signIn('ann');
    for (const origin of [undefined, 'null', 'http://other.example', 'http://127.0.0.1:1'])
      for (const route of ['POST /api/preview', 'POST /api/session', 'DELETE /api/session'])
        expect((await browser.ask(route, undefined, { origin })).body.code).toBe('web-origin-foreign');
    expect((await browser.ask('GET /api/versions', undefined, { 'sec-fetch-site': 'same-site' })).status).toBe(403);
  });

  it('must have a small, valid JSON body', async () => {
    const { browser } = await startSite(withActions());
    await browser.signIn('ann');
    expect((await browser.ask('POST /api/preview', cleanup, { 'content-type': 'text/plain' })).status).toBe(415);
    expect((await browser.ask('POST /api/preview', ' '.repeat(20_000))).status).toBe(413);
    for (const body of ['{', { kind: 'fence' }, { kind: 'cleanup', resuorce: 'a' }, { kind: 'standby', node: 'node1' }])
      expect((await browser.ask('POST /api/preview', body)).status).toBe(400);
    expect((await browser.ask('POST /api/session', `{"password": ${password}}`)).text).not.toContain('correct');
    expect((await browser.ask('GET /api/run')).status).toBe(405);
    expect((await browser.ask('POST /api/demo', { button: 'x' })).status).toBe(404);
  });
});

describe('details', () => {
  it('are open on loopback without accounts, but not in the answer for the peer', async () => {
    const { browser } = await startSite({ programOf });
    expect(JSON.stringify(await (await browser.watch()).until())).toContain(detail);
    expect((await browser.ask('GET /api/what-if?event=split')).text).toContain('ran what-if split');
    expect((await browser.ask('GET /api/status')).text).not.toContain(detail);
    expect((await browser.ask('POST /api/preview', cleanup)).body.code).toBe('web-actions-off');
  });

  it('need a sign-in once there are accounts, and end with the account, also in an open stream', async () => {
    const users = accountsFile([vic]);
    const { browser } = await startSite({ users, programOf });
    expect(JSON.stringify(await (await browser.watch()).until())).not.toContain(detail);
    for (const path of ['versions', 'difference?version=1', 'explain?resource=a', 'what-if?event=split'])
      expect((await browser.ask(`GET /api/${path}`)).status).toBe(401);
    await browser.signIn(' Vic ');
    const stream = await browser.watch();
    const before = await stream.until();
    expect(JSON.stringify(before)).toContain(detail);
    writeFileSync(users.file, accountsText([]));
    expect(JSON.stringify(await stream.until(({ revision }) => revision !== before.revision))).not.toContain(detail);
    expect((await browser.ask('GET /api/what-if?event=split')).body.code).toBe('web-no-accounts');
    writeFileSync(users.file, 'damaged\n');
    expect((await browser.ask('GET /api/what-if?event=split')).body.code).toBe('web-users-unusable');
  });

  it('do not reach the monitoring pages through the rights of haclient', async () => {
    const daemon = await startDaemon();
    daemon.status = { ...daemon.status, alarms: [{ code: 'stop-failed', text: `It failed: ${detail}`, ageMs: 1 }] };
    const { browser } = await startSite({ runDir: daemon.runDir });
    expect((await browser.ask('GET /health')).text).toContain(detail);
    // The client accepts a run directory of its own user, so the server sees another user only afterwards.
    const other = await startSite({ runDir: daemon.runDir });
    const uid = process.geteuid!();
    const spy = vi.spyOn(process as Required<typeof process>, 'geteuid').mockReturnValue(uid + 1);
    if (uid !== 0) spy.mockReturnValueOnce(uid);
    const { text } = await other.browser.ask('GET /health').finally(() => spy.mockRestore());
    expect([text.includes('It failed'), text.includes(detail)]).toEqual([true, false]);
  });

  it.each([
    [{ isLoopback: false }, 'web-tls-needed'],
    [{ isLoopback: false, readAccounts: () => success(undefined) }, 'web-tls-needed'],
    [{ isLoopback: false, hasTls: true, readAccounts: () => success(undefined) }, 'web-no-accounts'],
    [{ isLoopback: false, hasTls: true }, 'web-sign-in-needed'],
    [{ hasRights: () => false }, 'web-rights-missing'],
    [{ readAccounts: () => failure('web-users-unreadable') }, 'web-users-unusable'],
  ] as [Partial<AccessOptions>, string][])('and actions are closed with %o', (options, code) => {
    const usual = { isLoopback: true, isDemo: false, hasTls: false, hasActions: true, hasRights: () => true };
    const access = new Access({ ...usual, readAccounts: () => success([ann]), log() {}, nowMs: () => 0, ...options });
    const { noDetails, noActions } = access.visitorOf(new IncomingMessage(new Socket()));
    expect([noDetails?.code, noActions?.code]).toEqual([code, code]);
  });
});

describe('an action', () => {
  it('runs for an operator with the token, and is logged with the user', async () => {
    const { browser, log } = await startSite(withActions());
    expect((await browser.ask('POST /api/preview', cleanup)).status).toBe(401);
    await browser.signIn('ann');
    const { digest, command } = (await browser.ask<Preview>('POST /api/preview', cleanup)).body;
    const order = { action: cleanup, digest };
    for (const token of [undefined, 'x'.repeat(43)])
      expect((await browser.ask('POST /api/run', order, { 'x-pairbeat-token': token })).body.code).toBe(
        'web-token-wrong',
      );
    expect((await browser.ask('POST /api/run', { ...order, digest: 'old' })).body.code).toBe('page-preview-changed');
    expect((await browser.ask('POST /api/run', order)).body).toMatchObject({ command });
    expect(log.map((line) => line.split(' ')[1]).join(' ')).toBe(
      'request-refused sign-in action-refused action-refused action action-failed action action-done',
    );
    expect(log.at(-1)).toContain(`user="ann" from="127.0.0.1" kind="cleanup" command="${command}"`);
  });

  it('is logged with its sender if it is refused', async () => {
    const { browser, log } = await startSite(withActions());
    await browser.ask('POST /api/run', { action: cleanup, digest: '' });
    expect(log[0]).toContain('request-refused user="" from="127.0.0.1" path="/api/run" reason="web-sign-in-needed"');
    await browser.signIn('vic');
    await browser.ask('POST /api/preview', cleanup);
    expect(log.at(-1)).toContain('request-refused user="vic" from="127.0.0.1" path="/api/preview"');
  });

  it('is refused to a viewer', async () => {
    const { browser } = await startSite(withActions());
    expect((await browser.signIn('vic')).body.noActions?.code).toBe('web-viewer-only');
    expect((await browser.ask('POST /api/run', { action: cleanup, digest: '' })).body.code).toBe('web-viewer-only');
  });
});

describe('a session', () => {
  const userOf = async (browser: Browser) => (await browser.ask<PageSession>('GET /api/session')).body.user?.name;

  it('has a cookie that no script or other site can use, and ends with the sign-out', async () => {
    const { browser } = await startSite(withActions());
    expect((await browser.signIn('ann')).headers['set-cookie']?.[0]).toMatch(/; HttpOnly; SameSite=Strict$/);
    expect((await browser.ask('DELETE /api/session', undefined, { 'x-pairbeat-token': undefined })).status).toBe(403);
    expect(await userOf(browser)).toBe('ann');
    await browser.ask('DELETE /api/session');
    expect(await userOf(browser)).toBeUndefined();
  });

  it('ends after 15 minutes in which only the page itself has asked', async () => {
    let minutes = 0;
    const { browser } = await startSite({ ...withActions(), nowMs: () => minutes * 60_000 });
    await browser.signIn('ann');
    minutes = 14;
    await browser.ask('POST /api/preview', cleanup);
    minutes = 28;
    await browser.ask('GET /api/versions');
    expect(await userOf(browser)).toBe('ann');
    minutes = 29;
    expect(await userOf(browser)).toBeUndefined();
  });

  it('ends when its account gets another password', async () => {
    const options = withActions();
    const { browser } = await startSite(options);
    await browser.signIn('ann');
    writeFileSync(options.users.file, accountsText([{ ...ann, key: '0'.repeat(64) }]));
    expect(await userOf(browser)).toBeUndefined();
  });
});

describe('guessing', () => {
  it('is stopped after five failures for five minutes, and each refusal is one line of the log', async () => {
    let nowMs = 0;
    const { browser, log } = await startSite({ ...withActions(), nowMs: () => nowMs });
    expect((await browser.signIn('x"\n\u001b[2J\u2028')).body.code).toBe('web-sign-in-refused');
    expect(log[0]).toContain(String.raw`sign-in-refused user="x\"\n\u001b[2j" from="127.0.0.1"`);
    for (let tries = 0; tries < 5; tries++) expect((await browser.signIn('ann', 'a wrong one')).status).toBe(401);
    expect((await browser.signIn('ann')).status).toBe(429);
    expect((await new Browser(browser.port).signIn('vic')).status).toBe(200);
    nowMs = 300_000;
    expect((await browser.signIn('ann')).status).toBe(200);
    expect(log.filter((line) => line.includes('sign-in-refused user="ann"'))).toHaveLength(6);
    expect(log.join()).not.toMatch(/wrong one|horse/);
  });

  it('cannot queue more than four hashes', async () => {
    const check = new PasswordCheck(() => 0);
    const attempts = [1, 2, 3, 4, 5, 6].map((n) =>
      check.check({ name: `u${n}`, from: `a${n}`, password, account: undefined }),
    );
    const codes = (await Promise.all(attempts)).map((result) => (result.ok ? '' : result.problem.code));
    expect(codes.filter((code) => code === 'web-busy')).toHaveLength(2);
  });
});

describe('the start', () => {
  it('fails with options that cannot work', async () => {
    const missing = { file: '/nonexistent/web-users', isRequired: true };
    for (const [options, code] of [
      [{ hasActions: true }, 'web-option-needs-accounts'],
      [{ users: missing }, 'web-option-needs-accounts'],
      [{ tls: { certificateFile: missing.file, keyFile: missing.file } }, 'web-tls-unusable'],
    ] as const)
      expect(await tryToServe(options)).toMatchObject({ problem: { code } });
    for (const address of ['0.0.0.0', '::', '192.0.2.1'])
      expect(checkSignIn(withActions(), address)).toMatchObject({ problem: { code: 'web-option-needs-tls' } });
    expect(['127.0.0.2', '::1', '::ffff:127.0.0.1'].every(isLoopback)).toBe(true);
  });

  it("with TLS accepts the certificate's names", async () => {
    needs(openssl);
    const directory = temporaryDirectory(0o755);
    const tls = { certificateFile: join(directory, 'cert.pem'), keyFile: join(directory, 'key.pem') };
    const words = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pair.example'.split(' ');
    execFileSync('openssl', [...words, '-keyout', tls.keyFile, '-out', tls.certificateFile], { stdio: 'ignore' });
    const { browser } = await startSite({ ...withActions(), tls });
    const signIn = (origin: string) =>
      new Promise<IncomingMessage>((resolve, reject) => {
        const headers = { host: 'pair.example', origin, 'content-type': 'application/json' };
        const target = { host: '127.0.0.1', port: browser.port, path: '/api/session', method: 'POST', headers };
        send({ ...target, ca: readFileSync(tls.certificateFile), agent: false }, resolve)
          .on('error', reject)
          .end(JSON.stringify({ user: 'ann', password }));
      });
    expect((await signIn('http://pair.example')).resume().statusCode).toBe(403);
    expect((await signIn('https://pair.example')).resume().headers['set-cookie']?.[0]).toMatch(/; Secure$/);
  });
});
