/** Tests stock agents through Pairbeat's own agent runner: their meta-data, and the exit codes of their actions. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findCommand } from '../../../src/demo/lab/enter.ts';
import { expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { readAgentMetadata } from '../../../src/io/agents/agent-metadata.ts';
import { type LabTest, labTest } from '../../system/lab/runner.ts';
import { openScene } from '../../system/lab/scene.ts';
import type { AgentOrder, AgentWord } from './call-main.ts';

const main = fileURLToPath(new URL('./call-main.js', import.meta.url));
const root = '/usr/lib/ocf/resource.d';

/** The full sequence: `validate-all`, a probe, and then every action twice to check that it is idempotent. */
const whole = 'validate-all 0, probe 7, start 0, start 0, monitor 0, stop 0, stop 0, monitor 7';
const withoutValidation = whole.replace('validate-all 0, ', '');
const promoted =
  'validate-all 0, probe 7, start 0, monitor 0, promote 0, monitor 8, stop 8, demote 0, monitor 0, stop 0, stop 0, monitor 7';

interface Life {
  readonly agent: string;
  readonly parameters?: Readonly<Record<string, string>>;
  /** The commands that prepare the machine. */
  readonly before?: readonly (readonly string[])[];
  readonly life?: string;
  /** The commands or files that the agent needs. */
  readonly needs?: readonly string[];
}

const address = '192.168.1.150';
const runs: readonly Life[] = [
  { agent: 'heartbeat:Dummy' },
  { agent: 'pacemaker:Dummy' },
  { agent: 'heartbeat:Stateful', life: promoted },
  { agent: 'pacemaker:Stateful', life: promoted },
  { agent: 'pacemaker:attribute', parameters: { name: 'life' } },
  { agent: 'heartbeat:IPaddr2', parameters: { ip: address, cidr_netmask: '24', nic: 'eth0' } },
  { agent: 'heartbeat:IPaddr2', parameters: { ip: address } },
  {
    agent: 'heartbeat:IPsrcaddr',
    parameters: { ipaddress: address, cidr_netmask: '24' },
    // Version 4.12 fails a second stop.
    life: whole.replace('stop 0, stop 0', 'stop 0, stop 1'),
    before: [
      ['ip', 'address', 'add', `${address}/24`, 'dev', 'eth0'],
      ['ip', 'route', 'replace', 'default', 'via', '192.168.1.250', 'dev', 'eth0'],
    ],
  },
  { agent: 'heartbeat:SendArp', parameters: { ip: '192.168.1.6', nic: 'eth0' } },
  { agent: 'heartbeat:Route', parameters: { destination: '10.99.0.0/24', device: 'eth0' } },
  { agent: 'heartbeat:Filesystem', needs: ['modprobe'], before: [['mkdir', '-p', '/run/mounted']] },
  // Its validation contacts a server that is not running yet.
  { agent: 'heartbeat:nginx', life: withoutValidation, needs: ['nginx'], before: [['mkdir', '-p', '/var/log/nginx']] },
  { agent: 'heartbeat:anything', parameters: { binfile: '/bin/sleep', cmdline_options: '1000' } },
  { agent: 'heartbeat:symlink', parameters: { target: '/etc/hostname', link: '/run/linked' } },
  { agent: 'heartbeat:Delay', parameters: { startdelay: '0', stopdelay: '0', mondelay: '0' } },
  { agent: 'pacemaker:SysInfo', life: withoutValidation },
  { agent: 'pacemaker:HealthCPU' },
  { agent: 'pacemaker:ClusterMon', parameters: { update: '5', htmlfile: '/run/status.html', pidfile: '/run/mon.pid' } },
  { agent: 'heartbeat:pgsql', life: 'validate-all 5, probe 7' },
  { agent: 'heartbeat:galera', life: 'validate-all 6, probe 7' },
  { agent: 'heartbeat:VirtualDomain', life: 'validate-all 6, probe 6' },
];

export const stockAgentTests: readonly LabTest[] = [
  labTest('the meta-data of every installed agent can be parsed', async (context) => {
    const names = ['heartbeat', 'pacemaker'].flatMap((provider) =>
      readdirSync(join(root, provider))
        .filter((name) => !name.startsWith('.'))
        .map((name) => [provider, name] as const),
    );
    const odd: string[] = [];
    let parameters = 0;
    for (const [provider, name] of names) {
      const facts = readAgentMetadata(provider, name);
      const actions = new Set(facts?.actions.map((action) => action.name));
      parameters += facts?.parameters.length ?? 0;
      if (!['start', 'stop', 'monitor'].every((action) => actions.has(action))) odd.push(`${provider}:${name}`);
    }
    context.note(`${names.length} agents, ${parameters} parameters`);
    expectTrue(names.length > 100, 'there are agents', names.length);
    expectEqual(odd, [], 'agents without start, stop and monitor');
  }),

  labTest('stock agents follow the OCF API', async (context) => {
    // Some agents set node attributes, so they need a running cluster.
    const { node1 } = await openScene(context);
    await node1.exec(['mkdir', '-p', '/run/resource-agents']);
    const disk = openDisk();
    const odd: string[] = [];
    const skipped: string[] = [];
    try {
      for (const one of runs) {
        const told = await walk(node1, one, disk);
        context.note(`${one.agent}${told === '' ? '' : `: ${told}`}`);
        if (told !== '') (told.startsWith('skipped') ? skipped : odd).push(`${one.agent}: ${told}`);
      }
    } finally {
      execFileSync('losetup', ['--detach', disk]);
    }
    expectEqual(odd, [], 'agents with other exit codes than expected');
    if (skipped.length > 0) context.skip(skipped.join('; '));
  }),
];

/** Runs the sequence, and returns the actions whose exit code was unexpected. */
async function walk(host: Host, { agent, parameters = {}, before = [], life = whole, needs = [] }: Life, disk: string) {
  const [provider = '', type = ''] = agent.split(':');
  const lacking = needs.find((command) => findCommand(command) === undefined);
  if (lacking !== undefined) return `skipped (${lacking} is not installed)`;
  if (!existsSync(join(root, provider, type))) return 'skipped (not in this version of the package)';
  for (const command of before) expectEqual((await host.exec(command)).code, 0, command.join(' '));
  const device = type === 'Filesystem' ? { device: disk, directory: '/run/mounted', fstype: 'ext4' } : {};
  const actions = life.split(', ').map((step) => step.split(' ')[0]!);
  const words = await call(host, { provider, type, parameters: { ...parameters, ...device }, actions });
  const found = words.map(({ action, exitCode }) => `${action} ${exitCode}`).join(', ');
  return found === life
    ? ''
    : `${found} (${words
        .map(({ said }) => said)
        .filter(Boolean)
        .join(' | ')})`;
}

async function call(host: Host, order: AgentOrder): Promise<readonly AgentWord[]> {
  const { stdout, stderr } = await host.exec([process.execPath, main, JSON.stringify(order)], { timeoutMs: 300_000 });
  if (stdout === '') throw new Error(`no answer: ${stderr}`);
  return JSON.parse(stdout) as AgentWord[];
}

/** Creates a file system in a file on the lab's tmpfs. */
function openDisk(): string {
  const file = join('/run', `disk-${process.pid}`);
  execFileSync('truncate', ['-s', '32M', file]);
  execFileSync('mkfs.ext4', ['-q', file]);
  return execFileSync('losetup', ['--find', '--show', file], { encoding: 'utf8' }).trim();
}
