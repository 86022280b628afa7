/**
 * Explains the scores that keep a resource off a node by themselves, without a colocation: failures, node health and
 * location constraints. A location rule is traced to the node attribute that it tests, and to the resource that sets it.
 *
 * A constraint is there to protect something, so the advice is never to delete it. The exception is the constraint that
 * `crm resource move` or `ban` leaves behind, which is meant to be cleared.
 */
import { maskValue } from '../../base/secret.ts';
import { adviceForUnsetAttribute, attributesUsedBy, locationsIn, setterOf } from '../../cib/rule-attributes.ts';
import { addScores, infinity, printScore } from '../../cib/values.ts';
import type { ClusterState, Node, Primitive, ScoreEntry } from '../model.ts';
import { type Account, accountOf, behind } from './account.ts';

/** Returns why the resource with this configured ID does not run on the node, or undefined if it does. */
export type WhyAbsent = (name: string, node: Node) => Account | undefined;

/**
 * Returns the entry that makes the sum of `entries` negative, if it is. A failure comes before other bans, because it
 * is the one that nobody intended.
 */
export function decidingBan(entries: readonly ScoreEntry[]): ScoreEntry | undefined {
  if (entries.map(({ score }) => score).reduce(addScores, 0) >= 0) return undefined;
  const lowest = Math.min(...entries.map(({ score }) => score));
  const bans = entries.filter(({ score }) => score === lowest);
  // A refused start also raises the fail count, but only the refusal names the cause.
  const refusal = bans.find(({ why }) => why.rule === 'refused');
  return refusal ?? bans.find(({ why }) => ['failures', 'failure'].includes(why.rule)) ?? bans[0];
}

export function banAccount(
  cluster: ClusterState,
  primitive: Primitive,
  ban: ScoreEntry,
  whyAbsent: WhyAbsent,
): Account {
  if (ban.why.rule === 'location') return locationAccount(cluster, ban, whyAbsent);
  const account = accountOf(ban.why, primitive.name);
  if (ban.why.rule !== 'health') return account;
  const alarms = [...ban.node.attributes]
    .filter(([name, value]) => name.startsWith('#health') && !/^(green|\+?\d+)$/i.test(value))
    .map(([name, value]) => `${name} is ${value}`);
  return alarms.length === 0 ? account : { ...account, root: `${account.root} (${alarms.join(', ')})` };
}

function locationAccount(cluster: ClusterState, ban: ScoreEntry, whyAbsent: WhyAbsent): Account {
  const { why, score, node, resource, promotedOnly } = ban;
  const id = why.by ?? '';
  const object = promotedOnly ? 'its promotion' : 'it';
  const effect = score <= -infinity ? `forbids ${object}` : `gives ${object} a negative score (${printScore(score)})`;
  const root = `the location constraint ${id} ${effect}`;
  if (id.startsWith('cli-')) {
    const advice = `"crm resource move" or "ban" has left ${id} behind. When its purpose is over, run "crm resource clear ${resource.name}".`;
    return { steps: [], root, advice };
  }
  if (id.startsWith('drbd-fence-by-handler')) {
    const advice =
      'DRBD has set this constraint because the data there may be outdated. Reconnect DRBD ("drbdadm status"); it lifts the constraint after the resynchronization.';
    return { steps: [], root, advice };
  }
  if (id.startsWith('pairbeat-add-postgresql-stop-')) {
    const advice =
      '"pairbeat add postgresql" has set this constraint, and the copy there may be outdated or half changed. If that command has ended, start both hosts, and run "pairbeat resume" where it was typed. If a host is lost for good, run "pairbeat resume --peer-lost" on the other.';
    return { steps: [], root, advice };
  }
  const rules = locationsIn(cluster.cib).find((constraint) => constraint.id === id)?.rules ?? [];
  const attributes = attributesUsedBy(cluster.cib, rules);
  if (attributes.length === 0) {
    const isTimed = rules.some(({ expressions }) => expressions.some(({ kind }) => kind === 'date'));
    return { steps: [], root: isTimed ? `${root} at this time` : root };
  }
  const values = attributes.map((name) => {
    const value = node.attributes.get(name);
    return `${name} is ${value === undefined ? 'not set' : maskValue(name, value)}`;
  });
  const text = `${root}, because ${values.join(' and ')}`;
  // Of several attributes, one that is missing or 0 is the likely cause.
  const suspect = attributes.find((name) => (node.attributes.get(name) ?? '0') === '0') ?? attributes[0]!;
  return attributeAccount(cluster, text, suspect, node, whyAbsent);
}

/** Continues `text` with the reason why the attribute has its value on the node. */
function attributeAccount(
  { cib }: ClusterState,
  text: string,
  attribute: string,
  node: Node,
  whyAbsent: WhyAbsent,
): Account {
  const value = node.attributes.get(attribute);
  const setter = setterOf(cib, attribute);
  if (setter === undefined) {
    if (value === undefined)
      return { steps: [], root: `${text}, and no resource sets it`, advice: adviceForUnsetAttribute(cib, attribute) };
    // A `pingd` line in ha.cf sets the attribute without a resource.
    const advice = attribute === 'pingd' ? `Check the network between ${node.name} and its ping nodes.` : undefined;
    return { steps: [], root: text, advice };
  }
  const absence = whyAbsent(setter.id, node);
  if (absence !== undefined) return behind(`${text}, and ${setter.id}, which sets it, does not run there: `, absence);
  if (value === undefined) {
    const advice = `Wait for the first monitor of ${setter.id}. If ${attribute} stays unset, check that ${setter.id} has a monitor operation.`;
    return { steps: [], root: `${text}: ${setter.id} has not set it yet`, advice };
  }
  if (setter.pingTargets === undefined)
    return {
      steps: [],
      root: `${text}, as set by ${setter.id}`,
      advice: `Check what ${setter.id} monitors on ${node.name}.`,
    };
  return {
    steps: [],
    root: `${text}: ${setter.id} reaches ${value === '0' ? 'none' : 'too few'} of its targets (${setter.pingTargets})`,
    advice: `Repair the network between ${node.name} and ${setter.pingTargets}.`,
  };
}
