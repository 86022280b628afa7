/**
 * The configuration of a chaos round: two links, two groups with an address and a service each, and the timeouts from
 * which the bounds are computed.
 */
import type { HostConfiguration } from '../../../src/demo/lab/host.ts';

export type ProtectionKind = 'none' | 'fence';
/** The mode: haresources, or crm mode with an equivalent CIB. */
export type ManagerKind = 'haresources' | 'crm';

export interface Times {
  readonly keepaliveMs: number;
  readonly deadtimeMs: number;
  readonly initdeadMs: number;
  readonly startTimeoutMs: number;
  readonly stopTimeoutMs: number;
  readonly stopTries: number;
  readonly stopRetryDelayMs: number;
  readonly monitorIntervalMs: number;
}

export const times: Times = {
  keepaliveMs: 100,
  deadtimeMs: 600,
  initdeadMs: 3000,
  startTimeoutMs: 2000,
  stopTimeoutMs: 2000,
  stopTries: 2,
  stopRetryDelayMs: 300,
  monitorIntervalMs: 500,
};

export interface ChaosGroup {
  /** The first resource, which is the name of the group. */
  readonly key: string;
  readonly owner: string;
  readonly address: string;
  readonly service: string;
}

export const groups: readonly ChaosGroup[] = [
  { key: 'IPaddr::192.168.1.100/24/eth0', owner: 'node1', address: '192.168.1.100', service: 'one' },
  { key: 'IPaddr::192.168.1.101/24/eth0', owner: 'node2', address: '192.168.1.101', service: 'two' },
];

/** Returns the names that `pairbeat status` and commands use for a group's parts. */
export function keysOf({ key, service }: ChaosGroup, manager: ManagerKind): readonly string[] {
  return manager === 'haresources' ? [key] : [`ip-${service}`, service];
}

export const relayAddress = '10.0.9.250';
export const relayPort = 694;
export const nodeNames = ['node1', 'node2'] as const;
export type ChaosNode = (typeof nodeNames)[number];

/** Returns the configuration files. The caller supplies the lines of any fence device. */
export function configurationOf(
  fenceLines: readonly string[],
  pairbeatLines: readonly string[],
  manager: ManagerKind = 'haresources',
): HostConfiguration {
  const haCf = [
    'logfile /var/log/ha-log',
    `keepalive ${times.keepaliveMs}ms`,
    `deadtime ${times.deadtimeMs}ms`,
    `warntime ${times.deadtimeMs / 2}ms`,
    `initdead ${times.initdeadMs}ms`,
    `udpport ${relayPort}`,
    'bcast eth0',
    `ucast eth1 ${relayAddress}`,
    'auto_failback on',
    ...nodeNames.map((name) => `node ${name}`),
    ...fenceLines,
    ...(manager === 'crm' ? ['crm respawn'] : []),
  ];
  const haresources = groups.map((group) => `${group.owner} ${group.key} writer::${group.service}`);
  const pairbeatConf = [
    `start_timeout ${times.startTimeoutMs}ms`,
    `stop_timeout ${times.stopTimeoutMs}ms`,
    `status_timeout ${times.stopTimeoutMs}ms`,
    `stop_retry_max ${times.stopTries}`,
    `stop_retry_delay ${times.stopRetryDelayMs}ms`,
    `monitor_interval ${times.monitorIntervalMs}ms`,
    ...pairbeatLines,
  ];
  return {
    haCf: `${haCf.join('\n')}\n`,
    haresources: `${haresources.join('\n')}\n`,
    authkeys: 'auth 1\n1 sha256 a-key-for-one-round-of-chaos-only\n',
    pairbeatConf: `${pairbeatConf.join('\n')}\n`,
  };
}

export type AgentAction = 'start' | 'stop' | 'status';
/** How the service's script behaves. */
export type AgentBehaviour = 'works' | 'fails' | 'hangs' | 'slow' | 'leaves children' | 'noisy' | 'lies';

/** Returns the file below `/etc/ha.d` that sets this behaviour. */
export function behaviourFile(service: string, action: AgentAction): string {
  return `chaos/${service}-${action}`;
}

/**
 * Returns the service program. It tries to take an flock on a file that both nodes share, reports at once whether it
 * got it, and then appends its identity and the time to a log fifty times a second. It keeps running without the lock,
 * because it only records double ownership. It is written in bash, which can sleep without a child process.
 */
export function writerProgram(sharedDirectory: string): string {
  return `#!/bin/bash
service=$1
exec 9>>"${sharedDirectory}/$service.lock"
if flock -n 9; then word=lock; else word=conflict; fi
read -r up rest </proc/uptime
read -r boot </run/chaos-boot
echo "$service $HOSTNAME $$ $word $up" >>"${sharedDirectory}/writers"
echo $$ >"/run/writer-$service.pid"
exec 8<> <(:)
while :; do
  read -r up rest </proc/uptime
  echo "$HOSTNAME $boot $$ $up" >>"${sharedDirectory}/$service.log"
  read -r -t 0.02 -u 8
done
`;
}

/** The Heartbeat (R1) script that starts, stops and checks the service, with the configured behaviour. */
export const writerScript = `#!/bin/bash
service=$1
action=$2
pidfile=/run/writer-$service.pid
mood=works
[ -r "/etc/ha.d/chaos/$service-$action" ] && read -r mood <"/etc/ha.d/chaos/$service-$action"
runs() {
  [ -r "$pidfile" ] && read -r pid <"$pidfile" && [ -n "$pid" ] && [ -e "/proc/$pid/status" ] && ! grep -q '^State:.Z' "/proc/$pid/status"
}
case "$mood" in
  fails) [ "$action" = status ] || exit 1 ;;
  hangs) exec sleep 1000 ;;
  slow) sleep 0.7 ;;
  'leaves children') sleep 3 & ;;
  noisy) head -c 3000000 /dev/zero | tr '\\0' 'x'; echo ;;
esac
case "$action" in
  start)
    runs && exit 0
    rm -f "$pidfile"
    setsid /etc/ha.d/chaos/writer "$service" </dev/null >/dev/null 2>&1 &
    for try in $(seq 100); do runs && exit 0; sleep 0.02; done
    exit 1
    ;;
  stop)
    runs || exit 0
    kill -TERM "$pid"
    for try in $(seq 50); do runs || { rm -f "$pidfile"; exit 0; }; sleep 0.02; done
    kill -KILL "$pid"
    for try in $(seq 50); do runs || { rm -f "$pidfile"; exit 0; }; sleep 0.02; done
    exit 1
    ;;
  status)
    if [ "$mood" = lies ]; then echo stopped; exit 3; fi
    if runs; then echo running; else echo stopped; exit 3; fi
    ;;
esac
exit 0
`;
