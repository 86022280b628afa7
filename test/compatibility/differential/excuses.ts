/** The differences that are deliberate. Each names its row in docs/reference/pacemaker-differences.md. */
import type { Difference } from './compare.ts';
import type { Observation } from './observation.ts';
import { describeStep, type Story } from './story.ts';

/** A story with what each cluster did in it. */
export interface Played {
  readonly story: Story;
  readonly pacemaker: Observation;
  readonly pairbeat: Observation;
}

/** What the groups `step`, `id` and `node` of a pattern have matched. `at` is an index, and the last one for "the end". */
interface Place {
  readonly at: number;
  readonly id: string;
  readonly node: string;
}

export interface Excuse {
  /** The first cell of the row. */
  readonly row: string;
  /** It is tested against `STORY, WHERE, KIND: TEXT`. */
  readonly pattern: RegExp;
  /** Tests for the row's situation, if the same line would be a real difference in another one. */
  readonly appliesTo?: (played: Played, place: Place) => boolean;
}

export const excuses: readonly Excuse[] = [
  {
    row: 'A reloadable parameter changes after a cleanup has probed the running resource',
    pattern:
      /, step (?<step>\d+) .*, calls: only (Pacemaker: (stop|start|monitor)|Pairbeat: reload-agent) (?<id>\w+) on (?<node>\w+) = 0$/,
    appliesTo: reloadsAfterProbe,
  },
  {
    row: 'A change of parameters restarts a sticky resource, and ends its failure on the node that it prefers',
    pattern: /, step (?<step>\d+) .*, calls: only \w+: (start|monitor) (?<id>\w+) on \w+ = 0$/,
    appliesTo: restartsInPlace,
  },
  {
    row: 'A change of parameters restarts a sticky resource, and ends its failure on the node that it prefers',
    pattern: /, the end, status: only \w+: resource (?<id>\w+) Started \w+$/,
    appliesTo: restartsInPlace,
  },
  {
    // A monitor that is killed for its timeout still shows as a difference, by its fail count and its recovery.
    row: 'A monitor is running when another action on its resource is due',
    pattern: /, step (?<step>\d+) .*, calls: only Pairbeat: monitor (?<id>\w+) on (?<node>\w+) = killed( \(\d+\))?$/,
    // The agent's monitor never takes as long as a notification or a reload waits.
    appliesTo: ({ pairbeat }, place) =>
      ['stop', 'promote', 'demote', 'migrate_to'].some((action) => hasCalled(pairbeat, place, action)),
  },
  {
    row: 'Maintenance ends, or a resource is managed again',
    pattern:
      /(-n maintenance(-mode)? -v false|-p is-managed -v true)\), calls: only Pairbeat: probe \w+ on \w+ = [078]$/,
  },
  {
    row: '`on-fail=demote` has demoted an instance and promoted it again',
    pattern: /^on-fail-demote, step 3 .*, calls: only Pairbeat: monitor db on node1 = 8$/,
  },
  {
    row: 'Variables that Pacemaker leaves out',
    pattern:
      /, environment: (name|interval|promotable|ordered|interleave|own_option|HA_(DIR|FUNCS|RCDIR|SBIN_DIR|RSCTMP|VARRUN)) is "[^"]*", in Pacemaker unset: /,
  },
  {
    row: 'Variables that describe the installation',
    pattern:
      /, environment: ((PATH|LANG|OCF_ROOT|OCF_RESKEY_crm_feature_set|(HA|PCMK)_(LOGFACILITY|logfacility)) is "|((HA|PCMK)_(LOGFILE|logfile|cluster_type)|PCMK_service) is )/,
  },
  {
    row: 'A running resource is deleted',
    pattern:
      /^options-of-every-operation, step 4 .*, \w+: (OCF_RESKEY_level is "2"|on_fail is "block"|timeout is "50000"), in Pacemaker \S+ stop /,
  },
];

export function describeDifference(story: string, { where, kind, text }: Difference): string {
  return `${story}, ${where}, ${kind}: ${text}`;
}

/** An excuse holds only while `page` has its row. */
export function isExcused(line: string, page: string, played: Played, known = excuses): boolean {
  return known.some(({ row, pattern, appliesTo }) => {
    const match = pattern.exec(line);
    if (match === null || !page.includes(`\n| ${row} |`)) return false;
    const { step = played.story.steps.length, id = '', node = '' } = match.groups ?? {};
    return appliesTo?.(played, { at: Number(step) - 1, id, node }) ?? true;
  });
}

function hasCalled({ steps }: Observation, { at, id, node }: Place, action: string): boolean {
  return steps[at]!.log.some((line) => line.startsWith(`begin ${node} ${id} ${action} `));
}

/** `level` is the agent's reloadable parameter, and `port` needs a restart. */
function setsParameter({ steps }: Story, { at, id }: Place, name: 'level' | 'port'): boolean {
  return describeStep(steps[at]!).startsWith(`crm_resource -r ${id} -p ${name} `);
}

/** Pairbeat reloaded and Pacemaker restarted a resource that a cleanup had probed since its last start. */
function reloadsAfterProbe({ story, pacemaker, pairbeat }: Played, place: Place): boolean {
  const lastStepWith = (action: string): number =>
    story.steps.findLastIndex((_, at) => at < place.at && hasCalled(pacemaker, { ...place, at }, action));
  const probedAt = lastStepWith('probe');
  return (
    setsParameter(story, place, 'level') &&
    probedAt > lastStepWith('start') &&
    describeStep(story.steps[probedAt]!).endsWith('--cleanup') &&
    hasCalled(pairbeat, place, 'reload-agent') &&
    hasCalled(pacemaker, place, 'start')
  );
}

/** Pairbeat restarted a sticky resource in place, and Pacemaker moved it back to a node where it had failed. */
function restartsInPlace({ story, pacemaker, pairbeat }: Played, place: Place): boolean {
  const before = story.steps.slice(0, place.at);
  const defaults = before.findLast((step) => step.kind === 'commit')?.configuration.resourceDefaults;
  if (!setsParameter(story, place, 'port') || Number(defaults?.['resource-stickiness'] ?? 0) <= 0) return false;
  return before.some((step) => {
    if (step.kind !== 'fault' || step.resource !== place.id) return false;
    const here = { ...place, node: step.node === 'node1' ? 'node2' : 'node1' };
    const isRestart = hasCalled(pairbeat, here, 'stop') && hasCalled(pairbeat, here, 'start');
    return isRestart && hasCalled(pacemaker, { ...place, node: step.node }, 'start');
  });
}
