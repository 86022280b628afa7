/** Tests that crm commands are translated or refused on a cluster in haresources mode. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { statusCommand } from '../../../../src/cli/common/cluster-status/print-status.ts';
import { runCrmCommand } from '../../../../src/cli/common/pacemaker/command.ts';
import { runCrm } from '../../../../src/cli/crm/crm.ts';
import { success } from '../../../../src/core/base/result.ts';
import { type FakeDaemon, startFakeDaemon } from '../fake-daemon.ts';
import { run } from '../run-command.ts';
import { ShellFixture } from './shell-fixture.ts';
import { statusFixture } from './status-fixture.ts';

let shell: ShellFixture;
let daemon: FakeDaemon;
beforeEach(async () => {
  shell = new ShellFixture();
  const status = { ...statusFixture({ links: ['eth0', 'eth1'] }), resourceManager: 'haresources' };
  daemon = await startFakeDaemon({ status: success(status) });
});
afterEach(async () => {
  await daemon.end();
  shell.remove();
});

async function crm(line: string): Promise<{ code: number; said: string }> {
  let output = '';
  const append = (text: string): void => {
    output += text;
  };
  const system = shell.systemAccess(append, append);
  const directories = { ...system.directories, runDir: daemon.runDir };
  return { code: await runCrm(line.split(' '), { ...system, directories }), said: output };
}

it.each([
  ['status', 'pairbeat status'],
  ['node standby', 'hb_standby all'],
  ['node standby beta', 'hb_takeover all'],
  ['-w node standby', 'hb_standby all --wait'],
  ['-w node standby beta', 'hb_takeover all --wait'],
  ['node standby ALPHA', 'hb_standby all'],
  ['node online beta', 'hb_standby foreign'],
  ['resource cleanup web', 'pairbeat cleanup web'],
  ['resource unmanage web', 'pairbeat unmanage web'],
  ['link check', 'pairbeat check'],
])('"%s" does "%s"', async (line, program) => {
  expect((await crm(line)).code).toBe(0);
  expect(shell.started).toEqual([program]);
});

it('refuses a command without an equivalent, and gives the reason', async () => {
  const { code, said: output } = await crm('resource ban web beta');
  expect(code).not.toBe(0);
  expect(output).toContain('This pair runs in haresources mode');
  expect(shell.started).toEqual([]);
});

it('crm_mon names the mode as the reason why it cannot connect', async () => {
  const crmMon = (runDir: string) =>
    run((terminal) => runCrmCommand('crm_mon', statusCommand, [], terminal), {
      environment: { PAIRBEAT_RUN_DIR: runDir },
    });
  expect(await crmMon(daemon.runDir)).toMatchObject({ code: 102, error: expect.stringContaining('haresources mode') });
  expect((await crmMon(shell.folder)).error).not.toContain('haresources');
});

it('shows the links', async () => {
  expect((await crm('link status')).said).toContain('eth0 to beta: up');
});

it.each([
  'node standby alpah',
  'node standby alpha reboot',
  'resource unmanage web db',
  'resource cleanup web beta',
  'resource status nosuch',
  '--json node standby',
])('refuses "%s" instead of ignoring a part of it', async (line) => {
  expect((await crm(line)).code).not.toBe(0);
  expect(shell.started).toEqual([]);
});

it('runs nothing with --dry-run', async () => {
  expect(await crm('-n node standby')).toEqual({ code: 0, said: 'Would run: hb_standby all\nNo group would move.\n' });
  expect(shell.started).toEqual([]);
});
