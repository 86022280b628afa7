/**
 * Plays one story on a real pair of any release: a start, a planned move, a power cut and a stop. It returns the facts
 * of the answers to steps.ts, and leaves the files that the release has stored.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../../src/client/connection.ts';
import { eventually, expectTrue, waitTimeoutMs } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import type { Lab, LabOptions } from '../../../src/demo/lab/lab.ts';
import { Pair } from '../../../src/demo/lab/pair.ts';
import { installPowerSwitch } from '../../../src/demo/lab/power-switch.ts';
import { type SeedOptions, seedAddress } from '../../../src/demo/lab/seed.ts';
import { planWitnessNetwork, untilProtected, untilStatus } from '../../system/lab/witness/server.ts';
import type { WitnessServer } from '../../unit/io/witness/witness-server.ts';
import { Caller } from './caller.ts';
import type { Fact } from './facts.ts';
import { isAtLeast, type Release, releases } from './releases.ts';
import { copiedFolder, crmStages, fallbackStages, haresourcesStages, type Stages, witnessStages } from './steps.ts';

export interface Scenario {
  readonly name: 'haresources' | 'crm' | 'witness' | 'fallback';
  readonly since: Release;
  readonly stages: Stages;
}

export const scenarios: readonly Scenario[] = [
  { name: 'haresources', since: '838c15b', stages: haresourcesStages },
  { name: 'crm', since: '0373321f', stages: crmStages },
  { name: 'witness', since: '1.0.0', stages: witnessStages },
  { name: 'fallback', since: '1.2.0', stages: fallbackStages },
];

export const hasWitness = ({ name }: Scenario): boolean => name === 'witness' || name === 'fallback';

export const releasesWith = ({ since }: Pick<Scenario, 'since'>): Release[] =>
  releases.filter((release) => isAtLeast(release, since));

export const commonOptions: SeedOptions = {
  keepaliveMs: 200,
  deadtimeMs: 3000,
  autoFailback: 'off',
  links: ['bcast eth0', 'bcast eth1'],
  authkeys: 'auth 1\n1 sha256 a-key-for-the-lab-of-some-length\n',
};

/** The clone is not promotable, because release 0373321f crashes if the monitor of such a clone answers while it fences. */
const crmConfiguration = `primitive switch stonith:fence_lab params pcmk_host_list="node1 node2" op monitor interval=600s
primitive vip ocf:heartbeat:IPaddr2 params ip=${seedAddress} cidr_netmask=24 nic=eth0 op monitor interval=600s
primitive www heartbeat:httpd op monitor interval=600s
group web vip www
location home web 50: node1
rsc_defaults resource-stickiness=100
primitive db ocf:pairbeat:Dummy
clone dbs db
`;

export interface Subject {
  readonly release: Release;
  /** The release's dist/bin. */
  readonly bin: string;
  readonly createLab: (options?: LabOptions) => Promise<Lab>;
  /** Called when node1 has taken over, with its processes paused. */
  readonly keepFiles?: (hosts: readonly Host[]) => void;
}

export async function play(scenario: Scenario, subject: Subject): Promise<Set<Fact>> {
  const { bin, createLab } = subject;
  if (hasWitness(scenario)) {
    const network = planWitnessNetwork();
    const lab = await createLab(network.labOptions);
    const { server, line } = await network.start('etcd', lab);
    // Nothing listens on this port of the hosts, so the alerts stay in the outbox.
    const pairbeatConf = `${line}alert_webhook http://127.0.0.1:9665/\n`;
    const extra = scenario.name === 'fallback' ? [installPowerSwitch(lab).line('agent')] : [];
    const options = { ...commonOptions, haresources: `node1 IPaddr::${seedAddress}/24/eth0\n`, pairbeatConf, extra };
    return playOn(new Pair(lab, options, bin), scenario, subject, server).finally(() => server.close());
  }
  const lab = await createLab();
  const power = installPowerSwitch(lab);
  const ofMode =
    scenario.name === 'crm' ? { extra: ['crm respawn'], haresources: '' } : { extra: [power.line('agent')] };
  const pair = new Pair(lab, { ...commonOptions, ...ofMode, pairbeatConf: 'fence_delay 500ms\n' }, bin);
  return playOn(pair, scenario, subject);
}

async function playOn(
  pair: Pair,
  { name, stages }: Scenario,
  subject: Subject,
  witness?: WitnessServer,
): Promise<Set<Fact>> {
  const [node1, node2] = [pair.lab.host('node1'), pair.lab.host('node2')];
  const caller = new Caller(node1, subject.bin);
  const perform = async (state: keyof Stages): Promise<void> => {
    const known = releases.filter((release) => isAtLeast(subject.release, release));
    for (const step of known.flatMap((release) => stages[state][release] ?? [])) await caller.perform(step, state);
  };

  // The seed's ping nodes do not exist, so the pair would never be healthy with them.
  for (const host of pair.lab.hosts) host.writeFile('ha.cf', withoutPingNodes(host));
  // A note shows the fields of a readiness finding, and changes no verdict.
  node1.writeFile('ready.d/remark', '#!/bin/sh\necho "note: This host is in the lab."\n', 0o755);
  await pair.startBoth();
  if (name === 'crm') {
    node1.writeFile('first.crm', crmConfiguration);
    await caller.must('crm -F -w configure load update /etc/ha.d/first.crm');
    for (const host of pair.lab.hosts) await createCopiedFolder(host);
  }
  await untilServing(pair, node1);
  await pair.settled();
  if (witness !== undefined) {
    await untilProtected(pair);
    // The lab's certificates are valid for 30 days. The exit codes must not depend on when the daemon first warns of that.
    await eventually(
      'the expiring certificate degrades the pair',
      () => pair.status(node1),
      (status) => status?.condition?.state === 'degraded',
    );
  }
  if (name === 'fallback') {
    await witness?.stop();
    for (const host of pair.lab.hosts)
      await untilStatus(pair, host, 'the pair relies on its devices', (facts) => facts.witness?.fallback === 'active');
  }
  await perform('healthy');

  await pair.settled();
  if (name === 'crm') await caller.must('crm -w resource move web node2');
  else await caller.must('hb_standby all --wait');
  await untilServing(pair, node2);
  await pair.settled();
  node2.crash();
  await untilServing(pair, node1);
  if (isAtLeast(subject.release, '1.0.0')) await untilHistoryHasCrash(node1);
  await perform('alone');

  node1.pause();
  subject.keepFiles?.(pair.lab.hosts);
  node1.resume();
  await pair.stop(node1);
  await perform('stopped');
  return caller.facts;
}

export const withoutPingNodes = (host: Host): string =>
  readFileSync(join(host.configurationDirectory, 'ha.cf'), 'utf8').replaceAll(/^ping.*\n/gm, '');

/** The hosts share the machine's file systems, apart from folders that `pairbeat add files` refuses. */
async function createCopiedFolder(host: Host): Promise<void> {
  const script = 'mount -t tmpfs -o mode=0755 lab "$(dirname "$1")" && mkdir "$1" && echo "$0" >"$1/page"';
  const { code, stderr } = await host.exec(['sh', '-c', script, host.name, copiedFolder]);
  expectTrue(code === 0, `${host.name} has ${copiedFolder}`, stderr);
}

async function untilServing(pair: Pair, host: Host): Promise<void> {
  const isServing = async (): Promise<boolean> => {
    const groups = (await pair.status(host))?.groups.filter(({ key }) => /^(IPaddr|vip|www|web)/.test(key)) ?? [];
    return groups.length > 0 && groups.every(({ holdings }) => holdings[host.name] === 'running');
  };
  await eventually(`${host.name} runs the service`, isServing, Boolean, undefined, 100);
}

/** The history gets a failover some seconds after its last start, and a fast machine would ask before that. */
async function untilHistoryHasCrash(host: Host): Promise<void> {
  const hasCrash = async (): Promise<boolean> => {
    const query = { sinceMs: 0, count: 200 };
    const answer = await ask(host.path('/run/heartbeat'), 'history', query, { timeoutMs: waitTimeoutMs });
    return answer.ok && answer.value.events.some(({ failover }) => failover?.kind === 'crash');
  };
  await eventually(`the history of ${host.name} has the failover`, hasCrash, Boolean, undefined, 100);
}
