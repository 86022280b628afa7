/**
 * Lab tests of L5 and S18 (bounded resources) with 20,000 hostile packets a second on the heartbeat link. The receiver
 * counts late keepalives (`late` in its status), and a third machine measures when they are sent.
 */
import { expectAtMost, expectEqual, expectTrue } from '../../../../src/demo/lab/expect.ts';
import { Pair } from '../../../../src/demo/lab/pair.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import { type FloodKind, type FloodReport, runFlood, type Usage, usageOf, watchWire } from './flood.ts';

const keepaliveMs = 100;
const deadtimeMs = 1000;
/** A third of the deadtime, as in the lab's configuration. */
const warntimeMs = 333;
/** The required rate. The attacker aims a little higher, so that a short stall does not drop it below this. */
const packetsPerSecond = 20_000;
const aim = 1.06;
/** Each oversized packet is 41 fragments, so this gives the same rate of frames. */
const oversizedPerSecond = 500;
const growthLimitKb = 48 * 1024;
const logLinesLimit = 40;

export interface FloodScene {
  readonly kinds: readonly FloodKind[];
  readonly seconds: number;
  readonly authkeys?: string;
  /** Whether the timing limits are checked too, which needs a quiet machine. */
  readonly onTime?: boolean;
}

const hmacKeys = 'auth 1\n1 sha256 lab-key-of-thirty-two-characters\n';

export const floodTests: readonly LabTest[] = [
  labTest('20,000 hostile packets a second: both nodes stay in contact, and nothing moves', (context) =>
    surviveFloods(context, { kinds: ['replay', 'spoofed', 'mixed'], seconds: 1 }),
  ),
];

const everyKind: readonly FloodKind[] = ['garbage', 'strangers', 'replay', 'spoofed', 'forged', 'oversized', 'mixed'];
const secret = 'lab-key-of-thirty-two-characters';

export const longFloodTests = (onTime: boolean): LabTest[] =>
  ['crc', 'sha1', 'sha256', 'sha512', 'aes256gcm', 'chacha20poly1305'].map((method) =>
    labTest(`every kind of flood under ${method}`, (context) => {
      const authkeys = `auth 1\n1 ${method}${method === 'crc' ? '' : ` ${secret}`}\n`;
      return surviveFloods(context, { kinds: everyKind, seconds: 5, authkeys, onTime });
    }),
  );

/** Runs each kind of flood against one pair with 100 ms keepalives. No probe runs, because it would be flooded too. */
export async function surviveFloods(context: LabTestContext, scene: FloodScene): Promise<void> {
  const lab = await context.lab();
  const pair = new Pair(lab, { keepaliveMs, deadtimeMs, authkeys: scene.authkeys ?? hmacKeys });
  await pair.startBoth();
  const atFirst = await figuresOf(pair);
  for (const kind of scene.kinds) await surviveFlood(context, pair, kind, scene);
  const [node1, node2] = await figuresOf(pair);
  expectEqual(generations(node1!), generations(atFirst[0]!), 'the generations of both nodes');
  expectEqual(node1!.holdings, ['running', 'stopped'], 'holdings on node1, as node1 sees them');
  expectEqual(node2!.holdings, ['running', 'stopped'], 'holdings on node1, as node2 sees them');
  expectEqual(pair.httpdActions(lab.host('node2')), [], 'what node2 did to the web server');
}

async function surviveFlood(context: LabTestContext, pair: Pair, kind: FloodKind, scene: FloodScene): Promise<void> {
  const { seconds, onTime = false } = scene;
  const { lab } = pair;
  const before = await figuresOf(pair);
  const watching = watchWire(lab.observer, lab.hosts, seconds + 1);
  const rate = kind === 'oversized' ? oversizedPerSecond : packetsPerSecond;
  const flood = await runFlood(lab.client, { kind, packetsPerSecond: Math.round(aim * rate), seconds });
  const after = await figuresOf(pair);
  const wire = await watching;
  context.note(noteOf(flood, before, after));
  const sentPerSecond = flood.datagrams / (flood.tookMs / 1000);
  if (onTime) expectAtMost(0.95 * rate - sentPerSecond, 0, `packets that the flood lacks, of ${rate} a second`, flood);
  expectTrue(flood.datagrams > rate / 10, `${kind}: the flood took place`, flood);
  for (const [index, host] of lab.hosts.entries()) {
    const [first, last] = [before[index]!, after[index]!];
    const details = [flood, wire, difference(first.counters, last.counters)];
    expectEqual(last.statuses, ['active', 'active'], `${kind}: both nodes as ${host.name} sees them`);
    expectAtMost(
      last.usage.residentKb - first.usage.residentKb,
      growthLimitKb,
      `${kind}: kB that ${host.name} grew by`,
    );
    expectAtMost(last.logLines - first.logLines, logLinesLimit, `${kind}: lines in the log of ${host.name}`);
    // Without real-time priority any process can be delayed, so only the outcome is checked.
    if (!onTime || !wire.realTime) continue;
    const late = (last.counters['late'] ?? 0) - (first.counters['late'] ?? 0);
    expectAtMost(late, 0, `${kind}: keepalives that reach ${host.name} later than warntime`, ...details);
    expectAtMost(wire.nodes[host.name]!.longestGapMs, warntimeMs, `${kind}: ms between two that leave it`, ...details);
  }
}

interface Figures {
  readonly statuses: readonly string[];
  readonly generations: readonly (number | undefined)[];
  readonly holdings: readonly string[];
  readonly counters: Readonly<Record<string, number>>;
  readonly usage: Usage;
  readonly logLines: number;
}

async function figuresOf(pair: Pair): Promise<Figures[]> {
  return Promise.all(
    pair.lab.hosts.map(async (host) => {
      const report = await pair.status(host);
      if (report === undefined) throw new Error(`${host.name} does not answer`);
      return {
        statuses: report.nodes.map((node) => node.status),
        generations: report.nodes.map((node) => node.generation),
        holdings: pair.lab.hosts.map(({ name }) => report.groups[0]?.holdings[name] ?? 'unknown'),
        counters: report.counters,
        usage: usageOf(pair.daemon(host).pid),
        logLines: pair.daemon(host).output().split('\n').length,
      };
    }),
  );
}

const generations = (figures: Figures): readonly (number | undefined)[] => figures.generations;

function difference(before: Figures['counters'], after: Figures['counters']): Record<string, number> {
  const changes = Object.entries(after).map(([name, value]) => [name, value - (before[name] ?? 0)] as const);
  return Object.fromEntries(changes.filter(([, change]) => change !== 0));
}

function noteOf(flood: FloodReport, before: readonly Figures[], after: readonly Figures[]): string {
  const share = (index: number, { cpuMs }: Usage) => (100 * (cpuMs - before[index]!.usage.cpuMs)) / flood.tookMs;
  const shares = after.map(({ usage }, index) => `${share(index, usage).toFixed(0)} %`);
  const grownMb = after.map(({ usage }, index) => (usage.residentKb - before[index]!.usage.residentKb) / 1024);
  const perSecond = Math.round(flood.datagrams / (flood.tookMs / 1000));
  return `${flood.kind}: ${perSecond}/s, daemons ${shares.join(' and ')} of a core, ${Math.max(...grownMb).toFixed(0)} MB more`;
}
