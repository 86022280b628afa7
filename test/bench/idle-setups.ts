/** The pairs that `bench:idle` measures. Each has one link and one address. */
import { eventually } from '../../src/demo/lab/expect.ts';
import type { Lab, LabOptions } from '../../src/demo/lab/lab.ts';
import { Pair } from '../../src/demo/lab/pair.ts';
import type { SeedOptions } from '../../src/demo/lab/seed.ts';
import { writeCib } from '../system/lab/crm.lab.test.ts';
import { type LabWitness, planWitnessNetwork } from '../system/lab/witness/server.ts';
import { fenceDevice, planAllFeatures } from './all-features.ts';
import { type ContenderFactory, sharedAddress, type Timers } from './contender.ts';
import { addressCib } from './pairbeat-crm.ts';

export interface Setup {
  readonly labOptions?: LabOptions;
  readonly install: (lab: Lab) => Promise<Partial<SeedOptions>>;
  readonly cib?: string;
  /** The number of resources that must run before the pair is idle. Default: 1. */
  readonly resources?: number;
  /** A pair that takes long to start, or that runs under a lease, needs a longer deadtime than 300 ms. */
  readonly deadtimeMinMs?: number;
  readonly close?: () => Promise<void>;
}

const manyResources = 300;
const crm = { haresources: '', extra: ['crm respawn'] };
const withoutPings = { pings: [] };

/** In the first two, the node sends and receives exactly as many packets as the bare program. */
export const setups: Readonly<Record<string, () => Setup>> = {
  haresources: () => ({ install: async () => withoutPings }),
  crm: () => ({ install: async () => ({ ...crm, ...withoutPings }), cib: addressCib }),
  'haresources-pings': () => ({ install: async () => ({}) }),
  'crm-pings': () => ({ install: async () => crm, cib: addressCib }),
  witness: withWitness,
  'all-features': withAllFeatures,
};

function withWitness(): Setup {
  const network = planWitnessNetwork();
  let witness: LabWitness | undefined;
  return {
    labOptions: network.labOptions,
    deadtimeMinMs: 3000,
    async install(lab) {
      witness = await network.start('etcd', lab);
      return { ...withoutPings, pairbeatConf: witness.line };
    },
    close: async () => witness?.server.close(),
  };
}

/** The resources have no monitors, because a node that runs agents is not idle. */
function withAllFeatures(): Setup {
  const dummies = Array.from(
    { length: manyResources },
    (_, at) => `<primitive id="d${at}" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="d${at}-i">
<nvpair id="d${at}-state" name="state" value="/run/bench-d${at}.state"/></instance_attributes></primitive>`,
  );
  const cib = addressCib
    .replace('value="false"', 'value="true"')
    .replace('</resources>', `${dummies.join('\n')}${fenceDevice}</resources>`);
  return { ...planAllFeatures(), cib, resources: manyResources + 1, deadtimeMinMs: 10_000 };
}

export function idleTimers(keepaliveMs: number, deadtimeMinMs: number = 300): Timers {
  return { keepaliveMs, deadtimeMs: Math.max(3 * keepaliveMs, deadtimeMinMs) };
}

/** Starts a pair of another product, and resolves when node1 has the address. */
export async function startIdlePeer(factory: ContenderFactory, lab: Lab, timers: Timers): Promise<void> {
  const contender = await factory.create(lab, timers);
  for (const host of lab.hosts) await contender.start(host);
  await eventually(
    `${factory.name} adds the address`,
    () => lab.host('node1').exec(['ip', '-brief', 'address']),
    ({ stdout }) => stdout.includes(`${sharedAddress}/`),
    120_000,
    500,
  );
  await contender.settled(lab);
}

/** Starts the pair, and resolves when its resources run. `binDirectory` selects another build. */
export async function startIdlePair(setup: Setup, lab: Lab, keepaliveMs: number, binDirectory?: string): Promise<void> {
  const options = {
    ...idleTimers(keepaliveMs, setup.deadtimeMinMs),
    haresources: `node1 IPaddr::${sharedAddress}/24/eth0\n`,
    authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
    ...(await setup.install(lab)),
  };
  const pair = new Pair(lab, options, binDirectory);
  if (setup.cib !== undefined) for (const host of lab.hosts) writeCib(host, setup.cib);
  await pair.startBoth();
  const running = async (): Promise<number> => {
    const groups = (await pair.status(lab.host('node1')))?.groups ?? [];
    return groups.filter(({ holdings }) => Object.values(holdings).includes('running')).length;
  };
  await eventually('the resources run', running, (count) => count >= (setup.resources ?? 1), 120_000, 500);
  await pair.settled();
}
