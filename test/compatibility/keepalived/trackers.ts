/** Draws what keepalived tracks (scripts, an interface and files), and the steps in which each of them fails. */
import type { Draw } from '../scheduler/random-cib/draw.ts';
import { command } from './forms.ts';
import { block, line } from './layout.ts';
import type { Line, NodeName, Script, Topic, Tracker, TrackerStep } from './sample.ts';
import { peerOf, scriptPath, statePath } from './sample.ts';

export interface DrawnTracker extends Tracker {
  readonly definition: readonly Line[];
  /** Its line in `track_script`, `track_interface` or `track_file`. */
  readonly entry: Line;
  readonly scripts: readonly Script[];
  /** The node on which it fails first. */
  readonly node: NodeName;
  /** Whether a step may stop it after some runs. */
  readonly countsRuns: boolean;
}

const weight = (draw: Draw): string => `weight ${draw.pick([0, 2, 20, 60, 100, -2, -20, -50, -60, -60, -253])}`;
export const scriptUser = (draw: Draw): string => draw.pick(['root', 'nobody', 'nobody nogroup', 'daemon nogroup']);

export function trackedScript(draw: Draw, number: number, node: NodeName): DrawnTracker {
  const name = `${draw.pick(['chk_web', 'check-db', 'Drain.'])}${number}`;
  const topic: Topic = `tracker ${name}`;
  const isReversed = draw.chance(0.2);
  const ownWeight = (): string => weight(draw) + (isReversed ? ' reverse' : '');
  const counts = draw.some(['rise', 'fall'], 0.5).map((keyword) => ({ keyword, count: draw.between(1, 3) }));
  const scriptLine = (): Line => line(`script ${command(draw, scriptPath(name))}`, topic, `script ${name}`);
  const settings = [
    // A busy machine could exceed the default timeout, which is the interval.
    'timeout 600',
    ...draw.some([`interval ${draw.pick([1, 1, 1, 2])}`], 0.7),
    ...(isReversed || draw.chance(0.55) ? [ownWeight(), ...draw.some([ownWeight()], 0.08)] : []),
    ...counts.map(({ keyword, count }) => `${keyword} ${count}`),
    ...draw.some(['init_fail'], 0.05),
  ];
  const body = [
    scriptLine(),
    ...draw.some([scriptLine()], 0.05),
    ...settings.map((text) => line(text, topic)),
    ...draw.some([line(`user ${scriptUser(draw)}`, `script ${name}`)], 0.15),
  ];
  const override = draw.chance(0.2) ? ` ${weight(draw)}${draw.pick(['', '', ' reverse', ' noreverse'])}` : '';
  const isOneSided = override === '' && draw.chance(0.15);
  return {
    kind: 'script',
    name,
    node,
    failsAtFirst: override === '' ? isReversed : override.endsWith(' reverse'),
    settlingRuns: 1 + Math.max(1, ...counts.map(({ count }) => count)),
    countsRuns: counts.length > 0 && override === '',
    definition: block(draw, line(`vrrp_script ${name}`, topic, `script ${name}`), draw.sample(body, body.length)),
    entry: { ...line(name + override, topic, `script ${name}`), ...(isOneSided ? { node } : {}) },
    scripts: [{ name, keyword: 'script' }],
  };
}

const withoutScript = { failsAtFirst: false, settlingRuns: 0, countsRuns: false, scripts: [] } as const;

export function trackedInterface(draw: Draw, node: NodeName): DrawnTracker {
  const text = draw.pick(['eth2', 'eth2', `eth2 ${weight(draw)}`, `eth2 weight ${draw.pick([60, -60])} reverse`]);
  return { ...withoutScript, kind: 'interface', name: 'eth2', node, definition: [], entry: line(text, 'tracker eth2') };
}

export function trackedFile(draw: Draw, number: number, node: NodeName): DrawnTracker {
  const name = `flag${number}`;
  const topic: Topic = `tracker ${name}`;
  const definition = block(draw, line(`track_file ${name}`, topic), [line(`file ${statePath(name)}`, topic)]);
  const entry = line(`${name} weight ${draw.pick([0, -60])}`, topic);
  return { ...withoutScript, kind: 'file', name, node, definition, entry };
}

/** Each tracker fails and recovers: alone, on both nodes, or while earlier ones still fail. */
export function trackerSteps(draw: Draw, trackers: readonly DrawnTracker[]): TrackerStep[] {
  const steps: TrackerStep[] = [];
  const recoveries: TrackerStep[] = [];
  for (const tracker of trackers) {
    const [change, undo] = tracker.failsAtFirst ? (['pass', 'fail'] as const) : (['fail', 'pass'] as const);
    if (tracker.countsRuns) steps.push({ action: change, node: tracker.node, tracker, runs: draw.between(1, 2) });
    for (const node of [tracker.node, ...draw.some([peerOf(tracker.node)], 0.15)]) {
      steps.push({ action: change, node, tracker });
      recoveries.push({ action: undo, node, tracker });
    }
    if (draw.chance(0.6)) steps.push(...recoveries.splice(0));
  }
  return [...steps, ...recoveries];
}
