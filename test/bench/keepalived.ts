/**
 * The benchmark contender keepalived (VRRP version 3). Its advertisement interval is the keepalive, and
 * `down_timer_adverts` makes it wait for the deadtime. VRRP adds a skew of (256 - priority) / 256 of an interval.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findCommand } from '../../src/demo/lab/enter.ts';
import type { Host } from '../../src/demo/lab/host.ts';
import { sleep } from '../../src/demo/lab/machine.ts';
import type { LabProcess } from '../../src/demo/lab/processes.ts';
import { type Contender, type ContenderFactory, sharedAddress, type Timers } from './contender.ts';

/** The backup has the default priority, so the skew is 61 % of an interval. */
export const keepalived: ContenderFactory = withPriority('keepalived', 100);
/** The backup has the highest priority that leaves one for the master, so the skew is 1 % of an interval. */
export const keepalivedTuned: ContenderFactory = withPriority('keepalived-253', 253);

function withPriority(name: string, backupPriority: number): ContenderFactory {
  return {
    name,
    unavailable: ({ keepaliveMs, deadtimeMs }) => {
      if (findCommand('keepalived') === undefined) return 'not installed (Debian package keepalived)';
      if (deadtimeMs % keepaliveMs !== 0 || deadtimeMs > 100 * keepaliveMs)
        return 'its deadtime is a whole number of at most 100 intervals';
      return keepaliveMs % 10 === 0 ? undefined : 'its interval is in hundredths of a second';
    },
    create: (_lab, timers) => createKeepalived(name, timers, backupPriority),
  };
}

function createKeepalived(name: string, timers: Timers, backupPriority: number): Contender {
  const daemons = new Map<string, LabProcess>();
  return {
    name,
    start: async (host) => {
      const file = join(host.logDirectory, 'keepalived.conf');
      writeFileSync(file, configuration(host, timers, backupPriority));
      const argv = ['keepalived', '--dont-fork', '--log-console', '--use-file', '/var/log/keepalived.conf'];
      daemons.set(host.name, await host.spawn(argv));
    },
    stop: async (host) => {
      daemons.get(host.name)?.kill('SIGTERM');
      await daemons.get(host.name)?.exited;
    },
    settled: () => sleep(Math.max(1000, 5 * timers.keepaliveMs)),
  };
}

function configuration(host: Host, { keepaliveMs, deadtimeMs }: Timers, backupPriority: number): string {
  const preferred = host.name === 'node1';
  return `global_defs {
  router_id ${host.name}
}
vrrp_instance bench {
  version 3
  state ${preferred ? 'MASTER' : 'BACKUP'}
  interface eth0
  virtual_router_id 51
  priority ${preferred ? backupPriority + 1 : backupPriority}
  advert_int ${keepaliveMs / 1000}
  down_timer_adverts ${deadtimeMs / keepaliveMs}
  virtual_ipaddress {
    ${sharedAddress}/24 dev eth0
  }
}
`;
}
