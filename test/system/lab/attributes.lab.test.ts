/**
 * Lab tests of node attributes in crm mode: pingd's attribute moves a resource, and agents set attributes without
 * starting Node.js.
 */
import { readFileSync } from 'node:fs';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import { seedHosts } from '../../../src/demo/lab/lab.ts';
import { cib, homeOf, writeCib } from './crm.lab.test.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene } from './scene.ts';

/** The lab's client answers pings. The ping nodes of the seed configuration are unreachable in the lab. */
const gateway = '192.168.1.200';

const leavesWithoutGateway = `<constraints>
  <rsc_location id="way" rsc="web"><rule id="way-r" score="-INFINITY" boolean-op="or">
    <expression id="way-1" attribute="pingd" operation="not_defined"/>
    <expression id="way-2" attribute="pingd" operation="lt" value="100" type="number"/>
  </rule></rsc_location>
</constraints>`;

/** An agent that runs the same commands as stock agents, half of them from the PATH and half from HA_SBIN_DIR. */
const agent = `#!/bin/sh
own="told-$OCF_RESOURCE_INSTANCE"
case "$1" in
  meta-data) echo '<?xml version="1.0"?><resource-agent name="Teller"><version>1.0</version><longdesc lang="en">x</longdesc><shortdesc lang="en">x</shortdesc><parameters/><actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/><action name="monitor" timeout="20s"/><action name="meta-data" timeout="5s"/></actions></resource-agent>' ;;
  start) crm_attribute --promotion -v 5 && "$HA_SBIN_DIR/attrd_updater" -n "$own" -U 1 ;;
  stop) crm_attribute --promotion -D && "$HA_SBIN_DIR/attrd_updater" -n "$own" -D ;;
  monitor) case "$(attrd_updater -n "$own" -Q 2>/dev/null)" in *'value="1"'*) exit 0 ;; *) exit 7 ;; esac ;;
esac
`;

export const attributeTests: readonly LabTest[] = [
  labTest('attributes: a resource leaves the node whose pingd has lost the gateway', async (context) => {
    const scene = await openScene(context, {
      start: false,
      links: ['bcast eth0', 'bcast eth1'],
      extra: [
        'crm respawn',
        'deadping 500ms',
        `ping ${gateway}`,
        'respawn hacluster /usr/lib/heartbeat/pingd -m 100 -d 1s',
      ],
    });
    const { pair, node1, node2 } = scene;
    for (const host of [node1, node2]) writeCib(host, cib().replace('<constraints/>', leavesWithoutGateway));
    // Only the rule may move the resource.
    for (const host of [node1, node2]) host.writeFile('pairbeat.conf', 'network_check off\n');
    await pair.startBoth();
    const { home, other } = await homeOf(scene);
    await home.cut({ device: 'eth0' });
    await eventually('it runs on the other node', () => pair.httpdRuns(other) && !pair.httpdRuns(home), Boolean);
    await home.heal({ device: 'eth0' });
    const asked = await pair.run(other, 'attrd_updater', '-n', 'pingd', '-Q', '-N', other.name);
    expectEqual(asked.stdout, `name="pingd" host="${other.name}" value="100"\n`, 'the attribute, by attrd_updater');
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
  }),

  labTest(
    'attributes: the built-in pingd agent, as a clone, counts the hosts that each node reaches',
    async (context) => {
      const { pair, node1, node2 } = await openScene(context, { start: false, extra: ['crm respawn'] });
      const parameters = Object.entries({
        host_list: `${gateway} 192.168.1.99`,
        multiplier: '100',
        dampen: '1s',
        timeout: '1',
      })
        .map(([name, value]) => `<nvpair id="p-${name}" name="${name}" value="${value}"/>`)
        .join('');
      const agent = `<clone id="reach"><primitive id="p" class="ocf" provider="pairbeat" type="pingd">
      <instance_attributes id="p-a">${parameters}</instance_attributes></primitive></clone>`;
      for (const host of [node1, node2]) writeCib(host, cib().replace(/<group[\s\S]*<\/group>/, agent));
      await pair.startBoth();
      // One of the two addresses does not exist.
      await eventually(
        'both nodes reach one machine',
        async () => (await pair.run(node1, 'attrd_updater', '-n', 'pingd', '-Q', '-A')).stdout,
        (text) => [node1, node2].every(({ name }) => text.includes(`name="pingd" host="${name}" value="100"`)),
      );
    },
  ),

  labTest('attributes: agents set, read and delete attributes with shell code alone', async (context) => {
    const { pair, node1, node2 } = await openScene(context, {
      start: false,
      extra: ['crm respawn'],
      lab: { hosts: seedHosts.map((host) => ({ ...host, ownOcfDirectory: true })) },
    });
    for (const host of [node1, node2]) {
      host.writeOcfAgent('Teller', agent);
      const teller = '<primitive id="t" class="ocf" provider="heartbeat" type="Teller"/>';
      writeCib(host, cib().replace(/<group[\s\S]*<\/group>/, teller));
    }
    await pair.startBoth();
    const told = async (): Promise<string> =>
      (await pair.run(node1, 'attrd_updater', '-n', 'told-t', '-Q', '-A')).stdout;
    const [, home = ''] =
      /host="(\w+)" value="1"/.exec(await eventually('it has told', told, (text) => text !== '')) ?? [];
    const score = await pair.run(node1, 'crm_attribute', '-N', home, '-l', 'reboot', '-n', 'master-t', '-q');
    expectEqual(score.stdout, '5\n', 'its promotion score');
    await pair.run(node1, 'crm_standby', '-N', home, '-l', 'reboot', '-v', 'on');
    const other = home === 'node1' ? 'node2' : 'node1';
    // Attributes travel in separate messages, so a deletion may arrive after a later update.
    await eventually(
      'it moves with its attributes, and nothing is left behind',
      told,
      (text) => text.includes(`host="${other}" value="1"`) && !text.includes(`host="${home}"`),
    );
    for (const host of [node1, node2]) {
      const log = readFileSync(host.path('/var/log/ha-log'), 'utf8');
      expectTrue(!/attrd_updater .* asked: attribute/.test(log), 'no program has asked the daemon', log);
    }
  }),
];
