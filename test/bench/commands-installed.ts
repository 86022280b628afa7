/**
 * `npm run bench -- commands --only installed` unpacks a Debian package, and runs a pair from it in each mode. It
 * alternates the most frequent `pairbeat` commands with an empty program, both on the Node.js that the package names.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { privateNode, productFolder } from '../../packaging/layout.ts';
import { eventually } from '../../src/demo/lab/expect.ts';
import { createLab, type Lab } from '../../src/demo/lab/lab.ts';
import { Pair } from '../../src/demo/lab/pair.ts';
import { productFile } from '../../src/io/system/product-files.ts';
import { exitCodes } from '../../src/protocol/exit-codes.ts';
import { modelOf } from '../../src/protocol/model-of-status.ts';
import { type Comparison, compare } from './command-times.ts';
import { dummyCib, startCrmPair } from './commands-live.ts';

/** The exit code that each command may have besides 0. Any other code ends the benchmark. */
type Commands = Readonly<Record<string, number>>;

const withoutDaemon: Commands = { '--version': 0, '--help': 0, status: exitCodes.disconnected, 'check-health': 2 };
const withDaemon: Commands = { status: exitCodes.degraded, 'check-health': 1 };

export async function compareInstalled(file: string, resources: number, runs: number): Promise<Comparison[]> {
  const tree = unpack(file);
  const bin = join(tree, productFolder, 'dist/bin');
  const [program, empty] = [join(tree, 'usr/bin/pairbeat'), join(tree, 'empty.cjs')];
  const node = readFileSync(program, 'utf8').startsWith(`#!${privateNode}`) ? join(tree, privateNode) : '/usr/bin/node';
  writeFileSync(empty, '');

  async function measure(
    state: string,
    commands: Commands,
    start?: (lab: Lab) => Promise<Pair>,
  ): Promise<Comparison[]> {
    const lab = await createLab();
    if (start !== undefined) await untilAllRun(await start(lab));
    const pairs = Object.entries(commands).map(([command, code]) => ({
      name: `pairbeat ${command}, ${state}`,
      own: `${node} ${program} ${command} || [ $? = ${code} ]`,
      other: `${node} ${empty}`,
    }));
    const comparisons = await compare(pairs, runs, (argv) => lab.host('node1').exec(argv));
    await lab.close();
    return comparisons;
  }

  return [
    ...(await measure('no daemon', withoutDaemon)),
    ...(await measure('haresources', withDaemon, (lab) => startHaresourcesPair(lab, bin))),
    ...(await measure(`crm, ${resources} resources`, withDaemon, (lab) => startCrmPair(lab, dummyCib(resources), bin))),
  ];
}

/** Returns the folder with the package's files. It is a mount of the lab, so the files disappear with the lab. */
function unpack(file: string): string {
  const tree = productFile('dist/unpacked');
  mkdirSync(tree, { recursive: true });
  execFileSync('mount', ['-t', 'tmpfs', 'package', tree]);
  execFileSync('dpkg-deb', ['--extract', file, tree]);
  return tree;
}

async function startHaresourcesPair(lab: Lab, bin: string): Promise<Pair> {
  const pair = new Pair(lab, { keepaliveMs: 1000, deadtimeMs: 10_000 }, bin);
  await pair.startBoth();
  return pair;
}

async function untilAllRun(pair: Pair): Promise<void> {
  await eventually(
    'all resources run',
    () => pair.status(pair.lab.host('node1')),
    (status) => {
      const resources = status === undefined ? [] : modelOf(status).resources;
      return (
        resources.length > 0 && resources.every(({ on }) => Object.values(on).some(({ state }) => state === 'running'))
      );
    },
  );
  await pair.settled();
}
