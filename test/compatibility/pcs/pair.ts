/**
 * A running pair in crm mode with pcs on node1, and the observations by which the tests judge a command's effect. These
 * do not use Pairbeat's commands: they read the CIB from node2's disk, and the state of resources from the hosts.
 */
import { existsSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { projectRoot } from '../../support/project-root.ts';
import { type Outcome, outputOf, within } from '../../system/hosts/commands.ts';
import type { Host } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';

export class Pair {
  readonly site: Site;
  readonly node1: Host;
  readonly node2: Host;

  private constructor(site: Site) {
    this.site = site;
    [this.node1, this.node2] = site.hosts;
  }

  static async start(site: Site): Promise<Pair> {
    const pair = new Pair(site);
    await site.install();
    site.configure(['crm respawn', 'realtime off', 'keepalive 1', 'deadtime 30', 'initdead 60']);
    await site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
    pair.node1.write(
      '/root/pcs-server.py',
      readFileSync(join(projectRoot, 'test/compatibility/pcs/pcs-server.py'), 'utf8'),
    );
    await pair.node1.must(['systemd-run', '-E', 'LANG=C.UTF-8', 'python3', '/root/pcs-server.py', '/mnt/shared/pcs']);
    const isReady = async (): Promise<boolean> =>
      existsSync(join(site.shared, 'pcs')) && (await pair.status()).includes('Online: [ node1 node2 ]');
    if (!(await within(180_000, isReady, 1000))) throw new Error('The pair or the pcs server did not start.');
    return pair;
  }

  /** Runs pcs on node1. Spaces separate the arguments, except within double quotes. */
  async pcs(line: string): Promise<Outcome> {
    const words = (line.match(/(?:"[^"]*"|\S)+/g) ?? []).map((word) => word.replaceAll('"', ''));
    const socket = connect(join(this.site.shared, 'pcs'));
    socket.write(`${JSON.stringify(words)}\n`);
    return JSON.parse(await text(socket)) as Outcome;
  }

  async mustPcs(line: string): Promise<string> {
    return outputOf(`pcs ${line}`, await this.pcs(line));
  }

  async status(): Promise<string> {
    return (await this.node1.run(['crm_mon', '-1', '-r', '--failcounts'])).stdout;
  }

  /** The stored configuration of the node on which pcs does not run. */
  get cib(): string {
    return this.node2.read('/var/lib/heartbeat/crm/cib.xml').split('</configuration>')[0]!;
  }

  /** Returns whether `xml` has an element of this name with these attribute values. */
  has(name: string, attributes: Readonly<Record<string, string>>, xml = this.cib): boolean {
    const tags = xml.match(new RegExp(`<${name} [^>]*>`, 'g')) ?? [];
    return tags.some((tag) => Object.entries(attributes).every(([key, value]) => tag.includes(` ${key}="${value}"`)));
  }

  /** Returns whether the CIB sets an option, anywhere or within the element that has the ID `owner`. */
  sets(name: string, value: string, owner?: string): boolean {
    const element = new RegExp(`<(\\w+) [^>]*\\b(?:id|uname)="${owner}"[^>]*(?<!/)>.*?</\\1>`, 's');
    return this.has('nvpair', { name, value }, owner === undefined ? this.cib : (element.exec(this.cib)?.[0] ?? ''));
  }

  /** The names of the hosts on which a Dummy resource runs, separated by a space. */
  dummyRunsOn(id: string): string {
    return this.#namesOf((host) => existsSync(host.path(dummyStateFile(id))));
  }

  addressIsOn(address: string): string {
    return this.#namesOf((host) => host.hasAddress(address));
  }

  nginxRunsOn(): string {
    return this.#namesOf((host) => host.processesOf('nginx.service').length > 0);
  }

  #namesOf(matches: (host: Host) => boolean): string {
    return this.site.hosts
      .filter(matches)
      .map(({ name }) => name)
      .join(' ');
  }
}

/** The file whose existence means that a resource of the Dummy agent runs. */
export function dummyStateFile(id: string): string {
  return `/run/heartbeat/agents/Dummy-${id}.state`;
}

/** Returns whether a list of host names, as the methods above give it, has exactly one name. */
export function isOneNode(names: string): boolean {
  return /^node\d$/.test(names);
}
