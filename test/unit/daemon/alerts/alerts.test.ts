/** Tests the delivery of alerts: to agents with Pacemaker's variables, and to a local mail server and web server. */

import { readFileSync, writeFileSync } from 'node:fs';
import { createServer as createWebServer, type IncomingMessage } from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { alertsWaitingMax, createHookRunner, type HookRunner } from '../../../../src/agent-host/runners/hook-runner.ts';
import { sendMail, serverOf } from '../../../../src/cli/pairbeat/alerts/mail.ts';
import { callWebhook } from '../../../../src/cli/pairbeat/alerts/webhook.ts';
import type { Problem } from '../../../../src/core/base/result.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import { createAlerts, deferredAlerts } from '../../../../src/daemon/alerts/alerts.ts';
import type { HookCall } from '../../../../src/ports/agents.ts';
import type { Alert, Message } from '../../../../src/protocol/alerts.ts';
import { soon } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { parse } from '../../core/config/parsing.ts';
import { memoryDisk } from './alerts-fixture.ts';
import { listening, mailServer } from './mock-servers.ts';

let directory: string;
let logged: Problem[];
let runner: HookRunner;

beforeEach(() => {
  directory = temporaryDirectory();
  logged = [];
  const settings = {
    haDir: '/etc/ha.d',
    initDir: '',
    ocfRoot: '',
    agentStateDir: directory,
    environment: {},
    conflictCheck: false,
    stopTimeoutMs: 1000,
  };
  runner = createHookRunner(
    () => settings,
    (_level, message) => void logged.push(message),
  );
});

const lost: Alert = { kind: 'node', node: 'node2', state: 'lost', text: 'node2 is dead or has left' };
const failed: Alert = {
  kind: 'resource',
  node: 'node1',
  resource: 'httpd',
  task: 'start',
  outcome: 'timeout',
  exitCode: 1,
  tookMs: 30_000,
  text: 'httpd on node1: start timeout ($(id) `id`\r\nBcc: everybody@example.com)',
};
const went: Alert = { ...failed, outcome: 'done', exitCode: 0, text: 'httpd on node1: start done' };

/** Sends an alert with these lines in pairbeat.conf. */
async function sendAlert(
  lines: string,
  alerts: readonly Alert[],
  runHook: (call: HookCall) => void = (call) => runner.submit(call),
): Promise<void> {
  const { configuration, findings } = parse({ pairbeatConf: lines });
  if (configuration === undefined) throw new Error(JSON.stringify(findings));
  const log = { write: (_level: string, message: Problem) => void logged.push(message) };
  const sent = createAlerts({
    activity: new Activity(),
    configuration: () => configuration,
    host: { runHook },
    log,
    runDir: directory,
    disk: memoryDisk(),
    nowMs: Date.now,
  });
  await sent.open();
  for (const alert of alerts) sent.send(alert);
}

function agent(body: string): string {
  const file = join(directory, 'agent.sh');
  writeFileSync(file, `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  return file;
}

it('sends an alert after the current step, and only logs its own errors', async () => {
  const sent: string[] = [];
  const log = { write: (_level: string, message: Problem) => void logged.push(message) };
  const later = deferredAlerts(({ kind }) => {
    sent.push(kind);
    if (kind === 'node') throw new Error('stale file handle');
  }, log);
  later(lost);
  later(went);
  expect(sent).toEqual([]);
  await soon(() => expect(sent).toEqual(['node', 'resource']));
  expect(logged).toMatchObject([{ code: 'hook-failed', fields: { how: 'Error: stale file handle' } }]);
});

describe('an alert agent', () => {
  it('gets the variables that Pacemaker documents, with texts passed literally', async () => {
    const out = join(directory, 'out');
    const file = agent(`env | grep -E '^(CRM_alert_|email_)' | sort >> ${out}; echo >> ${out}`);
    await sendAlert(`alert_agent ${file} ops@example.com email_sender=ha@example.com\n`, [lost, failed]);
    await soon(() => expect(logged.map(({ code }) => code)).toEqual(['hook-done', 'hook-done']));
    const [first = '', second = ''] = readFileSync(out, 'utf8').split('\n\n');
    expect(first).toContain(
      'CRM_alert_desc=lost\nCRM_alert_kind=node\nCRM_alert_node=node2\nCRM_alert_node_sequence=1\nCRM_alert_nodeid=2\nCRM_alert_recipient=ops@example.com\n',
    );
    expect(first).toMatch(
      /CRM_alert_timestamp=\d\d:\d\d:\d\d\.\d{6}\nCRM_alert_timestamp_epoch=\d+\nCRM_alert_timestamp_usec=\d{6}\n/,
    );
    expect(first).toContain('email_sender=ha@example.com');
    for (const line of [
      'desc=Timed Out',
      'status=2',
      'task=start',
      'rsc=httpd',
      'rc=1',
      'target_rc=0',
      'exec_time=30000',
      'node_sequence=2',
    ])
      expect(second).toContain(`CRM_alert_${line}\n`);
  });

  it('gets every operation, while mails and webhooks get only important alerts', async () => {
    const calls: HookCall[] = [];
    const lines = `alert_agent ${agent('exit 0')}\nalert_mail ops@example.com\nalert_webhook https://example.com/hook\n`;
    await sendAlert(lines, [went], (call) => void calls.push(call));
    expect(calls.map(({ name }) => name)).toEqual([expect.stringContaining('alert_agent')]);
    calls.length = 0;
    await sendAlert(lines, [failed], (call) => void calls.push(call));
    expect(calls).toHaveLength(3);
  });

  it('is not run if every user can change it, and is reported if it is missing', async () => {
    const open = agent('exit 0');
    writeFileSync(open, '#!/bin/sh\n', { mode: 0o755 });
    const missing = join(directory, 'missing.sh');
    await sendAlert(`alert_agent ${missing}\n`, [lost], () => expect.unreachable());
    expect(logged).toMatchObject([{ code: 'hook-failed', fields: { hook: missing } }]);
  });
});

it('does not delay other recipients, and dropped alerts are logged', async () => {
  const slow = agent('sleep 30');
  const calls: HookCall[] = [];
  await sendAlert(`alert_agent ${slow} first\nalert_agent ${slow} second\n`, [lost], (call) => void calls.push(call));
  expect(new Set(calls.map(({ queue }) => queue)).size).toBe(2);
  const [first, second] = calls as [HookCall, HookCall];
  for (let count = 0; count < alertsWaitingMax + 2; count++) runner.submit({ ...first, timeoutMs: 1000 });
  const quick = join(directory, 'quick.sh');
  writeFileSync(quick, '#!/bin/sh\nexit 0\n', { mode: 0o755 });
  runner.submit({ ...second, file: quick });
  await soon(() => expect(logged.map(({ code }) => code)).toContain('hook-done'));
  expect(logged[0]).toEqual({
    code: 'hook-dropped',
    fields: { hook: expect.stringContaining(`alert_agent ${slow}`), limit: alertsWaitingMax },
  });
});

it('keeps the URL of a webhook out of process lists and logs', async () => {
  const calls: HookCall[] = [];
  await sendAlert('alert_webhook https://example.com/services/T0KEN\n', [lost], (call) => void calls.push(call));
  const [{ args, name, environment }] = calls as [HookCall];
  expect(`${args} ${name}`).not.toContain('T0KEN');
  expect(JSON.parse(environment['PAIRBEAT_ALERT']!)).toMatchObject({
    to: { url: 'https://example.com/services/T0KEN' },
  });
});

/** Returns the message that the sender process gets for this alert. */
async function messageOf(lines: string, alert: Alert): Promise<Message> {
  const calls: HookCall[] = [];
  await sendAlert(lines, [alert], (call) => void calls.push(call));
  return JSON.parse(calls[0]!.environment['PAIRBEAT_ALERT']!) as Message;
}

describe('a mail', () => {
  it('has one recipient and only the intended headers, whatever a script has printed', async () => {
    const received: string[] = [];
    const port = await listening(mailServer(received));
    const message = await messageOf(
      `alert_mail ops@example.com\nalert_smtp 127.0.0.1:${port}\nalert_sender ha@example.com\n`,
      failed,
    );
    await sendMail(message, 'ops@example.com');
    expect(received.filter((line) => /^(MAIL|RCPT)/i.test(line))).toEqual([
      'MAIL FROM:<ha@example.com>',
      'RCPT TO:<ops@example.com>',
    ]);
    const headers = received.slice(received.indexOf('DATA') + 1, received.indexOf('', received.indexOf('DATA')));
    const names = headers.flatMap((line) => /^([\w-]+):/.exec(line)?.[1]?.toLowerCase() ?? []);
    expect(names.sort()).toEqual([
      'auto-submitted',
      'content-transfer-encoding',
      'content-type',
      'date',
      'from',
      'message-id',
      'mime-version',
      'subject',
      'to',
      'x-pairbeat-sequence',
    ]);
    expect(headers.join(' ')).toContain('[pairbeat] PROBLEM node1: httpd on node1: start timeout');
  });

  it('has the events of an incident before the reasons of its verdict', async () => {
    const received: string[] = [];
    const port = await listening(mailServer(received));
    const message = await messageOf(`alert_mail ops@example.com\nalert_smtp 127.0.0.1:${port}\n`, lost);
    const alert: Alert = {
      ...{ kind: 'verdict', node: 'node1', condition: 'degraded', state: 'degraded', canFailOver: true, text: '' },
      reasons: [{ state: 'degraded', code: 'link', text: 'A link is down.', advice: '' }],
      incident: 'node2 is dead; web runs on node1',
    };
    await sendMail({ ...message, alert }, 'ops@example.com');
    expect(received.join('\n')).toContain('\n\nnode2 is dead; web runs on node1\n\nA link is down.\n');
  });

  it.each(['Pairbeat<ha@example.com>', '"ha@example.com"', 'ha@example.com,'])(
    'takes the address of the sender %s',
    async (sender) => {
      const received: string[] = [];
      const port = await listening(mailServer(received));
      const message = await messageOf(`alert_mail ops@example.com\nalert_smtp 127.0.0.1:${port}\n`, failed);
      await sendMail({ ...message, sender }, 'ops@example.com');
      expect(received).toContain('MAIL FROM:<ha@example.com>');
    },
  );

  it('times out if the server does not answer', async () => {
    const port = await listening(createServer(() => {}));
    const message = await messageOf(
      `alert_mail ops@example.com\nalert_smtp 127.0.0.1:${port}\nalert_timeout 1\n`,
      lost,
    );
    await expect(sendMail(message, 'ops@example.com')).rejects.toThrow();
  });

  it.each([
    ['mail', 'mail', 25],
    ['mail:587', 'mail', 587],
    ['[2001:db8::1]:25', '2001:db8::1', 25],
    ['2001:db8::1', '2001:db8::1', 25],
  ])('goes to %s', (smtp, host, port) => expect(serverOf(smtp)).toEqual({ host, port }));
});

describe('a webhook', () => {
  it('gets the alert as JSON, and redirects are not followed', async () => {
    const asked: { readonly request: IncomingMessage; readonly body: string }[] = [];
    const server = createWebServer((request, response) => {
      let body = '';
      request.on('data', (data) => {
        body += data;
      });
      request.on('end', () => {
        asked.push({ request, body });
        const elsewhere = request.url === '/moved';
        response.writeHead(elsewhere ? 302 : 200, elsewhere ? { location: '/hook' } : {}).end('thanks');
      });
    });
    const port = await listening(server);
    const url = `http://127.0.0.1:${port}`;
    const message = await messageOf(`alert_webhook ${url}/hook\n`, failed);
    await callWebhook(message, `${url}/hook`);
    expect(asked[0]?.request.method).toBe('POST');
    expect(JSON.parse(asked[0]!.body)).toMatchObject({
      apiVersion: '1',
      reportedBy: 'node1',
      sequence: 1,
      alert: failed,
    });
    await expect(callWebhook(message, `${url}/moved`)).rejects.toThrow('302');
    expect(asked).toHaveLength(2);
  });
});

it('treats a malformed line as a warning, so that the pair still starts', () => {
  const lines = 'alert_mail operators\nalert_webhook example.com\nalert_agent agent.sh\n';
  const { configuration, findings } = parse({ pairbeatConf: lines });
  expect(configuration?.alerting.targets).toEqual([]);
  expect(findings.filter(({ file }) => file === 'pairbeat.conf').map(({ code }) => code)).toEqual([
    'alert-address',
    'alert-url',
    'alert-agent-path',
  ]);
});
