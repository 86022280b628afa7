/** What a server with --private gives to visitors, to accounts, to Prometheus and to its peer. */
import { writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, vi } from 'vitest';
import { makeKeyPair } from '../../../../src/admin/procedures/web/certificate.ts';
import { visit } from '../../../../src/admin/procedures/web/visit.ts';
import { accountsText, createAccount, isPasswordOf } from '../../../../src/protocol/web-accounts.ts';
import type { ServeOptions } from '../../../../src/serve/server.ts';
import { PasswordCheck } from '../../../../src/serve/web/password-check.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { accountsFile, ann, detail, detailed, password, startDaemon, startSite, tryToServe, vic } from './site.ts';

vi.mock('../../../../src/protocol/web-accounts.ts', { spy: true });

const basic = (user: string, typed = password) => ({ authorization: `Basic ${btoa(`${user}:${typed}`)}` });
const startPrivate = (options: Partial<ServeOptions> = {}) =>
  startSite({ isPrivate: true, users: accountsFile([ann, vic]), ...options });
const summary = { state: 'ok', canFailOver: true, serving: [detailed.node] };

describe('a visitor without an account', () => {
  it('receives the verdict and the serving node, and nothing else', async () => {
    const { browser } = await startPrivate();
    const own = { ageMs: expect.any(Number), summary };
    expect((await browser.ask('GET /api/status')).body).toEqual(own);
    const view = await (await browser.watch()).until();
    expect(view).toEqual({ nowMs: expect.any(Number), own, areViewsApart: false, links: [], revision: 'summary' });
    for (const path of ['metrics', 'api/timeline', 'api/versions', 'api/explain', 'api/difference', 'api/what-if'])
      expect(await browser.ask(`GET /${path}`)).toMatchObject({ status: 401, body: { code: 'web-sign-in-needed' } });
    for (const route of ['HEAD /metrics', 'OPTIONS /metrics', 'GET /health/../metrics?a'])
      expect((await browser.open(route)).statusCode).toBe(401);
  });

  it('gets the answers for load balancers without reasons and keys', async () => {
    const daemon = await startDaemon();
    daemon.status = { ...detailed, alarms: [{ code: 'link', text: 'witness.example fails', forMs: 1 } as never] };
    const { browser } = await startPrivate({ runDir: daemon.runDir });
    const { node } = detailed;
    const [health, primary] = [await browser.ask('GET /health'), await browser.ask('GET /primary')];
    expect([health.status, health.body]).toEqual([200, { node, state: 'degraded', reasons: [], canFailOver: true }]);
    expect([primary.status, primary.body]).toEqual([200, { node, primary: true, groups: [] }]);
    expect((await browser.ask('GET /health', undefined, basic('vic'))).text).toContain('witness.example');
  });

  it('learns no path from a missing daemon or a missing page', async () => {
    const { browser } = await startPrivate({ runDir: '/nonexistent/run', pageDir: '/nonexistent/page' });
    const replies = await Promise.all(
      ['', 'api/status', 'api/timeline', 'health'].map((path) => browser.ask(`GET /${path}`)),
    );
    const view = await (await browser.watch()).until();
    expect(view.own.problem?.code).toBe('web-state-unknown');
    expect(JSON.stringify([replies, view])).not.toContain('nonexistent');
  });

  it('sees the details after a sign-in, and loses them on an open stream at the sign-out', async () => {
    const { browser } = await startPrivate();
    await browser.signIn('vic');
    const stream = await browser.watch();
    expect(JSON.stringify(await stream.until())).toContain(detail);
    expect((await browser.ask('GET /metrics')).status).toBe(200);
    await browser.ask('DELETE /api/session', {});
    expect((await stream.until((view) => view.own.status === undefined)).own.summary).toEqual(summary);
  });
});

describe('the metrics', () => {
  it('need the present password of an account', async () => {
    const users = accountsFile([vic]);
    const { browser } = await startPrivate({ users });
    const scrape = (headers: Record<string, string>) => browser.ask('GET /metrics', undefined, headers);
    expect((await scrape({})).headers['www-authenticate']).toMatch(/^Basic /);
    expect((await scrape(basic('vic'))).text).toContain('pairbeat_up 1');
    for (const wrong of [basic('vic', 'wrong'), basic('ann'), { authorization: 'Basic !' }])
      expect((await scrape(wrong)).status).toBe(401);
    writeFileSync(users.file, accountsText([await createAccount('vic', 'viewer', 'another password')]));
    expect((await scrape(basic('vic'))).status).toBe(401);
  });

  it('stay open without the option', async () => {
    const { browser } = await startSite({ users: accountsFile([ann]) });
    expect((await browser.ask('GET /metrics')).text).toContain('pairbeat_up 1');
  });
});

describe('a client that repeats its password', () => {
  const right = { name: 'vic', password, from: 'prometheus', account: vic };

  async function afterGuesses(count: number, from: (at: number) => string): Promise<PasswordCheck> {
    vi.mocked(isPasswordOf).mockImplementation(async (_account, typed) => typed === password);
    const check = new PasswordCheck(() => 0);
    await check.checkRepeated(right);
    for (let at = 0; at < count; at += 1) await check.checkRepeated({ ...right, password: 'guess', from: from(at) });
    vi.mocked(isPasswordOf).mockReset();
    return check;
  }

  it('costs no further hash, and is not locked out by strangers', { timeout: 60_000 }, async () => {
    const check = await afterGuesses(200, (at) => `stranger ${at % 20}`);
    expect(await check.checkRepeated({ ...right, from: 'elsewhere' })).toMatchObject({
      problem: { code: 'web-sign-in-limited' },
    });
    expect(await check.checkRepeated(right)).toMatchObject({ ok: true });
    expect(isPasswordOf).not.toHaveBeenCalled();
  });

  it.each([
    [99, true],
    [100, false],
  ])('passes after %i guesses from its own address: %s', async (count, ok) => {
    expect(await (await afterGuesses(count, () => right.from)).checkRepeated(right)).toMatchObject({ ok });
  });
});

describe('the peer', () => {
  function identity() {
    const [{ chain, key }, folder] = [makeKeyPair(['127.0.0.1'], Date.now()), temporaryDirectory()];
    const tls = { certificateFile: join(folder, 'cert'), keyFile: join(folder, 'key') };
    writeFileSync(tls.certificateFile, chain);
    writeFileSync(tls.keyFile, key);
    return { chain, tls };
  }

  /** Returns the page of a server that reads a private peer, which trusts the certificate of `trusted`. */
  async function pair(own: ReturnType<typeof identity>, trusted = own) {
    const [other, daemon] = [identity(), await startDaemon()];
    daemon.status = { ...detailed, node: detailed.nodes.find(({ self }) => !self)!.name };
    const far = await startPrivate({
      runDir: daemon.runDir,
      tls: other.tls,
      peerCertificateFile: trusted.tls.certificateFile,
    });
    const peer = new URL(`https://127.0.0.1:${far.browser.port}`);
    const { browser } = await startPrivate({ tls: own.tls, peer, peerCertificateFile: other.tls.certificateFile });
    return {
      page: { origin: `https://127.0.0.1:${browser.port}`, certificate: own.chain },
      keyFile: other.tls.keyFile,
    };
  }

  it('reads the public status with the key of its own page, for which no header can stand in', async () => {
    const { page, keyFile } = await pair(identity());
    await expect(visit(page, keyFile)).resolves.toBeUndefined();
    const options = { ca: page.certificate, headers: { 'x-pairbeat-peer': '00' }, agent: false };
    const body = await new Promise<string>((resolve) =>
      get(`${page.origin}/api/status`, options, (response) => resolve(text(response))),
    );
    expect(JSON.parse(body)).toEqual({ ageMs: 0, summary });
  });

  it('is a visitor if it has another key', { timeout: 30_000 }, async () => {
    const { page, keyFile } = await pair(identity(), identity());
    await expect(visit(page, keyFile)).rejects.toThrow('--peer-cert');
  });
});

it('refuses --private without accounts', async () => {
  expect(await tryToServe({ isPrivate: true })).toMatchObject({ problem: { code: 'web-option-needs-accounts' } });
});
