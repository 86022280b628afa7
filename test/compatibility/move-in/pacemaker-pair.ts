/**
 * The Pacemaker pair that pacemaker.ts moves: Corosync with two knet links, fencing by the power strip, a group of an
 * address, a systemd unit and an agent with a state file, PostgreSQL under PAF (docs/recipes/paf), and a promotable clone
 * whose scores are transient attributes.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import { within } from '../../system/hosts/commands.ts';
import type { Host } from '../../system/hosts/host.ts';
import { addressOf } from '../../system/hosts/network.ts';
import type { Site } from '../../system/hosts/site.ts';

export const packages = [
  'pacemaker',
  'corosync',
  'corosync-qdevice',
  'corosync-qnetd',
  'pacemaker-cli-utils',
  'resource-agents',
  'resource-agents-paf',
  'postgresql',
  'openssh-server',
  'openssh-client',
];
export const webAddress = '192.168.122.50';
export const databaseAddress = '192.168.122.51';
export const postgresBin = '/usr/lib/postgresql/17/bin';

const pairs = (set: string, owner: string, values: Record<string, string>): string => {
  const entries = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${owner}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${set} id="${owner}-${set}">${entries.join('')}</${set}>`;
};

function primitive(id: string, agent: string, parameters: Record<string, string>, roles = ['']): string {
  const [standard, ...rest] = agent.split(':');
  const provider = rest.length === 2 ? ` provider="${rest[0]}"` : '';
  const monitors = roles.map(
    (role, at) => `<op id="${id}-monitor-${at}" name="monitor" interval="${15 + at}s"${role && ` role="${role}"`}/>`,
  );
  return `<primitive id="${id}" class="${standard}"${provider} type="${rest.at(-1)}">${pairs('instance_attributes', id, parameters)}<operations>${monitors.join('')}</operations></primitive>`;
}

const roles = ['Promoted', 'Unpromoted'];
const address = (id: string, ip: string): string =>
  primitive(id, 'ocf:heartbeat:IPaddr2', { ip, cidr_netmask: '24', nic: 'eth0' });
const database = { bindir: postgresBin, pgdata: '/var/lib/postgresql/paf', pghost: '/run/postgresql' };
const sections = {
  op_defaults: pairs('meta_attributes', 'operations', { timeout: '120s' }),
  rsc_defaults: pairs('meta_attributes', 'resources', { 'resource-stickiness': '10' }),
  resources: [
    primitive('strip', 'stonith:fence_strip', { pcmk_host_list: 'node1 node2' }),
    `<group id="site">${address('web-address', webAddress)}${primitive('marker', 'ocf:heartbeat:Dummy', {})}${primitive('web', 'systemd:web', {})}</group>`,
    `<clone id="db-pair">${pairs('meta_attributes', 'db-pair', { promotable: 'true', notify: 'true' })}${primitive('db', 'ocf:heartbeat:pgsqlms', database, roles)}</clone>`,
    address('db-address', databaseAddress),
    `<clone id="state-pair">${pairs('meta_attributes', 'state-pair', { promotable: 'true' })}${primitive('state', 'ocf:pacemaker:Stateful', {}, roles)}</clone>`,
  ].join(''),
  constraints: [
    '<rsc_location id="site-on-node2" rsc="site" node="node2" score="5"/>',
    '<rsc_colocation id="with-primary" rsc="db-address" with-rsc="db-pair" with-rsc-role="Promoted" score="INFINITY"/>',
    '<rsc_order id="primary-first" first="db-pair" first-action="promote" then="db-address" then-action="start" symmetrical="false"/>',
  ].join(''),
};

const webUnit = `[Service]\nExecStart=/usr/bin/node -e "require('http').createServer((_, response) => response.end(String(process.pid))).listen(80)"\n`;

export interface PairOptions {
  /** Whether a quorum device on a third host replaces `two_node`. */
  readonly hasQdevice?: boolean;
}

/** Starts corosync-qnetd on a third host, and gives both nodes a certificate that it has signed. */
async function startQnetd(site: Site): Promise<Host> {
  const [node1, node2] = site.hosts;
  const server = await site.bootThirdHost('arbiter');
  const [serverFiles, nodeFiles] = ['/etc/corosync/qnetd/nssdb', '/etc/corosync/qdevice/net/nssdb'];
  const certutil = 'corosync-qdevice-net-certutil';
  server.write('/etc/default/corosync-qnetd', 'COROSYNC_QNETD_OPTIONS="-s req"\n');
  await within(60_000, async () => (await server.run(['systemctl', 'start', 'corosync-qnetd', 'ssh'])).code === 0);
  await server.must(['cp', `${serverFiles}/qnetd-cacert.crt`, '/mnt/shared']);
  await site.both((host) => host.must([certutil, '-i', '-c', '/mnt/shared/qnetd-cacert.crt']));
  await node1.must([certutil, '-r', '-n', 'lab']);
  await node1.must(['cp', `${nodeFiles}/qdevice-net-node.crq`, '/mnt/shared']);
  await server.must(['corosync-qnetd-certutil', '-s', '-c', '/mnt/shared/qdevice-net-node.crq', '-n', 'lab']);
  await server.must(['cp', `${serverFiles}/cluster-lab.crt`, '/mnt/shared']);
  await node1.must([certutil, '-M', '-c', '/mnt/shared/cluster-lab.crt']);
  await node1.must(['cp', `${nodeFiles}/qdevice-net-node.p12`, '/mnt/shared']);
  await node2.must([certutil, '-m', '-c', '/mnt/shared/qdevice-net-node.p12']);
  return server;
}

export async function startPacemakerPair(site: Site, { hasQdevice }: PairOptions): Promise<void> {
  const [node1, node2] = site.hosts;
  const qnetd = hasQdevice ? await startQnetd(site) : undefined;
  const quorum =
    qnetd === undefined
      ? 'two_node: 1'
      : `device {\nmodel: net\nvotes: 1\nnet {\nhost: ${qnetd.address}\ntls: on\nalgorithm: ffsplit\n}\n}`;
  // The node IDs are not the ones that Pairbeat would choose.
  const nodes = site.hosts.map(
    ({ name, number }) =>
      `node {\nname: ${name}\nnodeid: ${9 - number}\nring0_addr: ${name}\nring1_addr: ${addressOf(number, 'eth1')}\n}\n`,
  );
  const corosync = `totem {\nversion: 2\ncluster_name: lab\ntransport: knet\ntoken: 15000\n}\nnodelist {\n${nodes.join('')}}\nquorum {\nprovider: corosync_votequorum\n${quorum}\n}\nlogging {\nto_syslog: yes\n}\n`;
  await site.both(async (host) => {
    host.write('/etc/corosync/corosync.conf', corosync);
    host.write('/etc/systemd/system/web.service', webUnit);
    // Under load, Pacemaker runs one action at a time. So it is shown an idle machine.
    host.write('/etc/idle-loadavg', '0.00 0.00 0.00 1/100 100\n');
    host.write(
      '/etc/systemd/system/pacemaker.service.d/idle.conf',
      '[Service]\nBindReadOnlyPaths=/etc/idle-loadavg:/proc/loadavg\n',
    );
    for (const name of ['prepare-node.sh', 'create-database.sh', 'copy-from-primary.sh']) {
      const script = readFileSync(join(projectRoot, 'docs/recipes/paf', name), 'utf8');
      host.write(`/root/${name}`, script.replace(/\/usr\/lib\/postgresql\/\d+\/bin/, postgresBin), 0o755);
    }
    await within(60_000, async () => (await host.run(['systemctl', 'daemon-reload'])).code === 0);
    await host.must(['install', '-d', '-o', 'postgres', '/run/postgresql']);
    await host.must([
      '/root/prepare-node.sh',
      databaseAddress,
      site.peerOf(host).address,
      '192.168.122.0/24',
      'secret',
    ]);
    host.write(
      '/var/lib/postgresql/paf-hba.conf',
      `host all postgres 192.168.122.0/24 trust\n${host.read('/var/lib/postgresql/paf-hba.conf')}`,
    );
    await host.must([
      'systemctl',
      'enable',
      '--now',
      'corosync',
      'pacemaker',
      'ssh',
      ...(hasQdevice ? ['corosync-qdevice'] : []),
    ]);
  });
  node1.write('/root/.ssh/config', 'StrictHostKeyChecking accept-new\n', 0o600);
  await node1.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/root/.ssh/id_ed25519']);
  for (const host of [node2, qnetd])
    host?.write('/root/.ssh/authorized_keys', node1.read('/root/.ssh/id_ed25519.pub'), 0o600);

  await node1.must(['/root/create-database.sh', 'secret']);
  await node2.must(['/root/copy-from-primary.sh', node1.address]);
  await node1.must(['runuser', '-u', 'postgres', '--', `${postgresBin}/pg_ctl`, '-D', database.pgdata, 'stop']);
  await within(
    120_000,
    async () => /Online: \[ node1 node2 \]/.test((await node1.run(['crm_mon', '-1'])).stdout),
    1000,
  );
  const xml = Object.entries(sections).map(([name, content]) => `<${name}>${content}</${name}>`);
  const cib = await node1.must(['cibadmin', '--query']);
  const configured = cib.replace('<resources/>', '').replace('<constraints/>', xml.join(''));
  await node1.must(['cibadmin', '--replace', '--scope', 'configuration', '--xml-pipe'], {
    input: /<configuration>.*<\/configuration>/s.exec(configured)![0],
  });
}
