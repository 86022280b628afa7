/** `pairbeat add alert` and `remove alert` on two folders, with the daemons and the mail server in memory. */
import { lstatSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { AlertSteps } from '../../../../../src/admin/procedures/alerts/node-steps.ts';
import { readRelay, readTargets } from '../../../../../src/admin/procedures/alerts/request.ts';
import { alertFileNames } from '../../../../../src/admin/procedures/alerts/settings.ts';
import {
  type AddAlertRequest,
  addAlertTask,
  removeAlertTask,
} from '../../../../../src/admin/procedures/alerts/tasks.ts';
import { fileSteps, readFiles } from '../../../../../src/admin/procedures/settings/settings-files.ts';
import { readAddRequest } from '../../../../../src/cli/pairbeat/tasks/run-alert.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { parse } from '../../../core/config/parsing.ts';
import { runsOn } from './fake-pair.ts';

const ops = { kind: 'mail', to: 'ops@example.com' } as const;
const hook = { kind: 'webhook', url: 'https://chat.example.com/hooks/a-secret-token' } as const;
const login = { user: 'ha@example.com', password: 'a password' };
const request: AddAlertRequest = { targets: [ops], relay: { server: 'mail.example.com:587', login }, tests: false };

class Node implements AlertSteps {
  readonly haDir = temporaryDirectory();
  readonly path = join(this.haDir, 'pairbeat.conf');
  readonly readFiles = fileSteps(this.haDir, alertFileNames).readFiles;
  readonly writeFiles = fileSteps(this.haDir, alertFileNames).writeFiles;
  loaded = '';
  refuses = false;
  tests = 0;

  constructor(saved?: string | Buffer) {
    if (saved !== undefined) writeFileSync(this.path, saved, { mode: 0o644 });
    this.loaded = this.text;
  }

  get text(): string {
    return readdirSync(this.haDir).includes('pairbeat.conf') ? readFileSync(this.path, 'latin1') : '';
  }

  get state(): object {
    return { files: readFiles(this.haDir, readdirSync(this.haDir)), loaded: this.loaded };
  }

  survey = async () =>
    success({
      files: readFiles(this.haDir, alertFileNames),
      haDir: this.haDir,
      authorities: [],
      isApplied: this.loaded === this.text,
    });
  reload = async () => {
    this.loaded = this.text;
    return success(undefined);
  };
  sendTest = async () => {
    this.tests += 1;
    return this.refuses ? failure('alert-test-failed') : success(undefined);
  };
}

function pairWith(...saved: (string | Buffer)[]) {
  const nodes = [new Node(saved[0]), new Node(saved.at(-1))] as const;
  return { nodes, runs: runsOn(nodes), state: () => nodes.map(({ state }) => state) };
}

describe('add alert', () => {
  it('gives both daemons a verified login whose user is the sender, and tests from both', async () => {
    const { nodes, runs } = pairWith();
    expect(await runs.run(addAlertTask, request)).toMatchObject({ value: { outcome: 'done' } });
    for (const node of nodes) {
      const { configuration } = parse({ pairbeatConf: node.loaded });
      const alerting = { targets: [ops], smtp: 'mail.example.com:587', smtpTls: 'verify', sender: login.user };
      expect(configuration?.alerting).toMatchObject({ ...alerting, smtpLogin: { user: login.user } });
      expect(statSync(join(node.haDir, 'alert-password')).mode & 0o777).toBe(0o600);
      expect(node.tests).toBe(1);
    }
  });

  it('changes nothing and sends nothing the second time, unless a test is asked for', async () => {
    const { nodes, runs, state } = pairWith('# mine\r\nfence_delay 5\r\n');
    await runs.run(addAlertTask, request);
    const before = state();
    expect(await runs.run(addAlertTask, request)).toMatchObject({ value: { outcome: 'unchanged' } });
    await runs.run(addAlertTask, { targets: [ops], tests: true });
    expect([state(), nodes[1].tests]).toEqual([before, 2]);
    expect(nodes[0].text).toMatch(/^# mine\r\nfence_delay 5\r\nalert_mail ops@example.com\r\n/);
  });

  it('loads lines that were written but never reloaded', async () => {
    const { nodes, runs } = pairWith('alert_mail ops@example.com\n');
    nodes[1].loaded = '';
    await runs.run(addAlertTask, { targets: [ops], tests: false });
    expect(nodes[1].loaded).toBe('alert_mail ops@example.com\n');
  });

  it('restores every byte after a failed test on the peer', async () => {
    const { nodes, runs, state } = pairWith(Buffer.from('\ufeff# Büro\r\nalert_smtp old:25\r\n', 'utf16le'), '');
    const before = state();
    nodes[1].refuses = true;
    expect(await runs.run(addAlertTask, request)).toMatchObject({
      problem: { code: 'alert-test-failed', rollback: 'complete' },
    });
    expect(state()).toEqual(before);
  });

  it.each([1, 2, 3])('is undone by Ctrl-C, and resumed after a power cut, at step %i', async (step) => {
    const { nodes, runs, state } = pairWith();
    const before = state();
    await runs.pressCtrlC(addAlertTask, request, step);
    expect(state()).toEqual(before);
    await runs.cutPower(addAlertTask, request, step);
    expect(await runs.run(addAlertTask, request)).toMatchObject({ value: { outcome: 'done' } });
    expect(nodes[1].loaded).toContain('alert_smtp_user');
  });

  it('keeps an edit that is made while the question waits', async () => {
    const { nodes, runs } = pairWith('');
    const confirm = async (): Promise<boolean> => writeFileSync(nodes[1].path, '# new\n') === undefined;
    const result = await runs.run(addAlertTask, request, { confirm });
    expect(result).toMatchObject({ problem: { code: 'settings-file-edited', rollback: 'complete' } });
    expect(nodes.map(({ text }) => text)).toEqual(['', '# new\n']);
  });

  it('never gives the former password to another server', async () => {
    const { nodes, runs } = pairWith();
    await runs.run(addAlertTask, request);
    await runs.run(addAlertTask, { ...request, relay: { server: 'other.example.com:25' } });
    expect(nodes[1].loaded).toBe(
      'alert_mail ops@example.com\nalert_smtp other.example.com:25\nalert_smtp_tls verify\n',
    );
    expect(readdirSync(nodes[1].haDir)).toEqual(['pairbeat.conf']);
  });

  it('keeps the login if the same host is named without a port, and tests every address after a change', async () => {
    const { nodes, runs } = pairWith();
    const targets = [{ kind: 'mail', to: 'boss@example.com' }] as const;
    await runs.run(addAlertTask, request);
    await runs.run(addAlertTask, {
      targets,
      tests: false,
      relay: { server: 'mail.example.com:25', hasUsualPort: true },
    });
    expect([nodes[1].loaded.includes('alert_smtp_user'), nodes[1].tests]).toEqual([true, 2]);
    await runs.run(addAlertTask, { targets, tests: false, relay: { server: 'mail.example.com:25' } });
    expect([nodes[1].tests, runs.lines.join()]).toEqual([4, expect.stringContaining('login at the former')]);
  });

  it('verifies a remote server for an upgrade only if the tests pass, and respects an explicit choice', async () => {
    const former = 'alert_mail ops@example.com\nalert_smtp relay\n';
    const { nodes, runs } = pairWith(former);
    const upgrade = { targets: [], tests: false };
    nodes[1].refuses = true;
    expect(await runs.run(addAlertTask, upgrade)).toMatchObject({ problem: { code: 'alert-test-failed' } });
    await runs.run(addAlertTask, { targets: [hook], tests: false });
    expect(nodes.map(({ loaded }) => loaded)).toEqual([former, former]);
    nodes[1].refuses = false;
    await runs.run(addAlertTask, upgrade);
    expect(nodes[1].loaded).toBe(`${former}alert_smtp_tls verify\n`);
    const chosen = pairWith(`${former}alert_smtp_tls opportunistic\n`);
    expect(await chosen.runs.run(addAlertTask, upgrade)).toMatchObject({ value: { outcome: 'unchanged' } });
  });

  it.each([
    ['http://chat.example.com/a', {}, false],
    ['http://127.0.0.1.example.com/a', {}, false],
    ['http://chat.example.com/a', { plainHttp: true }, true],
    ['http://[::1]:8080/a', {}, true],
  ])('accepts the webhook %s with %j: %s', async (url, flags, ok) => {
    expect(await readAddRequest({ operands: [url], flags } as never)).toMatchObject({ ok });
  });

  it('finds nothing to do in a dry run that has asked for no password', async () => {
    const { runs } = pairWith();
    await runs.run(addAlertTask, request);
    const relay = { server: 'mail.example.com:587', login: { ...login, password: '' } };
    expect(await runs.run(addAlertTask, { ...request, relay })).toMatchObject({ value: { outcome: 'unchanged' } });
  });

  it('does not require TLS of the local mail server because a webhook has its own authority', async () => {
    const { nodes, runs } = pairWith();
    await runs.run(addAlertTask, { targets: [ops, hook], authorities: ['a certificate\n'], tests: false });
    expect(nodes[1].loaded).not.toContain('alert_smtp_tls');
  });

  it('hides the URL of a webhook from its output and from other users, and writes through a link', async () => {
    const { nodes, runs } = pairWith();
    writeFileSync(join(nodes[0].haDir, 'real'), '');
    symlinkSync('real', nodes[0].path);
    const result = await runs.run(addAlertTask, { targets: [hook], tests: false });
    expect(JSON.stringify([result, runs.lines])).not.toContain('a-secret-token');
    expect(nodes.map(({ path }) => statSync(path).mode & 0o777)).toEqual([0o600, 0o600]);
    expect([lstatSync(nodes[0].path).isSymbolicLink(), nodes[0].loaded]).toEqual([true, `alert_webhook ${hook.url}\n`]);
  });
});

describe('remove alert', () => {
  it('takes one address out of a line, and a webhook by its host', async () => {
    const { nodes, runs } = pairWith(
      `alert_mail OPS@example.com, boss@example.com # both\nalert_webhook ${hook.url}\nalert_smtp a\n`,
    );
    await runs.run(removeAlertTask, { targets: [ops], hosts: ['chat.example.com'] });
    expect(nodes[1].loaded).toBe('alert_mail boss@example.com # both\nalert_smtp a\n');
  });

  it('removes the password and the authority with the last recipient, and keeps agents', async () => {
    const { runs, state } = pairWith('alert_agent /bin/true\n');
    const before = state();
    await runs.run(addAlertTask, { ...request, authorities: ['a certificate\n'] });
    await runs.run(removeAlertTask, { targets: [], hosts: [] });
    expect(state()).toEqual(before);
    expect(await runs.run(removeAlertTask, { targets: [ops], hosts: [] })).toMatchObject({
      value: { outcome: 'unchanged' },
    });
  });

  it('refuses a host that has two webhooks', async () => {
    const { runs } = pairWith(`alert_webhook ${hook.url}\nalert_webhook ${hook.url}2\n`);
    expect(await runs.run(removeAlertTask, { targets: [], hosts: ['chat.example.com'] })).toMatchObject({
      problem: { code: 'usage' },
    });
  });
});

describe('the arguments', () => {
  it.each(['“ops@example.com”', 'Ops <ops@Example.COM>', 'mailto:ops@example.com', '\u00a0ops@example.com\u200b,\r'])(
    'accept the pasted address %j',
    (typed) => expect(readTargets([typed])).toEqual(success([ops])),
  );

  it.each([
    '',
    'ops',
    'a@b\nalert_agent /bin/sh',
    'a#b@c',
    'chat.example.com/hooks/token',
    'https://a/token#b',
    'https://u:to/ken@a/',
  ])('refuse the recipient %j without quoting a URL', (typed) => {
    const result = readTargets([typed]);
    expect([result.ok, JSON.stringify(result).includes('token')]).toEqual([false, false]);
  });

  it.each([
    ['Mail.example.com', false, { server: 'mail.example.com:25' }],
    ['mail.example.com', true, { server: 'mail.example.com:587' }],
    ['smtps://mail.example.com/', true, { server: 'mail.example.com:465', tls: 'implicit' }],
    ['a:465', false, { server: 'a:465', tls: 'implicit' }],
    ['[fd00::1]:2525', false, { server: '[fd00::1]:2525' }],
  ])('give the server %s its usual port', (typed, hasLogin, relay) => {
    expect(readRelay(typed, undefined, hasLogin)).toMatchObject(success(relay));
  });

  it('refuse a password on the command line, a bad port, and a login without verified TLS', () => {
    const refused = [
      readRelay('u:secret@a', undefined, false),
      readRelay('a:70000', undefined, false),
      readRelay('a', 'opportunistic', true),
    ];
    expect(refused.map(({ ok }) => ok)).toEqual([false, false, false]);
    expect(JSON.stringify(refused)).not.toContain('secret');
  });
});
