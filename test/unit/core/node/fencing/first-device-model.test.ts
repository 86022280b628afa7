/** Runs the real nodes through every combination of how two devices answer, for a crash of either node and for a split. */
import { expect, it } from 'vitest';
import type { Name } from '../two-nodes.ts';
import { fencing, type Pair, pairWith } from './fenced-pair.ts';

const delayMs = 4000;
const deadtimeMs = 300;
const switchMs = 500;
/** The time of an answer. A `failing` device answers with an error, and a `dead` one not at all. */
const answerMs = { quick: 20, slow: 700, slower: 6000, failing: 20, dead: fencing.timeoutMs } as const;
type Manner = keyof typeof answerMs;
const manners = Object.keys(answerMs) as Manner[];
const works = (manner: Manner): boolean => manner !== 'failing' && manner !== 'dead';
const combinations = manners.flatMap((bmc) => manners.map((strip) => [bmc, strip] as const));

const [bmcDevice, stripDevice] = [
  { name: 'bmc', type: 'fence_bmc' },
  { name: 'strip', type: 'fence_strip' },
];

/** node1 runs the resources. The strip reports ON, as it does when the cord is pulled at the host. */
function pairOf(bmc: Manner, strip: Manner, changes = {}): { pair: Pair; attempts: { text: string; atMs: number }[] } {
  const devices = [bmcDevice, { ...stripDevice, skipsSilentDevices: true as const }];
  const pair = pairWith({ devices, delayMs, ...changes });
  const mannerOf = (device: string): Manner => (device === 'bmc' ? bmc : strip);
  const attempts: { text: string; atMs: number }[] = [];
  const beganUs = pair.nowUs;
  pair.power = () => 'on';
  pair.answers = (_, device) => works(mannerOf(device));
  pair.probeMs = (device) => answerMs[mannerOf(device)];
  pair.device = (node, { device }) => {
    attempts.push({ text: `${node} ${device}`, atMs: (pair.nowUs - beganUs) / 1000 });
    const manner = mannerOf(device);
    return works(manner)
      ? { kills: true, says: 'confirmed', afterMs: switchMs }
      : { kills: false, says: 'failed', afterMs: answerMs[manner] };
  };
  return { pair, attempts };
}

it.each(combinations)('with a %s BMC and a %s strip, begins in time with a device that has answered', (bmc, strip) => {
  for (const [lost, survivor, dueMs] of [
    ['node1', 'node2', delayMs],
    ['node2', 'node1', 0],
  ] as const satisfies readonly (readonly [Name, Name, number])[]) {
    const { pair, attempts } = pairOf(bmc, strip);
    pair.crash(lost).run(dueMs + 3000);
    const answeredMs = [bmc, strip].map((manner) => (works(manner) ? answerMs[manner] : Infinity));
    const choiceMs = Math.max(dueMs, delayMs / 4) + 100;
    const expected = answeredMs[0]! > choiceMs && answeredMs[1]! <= choiceMs ? 'strip' : 'bmc';
    expect(attempts[0]?.text).toBe(`${survivor} ${expected}`);
    expect(attempts[0]?.atMs).toBeLessThan(deadtimeMs + choiceMs + 100);
  }
});

it.each(combinations)('with a %s BMC and a %s strip, keeps the lead of the active node in a split', (bmc, strip) => {
  const { pair, attempts } = pairOf(bmc, strip);
  pair.device = ((deed) => (node, effect) => ({ ...deed(node, effect), kills: false, says: 'failed' }))(pair.device);
  pair.network = () => false;
  pair.run(delayMs + 1000);
  const [first = Infinity, second = 0] = ['node1', 'node2'].map(
    (node) => attempts.find(({ text }) => text.startsWith(node))?.atMs,
  );
  expect(second - first).toBeGreaterThan(0.75 * delayMs - 100);
});

it('gives a slow BMC its turn if the strip answers but does not switch', () => {
  const { pair, attempts } = pairOf('slower', 'quick');
  const { device } = pair;
  pair.device = (node, effect) => ({
    ...device(node, effect),
    ...(effect.device === 'strip' && { kills: false, says: 'failed' }),
  });
  pair.crash('node1').run(delayMs + 3000);
  expect(attempts.map(({ text }) => text)).toEqual(['node2 strip', 'node2 bmc']);
  expect(pair.operations).toContain('node2 start vip#0');
});

it('waits for no answer if the delays are fixed', () => {
  const { pair, attempts } = pairOf('dead', 'dead', { fixedDelayMs: 0 });
  pair.crash('node2').run(deadtimeMs + 200);
  expect(attempts).toHaveLength(1);
});

it('does not prefer a device that has never reported the peer as on', () => {
  const { pair, attempts } = pairOf('dead', 'quick');
  pair.members.node1.engine.node.fencing.reportedOn?.clear();
  pair.power = () => 'off';
  pair.crash('node2').run(3000);
  expect(attempts[0]?.text).toBe('node1 bmc');
});

it('keeps the order of other devices, and waits for none of their answers', () => {
  const { pair, attempts } = pairOf('dead', 'quick', { devices: [bmcDevice, stripDevice] });
  pair.crash('node2').run(deadtimeMs + 200);
  expect(attempts.map(({ text }) => text)).toEqual(['node1 bmc']);
});

it('does not let a device without the attribute skip one beside a device that has it', () => {
  const devices = [bmcDevice, stripDevice, { name: 'plug', type: 'fence_plug', skipsSilentDevices: true }];
  const { pair, attempts } = pairOf('dead', 'quick', { devices });
  pair.crash('node2').run(3000);
  expect(attempts[0]?.text).toBe('node1 bmc');
});
