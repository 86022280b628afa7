import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createPlainFiles } from '../../src/io/files/plain-files.ts';
import { lastConfigured, saveLastConfigured } from '../../src/io/planner/last-configured.ts';
import type { FromPlanner } from '../../src/io/planner/messages.ts';
import { PlannerProcess } from '../../src/planner/planner-process.ts';

const cib = (resources: string): string =>
  `<cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/>
    <resources>${resources}</resources><constraints/></configuration></cib>`;
const dummy = (id: string): string => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/>`;

it('saves the configuration for a restarted daemon, readable only by its owner', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-planner-'));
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
  expect(messages).toEqual([{ type: 'configured', configured: last }]);
  const [file] = readdirSync(folder).filter((name) => name.startsWith('crm-'));
  expect(statSync(join(folder, file!)).mode & 0o777).toBe(0o600);
  writeFileSync(join(folder, file!), '{"format":2,"configured":{}}');
  expect(lastConfigured(folder)).toBeUndefined();
  await serving;
  rmSync(folder, { recursive: true });
});

it('removes the saved configuration if the current one cannot be written', () => {
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-planner-'));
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
  rmSync(folder, { recursive: true });
});

it('sends the configuration before any problem, because the daemon starts with the first message', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-planner-'));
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
  ]);
});
