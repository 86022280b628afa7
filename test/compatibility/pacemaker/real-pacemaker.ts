/** The real Corosync and Pacemaker of the distribution on a lab host, with directories of their own there. */
import { existsSync } from 'node:fs';
import { eventually } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import type { LabProcess } from '../../../src/demo/lab/processes.ts';

const programs = ['/usr/sbin/corosync', '/usr/sbin/pacemakerd', '/usr/sbin/cibadmin', '/usr/sbin/crm_mon'];

/** Returns the required programs that are not installed. */
export const missingPrograms = (): string[] => programs.filter((program) => !existsSync(program));

const startMs = 120_000;

/** Each address belongs to one node, on the private network. */
const corosyncConf = (
  hosts: readonly { readonly name: string; readonly address: string }[],
  tokenMs: number,
  consensusMs: number | undefined,
): string => `totem {
  version: 2
  cluster_name: lab
  transport: udpu
  token: ${tokenMs}${consensusMs === undefined ? '' : `\n  consensus: ${consensusMs}`}
}
nodelist {
${hosts.map(({ name, address }, at) => `  node {\n    ring0_addr: ${address}\n    name: ${name}\n    nodeid: ${at + 1}\n  }`).join('\n')}
}
quorum {
  provider: corosync_votequorum
  two_node: 1
  wait_for_all: 0
}
logging {
  to_stderr: no
  to_syslog: no
  to_logfile: yes
  logfile: /var/log/corosync.log
}
`;

/** Both programs write only to memory file systems of the lab host, so the real machine is not changed. */
const prepare = `set -e
for place in /etc/corosync /var/lib/corosync /var/lib/pacemaker /dev/shm; do mount -t tmpfs -o mode=0755 lab "$place"; done
chmod 1777 /dev/shm
mkdir -p /var/lib/pacemaker/cib /var/lib/pacemaker/pengine /var/lib/pacemaker/blackbox /var/lib/pacemaker/cores /var/log/pacemaker /run/resource-agents
cat >/etc/corosync/corosync.conf`;

export class RealPacemaker {
  readonly host: Host;
  readonly #tokenMs: number;
  readonly #consensusMs: number | undefined;
  #daemons: LabProcess[] = [];

  /**
   * @param tokenMs - the token timeout, after which Corosync considers a node dead.
   * @param consensusMs - the further wait for a new membership. Corosync's default is 1.2 token timeouts.
   */
  constructor(host: Host, tokenMs = 20_000, consensusMs?: number) {
    this.host = host;
    this.#tokenMs = tokenMs;
    this.#consensusMs = consensusMs;
  }

  async install(hosts: readonly { readonly name: string; readonly address: string }[], cib: string): Promise<void> {
    await this.#shell(prepare, corosyncConf(hosts, this.#tokenMs, this.#consensusMs));
    await this.#shell('cat >/var/lib/pacemaker/cib/cib.xml && chown -R hacluster:haclient /var/lib/pacemaker', cib);
  }

  async start(): Promise<void> {
    this.#daemons.push(await this.host.spawn(['/usr/sbin/corosync', '-f']));
    await eventually(
      'corosync answers',
      () => this.host.exec(['/usr/sbin/corosync-cfgtool', '-s']),
      ({ code }) => code === 0,
      startMs,
    );
    this.#daemons.push(await this.host.spawn(['/usr/sbin/pacemakerd']));
  }

  async stop(): Promise<void> {
    for (const daemon of this.#daemons.toReversed()) {
      daemon.kill('SIGTERM');
      await daemon.exited;
    }
    this.#daemons = [];
  }

  async run(...argv: readonly string[]): Promise<string> {
    return (await this.host.exec(['/usr/bin/env', 'PATH=/usr/sbin:/usr/bin:/sbin:/bin', ...argv])).stdout;
  }

  async #shell(script: string, input: string): Promise<void> {
    const done = await this.host.exec(['/bin/sh', '-c', script], { input });
    if (done.code !== 0) throw new Error(`${this.host.name}: ${done.stderr}`);
  }
}
