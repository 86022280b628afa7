/** A third host that runs the shipped playbook over ssh, as a user with sudo. */
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';

export type Variables = Readonly<Record<string, unknown>>;

export interface Play {
  readonly code: number;
  readonly output: string;
  /** The tasks that have changed either host. */
  readonly changed: readonly string[];
}

const folder: string = '/root/ansible';

export class Controller {
  /** The variables of every run. They override those of the shipped inventory. */
  variables: Variables = {};
  readonly host: Host;
  readonly #site: Site;

  private constructor(site: Site, host: Host) {
    this.#site = site;
    this.host = host;
  }

  static async up(site: Site): Promise<Controller> {
    const host = await site.bootThirdHost('controller');
    cpSync(join(projectRoot, 'ansible'), host.path(folder), { recursive: true });
    host.write('/root/.ssh/config', 'User admin\nStrictHostKeyChecking accept-new\n', 0o600);
    const settings = '[defaults]\ninterpreter_python=/usr/bin/python3\ntimeout=120\n[connection]\npipelining=true\n';
    host.write('/root/.ansible.cfg', settings);
    await host.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/root/.ssh/id_ed25519']);
    await site.both(async (node) => {
      await node.must(['useradd', '--create-home', 'admin']);
      node.write('/home/admin/.ssh/authorized_keys', host.read('/root/.ssh/id_ed25519.pub'));
      node.write('/etc/sudoers.d/admin', 'admin ALL=(ALL) NOPASSWD: ALL\n', 0o440);
      // The hosts reach no package source.
      node.write('/etc/apt/sources.list', '');
      await node.must(['systemctl', 'enable', '--now', 'ssh', 'nginx', 'systemd-user-sessions']);
    });
    return new Controller(site, host);
  }

  async lint(): Promise<void> {
    await this.host.must(['env', '-C', folder, 'ansible-lint', '--offline', '--strict', '--profile', 'production']);
  }

  /** Runs the playbook, which must succeed. */
  async apply(more: Variables = {}, ...options: string[]): Promise<Play> {
    const play = await this.#play(more, options);
    assert.equal(play.code, 0, failuresOf(play));
    return play;
  }

  /** Runs the playbook, which must fail for the given reason. */
  async refuse(reason: RegExp, more: Variables = {}, ...options: string[]): Promise<void> {
    const play = await this.#play(more, options);
    assert.notEqual(play.code, 0, 'the playbook succeeded');
    assert.match(failuresOf(play), reason);
  }

  /** Every run is verbose, and is searched for the key. */
  async #play(more: Variables, options: readonly string[]): Promise<Play> {
    this.host.write('/root/variables.json', JSON.stringify({ ...this.variables, ...more }));
    const playbook = ['ansible-playbook', '-i', 'inventory.yml', 'site.yml', '-e', '@/root/variables.json'];
    const argv = ['env', '-C', folder, ...playbook, '-vvv', '--diff', ...options];
    const { code, stdout, stderr } = await this.host.run(argv, { timeoutMs: 900_000 });
    const output = `${stdout}${stderr}`;
    for (const node of this.#site.hosts) {
      const file = node.read('/etc/ha.d/authkeys');
      if (file === '') continue;
      const key = /^\d+ \S+ (\S+)$/m.exec(file)?.[1];
      assert.ok(key !== undefined, `authkeys on ${node.name} has no key`);
      const seen = `${output}${await node.must(['journalctl', '--output=cat'])}`;
      assert.ok(!seen.includes(key) && !seen.includes(btoa(file)), 'the key was printed or logged');
    }
    assert.ok(stdout.includes('PLAY RECAP'), output.slice(-3000));
    return { code, output, changed: tasksOf(output, /^changed:/m) };
  }
}

/** Returns the names, messages and differences of the tasks that have the given result. */
function tasksOf(output: string, result: RegExp): string[] {
  const isTelling = (line: string): boolean =>
    /^(TASK|fatal:|failed:|changed:|\[ERROR|[+-]| {4}"(msg|stdout|stderr)")/.test(line);
  const tasks = output.split(/^(?=TASK \[)/m).filter((task) => result.test(task));
  return tasks.map((task) =>
    task
      .split('\n')
      .filter(isTelling)
      .map((line) => line.slice(0, 2000))
      .join('\n'),
  );
}

function failuresOf({ output }: Play): string {
  return tasksOf(output, /^(fatal|failed):/m).join('\n');
}
