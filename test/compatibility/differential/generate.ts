/** Draws a story from a seed: a small configuration whose placement has no ties, and three events. */
import * as fc from 'fast-check';
import {
  type Configuration,
  cleanup,
  clone,
  colocate,
  database,
  fail,
  group,
  move,
  type NodeName,
  onResource,
  opening,
  order,
  prefer,
  primitive,
  type Step,
  type Story,
  setMeta,
  setParameter,
  setProperty,
  standby,
} from './story.ts';

const node = fc.constantFrom<NodeName>('node1', 'node2');

/** Every configuration has the primitive `web`, on which the events act. */
const configuration: fc.Arbitrary<Configuration> = fc
  .record({
    shape: fc.constantFrom('alone', 'group', 'chain', 'on-clone', 'on-primary'),
    threshold: fc.constantFrom(1, 2, 'INFINITY'),
    stickiness: fc.constantFrom(0, 500),
    migrates: fc.boolean(),
    notify: fc.boolean(),
  })
  .map(({ shape, threshold, stickiness, migrates, notify }) => {
    const web = primitive('web', { 'migration-threshold': threshold, 'allow-migrate': migrates && shape === 'alone' });
    const ip = primitive('ip');
    const shapes = {
      alone: { resources: [web], constraints: [prefer('web')] },
      group: { resources: [group('site', [ip, web])], constraints: [prefer('site')] },
      chain: { resources: [ip, web], constraints: [prefer('ip'), colocate('web', 'ip'), order('ip', 'web')] },
      'on-clone': {
        resources: [clone('caches', primitive('cache'), { notify }), web],
        constraints: [prefer('web'), colocate('web', 'caches'), order('caches', 'web')],
      },
      'on-primary': {
        resources: [database({ notify }), web],
        constraints: [
          colocate('web', 'dbs', { 'with-rsc-role': 'Promoted' }),
          order('dbs', 'web', { 'first-action': 'promote', 'then-action': 'start' }),
        ],
      },
    };
    return { ...shapes[shape], resourceDefaults: { 'resource-stickiness': stickiness } };
  });

/** Each event leaves both nodes in the cluster, so any event can follow any other. */
const event: fc.Arbitrary<Step[]> = node.chain((on) =>
  fc.constantFrom<Step[]>(
    [standby(on), standby(on, 'off')],
    [move('web', on), onResource('web', '--clear')],
    [fail(on, 'web', 'monitor', 7)],
    [fail(on, 'web', 'start'), setParameter('web', 'port', '3'), { kind: 'repair' }],
    [setParameter('web', 'port', '2')],
    [setParameter('web', 'level', '2')],
    [setMeta('web', 'target-role', 'Stopped'), setMeta('web', 'target-role', 'Started')],
    [setProperty('maintenance-mode', 'true'), setProperty('maintenance-mode', 'false')],
    [cleanup('web')],
    [
      { kind: 'stop-service', node: on },
      { kind: 'start-service', node: on },
    ],
    [
      { kind: 'power-cut', node: on },
      { kind: 'start-service', node: on },
    ],
  ),
);

export async function generateStory(seed: number): Promise<Story> {
  const parts = fc.tuple(configuration, event, event, event);
  const [first, ...events] = (
    await fc.sample<[Configuration, Step[], Step[], Step[]]>(parts, { seed, numRuns: 1, plugins: [fc.unbiased()] })
  )[0]!;
  return { name: `seed-${seed}`, steps: [...opening(first), ...events.flat()] };
}
