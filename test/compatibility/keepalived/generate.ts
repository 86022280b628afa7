/**
 * Draws a keepalived configuration for a pair from a seed. The forms come from keepalived.conf(5), whether or not the
 * import knows them. The generator predicts no behaviour: it only notes what each line is responsible for.
 */
import { Draw } from '../scheduler/random-cib/draw.ts';
import { command, type Entry, ipv4Address, ipv6Address, route } from './forms.ts';
import { block, layOut, line, linePerNode, list } from './layout.ts';
import type { Instance, Line, NodeName, Sample, Script, Subject, Topic } from './sample.ts';
import { hostNumber, nodeNames, peerOf, scriptPath } from './sample.ts';
import type { DrawnTracker } from './trackers.ts';
import { scriptUser, trackedFile, trackedInterface, trackedScript, trackerSteps } from './trackers.ts';

/** The parts of the sample that have been drawn so far. */
interface Draft {
  readonly draw: Draw;
  readonly nextNumber: () => number;
  /** The node that starts first. */
  readonly first: NodeName;
  readonly variables: Line[];
  readonly instances: Instance[];
  readonly scripts: Script[];
  readonly trackers: DrawnTracker[];
  readonly destinations: Set<string>;
}

/** What the members of a sync group have in common. An instance outside a sync group has its own. */
interface Group {
  readonly names: readonly string[];
  readonly election: readonly Line[];
  readonly trackers: readonly DrawnTracker[];
  readonly notifications: readonly Line[];
}

export function generateSample(seed: number): Sample {
  const draw = new Draw(seed);
  let number = 0;
  const first = draw.pick<NodeName>(['node1', 'node1', 'node2']);
  const lists = { variables: [], instances: [], scripts: [], trackers: [] };
  const draft: Draft = { draw, nextNumber: () => ++number, first, destinations: new Set(), ...lists };
  const groups = [first, ...draw.some([draw.pick(nodeNames)], 0.25)].map((preferred) => groupLines(draft, preferred));
  const { variables, instances, scripts, trackers } = draft;
  const definitions = trackers.flatMap(({ definition }) => definition);
  const body = draw.chance(0.06) ? [...groups, definitions] : [definitions, ...groups];
  const steps: Sample['steps'] = [
    { action: 'boot', node: first },
    ...trackerSteps(draw, trackers),
    { action: 'stop', node: first },
    { action: 'start', node: first },
  ];
  return { ...layOut(draw, [[...variables, ...globalLines(draft)], ...body]), instances, scripts, trackers, steps };
}

function globalLines({ draw, scripts }: Draft): Line[] {
  if (draw.chance(0.3)) return [];
  const topics = scripts.flatMap(({ name }): Topic[] => [`script ${name}`, `tracker ${name}`]);
  const hasUser = draw.chance(0.35);
  return block(draw, line('global_defs'), [
    ...(draw.chance(0.6) ? linePerNode((node) => `router_id ${node}`) : []),
    ...draw.some([line('vrrp_skip_check_adv_addr'), line('vrrp_garp_master_refresh 60')], 0.3),
    ...draw.some([line('enable_script_security', ...topics)], hasUser ? 0.6 : 0.08),
    ...(hasUser ? [line(`script_user ${scriptUser(draw)}`, ...topics)] : []),
  ]);
}

const ownersOf = (names: readonly string[]): Subject[] => names.map((name): Subject => `owner ${name}`);

function groupLines(draft: Draft, preferred: NodeName): Line[] {
  const { draw, nextNumber } = draft;
  const isSynced = draw.chance(0.25);
  const names = Array.from({ length: isSynced ? 2 : 1 }, () => draw.pick(['VI_', 'web-', 'lan.']) + nextNumber());
  const trackers = drawTrackers(draft, preferred);
  const election = electionLines(draft, preferred, ownersOf(names));
  const group: Group = { names, election, trackers, notifications: isSynced ? notifyLines(draft) : [] };
  const ofGroup = isSynced ? draw.some(trackers, 0.5) : [];
  const ofMembers = trackers.filter((tracker) => !ofGroup.includes(tracker));
  // Members whose priorities differ would hold elections without end, so weights need the same trackers in each.
  const hasWeights = draw.chance(0.2);
  const members = names.flatMap((name, at) =>
    instanceLines(draft, name, group, at === 0 || hasWeights || draw.chance(0.5) ? ofMembers : []),
  );
  if (!isSynced) return members;
  const syncGroup = block(draw, line(`vrrp_sync_group VG_${nextNumber()}`, ...ownersOf(names)), [
    ...block(
      draw,
      line('group'),
      names.map((name) => line(name)),
    ),
    ...(hasWeights ? [line('sync_group_tracking_weight', ...ownersOf(names))] : []),
    ...trackLines(draw, ofGroup),
    ...group.notifications,
  ]);
  return draw.chance(0.7) ? [...syncGroup, ...members] : [...members, ...syncGroup];
}

function drawTrackers({ draw, nextNumber, trackers, scripts }: Draft, preferred: NodeName): DrawnTracker[] {
  const shareable = trackers.filter(({ entry, countsRuns }) => entry.node === undefined && !countsRuns);
  const count = draw.pick(trackers.length === 0 ? [0, 1, 1, 1, 1, 2] : [0, 1]);
  const added = [
    ...Array.from({ length: count }, () => trackedScript(draw, nextNumber(), preferred)),
    ...(trackers.length === 0 && draw.chance(0.15) ? [trackedInterface(draw, preferred)] : []),
    ...(draw.chance(0.04) ? [trackedFile(draw, nextNumber(), preferred)] : []),
  ];
  trackers.push(...added);
  scripts.push(...added.flatMap((tracker) => tracker.scripts));
  return [...draw.some(shareable, 0.6), ...added];
}

function trackLines(draw: Draw, trackers: readonly DrawnTracker[]): Line[] {
  return ['script', 'interface', 'file'].flatMap((kind) => {
    const entries = trackers.filter((tracker) => tracker.kind === kind).map(({ entry }) => entry);
    return list(draw, `track_${kind}`, [...entries, ...draw.some(entries, 0.05)]);
  });
}

function electionLines({ draw, first }: Draft, preferred: NodeName, owners: readonly Subject[]): Line[] {
  const each = (high: string, low: string): Line[] =>
    linePerNode((node) => (node === preferred ? high : low), ...owners).filter(({ text }) => text !== '');
  const usual = draw.pick([
    [101, 100],
    [150, 100],
    [150, 100],
    [100, 90],
    [200, 50],
  ]);
  const [high, low] = draw.chance(0.85)
    ? usual
    : draw.pick([
        [255, 100],
        [254, 250],
        [100, 100],
        [10, 1],
      ]);
  // Without preemption the node that starts first is the owner, so it must be the preferred one.
  const hasNopreempt = preferred === first && draw.chance(0.3);
  const highState = draw.chance(hasNopreempt ? 0.2 : 0.6) ? 'state MASTER' : draw.pick(['state BACKUP', '']);
  return [
    ...each(highState, draw.pick(['state BACKUP', 'state BACKUP', 'state BACKUP', 'state SLAVE', highState, ''])),
    ...draw.some([line('priority 120', ...owners)], 0.06),
    ...each(`priority ${high}`, `priority ${low}`),
    ...(hasNopreempt ? each(draw.chance(0.9) ? 'nopreempt' : '', draw.chance(0.7) ? 'nopreempt' : '') : []),
    ...draw.some(['preempt', 'preempt_delay 2'], 0.07).map((text) => line(text, ...owners)),
  ];
}

function notifyLines({ draw, nextNumber, scripts }: Draft): Line[] {
  const keywords: Script['keyword'][] = [
    ...draw.some(['notify'] as const, 0.45),
    ...draw.some(['notify_master', 'notify_backup', 'notify_fault', 'notify_stop'] as const, draw.pick([0, 0.6])),
  ];
  return [...keywords, ...draw.some(keywords, 0.08)].map((keyword) => {
    const name = `${keyword}${nextNumber()}`;
    scripts.push({ name, keyword });
    const words = [keyword, command(draw, scriptPath(name)), ...draw.some([scriptUser(draw)], 0.12)];
    return line(words.join(' '), `script ${name}`);
  });
}

function instanceLines(draft: Draft, name: string, group: Group, trackers: readonly DrawnTracker[]): Line[] {
  const { draw, nextNumber } = draft;
  const isIPv6 = draw.chance(0.15);
  const device = !isIPv6 && draw.chance(0.2) ? 'eth1' : 'eth0';
  const address = (ofIPv6: boolean): Entry =>
    ofIPv6 ? ipv6Address(draw, nextNumber()) : ipv4Address(draw, nextNumber(), device);
  const addressLine = ({ key, text }: Entry): Line => line(text, `address ${key}`);
  const main = address(isIPv6);
  const further = Array.from({ length: draw.pick([0, 0, 1, 2]) }, () => address(draw.chance(0.06) !== isIPv6));
  const parts = [
    list(draw, 'virtual_ipaddress', [main, ...further].map(addressLine)),
    list(draw, 'virtual_ipaddress_excluded', draw.chance(0.2) ? [addressLine(address(draw.chance(0.6)))] : []),
    routingLines(draft, isIPv6 || main.text.includes('scope') ? undefined : main.key),
    notifyLines(draft),
  ];
  const topics = [...parts.flat(), ...group.notifications].flatMap((one) => one.topics);
  const subjects = topics.filter((topic): topic is Subject => !topic.startsWith('tracker '));
  draft.instances.push({ name, address: main.key, subjects, trackers: group.trackers.map((tracker) => tracker.name) });
  return block(draw, line(`vrrp_instance ${name}`, ...ownersOf(group.names)), [
    ...group.election,
    ...advertLines(draft, device, isIPv6),
    ...draw.sample([...parts, trackLines(draw, trackers)], parts.length + 1).flat(),
  ]);
}

function routingLines({ draw, nextNumber, destinations }: Draft, source: string | undefined): Line[] {
  const routes: Line[] = [];
  for (let left = draw.pick([0, 0, 0, 1, 1, 2]); left > 0; left--) {
    const { key, text } = route(draw, nextNumber(), source);
    if (!destinations.has(key)) routes.push(line(text, `route ${key}`));
    destinations.add(key);
  }
  const from = `10.70.${nextNumber()}.0`;
  const rules = draw.some([line(`from ${from}/24 table 100 preference 500`, `rule ${from}`)], 0.03);
  return [...list(draw, 'virtual_routes', routes), ...list(draw, 'virtual_rules', rules)];
}

function advertLines({ draw, nextNumber, variables }: Draft, device: string, isIPv6: boolean): Line[] {
  const id = nextNumber();
  const hasVariable = draw.chance(0.12);
  if (hasVariable) variables.push(line(`$DEVICE${id}=${device}`));
  const ipv4Network = device === 'eth0' ? '192.168.1.' : '10.0.9.';
  const addressOf = (node: NodeName): string => (isIPv6 ? 'fd00:1::' : ipv4Network) + hostNumber(node);
  const unicast = [
    ...(isIPv6 || draw.chance(0.7) ? linePerNode((node) => `unicast_src_ip ${addressOf(node)}`) : []),
    ...block(
      draw,
      line('unicast_peer'),
      linePerNode((node) => addressOf(peerOf(node))),
    ),
  ];
  const authentication = block(draw, line('authentication'), [line('auth_type PASS'), line('auth_pass 1111')]);
  return [
    line(`interface ${hasVariable ? draw.pick([`$DEVICE${id}`, `\${DEVICE${id}}`]) : device}`),
    line(`virtual_router_id ${id}`),
    ...draw.some([line('advert_int 1')], 0.7),
    ...draw.some(['version 3', 'garp_master_delay 1', 'promote_secondaries', 'accept'], 0.08).map((text) => line(text)),
    ...(draw.chance(0.35) ? unicast : []),
    ...(draw.chance(0.4) ? authentication : []),
  ];
}
