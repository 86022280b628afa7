/** Lab tests of check commands and notify scripts, in both modes. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { cib, homeOf, writeCib } from './crm.lab.test.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';

const tuning = `check web interval=200ms timeout=10s fall=2 hold=500ms /etc/ha.d/check-web "a #b"
check link interface=eth0
notify all name=VI_1 /etc/ha.d/on-change
`;

function install(host: Host): void {
  host.writeFile(
    'check-web',
    '#!/bin/sh\n[ -e /etc/ha.d/broken ] || exit 0\necho "$1 password=hunter2"\nexit 7\n',
    0o755,
  );
  host.writeFile('on-change', '#!/bin/sh\necho "$*" >> /etc/ha.d/changes\n', 0o755);
  host.writeFile('pairbeat.conf', tuning);
}

const breakOn = (host: Host): void => host.writeFile('broken', '');
const repairOn = (host: Host): void => rmSync(join(host.configurationDirectory, 'broken'));

function notified(host: Host, state: string): Promise<unknown> {
  const file = join(host.configurationDirectory, 'changes');
  const last = (): string | undefined => (existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n').at(-1) : '');
  return eventually(`${host.name} is notified of ${state}`, last, (line) => line === `INSTANCE VI_1 ${state} 100`);
}

function alarmed({ pair }: Scene, host: Host): Promise<unknown> {
  const expected = `The check web fails on ${host.name}: exit code 7: a #b password=******`;
  const alarms = async (): Promise<string> => JSON.stringify((await pair.status(host))?.alarms ?? []);
  return eventually(`${host.name} has the alarm`, alarms, (text) => text.includes(expected));
}

export const checkTests: readonly LabTest[] = [
  labTest('checks: a group leaves the node whose check fails, stays if both fail, and returns', async (context) => {
    const scene = await openScene(context, { start: false });
    const { pair, node1, node2, probe } = scene;
    await pair.startBoth();
    await probe.steady({ owner: 'node1' });
    await pair.settled();
    for (const host of [node1, node2]) install(host);
    for (const host of [node1, node2]) await pair.run(host, 'pairbeat', 'reload');
    await notified(node1, 'MASTER');
    await notified(node2, 'BACKUP');
    breakOn(node1);
    await probe.steady({ owner: 'node2' });
    await notified(node1, 'FAULT');
    await notified(node2, 'MASTER');
    await alarmed(scene, node1);
    breakOn(node2);
    await alarmed(scene, node2);
    const shown = async (...command: [string, ...string[]]): Promise<string> =>
      (await pair.run(node2, ...command)).stdout.replace(/\s+/g, ' ');
    await eventually(
      "the status shows the peer's check",
      () => shown('pairbeat', 'status'),
      (text) => text.includes('web fails on node1: exit code 7'),
    );
    const explained = await shown('crm', 'explain', (await pair.status(node2))!.groups[0]!.key);
    expectTrue(explained.includes('prefers node1, and the check web fails on node1 (exit code 7'), explained);
    await probe.steady({ owner: 'node2' });
    for (const host of [node2, node1]) repairOn(host);
    await probe.steady({ owner: 'node1' });
    await notified(node2, 'BACKUP');
    await pair.settled();
    await pair.stop(node1);
    await notified(node1, 'STOP');
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),

  labTest('checks: in crm mode a group leaves the node whose check fails, and explain says why', async (context) => {
    const scene = await openScene(context, { start: false, extra: ['crm respawn'] });
    const { pair, node1, node2, probe } = scene;
    for (const host of [node1, node2]) {
      install(host);
      writeCib(host, cib());
    }
    await pair.startBoth();
    const { home, other } = await homeOf(scene);
    await notified(home, 'MASTER');
    breakOn(home);
    await probe.steady({ owner: other.name });
    await notified(other, 'MASTER');
    await notified(home, 'FAULT');
    await alarmed(scene, home);
    const { stdout } = await pair.run(other, 'crm', 'explain', 'web');
    expectTrue(stdout.replace(/\s+/g, ' ').includes(`the check web fails on ${home.name} (exit code 7`), stdout);
    breakOn(other);
    await alarmed(scene, other);
    await probe.steady({ owner: other.name });
    repairOn(home);
    await probe.steady({ owner: home.name });
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),
];
