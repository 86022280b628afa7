/**
 * The demo's story in namespaces. In haresources mode, two nodes start with the seed configuration, node1 loses power,
 * and node2 takes over. Then node1 returns, gets its resources back, and hands them over on request. `crm-story.ts` has
 * the steps of crm mode. Every figure shown is measured live.
 */

import { existsSync } from 'node:fs';
import { type DemoMode, timersSentence } from '../../protocol/demo.ts';
import type { Host } from '../lab/host.ts';
import { createLab, type Lab } from '../lab/lab.ts';
import { sleep } from '../lab/machine.ts';
import type { ProbeEvent } from '../lab/measuring.ts';
import { Pair } from '../lab/pair.ts';
import { installPowerSwitch } from '../lab/power-switch.ts';
import type { Outage, Probe } from '../lab/probe.ts';
import { type SeedOptions, seedAddress, seedConfiguration } from '../lab/seed.ts';
import { formatTable } from '../lab/table.ts';
import { configure, serverPidFile, siteFile } from '../playground/configuration.ts';
import { playCrmStory, type StoryPair } from './crm-story.ts';
import { accountOf, formatAccount } from './failover-account.ts';
import type { Screen } from './screen.ts';
import { Watcher } from './watcher.ts';

export interface Stage {
  readonly mode: DemoMode;
  readonly lab: Lab;
  readonly pair: Pair;
  readonly probe: Probe;
  readonly watcher: Watcher;
  readonly screen: Screen;
}

export interface Scene {
  readonly title: string;
  readonly outage: Outage;
}

export async function openStage(mode: DemoMode, timers: SeedOptions, screen: Screen): Promise<Stage> {
  const lab = await createLab();
  const pair = new Pair(lab, timers);
  if (mode === 'crm') {
    configure(lab.hosts, mode, timers);
    installPowerSwitch(lab);
  }
  const servicesOn = (host: Host): string[] => {
    if (pair.httpdRuns(host)) return ['httpd'];
    return existsSync(host.path(serverPidFile)) ? ['website'] : [];
  };
  const watcher = new Watcher(lab, pair, screen, servicesOn);
  const probe = await lab.probe(seedAddress, { onEvent: (event: ProbeEvent) => watcher.clientSees(event) });
  return { mode, lab, pair, probe, watcher, screen };
}

export async function playStory(stage: Stage): Promise<Scene[]> {
  const { lab, pair, probe } = stage;
  const [node1, node2] = [lab.host('node1'), lab.host('node2')];
  const waitTimeoutMs = 30_000 + 10 * pair.options.deadtimeMs + (pair.options.initdeadMs ?? 0);
  const wait = (owner: string) => probe.steady({ owner, steadyMs: 60, timeoutMs: waitTimeoutMs });
  if (stage.mode === 'crm') return playCrmStory(storyPairOf(stage, wait));
  const scenes: Scene[] = [];

  await startBoth(stage, wait);
  await rest(stage, waitTimeoutMs);

  scenes.push(await powerCut(stage, node1, node2, wait));
  scenes.push(await comesBack(stage, node1, wait));
  await rest(stage, waitTimeoutMs);
  scenes.push(await planned(stage, 'hb_standby on node1', 'node2', () => pair.run(node1, 'hb_standby'), wait));
  await rest(stage, waitTimeoutMs);
  scenes.push(
    await planned(stage, 'hb_takeover local on node1', 'node1', () => pair.run(node1, 'hb_takeover', 'local'), wait),
  );
  await rest(stage, waitTimeoutMs);
  return scenes;
}

function storyPairOf(stage: Stage, wait: (owner: string) => Promise<string>): StoryPair<Scene> {
  const { lab, pair, screen } = stage;
  return {
    say: screen.event,
    print: screen.block,
    siteFile,
    exec: (node, argv) => lab.host(node).exec(argv),
    status: (node) => pair.status(lab.host(node)),
    start: () => startBoth(stage, wait),
    cutPower: () => powerCut(stage, lab.host('node1'), lab.host('node2'), wait),
    async restorePower() {
      await lab.host('node1').boot();
      screen.event('node1 has power again, heartbeat starts');
      await pair.start(lab.host('node1'));
    },
    measure: (title, owner, request) => measured(stage, title, owner, request, wait),
  };
}

async function startBoth(
  { lab, pair, probe, screen, watcher }: Stage,
  wait: (owner: string) => Promise<string>,
): Promise<void> {
  const startedUs = lab.nowUs();
  screen.event('heartbeat starts on node1 and node2');
  await Promise.all(lab.hosts.map((host) => pair.start(host)));
  watcher.begin();
  await wait('node1');
  const [first] = await probe.owners(startedUs);
  screen.event(`${seedAddress} is up on node1, ${seconds(first!.fromUs - startedUs)} after the start of both nodes`);
}

export function introduction(mode: DemoMode, timers: SeedOptions): string[] {
  const setup = mode === 'crm' ? crmSetup : haresourcesSetup(timers);
  return ['', '  PAIRBEAT  two nodes, one address', '', ...setup, '', `    ${timersSentence(timers)}`, ''];
}

const crmSetup = [
  `    The pair runs in crm mode. Its group "service" has the address ${seedAddress} and a web server.`,
  "    The server's configuration test is in /etc/ha.d/ready.d. A simulated power switch fences the nodes.",
];

function haresourcesSetup(timers: SeedOptions): string[] {
  const { haCf, haresources } = seedConfiguration(timers);
  const shown = /^(keepalive|deadtime|initdead|bcast|auto_failback|node) /;
  return [
    ...haCf
      .split('\n')
      .filter((line) => shown.test(line))
      .map((line) => `    ha.cf        ${line}`),
    `    haresources  ${haresources!.trim()}`,
  ];
}

export function summary(scenes: readonly Scene[]): string[] {
  const rows = scenes.map(({ title, outage }) => [title, `${outage.before} -> ${outage.after}`, outage.ms.toFixed(1)]);
  const table = formatTable(['what happened', 'address', 'client without it, ms'], rows, 2);
  return ['', ...table.split('\n').map((line) => `  ${line}`), ''];
}

async function powerCut(
  stage: Stage,
  node1: Host,
  node2: Host,
  wait: (owner: string) => Promise<string>,
): Promise<Scene> {
  const { screen, probe, watcher } = stage;
  const atUs = node1.crash();
  screen.event(screen.paint('dead', 'node1 loses its power: every process and every cable at the same instant'), atUs);
  await wait('node2');
  const outage = await probe.move(atUs);
  screen.block(formatAccount(await accountOf(node2, atUs), outage, screen.paint));
  watcher.turn();
  await sleep(1500);
  return { title: 'crash of the owner', outage };
}

async function comesBack(stage: Stage, node1: Host, wait: (owner: string) => Promise<string>): Promise<Scene> {
  const { lab, pair, screen, probe } = stage;
  await node1.boot();
  const atUs = lab.nowUs();
  screen.event('node1 has power again, heartbeat starts');
  await pair.start(node1);
  await wait('node1');
  const outage = await probe.move(atUs);
  screen.event(`failback (auto_failback on): the client was without the address for ${outage.ms.toFixed(1)} ms`);
  return { title: 'failback', outage };
}

async function measured(
  stage: Stage,
  title: string,
  owner: string,
  request: () => Promise<unknown>,
  wait: (owner: string) => Promise<string>,
): Promise<Scene> {
  const { lab, screen, probe } = stage;
  const atUs = lab.nowUs();
  await request();
  await wait(owner);
  const outage = await probe.move(atUs);
  screen.event(`handed over: the client was without the address for ${outage.ms.toFixed(1)} ms`);
  return { title, outage };
}

const planned: typeof measured = (stage, title, ...others) => {
  stage.screen.event(title);
  return measured(stage, title, ...others);
};

/** Waits until the pair is idle, and gives the viewer time to read. */
async function rest({ pair, watcher }: Stage, waitTimeoutMs: number): Promise<void> {
  await pair.settled(waitTimeoutMs);
  watcher.turn();
  await sleep(1200);
}

const seconds = (us: number): string => `${(us / 1e6).toFixed(2)} s`;
