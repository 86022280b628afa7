import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { cibText } from '../../../src/admin/setup-files.ts';
import { createPlainFiles } from '../../../src/io/files/plain-files.ts';
import { lastConfigured, saveLastConfigured } from '../../../src/io/planner/last-configured.ts';
import type { FromPlanner } from '../../../src/io/planner/messages.ts';
import { ConfigurationManager } from '../../../src/planner/configuration-manager.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { PlannerProcess } from '../../../src/planner/planner-process.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { ask, node } from './cluster.ts';

const cib = (resources: string): string =>
  `<cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/>
    <resources>${resources}</resources><constraints/></configuration></cib>`;
const dummy = (id: string): string => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/>`;

const importLine = {
  type: 'problem',
  problem: { code: 'configuration-committed', fields: { version: '0.1.0', who: 'root', tool: 'cib.xml' } },
};

it('saves the configuration for a restarted daemon, readable only by its owner', async () => {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, 'cib.xml'), cib(dummy('web')));
  const messages: FromPlanner[] = [];
  const planner = new PlannerProcess(
    createPlainFiles(folder),
    { node: 'node1' },
    (message) => void messages.push(message),
  );
  await planner.open();
  const serving = planner.handle({ type: 'serve', runDir: folder, access: { users: [], groups: [] } as never });
  const last = lastConfigured(folder);
  expect(messages).toEqual([{ type: 'configured', configured: last }, importLine]);
  const [file] = readdirSync(folder).filter((name) => name.startsWith('crm-'));
  expect(statSync(join(folder, file!)).mode & 0o777).toBe(0o600);
  writeFileSync(join(folder, file!), '{"format":2,"configured":{}}');
  expect(lastConfigured(folder)).toBeUndefined();
  await serving;
});

it('removes the saved configuration if the current one cannot be written', () => {
  const folder = temporaryDirectory();
  const configured = {
    configuration: { digest: '', resources: [], requiresFencing: false, isStartFailureFatal: true },
    calls: {},
    fencing: { devices: [], peerCanFence: false },
    alerts: [],
  };
  saveLastConfigured(folder, configured);
  expect(lastConfigured(folder)).toEqual(configured);
  mkdirSync(join(folder, 'crm-configured.json.new'));
  expect(() => saveLastConfigured(folder, configured)).toThrow();
  expect(lastConfigured(folder)).toBeUndefined();
});

it('sends the configuration before any problem, because the daemon starts with the first message', async () => {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, 'cib.xml'), cib(`${dummy('web')}<bundle id="all"><docker image="httpd"/></bundle>`));
  const messages: FromPlanner[] = [];
  await new PlannerProcess(
    createPlainFiles(folder),
    { node: 'node1' },
    (message) => void messages.push(message),
  ).open();
  rmSync(folder, { recursive: true });
  expect(messages).toMatchObject([
    { type: 'configured' },
    { type: 'problem', problem: { code: 'crm-left-out-bundle' } },
    importLine,
  ]);
});

/** Opens a planner at 11:59 UTC, which is 13:59 in its zone, with `web`, whose attribute set of the kind `set` applies when `date` holds. */
async function plannerWithRule(set: string, date: string, pair: string) {
  const folder = temporaryDirectory();
  const body = `<${set} id="s"><rule id="r">${date}</rule><nvpair id="p" ${pair}/></${set}>
    <operations><op id="m" name="monitor" interval="10s"/></operations>`;
  writeFileSync(join(folder, 'cib.xml'), cib(dummy('web').replace('/>', `>${body}</primitive>`)));
  const zone = vi.spyOn(Date.prototype, 'getTimezoneOffset').mockReturnValue(-120);
  vi.useFakeTimers({ now: new Date('2030-01-01T11:59:00Z'), toFake: ['Date', 'setTimeout', 'clearTimeout'] });
  onTestFinished(() => {
    vi.useRealTimers();
    zone.mockRestore();
  });
  const messages: FromPlanner[] = [];
  const planner = new PlannerProcess(createPlainFiles(folder), { node: 'node1' }, (sent) => void messages.push(sent));
  await planner.open();
  const configured = () => messages.flatMap((message) => (message.type === 'configured' ? [message.configured] : []));
  return { planner, messages, configured };
}

it('changes the parameters and the name of a call at the date of a rule, and plans no restart of its own', async () => {
  const date = '<date_expression id="d" operation="in_range" start="2030-01-01 12:00:00Z"/>';
  const { planner, messages, configured } = await plannerWithRule(
    'instance_attributes',
    date,
    'name="fake" value="new"',
  );
  // The question arrives before the timer fires.
  vi.setSystemTime(new Date('2030-01-01T12:00:00Z'));
  const question = { ...ask(node('node1', { web: 'running' })), configuration: configured()[0]!.configuration.digest };
  await planner.handle({ type: 'ask', question });
  expect(messages.at(-1)).toMatchObject({ type: 'planned', plan: { tasks: [] } });
  vi.advanceTimersByTime(3_600_000);
  const calls = configured().flatMap((sent) => Object.entries(sent.calls));
  expect(calls.map(([, call]) => call.parameters)).toEqual([{}, { fake: 'new' }]);
  expect(calls[0]![0]).not.toBe(calls[1]![0]);
});

it('survives an error in the forecast for the status', async () => {
  const date = '<date_expression id="d" operation="gt" start="2031-01-01"/>';
  const { planner, messages, configured } = await plannerWithRule('meta_attributes', date, 'name="a" value="b"');
  vi.useRealTimers();
  const decide = vi.spyOn(PlanService.prototype, 'decide').mockImplementation(() => {
    throw new Error('a bug');
  });
  onTestFinished(() => decide.mockRestore());
  const question = { ...ask(node('node1', {})), configuration: configured()[0]!.configuration.digest };
  await planner.handle({ type: 'assess', question, isTwoNode: true });
  expect(messages.at(-1)).toMatchObject({ type: 'problem', problem: { code: 'reporting-fault' } });
});

it('begins and ends a maintenance window of a date_spec', async () => {
  const date = '<date_expression id="d" operation="date_spec"><date_spec id="e" hours="14"/></date_expression>';
  const { configured } = await plannerWithRule('meta_attributes', date, 'name="maintenance" value="true"');
  const isMonitored = (): boolean => configured().at(-1)!.configuration.resources[0]!.monitors !== undefined;
  const seen = [59_000, 1000, 3_599_000, 1000].map((ms) => vi.advanceTimersByTime(ms) && isMonitored());
  expect(seen).toEqual([true, false, false, true]);
  expect(configured()).toHaveLength(3);
});

it('notices within cluster-recheck-interval that the clock was set', async () => {
  const date = '<date_expression id="d" operation="gt" start="2031-01-01"/>';
  const { configured } = await plannerWithRule('meta_attributes', date, 'name="maintenance" value="true"');
  vi.setSystemTime(new Date('2031-06-01T00:00:00Z'));
  vi.advanceTimersByTime(15 * 60_000);
  expect(configured()).toHaveLength(2);
});

it('lets a new pair turn fencing on only when the commit of its device can no longer be rolled back', async () => {
  const folder = temporaryDirectory();
  const first = cibText(['node1', 'node2'], { firstNode: 'node1', address: { ip: '192.0.2.100' }, units: [] });
  writeFileSync(join(folder, 'cib.xml'), first);
  const opened = vi.spyOn(ConfigurationManager.prototype, 'open');
  onTestFinished(() => opened.mockRestore());
  const mayEnable: boolean[] = [];
  await new PlannerProcess(createPlainFiles(folder), { node: 'node1' }, (message) => {
    if (message.type === 'configured') mayEnable.push(message.configured.fencingWhenReady !== undefined);
  }).open();
  const manager = opened.mock.contexts[0] as ConfigurationManager;
  const document = first.replace('</resources>', '<primitive id="pdu" class="stonith" type="fence_apc"/>$&');
  for (const options of [{ confirmWithinMs: 600_000 }, { resolvesUnconfirmed: true }] as const) {
    const parent = manager.store!.state.current!.entry.digest;
    const committed = await manager.commit({ document, parent, who: 'root', when: '', tool: 'crm', ...options });
    expect(committed).toMatchObject({ ok: true });
  }
  await manager.close();
  expect(mayEnable).toEqual([true, false, true]);
});
