/** Generates a walk from a seed: a series of ordinary events that happen to a typical running pair. */
import { services } from '../everyday/services.ts';
import { Draw } from '../random-cib/draw.ts';
import { type Episode, RunningPair } from './running-pair.ts';

const names = ['node1', 'node2'] as const;

/** The settings that commits change. */
interface Requests {
  /** By resource: its target-role, whether it is managed, and how often its parameters have changed. */
  readonly roles: Record<string, string>;
  readonly unmanaged: Set<string>;
  readonly versions: Record<string, number>;
  /** By resource: its preferred node and the score. */
  readonly moves: Record<string, readonly [node: string, score: string]>;
}

export interface WalkStep {
  readonly title: string;
  readonly episodes: readonly Episode[];
  /** The resources that run afterwards, as `node key`. */
  readonly running: readonly string[];
}

export function* walk(seed: number, steps: number): Generator<WalkStep> {
  const draw = new Draw(seed);
  const chosen = draw.sample(services, draw.between(1, 3));
  const tops = chosen.flatMap(({ resources }) => topsOf(resources));
  const primitives = chosen.flatMap(({ single = [], cloned = [], promotable = [] }) => [
    ...single,
    ...cloned,
    ...promotable,
  ]);
  const promotable = chosen.flatMap((service) => service.promotable ?? []);
  const requests: Requests = { roles: {}, unmanaged: new Set(), versions: {}, moves: {} };
  const write = (): string =>
    cibText(
      chosen.map(({ resources }) => resources).join(''),
      chosen.map(({ constraints = '' }) => constraints).join(''),
      requests,
    );
  const pair = new RunningPair(write());
  const commit = (title: string): string => {
    pair.commit(write());
    return title;
  };
  const score = (): string => {
    const [key, name] = [draw.pick(promotable), draw.pick(names)];
    const value = draw.pick(['5', '100', '1000', '10000']);
    pair.say(name, `master-${key}`, value);
    return `${key} has the score ${value} on ${name}`;
  };
  const events: readonly (() => string | undefined)[] = [
    () => {
      const [name, value] = [draw.pick(names), draw.pick(['on', 'off', 'off'])];
      pair.say(name, 'standby', value);
      return `standby=${value} for ${name}`;
    },
    () => {
      const instances = pair.running.filter(([, key]) => !key.includes('#'));
      if (instances.length === 0) return undefined;
      const [name, key] = draw.pick(instances);
      pair.die(name, key);
      return `${key} dies on ${name}`;
    },
    () => {
      const [key, name] = [draw.pick(primitives), draw.pick(names)];
      pair.failNextStart(name, key);
      const other = name === 'node1' ? 'node2' : 'node1';
      pair.say(other, 'standby', 'on');
      pair.say(name, 'standby', 'off');
      return `${other} goes to standby, and the next start of ${key} on ${name} fails`;
    },
    () => {
      pair.forgetFailures();
      return 'failures are forgotten';
    },
    () => {
      const top = draw.pick(tops);
      requests.moves[top] = [draw.pick(names), draw.pick(['INFINITY', '-INFINITY', '200'])];
      return commit(`${top} gets ${requests.moves[top].join(' ')}`);
    },
    () => {
      const top = draw.pick(tops);
      delete requests.moves[top];
      return commit(`${top} may be where it wants`);
    },
    () => {
      const top = draw.pick(tops);
      requests.roles[top] = requests.roles[top] === 'Stopped' ? 'Started' : 'Stopped';
      return commit(`target-role=${requests.roles[top]} for ${top}`);
    },
    () => {
      const key = draw.pick(primitives);
      requests.versions[key] = (requests.versions[key] ?? 0) + 1;
      return commit(`a parameter of ${key} changes`);
    },
    () => {
      const top = draw.pick(tops);
      if (!requests.unmanaged.delete(top)) requests.unmanaged.add(top);
      return commit(`${top} is ${requests.unmanaged.has(top) ? 'not ' : ''}managed`);
    },
    ...(promotable.length === 0 ? [] : [score, score, score]),
  ];
  const settled = (title: string): WalkStep => ({
    title,
    episodes: pair.settle(),
    running: pair.running.map(([name, key]) => `${name} ${key}`).sort(),
  });
  yield settled(chosen.map(({ title }) => title).join(', '));
  for (let step = 1; step < steps; step++) {
    let title: string | undefined;
    while (title === undefined) title = draw.pick(events)();
    yield settled(title);
  }
}

/** Returns the top-level resources. */
const topsOf = (resources: string): string[] =>
  [...resources.matchAll(/<(primitive|group|clone) id="([^"]+)".*?<\/\1>/gs)].map(([, , id]) => id!);

function cibText(resources: string, constraints: string, { roles, unmanaged, versions, moves }: Requests): string {
  const withMeta = resources.replace(
    /<(primitive|group|clone) id="([^"]+)"[^>]*>/g,
    (start, kind: string, id: string) => {
      const meta = [
        ...(roles[id] === undefined ? [] : [['target-role', roles[id]]]),
        ...(unmanaged.has(id) ? [['is-managed', 'false']] : []),
      ];
      const version = kind === 'primitive' ? versions[id] : undefined;
      const parameters =
        version === undefined
          ? ''
          : `<instance_attributes id="${id}-walk-a"><nvpair id="${id}-walk-v" name="version" value="${version}"/></instance_attributes>`;
      if (meta.length === 0) return `${start}${parameters}`;
      const pairs = meta.map(([name, value]) => `<nvpair id="${id}-walk-${name}" name="${name}" value="${value}"/>`);
      return `${start}<meta_attributes id="${id}-walk">${pairs.join('')}</meta_attributes>${parameters}`;
    },
  );
  const locations = Object.entries(moves).map(
    ([id, [node, score]]) => `<rsc_location id="walk-${id}" rsc="${id}" node="${node}" score="${score}"/>`,
  );
  return `<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="9" num_updates="0"><configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o-fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>${withMeta.replaceAll('"10s"', '"1s"').replaceAll('"11s"', '"2s"')}</resources>
    <constraints>${constraints}${locations.join('')}</constraints>
    <rsc_defaults><meta_attributes id="defaults"><nvpair id="d-stickiness" name="resource-stickiness" value="1"/></meta_attributes></rsc_defaults>
  </configuration><status/></cib>`;
}
