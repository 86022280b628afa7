/**
 * Two fake daemons with real configuration directories, for the tests of `pairbeat witness`. A reload loads the files
 * with the real parser, and a node is bound while both have the same witness. "ssh" runs the step in this process.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { localNode } from '../../../../../src/admin/procedures/witness/local-node.ts';
import type { PairOptions } from '../../../../../src/admin/procedures/witness/pair-change.ts';
import { answerStep } from '../../../../../src/admin/procedures/witness/remote-node.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import type { Configuration } from '../../../../../src/core/config/configuration.ts';
import { configurationChanges } from '../../../../../src/core/config/configuration-changes.ts';
import { loadConfiguration } from '../../../../../src/daemon/configuration/load-configuration.ts';
import type { StatusReport } from '../../../../../src/protocol/status.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { startFakeDaemon } from '../../../cli/fake-daemon.ts';
import { healthy } from '../../../cli/fixtures.ts';

export class FakeNode {
  readonly haDir = temporaryDirectory(0o755);
  readonly name: string;
  runDir = '';
  peer: FakeNode = this;
  peerStatus = 'active';
  device = 'lo';
  restarts = 0;
  /** The pair has a resource of this agent, and watchdogs. */
  dataAgent: string | undefined;
  active: Configuration | undefined;
  /** If set, the daemon refuses a configuration with a witness, as an earlier release does. */
  isOld = false;
  #end = async (): Promise<void> => {};

  constructor(name: string) {
    this.name = name;
    this.write('nodeinfo', `${name}\n`);
    this.write('ha.cf', 'auto_failback on\nbcast lo\nnode node1 node2\n');
    this.write('haresources', 'node1 127.0.9.9/8/lo\n');
    this.write('authkeys', 'auth 1\n1 sha256 0123456789abcdef0123456789abcdef\n');
  }

  async start(): Promise<void> {
    await this.#reload(false);
    const daemon = await startFakeDaemon({
      status: async () => success(this.#status()),
      reload: (args) => this.#reload((args as { dryRun?: boolean }).dryRun === true),
      restart: async () => {
        await this.#reload(false);
        this.restarts += 1;
        return success({ state: 'accepted' });
      },
    });
    this.runDir = daemon.runDir;
    this.#end = daemon.end;
  }

  async end(): Promise<void> {
    await this.#end();
    rmSync(this.haDir, { recursive: true });
  }

  write(name: string, content: string | Uint8Array): void {
    mkdirSync(join(this.haDir, name, '..'), { recursive: true });
    writeFileSync(join(this.haDir, name), content, { mode: 0o600 });
  }

  /** Returns the mode and the bytes of everything in the configuration directory. */
  files(): Record<string, string> {
    const entries = readdirSync(this.haDir, { recursive: true, encoding: 'utf8' }).map((name) => {
      const status = statSync(join(this.haDir, name));
      const content = status.isFile() ? readFileSync(join(this.haDir, name), 'latin1') : '';
      return [name, `${(status.mode & 0o777).toString(8)} ${content}`];
    });
    return Object.fromEntries(entries);
  }

  /** Returns the options of a command that runs on this node. */
  options(warnings: string[] = []): PairOptions {
    return {
      runDir: this.runDir,
      isLocal: false,
      interrupted: new AbortController().signal,
      progress: () => {},
      warn: (text) => void warnings.push(text),
      ssh: async (_target, _command, input = '') => {
        const answer = await answerStep(localNode(this.peer.runDir), input);
        return answer.ok ? success({ code: 0, stdout: `Welcome\n${answer.value}`, stderr: '', output: '' }) : answer;
      },
    };
  }

  async #reload(dryRun: boolean): Promise<Result<unknown>> {
    const { configuration } = await loadConfiguration(this);
    if (configuration === undefined || (this.isOld && configuration.witness !== undefined))
      return failure('reload-refused', { who: 'root', errors: 1 });
    const changes = configurationChanges(this.active ?? configuration, configuration);
    if (!dryRun) this.active = configuration;
    return success({ dryRun, changes, groups: [], keysChanged: false });
  }

  #status(): StatusReport {
    const [own = [], other = []] = [this, this.peer].map(({ active }) => active?.digestLines);
    const onlyHere = own.filter((line) => !other.includes(line));
    const onlyThere = other.filter((line) => !own.includes(line));
    const witness = this.active?.witness;
    const isBound = onlyHere.length === 0;
    const links = [{ link: this.device, device: this.device, up: true }];
    return {
      ...healthy,
      node: this.name,
      generation: this.restarts,
      ...(this.dataAgent && { cluster: { resources: [{ id: 'data', agent: this.dataAgent }] } as never }),
      configuration: { ...healthy.configuration, directory: this.haDir },
      protection: { ...healthy.protection, state: 'PROTECTED' },
      nodes: healthy.nodes.map((node) => {
        const self = node.name === this.name;
        return { ...node, self, links, status: self ? 'active' : this.peerStatus };
      }),
      ...(onlyHere.length + onlyThere.length === 0
        ? {}
        : { configurationDifference: { onlyHere, onlyThere, omitted: 0 } }),
      ...(witness === undefined
        ? {}
        : {
            witness: {
              ...witness,
              ...(this.dataAgent && { hasWatchdogs: true as const }),
              nodes: [this, this.peer].map(({ name }) => ({
                name,
                bound: isBound,
                ...(isBound ? { enforcement: 'lifetime' as const } : {}),
                reachesWitness: true,
              })),
            },
          }),
    };
  }
}

export async function startFakePair(): Promise<[FakeNode, FakeNode]> {
  const [first, second] = [new FakeNode('node1'), new FakeNode('node2')];
  [first.peer, second.peer] = [second, first];
  await Promise.all([first.start(), second.start()]);
  return [first, second];
}
