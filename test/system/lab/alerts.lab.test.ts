/** Lab tests of an alert agent that cannot deliver, in both modes. */
import { eventually, expectEqual } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { Pair } from '../../../src/demo/lab/pair.ts';
import { type LabTest, labTest } from './runner.ts';

const undeliveredTest = (mode: 'haresources' | 'crm'): LabTest =>
  labTest(`alerts: both nodes report an agent that fails in ${mode} mode, until a cleanup`, async (context) => {
    const lab = await context.lab();
    const [node1, node2] = [lab.host('node1'), lab.host('node2')];
    // Without resources, the peer's joining is the only alert.
    const extra = mode === 'crm' ? ['crm respawn'] : [];
    const pair = new Pair(lab, { keepaliveMs: 200, deadtimeMs: 60_000, haresources: '', extra });
    node1.writeFile('alert', '#!/bin/sh\necho no space >&2\nexit 1\n', 0o755);
    node1.writeFile('pairbeat.conf', 'alert_agent /etc/ha.d/alert\n');
    const untilReasons = (host: Host, sentence: string, pleases: (text: string) => boolean) =>
      eventually(
        `${host.name} ${sentence}`,
        async () => (await pair.status(host))?.cluster?.verdict.reasons,
        (reasons) => reasons !== undefined && pleases(JSON.stringify(reasons)),
        undefined,
        200,
      );
    await pair.startBoth();
    await untilReasons(node1, 'shows the cause', (text) => text.includes('/etc/ha.d/alert (exit code 1: no space)'));
    await untilReasons(node2, 'shows the alarm', (text) => text.includes('alert of node1 was not delivered'));
    expectEqual((await pair.run(node1, 'pairbeat', 'cleanup')).code, 0, 'exit code of the cleanup');
    for (const host of lab.hosts) await untilReasons(host, 'has no alarm', (text) => !text.includes('not delivered'));
  });

export const alertTests: readonly LabTest[] = [undeliveredTest('haresources'), undeliveredTest('crm')];
