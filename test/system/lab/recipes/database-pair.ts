/**
 * Runs a database recipe from docs/recipes on both nodes, with the stock agent and the distribution's packages. A
 * client writes continuously, and every acknowledged write must survive crashes and switchovers.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { bootTimeUs } from '../../../../src/demo/lab/libc.ts';
import { sleep } from '../../../../src/demo/lab/machine.ts';
import { program } from '../../../../src/demo/lab/pair.ts';
import { seedAddress } from '../../../../src/demo/lab/seed.ts';
import { keepJournals } from '../keep-journals.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import { openScene, type Scene } from '../scene.ts';
import { databaseTimeoutMs, type Stall, told, Writers } from './writers.ts';

const recipes = join(import.meta.dirname, '../../../../../docs/recipes');
/** The folder of the commands that agents call. */
const commands = join(import.meta.dirname, '../../../../commands');
/** Agents commit to the CIB, which reaches the peer only with a strong key. */
export const authkeys = 'auth 1\n1 sha256 8b1f0c5d9e7a4b3c2d1e0f9a8b7c6d5e\n';
/** The number of rounds. Each has one crash and one switchover. */
const rounds = Number(process.env['LAB_ROUNDS'] ?? 2);

export interface DatabasePair {
  /** The recipe's directory in docs/recipes. */
  readonly recipe: string;
  readonly needs: readonly string[];
  /** Replacements for text in the recipe. */
  readonly instead?: Readonly<Record<string, string>>;
  /** Creates the package's directories, private to this host, after each boot. */
  readonly prepare: (host: Host) => Promise<void>;
  /** Whether the agent reaches the peer by its host name. */
  readonly needsNames?: boolean;
  /** Creates the database before the first start. */
  readonly create: (scene: Scene) => Promise<void>;
  /** Set if only the first node has a database at first. The other is in standby until it has a copy. */
  readonly isCopied?: boolean;
  /** Prepares a node before it returns from standby, because it may have writes that the primary lacks. */
  readonly beforeReturn?: (host: Host) => Promise<void>;
  /** Repairs a crashed node before its daemon starts, for agents whose probe fails on a crashed database. */
  readonly afterCrash?: (host: Host) => Promise<void>;
  /** Moves the primary without a standby, in every other round. It returns a function that removes its constraint. */
  readonly move?: (to: Host) => Promise<() => Promise<void>>;
  /** Checks that the database has been promoted exactly as often as the test caused. */
  readonly checkPromotions?: (primary: Host, expected: number) => Promise<void>;
  /**
   * Returns the states of node1 and node2 according to the agents. It is `primary standby` once the standby can take
   * over.
   */
  readonly states: (hosts: readonly Host[]) => Promise<string>;
  readonly inSync: readonly [node1IsPrimary: string, node2IsPrimary: string];
  readonly createTable: (primary: Host) => Promise<void>;
  /** Shell code that writes `$numbers` and prints the acknowledged ones. */
  readonly write: string;
  /**
   * A write that a lone node accepts, for databases whose normal writes need both nodes. It is used to measure the
   * outage.
   */
  readonly writeAlone?: string;
  /** Shell code that writes `$one` on the primary itself. */
  readonly writeHere?: string;
  /** Shell code that prints all written numbers on the primary. */
  readonly read: string;
  /** A proxy in front of the database, with its own file in the recipe. It is tested for one round. */
  readonly behind?: {
    readonly proxy: string;
    readonly statements: string;
    /** Checks what clients see through the proxy while both nodes are up. */
    readonly check: (scene: Scene, primary: Host) => Promise<void>;
  };
}

export function databaseTest(database: DatabasePair): LabTest {
  const { recipe, behind } = database;
  const what = behind === undefined ? recipe : `${behind.proxy} before ${recipe}`;
  const name = `recipe: ${what}, every acknowledged write is there after crashes and switchovers`;
  return labTest(name, (context) => walk(context, database), 1_800_000 + rounds * 300_000);
}

async function walk(context: LabTestContext, database: DatabasePair): Promise<void> {
  for (const needed of database.needs) if (!existsSync(needed)) context.skip(`${needed} is not installed`);
  const scene = await openDatabase(context, database);
  const { lab, node1, node2, pair } = scene;
  const writers = await Writers.open(lab.client, 'writes', database.write);
  const measured =
    database.writeAlone === undefined ? writers : await Writers.open(lab.client, 'alone', database.writeAlone);
  const stalls = { crash: [] as Stall[], switchover: [] as Stall[] };
  for (let round = 0; round < (database.behind === undefined ? rounds : 1); round++) {
    const [primary, standby] = await inSync(scene, database);
    await writers.goOn();
    await database.behind?.check(scene, primary);
    await database.checkPromotions?.(primary, 1 + 2 * round);
    const crashedAtUs = primary.crash();
    await takesOver(scene, measured, standby);
    stalls.crash.push(measured.stallSince(crashedAtUs));
    // A node that needs a copy first must not start anything yet.
    if (database.isCopied === true) await must(standby, ...program('crm', 'node', 'standby', primary.name));
    await primary.boot();
    await prepare(primary, database);
    await database.afterCrash?.(primary);
    await pair.start(primary);
    if (database.isCopied === true) await comeBack(scene, database, primary);
    const [now, next] = await inSync(scene, database);
    await writers.goOn();
    const movedAtUs = bootTimeUs();
    const clearMove = round % 2 === 0 ? await database.move?.(next) : undefined;
    if (clearMove === undefined) await must(now, ...program('crm', 'node', 'standby', now.name));
    await takesOver(scene, measured, next);
    stalls.switchover.push(measured.stallSince(movedAtUs));
    if (clearMove === undefined) await comeBack(scene, database, now);
    else {
      // Until the agent has updated the scores, only the constraint keeps the new primary in place.
      await inSync(scene, database);
      await clearMove();
    }
    console.log(
      `${database.recipe} ${round + 1}: ${told(stalls.crash.slice(-1))}; ${told(stalls.switchover.slice(-1))}`,
    );
  }
  const [primary] = await inSync(scene, database);
  await writers.goOn();
  await database.behind?.check(scene, primary);
  await database.checkPromotions?.(primary, 1 + stalls.crash.length + stalls.switchover.length);
  const acknowledged = writers.acknowledged();
  const there = new Set(await writtenOn(primary, database));
  for (const [what, found] of Object.entries(stalls)) context.note(`${what}: ${told(found)}`);
  const gone = acknowledged.filter((number) => !there.has(number));
  context.note(`${acknowledged.length} acknowledged writes, ${gone.length} of them gone`);
  expectEqual(gone, [], 'acknowledged writes that are gone');
  expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners of the address');
  keepJournals(node1, node2);
  for (const host of [node1, node2]) await pair.stop(host);
}

/** Returns all written numbers, which may exceed the output limit of a command. */
export async function writtenOn(host: Host, { read }: DatabasePair): Promise<string[]> {
  await must(host, 'sh', '-c', `${read} > /var/log/ledger`);
  const file = join(host.logDirectory, 'ledger');
  const numbers = readFileSync(file, 'latin1').split('\n').filter(Boolean);
  rmSync(file);
  return numbers;
}

export async function takesOver(scene: Scene, writers: Writers, host: Host): Promise<void> {
  await hasAddress(scene, host);
  await writers.goOn();
}

async function hasAddress({ pair }: Scene, host: Host): Promise<void> {
  await eventually(
    `the address is on ${host.name}`,
    async () =>
      (await pair.status(host))?.groups.find(({ resources }) => resources.some(isAddress))?.holdings[host.name],
    (word) => word === 'running',
    databaseTimeoutMs,
  );
}

const isAddress = (resource: string): boolean => resource.includes(seedAddress);

/** Starts the database pair. `arrange` runs before anything starts, and may edit the configuration. */
export async function openDatabase(
  context: LabTestContext,
  database: DatabasePair,
  arrange: (scene: Scene) => (cib: string) => string = () => (cib) => cib,
  timing: { readonly deadtimeMs?: number } = {},
): Promise<Scene> {
  const pairbeatConf = 'fence_timeout 60\n';
  const scene = await openScene(context, { start: false, extra: ['crm respawn'], authkeys, pairbeatConf, ...timing });
  const arranged = arrange(scene);
  const { node1, node2, pair } = scene;
  for (const host of [node1, node2]) await prepare(host, database);
  await database.create(scene);
  const cib = withLongTimeouts(arranged(await cibOf(node1, database)));
  for (const host of [node1, node2]) putCib(host, cib);
  await pair.startBoth();
  if (database.isCopied === true) {
    await hasAddress(scene, node1);
    await comeBack(scene, database, node2);
  }
  const [primary] = await inSync(scene, database);
  await database.createTable(primary);
  return scene;
}

/** Lengthens the recipe's timeouts, which assume a machine without other load. */
const withLongTimeouts = (cib: string): string => cib.replaceAll(/ timeout="\d+s"/g, ' timeout="600s"');

export function putCib(host: Host, cib: string): void {
  const directory = join(host.stateDirectory, 'crm');
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  writeFileSync(join(directory, 'cib.xml'), cib, { mode: 0o600 });
}

export async function prepare(host: Host, database: DatabasePair): Promise<void> {
  await database.prepare(host);
  if (database.needsNames !== true) return;
  const names = join(host.storage, 'hosts');
  writeFileSync(names, '127.0.0.1 localhost\n192.168.1.6 node1\n192.168.1.8 node2\n');
  await must(host, 'mount', '--bind', names, '/etc/hosts');
}

/** Gives the host a private copy of the agents, to which a recipe's scripts can add one. */
export async function usePrivateAgents(host: Host): Promise<void> {
  const agents = join(host.storage, 'agents');
  mkdirSync(agents, { recursive: true });
  await must(host, 'cp', '--recursive', '--no-clobber', '/usr/lib/ocf/.', agents);
  await must(host, 'mount', '--bind', agents, '/usr/lib/ocf');
}

async function comeBack({ pair }: Scene, { beforeReturn }: DatabasePair, host: Host): Promise<void> {
  await pair.settled(databaseTimeoutMs);
  await beforeReturn?.(host);
  await must(host, ...program('crm', 'node', 'online', host.name));
}

const cibOf = (host: Host, { recipe, instead = {}, isCopied, behind }: DatabasePair): Promise<string> =>
  cibOfRecipe(host, recipe, ['cluster.crm', ...(behind === undefined ? [] : [behind.statements])], instead, isCopied);

/** Returns the CIB of a recipe, without its fence devices, which the lab lacks. */
export async function cibOfRecipe(
  host: Host,
  recipe: string,
  files: readonly string[],
  instead: Readonly<Record<string, string>>,
  isSecondAway = false,
): Promise<string> {
  const file = join(host.storage, 'cluster.crm');
  const second = isSecondAway ? 'node 2: node2 attributes standby=on' : 'node 2: node2';
  const options = `node 1: node1\n${second}\nproperty cib-bootstrap-options: stonith-enabled=false\n`;
  const written = Object.entries(instead).reduce(
    (text, [word, other]) => text.replaceAll(word, other),
    files.map((name) => readFileSync(join(recipes, recipe, name), 'utf8')).join(''),
  );
  writeFileSync(file, `${options}${written}`);
  const cib = join(host.storage, 'cib.xml');
  await must(host, 'env', `CIB_file=${cib}`, ...program('crm', 'configure', 'load', 'replace', file));
  return readFileSync(cib, 'utf8');
}

/** Waits until the agent has seen a primary and a standby that can take over, and returns both. */
export async function inSync({ node1, node2 }: Scene, database: DatabasePair): Promise<[Host, Host]> {
  const found = await eventually(
    'the agent calls one node the primary and the other one in sync',
    async () => {
      await sleep(1000);
      return database.states([node1, node2]);
    },
    (words) => database.inSync.includes(words),
    databaseTimeoutMs,
  );
  return found === database.inSync[0] ? [node1, node2] : [node2, node1];
}

/** Returns a node attribute, as `attrd_updater` reports it. */
export async function attribute(host: Host, name: string): Promise<string> {
  const { stdout } = await host.exec([join(commands, 'attrd_updater'), '-Q', '-n', name, '-N', host.name]);
  return /value="([^"]*)"/.exec(stdout)?.[1] ?? '';
}

export const recipeFile = (recipe: string, file: string): string => join(recipes, recipe, file);

/** Runs a script of the recipe. */
export const runScript = (host: Host, recipe: string, script: string, ...args: readonly string[]): Promise<void> =>
  must(host, recipeFile(recipe, script), ...args);

export async function must(host: Host, ...argv: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await host.exec(argv, { timeoutMs: databaseTimeoutMs });
  if (code !== 0) throw new Error(`${argv.join(' ')} on ${host.name} ended with ${code}: ${stdout}${stderr}`);
}
