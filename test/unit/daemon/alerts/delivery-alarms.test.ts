/** Tests the alarm about an alert that was not delivered, for each kind of recipient. */
import { describe, expect, it } from 'vitest';
import type { AlertTarget, Configuration } from '../../../../src/core/config/configuration.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import { createAlerts } from '../../../../src/daemon/alerts/alerts.ts';
import { writeReceipt } from '../../../../src/io/files/alert-receipt.ts';
import { describe as describeProblem } from '../../../../src/messages/catalogue.ts';
import type { AgentHost } from '../../../../src/ports/agents.ts';
import { statusFor } from '../../../../src/protocol/public-view.ts';
import { soon } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { healthy } from '../../cli/fixtures.ts';
import { configurationWith, memoryDisk } from './alerts-fixture.ts';

type Ending = 'delivered' | 'failed' | 'refused' | 'lost';

async function afterAnAlert(target: AlertTarget, ending: Ending) {
  const world = { targets: [target], ending };
  const files = configurationWith('');
  const runHook: AgentHost['runHook'] = (call, ended) => {
    const { ending: outcome } = world;
    if (outcome === 'lost') return ended?.();
    const message = call.environment['PAIRBEAT_ALERT'];
    if (message !== undefined) writeReceipt(JSON.parse(message).receiptFile, { outcome, reason: 'Permission denied' });
    ended?.({ kind: outcome === 'delivered' ? 'succeeded' : 'failed', how: 'exit code 2', said: 'Permission denied' });
  };
  const alerts = createAlerts({
    activity: new Activity(),
    configuration: (): Configuration => ({ ...files, alerting: { ...files.alerting, targets: world.targets } }),
    host: { runHook },
    log: { write() {} },
    runDir: temporaryDirectory(),
    disk: memoryDisk(),
    nowMs: Date.now,
  });
  await alerts.open();
  const send = (): void => alerts.send({ kind: 'node', node: 'node2', state: 'lost', text: 'lost' });
  send();
  await soon(() => expect(alerts.alarms()).toMatchObject([{ problem: { code: 'alert-undelivered' } }]));
  return { world, alerts, send, text: describeProblem(alerts.alarms()[0]!.problem).what };
}

const agent = { kind: 'agent', file: '/bin/true', parameters: {} } as const;

describe.each<readonly [string, AlertTarget, string]>([
  ['a mail', { kind: 'mail', to: 'ops@example.com' }, 'ops@example.com'],
  ['a webhook', { kind: 'webhook', url: 'https://chat.example.com/T0KEN' }, 'chat.example.com'],
  ['an agent of pairbeat.conf', agent, '/bin/true'],
  ['an agent of the CIB', { ...agent, isOfCluster: true, recipient: 'https://chat.example.com/T0KEN' }, '/bin/true'],
])('the alarm about %s', (_, target, name) => {
  it.each(['failed', 'refused', 'lost'] as const)('lasts from a %s attempt until the next delivery', async (ending) => {
    const { world, alerts, send } = await afterAnAlert(target, ending);
    world.ending = 'delivered';
    send();
    await soon(() => expect(alerts.alarms()).toEqual([]));
  });

  it('ends when the recipient is removed', async () => {
    const { world, alerts } = await afterAnAlert(target, 'refused');
    world.targets = [];
    expect(alerts.alarms()).toEqual([]);
  });

  it('ends with a cleanup', async () => {
    const { alerts } = await afterAnAlert(target, 'refused');
    alerts.clearAlarms();
    expect(alerts.alarms()).toEqual([]);
  });

  it('shows the recipient and the cause to operators only, and no secret', async () => {
    const { text } = await afterAnAlert(target, 'refused');
    expect(text).toMatch(new RegExp(`${name}.*Permission denied`));
    expect(text).not.toContain('T0KEN');
    const alarm = { code: 'alert-undelivered', text, ageMs: 0, state: 'degraded', advice: '' } as const;
    const status = { ...healthy, alarms: [alarm], condition: { state: 'degraded', troubles: [alarm] } } as const;
    const shown = JSON.stringify(statusFor({ isOperator: false }, status));
    expect(shown).toContain('was not delivered');
    expect(shown).not.toMatch(new RegExp(`${name}|Permission denied`));
  });
});

it('an agent that is not installed raises the alarm', async () => {
  const { text } = await afterAnAlert({ ...agent, file: '/no/such/agent' }, 'delivered');
  expect(text).toContain('/no/such/agent');
});

it('a delivery to another recipient does not end the alarm', async () => {
  const { world, alerts, send } = await afterAnAlert({ ...agent, file: '/no/such/agent' }, 'delivered');
  world.targets.push(agent);
  send();
  expect(alerts.alarms()).toHaveLength(1);
});
