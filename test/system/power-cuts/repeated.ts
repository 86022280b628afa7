/** `npm test -- blackouts`: both hosts lose power again and again, and must return without a command each time. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Command } from 'commander';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { reportSteps, type Step } from '../hosts/steps.ts';
import { Database, until } from '../postgresql/database.ts';
import { cutAllPower } from '../postgresql/faults.ts';
import { wholeNumber } from '../week/run.ts';
import {
  addFenceDevice,
  addPostgresql,
  bothReturn,
  init,
  install,
  keepEvidence,
  packages,
  shopRunsOnce,
} from './pair.ts';

const options = new Command('npm test -- blackouts')
  .option('--cuts <count>', 'the number of rounds', wholeNumber, 30)
  .option('--first <number>', 'the number of the first round, which seeds its timing', wholeNumber, 1)
  .option('--package <file>', 'the Debian package to test (default: built from this checkout)')
  .parse()
  .opts<{ readonly cuts: number; readonly first: number; readonly package?: string }>();

/** Leads the pair to the moment of the cut. */
type Approach = (site: Site, round: number) => Promise<unknown>;

const pause = (round: number): Promise<void> => sleep(new Draw(round, 'blackout').between(0, 1500));

const moments: readonly (readonly [string, Approach])[] = [
  ['under writing clients', (_, round) => pause(round)],
  [
    'during a commit',
    ({ hosts }, round) => {
      void hosts[round % 2]!.run(['crm', 'node', 'attribute', 'node1', 'set', 'round', String(round)]);
      return pause(round);
    },
  ],
  [
    'and again while the daemons start',
    async (site, round) => {
      await cutAllPower(site);
      await site.both((host) => host.powerOn());
      await until('a daemon starts', () => site.hosts.some((host) => host.processesOf('heartbeat.service').length > 0));
      await pause(round);
    },
  ],
];

const portHolder: string = `[Unit]
Before=heartbeat.service
[Service]
Type=forking
ExecStart=perl -MIO::Socket::INET -e '$$_ = IO::Socket::INET->new(LocalPort => 694, Proto => "udp") or die; fork or sleep'
[Install]
WantedBy=multi-user.target
`;

/** The port stays taken for more starts than the unit's start limit allows in a burst. */
async function bootWithTakenPort(site: Site): Promise<undefined> {
  await site.both(async (host) => {
    host.write('/etc/systemd/system/port-holder.service', portHolder);
    await host.must(['systemctl', 'enable', 'port-holder']);
    await host.syncSetUp();
  });
  await cutAllPower(site);
  await site.both(async (host) => {
    const show = async (name: string): Promise<string> =>
      (await host.run(['systemctl', 'show', '-P', name, 'heartbeat'])).stdout;
    await host.powerOn();
    await until(`systemd on ${host.name} repeats the start`, async () => {
      assert.notEqual(await show('SubState'), 'failed\n', `systemd on ${host.name} has given up.`);
      return Number(await show('NRestarts')) > 5;
    });
  });
  await site.both((host) => host.must(['systemctl', 'stop', 'port-holder']));
  await bothReturn(site);
}

function stepsOf(site: Site): Step[] {
  let database: Database;
  const setUp = async (): Promise<undefined> => {
    for (const step of [install, init, addFenceDevice]) await step(site);
    await site.hosts[0].must(addPostgresql);
    database = new Database(site, undefined);
    await database.redundant();
  };
  const cut = async (approach: Approach, round: number): Promise<string> => {
    await approach(site, round);
    await cutAllPower(site);
    const orderCount = site.strip.orders.length;
    await bothReturn(site);
    // A second boot or a second start would hide the failure of the first.
    assert.deepEqual(site.strip.orders.slice(orderCount), [], 'A host has returned only after it was fenced.');
    const restarts = await site.both((host) => host.must(['systemctl', 'show', '-P', 'NRestarts', 'heartbeat']));
    assert.deepEqual(restarts, ['0\n', '0\n'], 'systemd had to restart a daemon.');
    await database.recovers();
    await shopRunsOnce(site);
    return `all ${database.clients.acknowledged.length} acknowledged rows are on both hosts`;
  };
  const cuts = Array.from({ length: options.cuts }, (_, index): Step => {
    const round = options.first + index;
    const [moment, approach] = moments[round % moments.length]!;
    return [`cut ${round}, ${moment}`, () => cut(approach, round)];
  });
  return [
    ['a pair with a fence device and PostgreSQL is set up', setUp],
    ...cuts,
    ['both daemons return although their port was taken at boot', () => bootWithTakenPort(site)],
  ];
}

await enterHosts(import.meta.url, { packageFile: options.package, packages }, async (site: Site): Promise<number> => {
  if (!(await reportSteps(stepsOf(site)))) await keepEvidence(site, 'blackouts');
  return exitCode();
});
