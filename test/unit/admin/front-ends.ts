/**
 * Runs `crm`, the Pacemaker-compatible commands and `pairbeat` against one CIB file, and reduces the CIB to the facts that
 * the front ends must agree on. IDs of sets and pairs are left out, because crmsh and Pacemaker generate different ones.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { cibFile } from '../../../src/admin/cib-file.ts';
import { runCrmCommand } from '../../../src/cli/common/pacemaker/command.ts';
import { runCrm } from '../../../src/cli/crm/crm.ts';
import { crmCommands } from '../../../src/cli/pacemaker/all-crm-commands.ts';
import { runPairbeat } from '../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../src/cli/pairbeat/session.ts';
import { success } from '../../../src/core/base/result.ts';
import type { RawElement } from '../../../src/core/cib/model.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { ShellFixture } from '../cli/crm/shell-fixture.ts';
import { type FakeDaemon, startFakeDaemon } from '../cli/fake-daemon.ts';
import { type Run, run } from '../cli/run-command.ts';

/** The group `g` (`vip`, `web`) runs on alpha, the promotable clone `ms` (`db`) runs on both nodes, and `d1` is stopped. */
export const sampleCib = readFileSync(join(import.meta.dirname, 'cluster.xml'), 'utf8');

const addressMetadata = '<parameter name="ip" unique="1" required="1"/><parameter name="nic" required="0"/>';
const agents = async () => ({
  ocfRoot: '/usr/lib/ocf',
  command: () => undefined,
  environment: () => ({}),
  service: () => undefined,
  fenceAgent: () => undefined,
  list: () => [],
  metadata: (_class: string, _provider: string, type: string) => (type === 'IPaddr2' ? addressMetadata : undefined),
});

export class TestCluster {
  readonly shell = new ShellFixture();
  #daemon: FakeDaemon | undefined;
  #planner: Server | undefined;

  constructor(cib = sampleCib) {
    this.text = cib;
  }

  get text(): string {
    return readFileSync(this.shell.cib, 'utf8');
  }

  set text(cib: string) {
    writeFileSync(this.shell.cib, cib);
  }

  /** The requests that changed something in the daemon. */
  get daemonRequests(): readonly object[] {
    const requests = this.#daemon?.asked ?? [];
    return requests.filter(({ verb }) => verb !== 'status').map(({ verb, args }) => ({ verb, args }));
  }

  /** From now on the file is served as the CIB of a running cluster, whose daemon accepts every request. */
  async start(): Promise<void> {
    this.#daemon = await startFakeDaemon({ status: { ok: false, problem: { code: 'daemon-starting', fields: {} } } });
    this.shell.runDir = this.#daemon.runDir;
    const file = cibFile(this.shell.cib);
    const planner = createServer((socket) => {
      let received = '';
      socket.on('error', () => {});
      socket.on('data', async (chunk) => {
        received += chunk;
        if (!received.endsWith('\n')) return;
        const { ask, text, base, tool } = JSON.parse(received);
        socket.write(`${JSON.stringify(ask === 'read' ? await file.read() : await file.commit(text, base, tool))}\n`);
      });
    });
    await new Promise<void>((resolve) => planner.listen(join(this.shell.runDir, 'cib.sock'), resolve));
    this.#planner = planner;
  }

  /** Runs command lines that are separated by `;`, and returns the result of the first that fails, or of the last. */
  async run(lines: string): Promise<Run> {
    let result: Run = { code: 0, out: '', error: '' };
    for (const line of lines.split(';')) if (result.code === 0) result = await this.#runLine(line.trim().split(' '));
    return result;
  }

  #runLine([program = '', ...argv]: readonly string[]): Promise<Run> {
    const isLive = this.#daemon !== undefined;
    const source = { ...cibFile(this.shell.cib), isLive };
    const environment = { PAIRBEAT_RUN_DIR: this.shell.runDir, ...(isLive ? {} : { CIB_file: this.shell.cib }) };
    return run(
      (terminal) => {
        if (program === 'pairbeat') return runPairbeat(argv, terminal, { version: '0' } as PairbeatServices);
        if (program !== 'crm')
          return runCrmCommand(program, crmCommands[program]!, argv, { ...terminal, cluster: source, agents });
        const system = this.shell.systemAccess(terminal.out, terminal.error);
        if (!isLive) return runCrm(['-c', this.shell.cib, ...argv], system);
        return runCrm(argv, { ...system, openCib: async () => success(source) });
      },
      { environment },
    );
  }

  /** Returns what differs from `before`, as sorted lines such as `+ g meta_attributes target-role=Stopped`. */
  changesSince(before = sampleCib): string[] {
    const [oldFacts, newFacts] = [factsOf(before), factsOf(this.text)];
    const removed = oldFacts.filter((fact) => !newFacts.includes(fact)).map((fact) => `- ${fact}`);
    const added = newFacts.filter((fact) => !oldFacts.includes(fact)).map((fact) => `+ ${fact}`);
    return [...removed, ...added].sort();
  }

  async close(): Promise<void> {
    this.#planner?.close();
    await this.#daemon?.end();
    this.shell.remove();
  }
}

function factsOf(text: string): string[] {
  const parsed = parseCib(text);
  if (!parsed.ok) throw new Error(`The CIB is unreadable: ${parsed.problem.code}`);
  return factsIn(parsed.value.positions.root, 'cluster');
}

function factsIn({ name, attributes, children }: RawElement, owner: string): string[] {
  const { id = '', uname = id } = attributes;
  if (name === 'rsc_location') return [locationFact({ name, attributes, children })];
  if (name === 'lrm_rsc_op') return [`${owner} history ${id}`];
  if (children.some((child) => child.name === 'nvpair')) {
    const pairs = children.filter((child) => child.name === 'nvpair').map((pair) => pair.attributes);
    return pairs.map((pair) => `${owner} ${name} ${pair['name']}=${pair['value']}`);
  }
  if (name === 'node_state') return children.flatMap((child) => factsIn(child, `${uname} status`));
  if (!['primitive', 'group', 'clone', 'node'].includes(name))
    return children.flatMap((child) => factsIn(child, owner));
  return [`${name} ${uname}`, ...children.flatMap((child) => factsIn(child, uname))];
}

function locationFact({ attributes, children: [rule] }: RawElement): string {
  const { id, role, node, score } = attributes;
  if (rule === undefined) return `${id} ${role} ${node} ${score}`;
  const [onNode, until] = rule.children.map((expression) => expression.attributes);
  const minutes = Math.round((Date.parse(until?.['end'] ?? '') - Date.now()) / 60_000);
  return `${id} ${role} ${onNode?.['value']} ${rule.attributes['score']} for ${minutes} min`;
}
