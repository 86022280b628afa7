/** Configures keepalived and Pairbeat with equivalent services, and observes whether each is being served. */
import { connect } from 'node:net';
import { waitUntil } from '../../system/hosts/commands.ts';
import type { Host } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';
import type { SiteWitness } from '../../system/hosts/witness.ts';

export const gateway: string = '10.7.7.254';
export const setupMs: number = 180_000;

export interface Service {
  readonly addresses: readonly (readonly [ip: string, prefix: number, device: string])[];
  readonly routes: readonly string[];
}

export function serviceOf(number: number, hasRoute: boolean): Service {
  return {
    addresses: [
      [`192.168.122.${number}`, 24, 'eth0'],
      [`192.168.122.${number + 1}`, 24, 'eth0'],
      [`10.7.7.${number}`, 24, 'lan'],
      [`fd07::${number}`, 64, 'lan'],
    ],
    routes: hasRoute ? [`10.${number}.0.0/16`] : [],
  };
}

export async function startKeepalived(host: Host, { addresses, routes }: Service): Promise<void> {
  const [first = '', ...others] = addresses.map(([ip, prefix, device]) => `${ip}/${prefix} dev ${device}`);
  const block = (name: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : `${name} {\n${lines.join('\n')}\n}\n`;
  const routeLines = routes.map((route) => `${route} via ${gateway} dev lan`);
  const instance = block('vrrp_instance SERVICE', [
    ...['interface eth0', 'virtual_router_id 7', `priority ${200 - host.number}`, 'advert_int 1'],
    block('virtual_ipaddress', [first]),
    block('virtual_ipaddress_excluded', others),
    block('virtual_routes', routeLines),
  ]);
  host.write('/etc/keepalived/keepalived.conf', block('global_defs', ['dynamic_interfaces']) + instance);
  await host.must(['systemctl', 'restart', 'keepalived']);
}

/** A single counted failure bars a node in both modes, so two would leave the service on neither. */
export async function startPairbeat(
  site: Site,
  { addresses, routes }: Service,
  isCrm: boolean,
  witness: SiteWitness | undefined,
): Promise<void> {
  const timing = ['keepalive 500ms', 'warntime 5', 'deadtime 10', 'initdead 30', 'realtime off'];
  site.configure([...timing, 'bcast lan', isCrm ? 'crm respawn' : 'auto_failback off']);
  const resources = [
    ...addresses.map((parts) => `IPaddr2::${parts.join('/')}`),
    ...routes.map((route) => `Route::${route}::lan::${gateway}`),
  ];
  await site.both((host) => {
    host.write('/etc/ha.d/haresources', isCrm ? '' : `node1 ${resources.join(' ')}\n`);
    host.write('/etc/ha.d/pairbeat.conf', isCrm ? '' : 'monitor_failures 1\n');
    return host.must(['systemctl', 'start', 'heartbeat']);
  });
  const primitives = [
    ...addresses.map(([ip, prefix, device]) => `IPaddr2 params ip=${ip} cidr_netmask=${prefix} nic=${device}`),
    ...routes.map((route) => `Route params destination=${route} device=lan gateway=${gateway}`),
  ];
  const configuration = [
    ...primitives.map((text, at) => `primitive r${at} ocf:heartbeat:${text} op monitor interval=10s`),
    `group service ${primitives.map((_, at) => `r${at}`).join(' ')}`,
    'rsc_defaults migration-threshold=1 resource-stickiness=100',
    ...(witness === undefined ? ['property stonith-enabled=false'] : []),
  ].join('\n');
  if (witness !== undefined) for (const host of site.hosts) await succeed(host, witness.add.argv, witness.add.input);
  if (isCrm) await succeed(site.hosts[0], ['crm', '-F', 'configure', 'load', 'update', '-'], `${configuration}\n`);
}

/** Commands are refused until the pair has formed. */
async function succeed(host: Host, argv: readonly string[], input = ''): Promise<void> {
  const hasSucceeded = async (): Promise<boolean> => (await host.run(argv, { input })).code === 0;
  await waitUntil(`${argv.join(' ')} succeeds`, setupMs, hasSucceeded, 1000);
}

export const networkOf = (host: Host): Promise<string> =>
  host.must(['ip', '-oneline', '-batch', '-'], { input: 'address show\nroute show\n' });

/** Returns the node that alone has the whole service, if the client reaches every address. */
export async function serverOf(site: Site, { addresses, routes }: Service): Promise<Host | undefined> {
  const parts = [
    ...addresses.map(([ip, prefix, device]) => new RegExp(` ${device} +inet6? ${ip}/${prefix} `)),
    ...routes.map((route) => new RegExp(`^${route} via ${gateway} dev lan `, 'm')),
  ];
  const counts = (await site.both(networkOf)).map((text) => parts.filter((part) => part.test(text)).length);
  const server = counts.includes(0) ? site.hosts[counts.indexOf(parts.length)] : undefined;
  if (server === undefined) return undefined;
  return (await Promise.all(addresses.map(([ip]) => answers(ip)))).every(Boolean) ? server : undefined;
}

/** Nothing listens on the port, so a refusal is the answer. */
function answers(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port: 9, timeout: 1000 });
    socket.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code === 'ECONNREFUSED'));
    socket.on('timeout', () => socket.destroy()).on('close', () => resolve(false));
  });
}
