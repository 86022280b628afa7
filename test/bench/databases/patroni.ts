/** Patroni on both nodes in synchronous mode, with one etcd on a third host. */
import type { Host } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';
import { boot, type Contender, lastLoggedAtMs, postgresBin, until } from './contender.ts';

/** The minimum values in "Dynamic Configuration Settings" of Patroni's documentation. */
const timeouts = { ttl: 20, loop_wait: 1, retry_timeout: 3 };

function configuration(host: Host, etcd: Host): object {
  const account = (username: string): object => ({ username, password: 'secret' });
  return {
    scope: 'bench',
    name: host.name,
    restapi: { listen: `${host.address}:8008`, connect_address: `${host.address}:8008` },
    etcd3: { host: `${etcd.address}:2379` },
    bootstrap: {
      dcs: { ...timeouts, synchronous_mode: true, postgresql: { use_pg_rewind: true } },
      initdb: ['data-checksums'],
    },
    postgresql: {
      listen: '0.0.0.0:5432',
      connect_address: `${host.address}:5432`,
      data_dir: '/var/lib/postgresql/patroni',
      bin_dir: postgresBin,
      use_unix_socket: true,
      parameters: { unix_socket_directories: '/run/postgresql' },
      authentication: { superuser: account('postgres'), replication: account('replicator') },
      pg_hba: [
        'local all all trust',
        // Without these two rules Patroni cannot read a standby's timeline, and never rewinds it.
        'local replication all trust',
        'host replication all 127.0.0.1/32 trust',
        'host all all 192.168.122.0/24 trust',
        'host replication all 192.168.122.0/24 trust',
      ],
      basebackup: { checkpoint: 'fast' },
    },
    watchdog: { mode: 'off' },
  };
}

/** Patroni's health check `/synchronous` succeeds on a replica that may take over. */
async function isSynchronous(host: Host): Promise<boolean> {
  const reply = await fetch(`http://${host.address}:8008/synchronous`, { method: 'HEAD' }).catch(() => undefined);
  return reply?.ok === true;
}

export function patroni(site: Site): Contender {
  const [node1, node2] = site.hosts;

  const startService = (host: Host): Promise<string> => host.must(['systemctl', 'start', 'patroni']);

  async function start(): Promise<Host> {
    const etcd = await site.bootThirdHost('etcd');
    const url = `http://${etcd.address}:2379`;
    etcd.write('/etc/default/etcd', `ETCD_LISTEN_CLIENT_URLS=${url}\nETCD_ADVERTISE_CLIENT_URLS=${url}\n`);
    await boot(etcd);
    await etcd.must(['systemctl', 'start', 'etcd']);
    // JSON is valid YAML.
    for (const host of site.hosts) host.write('/etc/patroni/config.yml', JSON.stringify(configuration(host, etcd)));
    await startService(node1);
    await until(
      'node1 is the primary',
      async () => (await lastLoggedAtMs(node1, 'patroni', /the leader with the lock/)) !== undefined,
    );
    await startService(node2);
    return node1;
  }

  async function switchOver(from: Host): Promise<void> {
    const body = JSON.stringify({ leader: from.name, candidate: site.peerOf(from).name });
    const reply = await fetch(`http://${from.address}:8008/switchover`, { method: 'POST', body });
    const text = await reply.text();
    if (!reply.ok) throw new Error(`Patroni refused the switchover: ${text}`);
  }

  return {
    name: 'Patroni',
    addresses: site.hosts.map((host) => host.address),
    start,
    switchOver,
    rejoin: async (host, event) => event === 'crash' && startService(host),
    mayTakeOver: isSynchronous,
    // Patroni logs nothing when the leader's key expires, so this includes the race for the key.
    detectedAtMs: (survivor) => lastLoggedAtMs(survivor, 'patroni', /promoted self to leader/),
  };
}
