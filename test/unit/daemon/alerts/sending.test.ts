/** Tests single attempts against mail and web servers on loopback: which failures are final, credentials and TLS. */
import { execFileSync } from 'node:child_process';
import { Resolver } from 'node:dns';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createHookRunner } from '../../../../src/agent-host/runners/hook-runner.ts';
import { sendAlert } from '../../../../src/cli/pairbeat/alerts/send-alert.ts';
import { attemptDelivery, type MessageTarget } from '../../../../src/daemon/alerts/delivery.ts';
import type { HookCall } from '../../../../src/ports/agents.ts';
import type { Message } from '../../../../src/protocol/alerts.ts';
import { openssl } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { parse } from '../../core/config/parsing.ts';
import { configurationWith } from './alerts-fixture.ts';
import { listening, mailServer } from './mock-servers.ts';

needs(openssl);

const directory = temporaryDirectory();
const [keyFile, caFile] = [join(directory, 'key.pem'), join(directory, 'ca.pem')];
let tls: { key: string; cert: string };

beforeAll(() => {
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=relay';
  const names = ['-addext', 'subjectAltName=IP:127.0.0.1'];
  execFileSync('openssl', [...request.split(' '), ...names, '-keyout', keyFile, '-out', caFile], { stdio: 'ignore' });
  tls = { key: readFileSync(keyFile, 'utf8'), cert: readFileSync(caFile, 'utf8') };
});

function attempt(lines: string, runHook: (call: HookCall, ended?: () => void) => void) {
  const configuration = configurationWith(`${lines}\n`);
  const alert = { kind: 'node', node: 'node2', state: 'lost', text: 'node2 is dead or has left' } as const;
  const parts = { configuration: () => configuration, host: { runHook }, runDir: directory };
  const target = configuration.alerting.targets[0] as MessageTarget;
  return attemptDelivery(parts, target, { id: 'abc', alert, sequence: 1, wallMs: Date.now() });
}

/** Sends an alert in this process, with these lines in pairbeat.conf. */
async function outcomeWith(lines: string): Promise<string> {
  const calls: HookCall[] = [];
  void attempt(lines, (call) => void calls.push(call));
  const failure = await sendAlert(JSON.parse(calls[0]!.environment['PAIRBEAT_ALERT']!) as Message);
  return failure?.outcome ?? 'delivered';
}

const answering =
  (status: number, requests: IncomingMessage[] = []) =>
  (request: IncomingMessage, response: ServerResponse) => {
    requests.push(request);
    response.writeHead(status).end();
  };

describe('a webhook', () => {
  it.each([
    [204, 'delivered'],
    [301, 'refused'],
    [400, 'refused'],
    [404, 'refused'],
    [408, 'failed'],
    [429, 'failed'],
    [503, 'failed'],
  ])('that answers %i has %s', async (status, outcome) => {
    const port = await listening(createServer(answering(status)));
    expect(await outcomeWith(`alert_webhook http://127.0.0.1:${port}/`)).toBe(outcome);
  });

  it('that does not answer has failed', async () => {
    const port = await listening(createServer(() => {}));
    expect(await outcomeWith(`alert_webhook http://127.0.0.1:${port}/\nalert_timeout 1`)).toBe('failed');
  });

  it.each([
    ['ops:secret', 'ops:secret'],
    ['ops:p%40ss%2F%C3%A4', 'ops:p@ss/ä'],
    ['ops:100%@x', 'ops:100%@x'],
    ['token', 'token:'],
  ])('gets the credentials %s as a header', async (written, decoded) => {
    const requests: IncomingMessage[] = [];
    const port = await listening(createServer(answering(200, requests)));
    await outcomeWith(`alert_webhook http://${written}@127.0.0.1:${port}/hook?a=b`);
    const authorization = `Basic ${Buffer.from(decoded).toString('base64')}`;
    expect(requests).toMatchObject([{ url: '/hook?a=b', headers: { authorization } }]);
  });

  it('is reached on a port that fetch refuses', async () => {
    const server = createServer(answering(200));
    const port = await listening(server, 10080).catch(() => listening(server, 6566));
    expect(await outcomeWith(`alert_webhook http://127.0.0.1:${port}/`)).toBe('delivered');
  });

  it('needs a trusted certificate', async () => {
    const line = `alert_webhook https://127.0.0.1:${await listening(createSecureServer(tls, answering(200)))}/`;
    expect(await outcomeWith(line)).toBe('failed');
    expect(await outcomeWith(`${line}\nalert_ca_file ${keyFile}`)).toBe('failed');
    expect(await outcomeWith(`${line}\nalert_ca_file ${caFile}`)).toBe('delivered');
  });
});

describe('a mail', () => {
  const mailTo = (port: number, host = '127.0.0.1') => `alert_mail ops@example.com\nalert_smtp ${host}:${port}\n`;

  it.each([
    ['250 ok', 'delivered'],
    ['451 try later', 'failed'],
    ['550 no such user', 'refused'],
  ])('that is answered with "%s" has %s', async (recipientReply, outcome) => {
    expect(await outcomeWith(mailTo(await listening(mailServer([], { recipientReply }))))).toBe(outcome);
  });

  it('to a name in /etc/hosts needs no name server', async () => {
    for (const method of ['resolve4', 'resolve6'] as const) {
      const silent = vi.spyOn(Resolver.prototype, method).mockImplementation(() => {});
      onTestFinished(() => silent.mockRestore());
    }
    expect(await outcomeWith(mailTo(await listening(mailServer([])), 'localhost'))).toBe('delivered');
  });

  it('with verified TLS goes only to a server with a trusted certificate for its name', async () => {
    const received: string[] = [];
    const [plain, secure] = [await listening(mailServer(received)), await listening(mailServer(received, { tls }))];
    const trusting = `alert_smtp_tls verify\nalert_ca_file ${caFile}`;
    expect(await outcomeWith(mailTo(plain) + trusting)).toBe('failed');
    expect(await outcomeWith(`${mailTo(secure)}alert_smtp_tls verify`)).toBe('failed');
    expect(await outcomeWith(mailTo(secure, 'localhost') + trusting)).toBe('failed');
    expect(received.filter((line) => line.startsWith('MAIL'))).toEqual([]);
    expect(await outcomeWith(mailTo(secure) + trusting)).toBe('delivered');
    expect(await outcomeWith(mailTo(secure))).toBe('delivered');
  });
});

describe('a login at the mail server', () => {
  const [user, password] = ['ha@example.com', `,+;"cb)4 Ew#HD6*$ä`];
  const encoded = Buffer.from(`\0${user}\0${password}`).toString('base64');

  async function logIn(server: Parameters<typeof mailServer>[1], lines: string, saved = Buffer.from(password)) {
    const received: string[] = [];
    const port = await listening(mailServer(received, { loginReply: '235 ok', ...server }));
    const calls: HookCall[] = [];
    const settings = `alert_mail ops@example.com\nalert_smtp 127.0.0.1:${port}\nalert_smtp_user ${user}\n${lines}`;
    void attempt(settings, (call) => void calls.push(call));
    const message = JSON.parse(calls[0]!.environment['PAIRBEAT_ALERT']!) as Message;
    const passwordFile = join(directory, 'alert-password');
    writeFileSync(passwordFile, saved);
    const failure = await sendAlert({ ...message, smtpLogin: { ...message.smtpLogin!, passwordFile } });
    return { failure, logins: received.filter((line) => line.startsWith('AUTH')) };
  }

  it.each([
    ['a final newline', Buffer.from(`${password}\n`)],
    ['UTF-16 and CRLF', Buffer.from(`\ufeff${password}\r\n`, 'utf16le')],
  ])('sends special characters unchanged from a file with %s', async (_, saved) => {
    expect(await logIn({ tls }, `alert_ca_file ${caFile}`, saved)).toEqual({ logins: [`AUTH PLAIN ${encoded}`] });
  });

  it('works with TLS from the start on any port', async () => {
    const lines = `alert_ca_file ${caFile}\nalert_smtp_tls implicit`;
    expect(await logIn({ tls, isImplicit: true }, lines)).toEqual({ logins: [`AUTH PLAIN ${encoded}`] });
  });

  it('is never sent without verified TLS, whatever alert_smtp_tls has', async () => {
    for (const server of [{}, { tls }])
      expect(await logIn(server, 'alert_smtp_tls opportunistic')).toMatchObject({
        failure: { outcome: 'failed' },
        logins: [],
      });
  });

  it('that is refused keeps the alert waiting, and the password out of the reason', async () => {
    const { failure } = await logIn(
      { tls, loginReply: `535 wrong: ${password} ${encoded}` },
      `alert_ca_file ${caFile}`,
    );
    expect(failure).toEqual({ outcome: 'failed', reason: 'Invalid login: 535 wrong: ****** ******' });
  });
});

it('the built sender leaves a receipt, and does not repeat what an earlier daemon has had delivered', async () => {
  const settings = { haDir: '', agentStateDir: directory, environment: {} } as never;
  const runner = createHookRunner(
    () => settings,
    () => {},
  );
  const requests: IncomingMessage[] = [];
  const line = `alert_webhook http://127.0.0.1:${await listening(createServer(answering(200, requests)))}/`;
  void attempt(line, (call) => runner.submit(call));
  expect(await attempt(line, runner.submit)).toEqual({ outcome: 'delivered' });
  expect(requests).toHaveLength(1);
  const gone = `alert_webhook http://127.0.0.1:${await listening(createServer(answering(410)))}/`;
  expect(await attempt(gone, runner.submit)).toEqual({ outcome: 'refused', reason: 'HTTP status 410' });
});

it.each([
  ['alert_webhook https://ops:pa/ss@example.com/', 'alert-url'],
  ['alert_ca_file ca.pem', 'alert-ca-file'],
  ['alert_smtp_user ha', 'alert-password-missing'],
  ['alert_smtp_user ha\nalert_smtp_tls opportunistic', 'alert-login-needs-tls'],
])('the check warns of "%s"', (line, code) => {
  expect(parse({ pairbeatConf: `${line}\n` }).findings.map((finding) => finding.code)).toContain(code);
});
