/**
 * The keepalived case of `npm test -- move-in`. A real keepalived pair with HAProxy, a track script and a notify script
 * moves to Pairbeat by the commands that `pairbeat import keepalived` prints, which must also be those of
 * docs/migrate/from-keepalived.md. Then HAProxy is killed, and the pair goes back and switches a second time. Throughout, a
 * client sends requests, and the address must never be on both nodes.
 */
import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode, reportCheck } from '../../support/results.ts';
import { within } from '../../system/hosts/commands.ts';
import { enterHosts } from '../../system/hosts/enter.ts';
import { type Host, signal } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';

const serviceIp = '192.168.122.120';
const importCommand = 'pairbeat import keepalived /etc/keepalived /root/node2 --nodes node1,node2';
const notifyLog = '/var/log/notify';

const keepalivedConf = (priority: number): string => `include conf.d/*.conf
vrrp_instance WEB {
  state BACKUP
  interface eth0
  virtual_router_id 7
  priority ${priority}
  advert_int 1
  authentication {
    auth_type PASS
    auth_pass hunter22
  }
  virtual_ipaddress {
    ${serviceIp}/24 label eth0:web
  }
  track_script {
    haproxy_runs
  }
  notify /etc/keepalived/notify.sh
}
`;
const trackScript =
  'vrrp_script haproxy_runs {\n  script "/usr/bin/pgrep -x haproxy"\n  interval 2\n  weight -60\n  fall 2\n  rise 2\n}\n';

const haproxyCfg = (node: string): string => `defaults
  mode http
  timeout client 5s
frontend web
  bind :80
  http-request return status 200 content-type text/plain string ${node}
`;

/** A client that opens a connection every 20 ms, and an observer that looks at both nodes' addresses as often. */
class Observer {
  /** The node that gave the latest answer. */
  answeredBy = '';
  timesOnBoth = 0;
  #answeredMs = performance.now();
  #gapMs = 0;

  constructor([node1, node2]: Site['hosts']) {
    setInterval(() => {
      // node1 is read twice, so that a move between two readings does not count.
      if (node1.hasAddress(serviceIp) && node2.hasAddress(serviceIp) && node1.hasAddress(serviceIp)) this.timesOnBoth++;
      const request = get({ host: serviceIp, agent: false, timeout: 2000 }, (response) => {
        response
          .setEncoding('utf8')
          .on('error', () => {})
          .on('data', (node: string) => this.#answered(node));
      });
      request.on('timeout', () => request.destroy()).on('error', () => {});
    }, 20).unref();
  }

  #answered(node: string): void {
    this.#gapMs = Math.max(this.#gapMs, performance.now() - this.#answeredMs);
    this.#answeredMs = performance.now();
    this.answeredBy = node;
  }

  /** Returns the longest time without an answer since the previous call. */
  takeGapMs(): number {
    const gapMs = Math.max(this.#gapMs, performance.now() - this.#answeredMs);
    this.#gapMs = 0;
    return Math.round(gapMs);
  }
}

/** Returns the lines of the form `node1# command`. */
const commandsIn = (text: string): string[] => text.match(/\bnode[12]# .*/g) ?? [];

async function runCommands(site: Site, lines: readonly string[]): Promise<void> {
  const hostOf = (name: string): Host => site.hosts.find((host) => name.startsWith(host.name))!;
  const run = async (line: string): Promise<void> => {
    const command = line.slice('node1# '.length);
    console.log(`       ${line}`);
    if (!command.startsWith('scp -p ')) return void (await hostOf(line).must(['sh', '-c', command]));
    // The hosts have no ssh server, so the test copies the files itself.
    const files = command.split(' ').slice(2);
    const [target, folder] = files.pop()!.split(':');
    await hostOf(line).must(['cp', '-p', ...files, '/mnt/shared/']);
    await hostOf(target!).must(['cp', '-p', ...files.map((file) => `/mnt/shared/${basename(file)}`), folder!]);
  };
  const linkTests = lines.filter((line) => line.includes('link-test'));
  for (const line of lines) {
    if (line === linkTests[0]) await Promise.all(linkTests.map(run));
    else if (!linkTests.includes(line)) await run(line);
  }
}

await enterHosts(
  import.meta.url,
  { packages: ['haproxy', 'keepalived'], packageFile: process.argv[2] },
  async (site) => {
    const [node1, node2] = site.hosts;
    const lastNotification = (host: Host): string => host.read(notifyLog).trim().split('\n').at(-1)!;
    const isNotified = (host: Host, text: string): Promise<boolean> =>
      within(20_000, () => lastNotification(host) === text);
    const isHealthy = (): Promise<boolean> =>
      within(40_000, async () => (await node1.run(['pairbeat', 'status'])).code === 0, 1000);

    await site.install();
    for (const [host, folder, priority] of [
      [node1, '/etc/keepalived', 150],
      [node2, '/etc/keepalived', 100],
      [node1, '/root/node2', 100],
    ] as const) {
      host.write(`${folder}/keepalived.conf`, keepalivedConf(priority));
      host.write(`${folder}/conf.d/haproxy.conf`, trackScript);
      host.write(`${folder}/notify.sh`, `#!/bin/sh\necho "$*" >>${notifyLog}\n`, 0o755);
    }
    await site.both(async (host) => {
      host.write('/etc/haproxy/haproxy.cfg', haproxyCfg(host.name));
      host.write('/etc/systemd/system/haproxy.service.d/stay-dead.conf', '[Service]\nRestart=no\n');
      await host.must(['systemctl', 'enable', '--now', 'haproxy', 'keepalived']);
    });
    const observer = new Observer(site.hosts);
    const isServedBy = (host: Host): Promise<boolean> =>
      within(
        40_000,
        () =>
          observer.answeredBy === host.name && host.hasAddress(serviceIp) && !site.peerOf(host).hasAddress(serviceIp),
      );
    reportCheck(
      'keepalived serves on node1',
      (await isServedBy(node1)) && (await isNotified(node1, 'INSTANCE WEB MASTER 150')),
    );

    const output = await node1.must(importCommand.split(' '));
    const [forward = [], back = []] = output.split('To go back').map(commandsIn);
    const page = commandsIn(readFileSync(join(projectRoot, 'docs/migrate/from-keepalived.md'), 'utf8')).join('\n');
    reportCheck(
      'the page gives the commands that the import prints',
      [[`node1# ${importCommand}`], forward, back].every(
        (lines) => lines.length > 0 && page.includes(lines.join('\n')),
      ),
    );
    reportCheck('the import does not print auth_pass', !output.includes('hunter22'));

    const switchOver = async (what: string, commands: readonly string[]): Promise<void> => {
      observer.takeGapMs();
      await runCommands(site, commands.slice(0, -2));
      await site.both((host) => host.remove(notifyLog));
      await runCommands(site, commands.slice(-2, -1));
      // An administrator needs longer than the deadtime to change terminals.
      await sleep(6000);
      await runCommands(site, commands.slice(-1));
      const isUp =
        (await isNotified(node1, 'INSTANCE WEB MASTER 150')) && (await isNotified(node2, 'INSTANCE WEB BACKUP 100'));
      reportCheck(`${what}: the notify scripts get keepalived's arguments`, isUp);
      reportCheck(`${what}: node1 is told nothing but MASTER`, node1.read(notifyLog) === 'INSTANCE WEB MASTER 150\n');
      reportCheck(`${what}: the pair is healthy`, await isHealthy());
      reportCheck(
        `${what}: keepalived has ended`,
        site.hosts.every((host) => host.processesOf('keepalived.service').length === 0),
      );
      await sleep(3000);
      const gapMs = observer.takeGapMs();
      reportCheck(
        `${what}: the longest gap between answers is ${gapMs} ms`,
        gapMs < 1000 && observer.answeredBy === 'node1',
      );
    };
    observer.timesOnBoth = 0;
    await switchOver('the switch', forward);

    for (const { pid } of node1.processesOf('haproxy.service')) signal(pid, 'SIGKILL');
    reportCheck('a killed HAProxy moves the address', await isServedBy(node2));
    console.log(`       clients waited ${observer.takeGapMs()} ms`);
    reportCheck('node2 is notified as MASTER', await isNotified(node2, 'INSTANCE WEB MASTER 100'));
    reportCheck(
      'node1 is notified as BACKUP',
      await within(20_000, () => lastNotification(node1).startsWith('INSTANCE WEB BACKUP ')),
    );
    await node1.must(['systemctl', 'start', 'haproxy']);
    reportCheck('the address returns with HAProxy', await isServedBy(node1));

    observer.takeGapMs();
    await runCommands(site, back);
    observer.answeredBy = '';
    reportCheck('keepalived serves again', await isServedBy(node1));
    console.log(`       clients waited ${observer.takeGapMs()} ms`);
    await switchOver(
      'a second switch',
      forward.filter((line) => line.includes('systemctl')),
    );
    reportCheck(`the address was on both nodes ${observer.timesOnBoth} times`, observer.timesOnBoth === 0);

    for (const host of exitCode() === 0 ? [] : site.hosts) {
      const { stdout } = await host.run([
        'journalctl',
        '--no-pager',
        '-n',
        '60',
        '-u',
        'heartbeat',
        '-u',
        'keepalived',
      ]);
      console.log(`${stdout}${host.read(notifyLog)}`);
    }
    return exitCode();
  },
);
