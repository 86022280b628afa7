/** Compares what keepalived and the imported pair have done, and looks for the remark that names each difference. */
import { announces, type Cause, type Difference, type Remark } from './remarks.ts';
import type { Instance, NodeName, Sample, Step, Subject, Topic } from './sample.ts';
import { describeStep, nodeNames } from './sample.ts';

/** The properties of one subject, such as the prefix length and the label of an address. */
export type Aspects = Readonly<Record<string, string>>;
export type NodeFacts = Readonly<Partial<Record<Subject, Aspects>>>;
export type PairFacts = Readonly<Record<NodeName, NodeFacts>>;

/** What differs from the untouched hosts after a step, under each product. */
export interface Round {
  readonly step: Step;
  readonly keepalived: PairFacts;
  readonly pairbeat: PairFacts;
}

export interface Finding extends Difference {
  /** Without a remark, the difference is silent. */
  readonly remark: Remark | undefined;
}

type Judged = Pick<Sample, 'files' | 'instances' | 'scripts'>;

/** Judges the last of the rounds. */
export function judge(sample: Judged, remarks: readonly Remark[], rounds: readonly Round[]): Finding[] {
  return differencesOf(sample, rounds).map((difference) => {
    const find = (cause: Cause, topics: readonly Topic[]): Remark | undefined =>
      remarks.find((remark) => {
        const line = sample.files.get(String(remark.fields['file']))?.[Number(remark.fields['line']) - 1];
        return line?.topics.some((topic) => topics.includes(topic)) && announces(remark, cause, difference);
      });
    const remark = find('subject', [difference.subject]) ?? find('tracker', trackersBehind(difference, sample, rounds));
    return { ...difference, remark };
  });
}

export function describeDifference({ step, subject, node, aspect, keepalived, pairbeat }: Difference): string {
  const values = `keepalived has ${keepalived ?? 'none'}, Pairbeat has ${pairbeat ?? 'none'}`;
  return `After ${describeStep(step)}: ${subject}${node === undefined ? '' : ` on ${node}`}, ${aspect}: ${values}`;
}

function ownerOf({ address }: Instance, facts: PairFacts): string | undefined {
  return nodeNames.filter((node) => `address ${address}` in facts[node]).join(' and ') || undefined;
}

function differencesOf(sample: Judged, rounds: readonly Round[]): Difference[] {
  const [round, previous] = rounds.toReversed();
  if (round === undefined) return [];
  const differsIn = (one: Round | undefined, instance: Instance): boolean =>
    one !== undefined && ownerOf(instance, one.keepalived) !== ownerOf(instance, one.pairbeat);
  const differences: Difference[] = [];
  /** A different owner is reported once, and not again for everything that follows from it. */
  const consequences = new Set<Subject>();
  for (const instance of sample.instances) {
    const [differs, differed] = [differsIn(round, instance), differsIn(previous, instance)];
    const [keepalived, pairbeat] = [ownerOf(instance, round.keepalived), ownerOf(instance, round.pairbeat)];
    const hasOneOwner = nodeNames.some((node) => node === pairbeat);
    if (differs && !(differed && hasOneOwner))
      differences.push({ step: round.step, subject: `owner ${instance.name}`, aspect: 'node', keepalived, pairbeat });
    for (const subject of instance.subjects)
      if (differs || (differed && subject.startsWith('script '))) consequences.add(subject);
  }
  const onNodes = nodeNames.flatMap((node) => differencesOn(node, round));
  return [
    ...differences,
    ...onNodes.filter(
      (one) =>
        !consequences.has(one.subject) && !isTransient(one, sample, round) && !isFaultOfKeepalived(one, sample, round),
    ),
  ];
}

function differencesOn(node: NodeName, round: Round): Difference[] {
  const subjects = Object.keys({ ...round.keepalived[node], ...round.pairbeat[node] }) as Subject[];
  return subjects.flatMap((subject): Difference[] => {
    const [theirs, ours] = [round.keepalived[node][subject], round.pairbeat[node][subject]];
    const place = { step: round.step, subject, node };
    const summary = (aspects: Aspects | undefined): string | undefined => aspects && Object.values(aspects).join(' ');
    if (theirs === undefined || ours === undefined)
      return [{ ...place, aspect: 'presence', keepalived: summary(theirs), pairbeat: summary(ours) }];
    return Object.keys({ ...theirs, ...ours })
      .filter((aspect) => theirs[aspect] !== ours[aspect])
      .map((aspect) => ({ ...place, aspect, keepalived: theirs[aspect], pairbeat: ours[aspect] }));
  });
}

/** Whether only keepalived shows one of two faults, which Pairbeat must not copy. */
function isFaultOfKeepalived({ subject, node, aspect, pairbeat }: Difference, sample: Judged, round: Round): boolean {
  // With `-nodad`, a new master can find its address still on the old one.
  if (aspect === 'dadfailed') return pairbeat === undefined;
  // Release 2.3.3 does not delete an IPv6 route that has no metric.
  if (!/^route .*:/.test(subject) || pairbeat !== undefined) return false;
  return sample.instances.some((one) => one.subjects.includes(subject) && ownerOf(one, round.keepalived) !== node);
}

/** Whether a notification depends on timing: on the states that a node passes through, or on the order of the starts. */
function isTransient({ subject, node, aspect, step, pairbeat }: Difference, sample: Judged, round: Round): boolean {
  const keyword = sample.scripts.find(({ name }) => subject === `script ${name}`)?.keyword;
  const instance = sample.instances.find(({ subjects }) => subjects.includes(subject));
  if (keyword === undefined || instance === undefined) return false;
  const isStarting = step.action === 'boot' || (step.action === 'start' && step.node === node);
  // keepalived announces its first state before its weighted scripts have a result.
  if (aspect === 'priority') return isStarting;
  if (aspect !== 'presence') return false;
  const isOwner = ownerOf(instance, round.keepalived) === node;
  if (keyword === 'notify_backup') return isOwner;
  if (keyword === 'notify_master') return step.action === 'boot' && !isOwner;
  return keyword === 'notify_fault' && isStarting && pairbeat === undefined;
}

/**
 * Returns the trackers that can be the cause of a different owner or notification. When a node starts or stops, these are
 * all of the instance. Otherwise they are the one that the step changes, and those that have not recovered yet.
 * The priority depends on all of them, because a healthy tracker can add its weight.
 */
function trackersBehind({ subject, aspect, step }: Difference, sample: Judged, rounds: readonly Round[]): Topic[] {
  const changed = new Map<string, string>();
  for (const { step: earlier } of rounds) {
    if (!('tracker' in earlier)) continue;
    const { action, node, tracker } = earlier;
    if (earlier !== step && (action === 'fail') === tracker.failsAtFirst) changed.delete(`${node} ${tracker.name}`);
    else changed.set(`${node} ${tracker.name}`, tracker.name);
  }
  return sample.instances
    .filter(
      ({ name, subjects }) =>
        subject === `owner ${name}` || (subject.startsWith('script ') && subjects.includes(subject)),
    )
    .flatMap(({ trackers }) => trackers)
    .filter((name) => aspect === 'priority' || !('tracker' in step) || [...changed.values()].includes(name))
    .map((name): Topic => `tracker ${name}`);
}
