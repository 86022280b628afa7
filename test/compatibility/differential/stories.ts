/** The written stories: tasks that Pacemaker's guides teach. After a change to one, record it again. */
import {
  type Configuration,
  cleanup,
  clone,
  colocate,
  commit,
  database,
  fail,
  group,
  monitor,
  move,
  onResource,
  opening,
  order,
  prefer,
  primitive,
  type Step,
  type Story,
  setAttribute,
  setMeta,
  setParameter,
  setProperty,
  standby,
  type Values,
} from './story.ts';

function story(name: string, configuration: Configuration, ...steps: Step[]): Story {
  return { name, steps: [...opening(configuration), ...steps] };
}

/** One resource that prefers node1. */
function web(meta: Values = {}, ...operations: Values[]): Configuration {
  return {
    resources: [primitive('web', meta, operations.length > 0 ? operations : [monitor])],
    constraints: [prefer('web')],
  };
}

const members = ['ip', 'disk', 'app'].map((id) => primitive(id));
const site: Configuration = { resources: [group('site', members)], constraints: [prefer('site')] };
const ipAndWeb: Configuration = {
  resources: [primitive('ip'), primitive('web')],
  constraints: [prefer('ip'), colocate('web', 'ip'), order('ip', 'web')],
};
const guest = web(
  { 'allow-migrate': true },
  monitor,
  { name: 'migrate_to', timeout: '90s' },
  { name: 'migrate_from', timeout: '70s' },
);
const databaseAndIp: Configuration = {
  resources: [database(), primitive('ip')],
  constraints: [
    colocate('ip', 'dbs', { 'with-rsc-role': 'Promoted' }),
    order('dbs', 'ip', { 'first-action': 'promote', 'then-action': 'start' }),
  ],
};
const crash = (id: string): Step => fail('node1', id, 'monitor', 7);

export const stories: readonly Story[] = [
  story('standby-and-back', ipAndWeb, standby('node1'), standby('node1', 'off')),
  story('crash-of-a-group-member', site, crash('disk')),
  story('switchover-with-notifications', { resources: [database({ notify: true })] }, standby('node1')),
  story('live-migration', guest, move('web', 'node2')),
  story('power-cut-of-the-active-node', site, { kind: 'power-cut', node: 'node1' }),
  story(
    'stop-the-cluster-service',
    ipAndWeb,
    { kind: 'stop-service', node: 'node1' },
    { kind: 'start-service', node: 'node1' },
  ),
  story('failed-start-and-cleanup', web(), fail('node1', 'web', 'start'), crash('web'), cleanup('web')),
  story('failed-stop-fences', web(), fail('node1', 'web', 'stop'), move('web', 'node2')),
  story('change-parameters', ipAndWeb, setParameter('ip', 'port', '2'), setParameter('ip', 'level', '2')),
  story(
    'maintenance-mode',
    web(),
    setProperty('maintenance-mode', 'true'),
    move('web', 'node2'),
    setProperty('maintenance-mode', 'false'),
  ),
  story('failed-promotion', { resources: [database()] }, fail('node2', 'db', 'promote'), standby('node1')),
  story('failed-departure', guest, fail('node1', 'web', 'migrate_to'), move('web', 'node2')),
  story('failed-arrival', guest, fail('node2', 'web', 'migrate_from'), move('web', 'node2')),
  story('move-and-clear', site, move('site', 'node2'), onResource('site', '--clear')),
  story('migration-threshold', web({ 'migration-threshold': 2 }), crash('web'), crash('web')),
  story(
    'stickiness',
    { ...web(), resourceDefaults: { 'resource-stickiness': 200 } },
    standby('node1'),
    standby('node1', 'off'),
  ),
  story(
    'disable-a-group-member',
    site,
    setMeta('disk', 'target-role', 'Stopped'),
    setMeta('disk', 'target-role', 'Started'),
  ),
  story(
    'timeouts-and-defaults',
    { ...web({}, monitor, { name: 'start', timeout: '45s' }), operationDefaults: { timeout: '33s' } },
    standby('node1'),
  ),
  story('address-follows-the-primary', databaseAndIp, standby('node1')),
  story('failure-of-the-primary', databaseAndIp, fail('node1', 'db', 'monitor', 9)),
  story('on-fail-demote', { resources: [database({}, { 'on-fail': 'demote' })] }, fail('node1', 'db', 'monitor', 9)),
  story('on-fail-block', web({}, { ...monitor, 'on-fail': 'block' }), crash('web'), cleanup('web')),
  story('on-fail-stop', web({}, { ...monitor, 'on-fail': 'stop' }), crash('web')),
  story('on-fail-ignore', web({}, { ...monitor, 'on-fail': 'ignore' }), fail('node1', 'web', 'monitor')),
  story('hard-error-moves-away', web(), fail('node1', 'web', 'monitor', 5)),
  story('fatal-error-stops-everywhere', web(), fail('node1', 'web', 'monitor', 6)),
  story('monitor-times-out', web({}, { ...monitor, timeout: '3s' }), fail('node1', 'web', 'monitor', 'hang')),
  story(
    'crash-of-a-clone-instance',
    { resources: [clone('caches', primitive('cache'), { notify: true })] },
    crash('cache'),
  ),
  story(
    'interleaved-clones',
    {
      resources: [
        clone('locks', primitive('lock'), { interleave: true }),
        clone('disks', primitive('disk'), { interleave: true }),
      ],
      constraints: [order('locks', 'disks'), colocate('disks', 'locks')],
    },
    crash('lock'),
  ),
  story(
    'add-and-remove-a-member',
    { ...site, resources: [group('site', [primitive('ip'), primitive('app')])] },
    commit(site),
    commit({ ...site, resources: [group('site', members.slice(0, 2))] }),
  ),
  story(
    'unmanaged-resource',
    web(),
    setMeta('web', 'is-managed', 'false'),
    crash('web'),
    setMeta('web', 'is-managed', 'true'),
  ),
  story(
    'node-maintenance',
    web(),
    setAttribute('node1', 'maintenance', 'true'),
    setParameter('web', 'port', '2'),
    setAttribute('node1', 'maintenance', 'false'),
  ),
  story(
    'keep-apart',
    {
      resources: [primitive('live'), primitive('test')],
      constraints: [prefer('live'), colocate('test', 'live', { score: '-INFINITY' })],
    },
    standby('node1'),
  ),
  story(
    'follow-an-attribute',
    {
      ...web(),
      constraints: [
        prefer('web'),
        {
          element: 'rsc_location',
          attributes: { rsc: '%web' },
          rule: { attribute: 'uplink', operation: 'eq', value: 'down' },
        },
      ],
    },
    setAttribute('node1', 'uplink', 'down'),
  ),
  story('opt-in-cluster', { ...web(), properties: { 'symmetric-cluster': false } }, standby('node1')),
  story('no-discovery', {
    ...web(),
    constraints: [prefer('web', 'node2', { score: '-INFINITY', 'resource-discovery': 'never' })],
  }),
  story(
    'retry-a-failed-start',
    { ...web({ 'migration-threshold': 3 }), properties: { 'start-failure-is-fatal': false } },
    fail('node1', 'web', 'start'),
    crash('web'),
  ),
  story('ban-and-refresh', web(), onResource('web', '--ban', '-N', 'node1'), onResource('web', '--refresh')),
  story('on-fail-standby', web({}, { ...monitor, 'on-fail': 'standby' }), crash('web'), cleanup('web')),
  story(
    'options-of-every-operation',
    web(
      { 'allow-migrate': true, 'own-option': 'two words', priority: 5, 'failure-timeout': '10min' },
      { ...monitor, timeout: '1min', description: 'A check', enabled: true, 'on-fail': 'restart' },
      { name: 'monitor', timeout: '25s' },
      { name: 'start', timeout: 40, 'start-delay': '200ms', 'record-pending': false },
      { name: 'stop', timeout: '50s', 'on-fail': 'block' },
    ),
    setParameter('web', 'level', '2'),
    move('web', 'node2'),
    commit({ resources: [] }),
  ),
  story(
    'stop-the-replica-and-the-primary',
    { resources: [database({ notify: true, 'own-option': 'yes' })] },
    standby('node2'),
    standby('node1'),
  ),
  story(
    'notifications-in-a-cloned-group',
    { resources: [clone('stacks', group('stack', [primitive('lock'), primitive('disk')]), { notify: true })] },
    standby('node2'),
  ),
  story(
    'notifications-in-a-unique-clone',
    { resources: [clone('workers', primitive('worker'), { notify: true, 'globally-unique': true, ordered: true })] },
    standby('node2'),
  ),
  story('power-cut-of-the-primary', databaseAndIp, { kind: 'power-cut', node: 'node1' }),
];
