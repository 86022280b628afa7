/**
 * What a scenario asks a running pair, in each of its states. A step is listed under the first release that has it. It
 * is a command line, `METHOD PATH` for `pairbeat serve`, or `verb NAME` for the daemon's socket. All steps run on node1.
 *
 * The recordings depend on these steps and their order. Add steps under a new release, and change no others.
 */
import type { Release } from './releases.ts';

export type Steps = Readonly<Partial<Record<Release, readonly string[]>>>;

export interface Stages {
  /** Both nodes run, and node1 has the resources. */
  readonly healthy: Steps;
  /** The resources have moved to node2, which has lost its power, and node1 has taken them back. */
  readonly alone: Steps;
  /** No daemon runs. */
  readonly stopped: Steps;
}

const asJson = (program: string, ...lines: string[]): string[] => lines.map((line) => `${program} ${line} --json`);
const group = 'IPaddr::192.168.1.100/24/eth0';
const pages = ['GET /metrics', 'GET /health', 'GET /primary'];
/** These leave the pair as they found it. It has no watchdog, so the last one is refused. */
const everydayCommands = asJson(
  'pairbeat',
  ...['move node2', 'move node1', 'move nosuch node2', 'standby node2', 'online node2'],
  ...['maintenance on', 'maintenance', 'maintenance off'],
  'watchdog-test --dry-run',
);
/** The status follows `readiness`, so that it has the results of both nodes. The lab has no systemd, so `guard-units` is refused. */
const hostCommands = asJson(
  'pairbeat',
  // After the commands below, an upgrade has nothing left to turn on.
  ...['upgrade --dry-run', 'upgrade --yes'],
  ...['readiness', 'readiness accept', 'readiness accept --undo', 'health-failover', 'guard-units', 'status'],
  ...['health-failover --off', 'request', 'request add', 'request remove', 'resume'],
);

/** It is in the state directory, so that the recording keeps it. */
const backupFile = '/var/lib/heartbeat/pairbeat.backup';
/** The first status names what `upgrade` turns on. Without systemd, `rehearse` and `restore` are refused. */
const upkeepCommands = asJson(
  'pairbeat',
  ...['rehearse --automatic off', 'rehearse', 'status', 'upgrade --dry-run', 'upgrade --yes', 'upgrade'],
  ...['readiness --judge-data', 'readiness --no-rehearsal', `backup ${backupFile}`, 'restore /run/nosuch --dry-run'],
);

/** Each host of the crm pair has a folder of its own at this path, with different files. */
export const copiedFolder: string = '/var/opt/site';

export const haresourcesStages: Stages = {
  healthy: {
    '838c15b': [
      ...['hb_setweight node2 200', 'hb_setsite node2 north', 'hb_standby nonsense', 'heartbeat -s', 'heartbeat -t'],
      ...['cl_status hbstatus', 'cl_status nodestatus node2', 'cl_status rscstatus', 'cl_status nonsense'],
      ...['ResourceManager status httpd', 'ResourceManager verifyallidle', 'pairbeat completion'],
      ...asJson('pairbeat', 'status', 'attributes', 'check', 'fence-status', 'cleanup', 'cleanup nosuch', 'keygen'),
      ...asJson(
        'pairbeat',
        'reload --dry-run',
        'reload',
        'reload-keys',
        'rotate-key --dry-run',
        'link-test --seconds 1',
      ),
      ...asJson(
        'pairbeat',
        'add-address 192.168.1.101/24/eth0',
        'remove-address 192.168.1.101',
        'acknowledge-split',
        'nonsense',
      ),
      ...asJson('pairbeat', `unmanage ${group}`, `manage ${group}`, 'confirm-off node2 --yes'),
      ...['verb status', 'verb parameters', 'verb configuration'],
    ],
    '0373321f': [
      ...['attrd_updater -n rack -U 7', 'attrd_updater -n nosuch -Q', 'pairbeat check-health', ...pages, 'GET /nosuch'],
      ...asJson('pairbeat', 'check-health', 'explain daemon-not-running', 'shares', 'prove --seeds 2', 'unit'),
      ...asJson('pairbeat', 'ra list', 'ra info Dummy', 'ra new Mine --dir /run', 'ra test nosuch'),
      ...asJson('pairbeat', 'import haresources --output /run/cib.xml'),
      ...asJson('pairbeat', 'report --output /run/report.tar.gz'),
      ...['pairbeat completion zsh', 'pairbeat completion fish'],
    ],
    '1.0.0': [
      ...asJson('pairbeat', 'quorum', 'witness status', 'drill --dry-run', 'web-user add ada --role operator'),
      ...asJson(
        'pairbeat',
        'import keepalived /run/nosuch /run/neither --nodes node1,node2',
        'import pacemaker --cib /run/nosuch',
      ),
      ...asJson('pairbeat', 'web-user list', 'web-user remove nosuch'),
      ...['POST /api/session', 'GET /api/session', 'GET /api/versions', 'POST /api/preview', 'POST /api/run'],
      ...['GET /', 'GET /api/status', 'GET /api/events', 'verb linkQuality'],
    ],
    '1.1.0': everydayCommands,
    '1.2.0': [...hostCommands, 'verb status', 'GET /api/status'],
    '1.3.0': [
      ...asJson('pairbeat', 'help --all', 'help topics', 'help configure/witness', 'help --search witness'),
      ...asJson('pairbeat', 'help nosuchword'),
      ...upkeepCommands,
    ],
  },
  alone: {
    '838c15b': [
      ...asJson('pairbeat', 'status', 'timeline', 'timeline --last', 'timeline --since 1h', 'replay'),
      ...['hb_standby', 'cl_status hblinkstatus node2 eth0', 'verb timeline'],
    ],
    '0373321f': ['pairbeat check-health', ...pages],
    '1.0.0': ['pairbeat quorum --json', 'GET /api/timeline', 'DELETE /api/session', 'verb history'],
  },
  stopped: {
    '838c15b': ['pairbeat status --json', 'heartbeat -s', 'cl_status hbstatus', 'hb_takeover'],
    '0373321f': ['pairbeat check-health', ...pages],
  },
};

export const crmStages: Stages = {
  healthy: {
    '0373321f': [
      ...asJson('pairbeat', 'status', 'check', 'fence-status', 'simulate --cib /var/lib/heartbeat/crm/cib.xml'),
      ...asJson(
        'crm',
        'status',
        'doctor',
        'explain web',
        'what-if node-down node1',
        'configure show',
        'configure verify',
      ),
      ...asJson('crm', 'resource status web', 'resource locate web', 'resource stop nosuch', 'node show', 'nonsense'),
      ...asJson('crm', 'node standby node1 --dry-run', 'node attribute node2 set site north', 'cib new draft'),
      ...asJson(
        'crm',
        'resource meta web set priority 5',
        'undo',
        'resource cleanup web',
        'ra info ocf:pairbeat:Dummy',
      ),
      ...['crm -d -D plain status', 'crm_mon -1', 'crm_mon --output-as=json', 'cibadmin -Q', 'crm_verify -L'],
      ...[
        'crm_resource --locate -r web',
        'crm_resource --locate -r nosuch',
        'crm_attribute -G -n nosuch',
        'crm_node -n',
      ],
      ...['cibadmin --nonsense', ...pages],
    ],
    '1.0.0': [
      'pairbeat drill --yes --json',
      'pairbeat export pacemaker --output /run/to-pacemaker --json',
      'GET /api/versions',
      'GET /api/explain?resource=vip',
      'GET /api/what-if?event=split',
      'GET /api/difference?version=0.1',
      'verb membership',
    ],
    '1.1.0': everydayCommands,
    '1.2.0': [
      ...hostCommands,
      ...asJson('pairbeat', 'add address 192.168.1.101/24 --dry-run', 'add address 192.168.1.101/24 --yes'),
      ...asJson('pairbeat', 'remove 192.168.1.101 --dry-run', 'remove 192.168.1.101', 'remove 192.168.1.101 --yes'),
      ...asJson('pairbeat', `add files ${copiedFolder} --dry-run`, `add files ${copiedFolder} --from node1 --yes`),
      ...asJson('pairbeat', 'files', 'files sync --yes', 'files keep node1 --dry-run'),
      ...asJson('pairbeat', 'files revert --dry-run', 'remove files --yes'),
      ...asJson('pairbeat', 'add alert ops@example.com --dry-run', 'remove alert --dry-run'),
      ...asJson('pairbeat', 'remove fencing --dry-run', 'remove nosuch --dry-run', 'volume', 'volume grow --dry-run'),
    ],
    '1.3.0': [...upkeepCommands, 'verb status', 'GET /api/status'],
  },
  alone: {
    '0373321f': ['pairbeat status --json', 'crm status --json', 'stonith_admin --history node2', ...pages],
    '1.0.0': ['crm history events --json'],
  },
  stopped: { '0373321f': ['crm status --json', 'crm_mon -1', 'cibadmin -Q', 'crm_resource --locate -r web'] },
};

export const witnessStages: Stages = {
  healthy: {
    '1.0.0': [...asJson('pairbeat', 'status', 'quorum', 'witness status'), 'GET /metrics'],
    '1.2.0': asJson('pairbeat', 'readiness', 'status'),
  },
  alone: { '1.0.0': [...asJson('pairbeat', 'status', 'quorum', 'witness status'), 'GET /metrics'] },
  stopped: {},
};

/** The witness has stopped before `healthy`, and the pair relies on its fence devices. */
export const fallbackStages: Stages = {
  healthy: { '1.2.0': asJson('pairbeat', 'witness status') },
  alone: { '1.2.0': asJson('pairbeat', 'witness status') },
  stopped: {},
};
