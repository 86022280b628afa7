/**
 * Runs the commands of docs/migrate/from-heartbeat.md as written: two Heartbeat 3 nodes migrate to Pairbeat and back.
 * auto_failback is off, so that nothing moves by itself and every command of the page is needed.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { type LabTest, type LabTestContext, labTest } from '../../system/lab/runner.ts';
import { installFakeCommands } from './fake-commands.ts';
import { type Instruction, instructionsOf } from './guide.ts';
import { installNode } from './node.ts';
import { setupOf } from './scenario-run.ts';
import { overlaps, servicePeriods } from './services.ts';
import { configurationOf, groupOf } from './setup.ts';

/** The compiled program is one folder deeper than its source. */
const page = join(import.meta.dirname, '../../../..', 'docs/migrate/from-heartbeat.md');

/** A Heartbeat 3 node may need 10 s and some retries before it carries out a request. */
const waitTimeoutMs = 240_000;

export const asWrittenTests: readonly LabTest[] = [
  labTest('docs/migrate/from-heartbeat.md, as written', (context) => followThePage(context), 600_000),
];

async function followThePage(context: LabTestContext): Promise<void> {
  const instructions = instructionsOf(readFileSync(page, 'utf8'));
  expectTrue(instructions.length > 20, 'the page has instructions', instructions.length);
  const lab = await context.lab();
  const configuration = configurationOf(setupOf({ groups: 'one', autoFailback: 'off' }, 'bcast', 'sha1'));
  const environment = new Map<string, Record<string, string>>();
  for (const host of lab.hosts) {
    installNode(host, configuration);
    environment.set(host.name, await installFakeCommands(host));
  }
  const type = (host: Host, command: string) =>
    host.exec(['sh', '-c', command], { env: environment.get(host.name)!, timeoutMs: waitTimeoutMs });
  const { address } = groupOf.node1;
  const observer = await lab.observe(address);
  const probe = await lab.probe(address, { everyMs: 2 });
  for (const host of lab.hosts) await type(host, 'systemctl start heartbeat');
  await probe.steady({ owner: 'node1', timeoutMs: waitTimeoutMs });
  await sleep(2000);

  let section = '';
  let fromUs = lab.nowUs();
  const sectionEnds = async (next: string): Promise<void> => {
    if (section !== '') context.note(`${section}: ${(await probe.outage(fromUs)).ms.toFixed(0)} ms`);
    fromUs = lab.nowUs();
    section = next;
  };
  for (const instruction of instructions) {
    if (instruction.section !== section) await sectionEnds(instruction.section);
    await follow(type, lab.host(instruction.node), instruction);
    // Pause as a person would, because Heartbeat 3 refuses a request before it is idle.
    await sleep(2000);
  }
  await sectionEnds('');
  expectEqual(await observer.doubleOwners(), [], 'times with two owners of the address');
  const periods = lab.hosts.map((host) => servicePeriods(host, [], lab.nowUs()));
  expectEqual(overlaps(periods[0]!, periods[1]!), [], 'services that ran on both nodes');
}

type Type = (host: Host, command: string) => Promise<{ code: number; stdout: string; stderr: string }>;

async function follow(type: Type, host: Host, { command, prints, line }: Instruction): Promise<void> {
  const where = `${host.name}# ${command} (line ${line} of the page)`;
  const satisfied = ({ code, stdout }: { code: number; stdout: string }) =>
    code === 0 && prints.every((wanted) => stdout.split('\n').some((printed) => printed.trim() === wanted));
  if (prints.length > 0) await eventually(where, () => type(host, command), satisfied, waitTimeoutMs);
  else {
    const answer = await type(host, command);
    expectTrue(satisfied(answer), `${where} succeeds`, answer);
  }
}
