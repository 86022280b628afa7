/** Runs `ocf-tester` from the resource-agents package on each built-in agent's stand-alone executable. */
import { join } from 'node:path';
import { agentTemplate } from '../../../src/core/agent-kit/template.ts';
import { findCommand } from '../../../src/demo/lab/enter.ts';
import { eventually, expectEqual } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { installDrbd } from '../../system/lab/drbd.ts';
import { type LabTest, labTest } from '../../system/lab/runner.ts';
import { openScene } from '../../system/lab/scene.ts';

const built = join(import.meta.dirname, '../../..');
const face = join(built, 'bin', 'agent-face.js');
const place = ['nic=eth0', 'cidr_netmask=24'];

/** The name of the agent that `pairbeat ra new` generates for this test. */
const written = 'MyDaemon';

const agents: Readonly<Record<string, readonly string[]>> = {
  Dummy: [],
  Stateful: [],
  Delay: ['startdelay=1'],
  MailTo: ['email=root'],
  SendArp: ['ip=192.168.1.6', 'nic=eth0'],
  process: ['command=/bin/sleep 1000'],
  http: ['url=http://127.0.0.1:8099/', 'body=well'],
  pingd: ['host_list=192.168.1.8'],
  Route: ['destination=10.98.0.0/24', 'device=eth0'],
  portblock: ['protocol=tcp', 'portno=8089', 'action=block'],
  drbddisk: ['drbd_resource=r0'],
  IPaddr: ['ip=192.168.1.151', ...place],
  IPsrcaddr: ['ipaddress=192.168.1.6'],
  CLUSTERIP: ['ip=192.168.1.152', ...place, 'part=director'],
  [written]: [],
};

export const ownAgentTests: readonly LabTest[] = [
  labTest('ocf-tester accepts the built-in agents', async (context) => {
    for (const command of ['ocf-tester', 'xmllint'])
      if (findCommand(command) === undefined) context.skip(`${command} is not installed`);
    // pingd sets a node attribute, so it needs a running cluster.
    const { node1 } = await openScene(context);
    await node1.exec(['mkdir', '-p', '/run/resource-agents']);
    await node1.exec(['ip', 'route', 'replace', 'default', 'via', '192.168.1.250', 'dev', 'eth0']);
    await installDrbd(node1);
    await serveHttp(node1);
    const odd: string[] = [];
    for (const [name, parameters] of Object.entries(agents)) {
      const call = `PATH=${join(built, 'commands')}:$PATH exec ${process.execPath} --no-warnings ${face} ${name} "$@"`;
      node1.writeFile(`own/${name}`, name === written ? agentTemplate(name) : `#!/bin/sh\n${call}\n`, 0o755);
      const options = parameters.flatMap((each) => ['-o', each]);
      const argv = ['ocf-tester', '-n', 'tried', ...options, `/etc/ha.d/own/${name}`];
      const { code, stdout, stderr } = await node1.exec(argv, { timeoutMs: 300_000 });
      context.note(`${name} ${code}`);
      if (code !== 0) odd.push(`${name}: ${`${stdout}${stderr}`.slice(-600)}`);
    }
    expectEqual(odd, [], 'agents that ocf-tester objects to');
  }),
];

async function serveHttp(host: Host): Promise<void> {
  const code = `require('node:http').createServer((_, answer) => answer.end('all is well')).listen(8099, () => console.log('ready'))`;
  const server = await host.spawn([process.execPath, '-e', code]);
  await eventually(
    'a web server listens',
    () => server.output(),
    (text) => text.includes('ready'),
  );
}
