/** Compares what a story made Pacemaker and Pairbeat do. All of it is pure. */
import { differingVariables, parseEnvironment } from './environment.ts';
import type { Observation, StepObservation } from './observation.ts';
import { orderedPairs, type Story } from './story.ts';

export interface Difference {
  readonly kind: 'calls' | 'timeout' | 'environment' | 'order' | 'fencing' | 'status' | 'trouble';
  readonly where: string;
  readonly text: string;
}

interface Call {
  /** Equal for corresponding calls of both clusters, for example `start web on node1 = 0`. */
  readonly label: string;
  readonly node: string;
  readonly resource: string;
  readonly action: string;
  readonly code: string;
  readonly meta: ReadonlyMap<string, string>;
  /** Positions in the log. A call that was killed ends where it began. */
  readonly begin: number;
  readonly end: number;
}

const upward = ['start', 'promote'];
const downward = ['stop', 'demote'];
const changes = [...upward, ...downward, 'migrate_to', 'migrate_from'];

export function compare(story: Story, pacemaker: Observation, pairbeat: Observation): Difference[] {
  const pairs = orderedPairs(story);
  const ofSteps = pacemaker.steps.flatMap((theirs, at) =>
    compareStep(theirs, pairbeat.steps[at]!, pairs).map(
      ([kind, text]): Difference => ({ kind, where: `step ${at + 1} (${theirs.step})`, text }),
    ),
  );
  const ofStatus = onlyInOne(pacemaker.status, pairbeat.status).map(
    (text): Difference => ({ kind: 'status', where: 'the end', text }),
  );
  return [...ofSteps, ...ofStatus];
}

type Finding = [Difference['kind'], string];

function compareStep(pacemaker: StepObservation, pairbeat: StepObservation, pairs: [string, string][]): Finding[] {
  const theirs = callsOf(pacemaker.log);
  const ours = callsOf(pairbeat.log);
  const labels = (calls: Call[]): string[] => calls.map(({ label }) => label);
  const as = (kind: Difference['kind'], texts: string[]): Finding[] => texts.map((text) => [kind, text]);
  const matched = theirs.flatMap((their) => {
    const our = ours.find(({ label }) => label === their.label);
    return our === undefined ? [] : [{ their, our }];
  });
  const overtaken = matched.flatMap((first) =>
    matched
      .filter((next) => first.their.end < next.their.begin && first.our.end > next.our.begin)
      .filter((next) => areDependent(first.their, next.their, pairs))
      .map((next) => `"${next.our.label}" does not wait for "${first.our.label}"`),
  );
  return [
    ...as('trouble', onlyInOne(pacemaker.trouble, pairbeat.trouble)),
    ...as('fencing', onlyInOne(pacemaker.fenced, pairbeat.fenced)),
    ...as('calls', onlyInOne(labels(theirs), labels(ours))),
    ...as('order', overtaken),
    ...matched.flatMap(({ their, our }) => compareMeta(their, our)),
  ];
}

function onlyInOne(pacemaker: readonly string[], pairbeat: readonly string[]): string[] {
  return [
    ...pacemaker.filter((item) => !pairbeat.includes(item)).map((item) => `only Pacemaker: ${item}`),
    ...pairbeat.filter((item) => !pacemaker.includes(item)).map((item) => `only Pairbeat: ${item}`),
  ];
}

function compareMeta(their: Call, our: Call): Finding[] {
  const shown = (value: string | undefined): string => (value === undefined ? 'unset' : `"${value}"`);
  return differingVariables(their.meta, our.meta).map((name) => [
    name === 'timeout' ? 'timeout' : 'environment',
    `${name} is ${shown(our.meta.get(name))}, in Pacemaker ${shown(their.meta.get(name))}: ${our.label}`,
  ]);
}

/** Whether the sequence of two calls is a promise. Otherwise it is an accident of one run. */
function areDependent(first: Call, next: Call, pairs: [string, string][]): boolean {
  const both = [first, next];
  if (both.some(isHealthyMonitor)) return false;
  const isSameNode = first.node === next.node;
  const areInstances = both.every(({ meta }) => meta.has('clone'));
  // After a failed migration both nodes stop the resource at once. Pacemaker's recordings have either one first.
  if (first.resource === next.resource && !isSameNode && both.every(({ action }) => action === 'stop')) return false;
  if (first.resource === next.resource)
    return isSameNode || (areInstances ? areOrderedInClone(first, next) : changes.includes(next.action));
  const isPair = (a: Call, b: Call): boolean => pairs.some(([x, y]) => x === a.resource && y === b.resource);
  const are = (actions: string[]): boolean => both.every(({ action }) => actions.includes(action));
  return (
    (isSameNode || !areInstances) && ((are(upward) && isPair(first, next)) || (are(downward) && isPair(next, first)))
  );
}

/** Across nodes, a promotion waits for a demotion, and notifications surround the action that they announce. */
function areOrderedInClone(first: Call, next: Call): boolean {
  const announces = (notice: Call, type: string, call: Call): boolean =>
    notice.meta.get('notify_type') === type && notice.meta.get('notify_operation') === call.action;
  return (
    (first.action === 'demote' && next.action === 'promote') ||
    announces(first, 'pre', next) ||
    announces(next, 'post', first)
  );
}

function isHealthyMonitor({ action, code }: Call): boolean {
  return action === 'monitor' && (code === '0' || code === '8');
}

function callsOf(log: readonly string[]): Call[] {
  const counts = new Map<string, number>();
  const calls = log.flatMap((line, begin): Call[] => {
    const [edge, node = '', resource = '', action = '', ...rest] = line.split(' ');
    if (edge !== 'begin') return [];
    const meta = parseEnvironment(rest.join(' '));
    const next = log.findIndex((other, at) => at > begin && other.includes(` ${node} ${resource} ${action} `));
    const hasEnded = log[next]?.startsWith('end ') === true;
    const code = hasEnded ? log[next]!.split(' ')[4]! : 'killed';
    const notice = action === 'notify' ? ` ${meta.get('notify_type')}-${meta.get('notify_operation')}` : '';
    const label = `${action}${notice} ${resource} on ${node} = ${code}`;
    return [{ label, node, resource, action, code, meta, begin, end: hasEnded ? next : begin }];
  });
  // Whether a monitor gets its turn between two changes of a resource is a matter of timing.
  const isPassing = (call: Call): boolean =>
    isHealthyMonitor(call) &&
    calls.some(
      ({ node, resource, action, begin }) =>
        begin > call.begin && node === call.node && resource === call.resource && changes.includes(action),
    );
  return calls
    .filter((call) => !isPassing(call))
    .map((call) => {
      const count = (counts.get(call.label) ?? 0) + 1;
      counts.set(call.label, count);
      return count === 1 ? call : { ...call, label: `${call.label} (${count})` };
    });
}
