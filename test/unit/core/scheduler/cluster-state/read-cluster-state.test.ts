import { describe, expect, it } from 'vitest';
import { upgradeOldOptions } from '../../../../../src/core/cib/old-options.ts';
import { parseCib } from '../../../../../src/core/cib/xml.ts';
import { type Cluster, clusterStateOf, dummy, md5, meta, nowS, primitiveOf } from '../cluster.ts';

const web = (did: string, inside = '', more: Partial<Cluster> = {}) =>
  primitiveOf(clusterStateOf({ resources: dummy('web', inside), one: { did: { web: did } }, ...more }), 'web');

describe('the meaning of a recorded result', () => {
  it.each([
    ['start=0', 'one 1'],
    ['monitor=0', 'one 1'],
    ['monitor=7', ''],
    ['monitor=5', ''],
    ['monitor=8', 'one 2'],
    ['monitor=1', 'one 1 restart'],
    ['start=0 monitor/10000=7', 'one 1 restart'],
    ['start=0 monitor/10000=0', 'one 1'],
    ['start=1', 'one 1 restart'],
    ['start=0 stop=0', ''],
    ['start=0 stop=1', 'one 1 block'],
    ['start=0 promote=0', 'one 2'],
    ['start=0 promote=0 demote=0', 'one 1'],
    ['start=-1', 'one 1 (start)'],
  ])('%s: %s', (did, expected) => {
    const seen = web(did).active.map(({ node, role, failure, pending }) =>
      [node.name, role, failure?.onFail, pending && `(${pending})`].filter(Boolean).join(' '),
    );
    expect(seen.join()).toBe(expected);
  });

  it('keeps a program that is not installed off the node, without calling it a failure', () => {
    const { active, records } = web('monitor=5');
    expect(active).toEqual([]);
    expect([...records.values()][0]?.refused?.where).toBe('here');
  });

  it('expires failures after failure-timeout, except counted ones of an operation with on-fail=block', () => {
    const old = `start=0 monitor/10000=1@${nowS - 100}`;
    const timeout = meta('web', { 'failure-timeout': '60s' });
    const operations = (onFail: string) =>
      `${timeout}<operations><op id="m" name="monitor" interval="10s" on-fail="${onFail}"/></operations>`;
    expect(web(old, timeout).active[0]?.failure).toBeUndefined();
    expect(web(old, operations('restart')).active[0]?.failure).toBeUndefined();
    const attributes = { 'fail-count-web#monitor_10000': '1', 'last-failure-web#monitor_10000': `${nowS - 100}` };
    const one = { did: { web: old }, attributes };
    const defaults = `<op_defaults>${meta('ops', { 'on-fail': 'block' })}</op_defaults>`;
    expect(web(old, operations('block'), { one }).blocked).toBeDefined();
    expect(web(old, operations('block')).blocked).toBeUndefined();
    expect(web(old, timeout, { one, defaults }).blocked).toBeUndefined();
  });

  it('keeps the promoted role that an expired failure shows', () => {
    const timeout = meta('web', { 'failure-timeout': '60s' });
    const { active } = web(`start=0 monitor/10000=9@${nowS - 100}`, timeout);
    expect(active.map(({ role, failure }) => [role, failure])).toEqual([[2, undefined]]);
  });

  it('knows whether parameters have changed since the start', () => {
    const changed = '<instance_attributes id="i"><nvpair id="p" name="port" value="80"/></instance_attributes>';
    const definition = (inside: string) => [...web('start=0', inside).records.values()][0]?.definition;
    expect(definition('')).toBe('current');
    expect(definition(changed)).toBe('restart');
  });

  it('expects a resource that has left its source on the migration target', () => {
    const active = (one: string, two: string) => {
      const resources = dummy('vm', meta('vm', { 'allow-migrate': 'true' }));
      const cluster = clusterStateOf({ resources, one: { did: { vm: one } }, two: { did: { vm: two } } });
      return primitiveOf(cluster, 'vm').active.map(({ node, migrating }) =>
        `${node.name} ${migrating?.arrived ?? ''}`.trim(),
      );
    };
    const before = `monitor=7@${nowS - 100}`;
    expect(active('start=0 migrate_to=0', before)).toEqual(['two', 'one false']);
    expect(active('start=0 migrate_to=0', `${before} migrate_from=0`)).toEqual(['two', 'one true']);
    expect(active('start=0 migrate_to=0 stop=0', `${before} migrate_from=0`)).toEqual(['two']);
    expect(active('start=0 migrate_to=-1', before)).toEqual(['one']);
  });
});

describe('the state of a node', () => {
  const node = (is: string, fencing: string) => {
    const options = { 'stonith-enabled': fencing };
    const [, two] = clusterStateOf({ resources: '', options, two: { is } }).nodes;
    return [two?.online && 'online', two?.unclean && 'unclean', two?.pending && 'pending'].filter(Boolean).join(' ');
  };
  it.each([
    ['in_ccm="true" crmd="online" join="member" expected="member"', 'online', 'online'],
    ['in_ccm="1700000000" crmd="1700000000" join="member" expected="member"', 'online', 'online'],
    ['in_ccm="false" crmd="offline" join="down" expected="down"', '', ''],
    ['in_ccm="false" crmd="offline" join="down" expected="member"', 'unclean', ''],
    ['in_ccm="true" crmd="online" join="pending" expected="member"', 'online pending', ''],
  ])('%s', (is, withFencing, without) => {
    expect([node(is, 'true'), node(is, 'false')]).toEqual([withFencing, without]);
  });
});

it('keeps a node in standby after on-fail=standby, even when the resource has stopped', () => {
  const resources = dummy('a', '<operations><op id="m" name="monitor" interval="10s" on-fail="standby"/></operations>');
  const [one] = clusterStateOf({ resources, one: { did: { a: 'start=0 monitor/10000=1 stop=0' } } }).nodes;
  expect(one?.standbyOnFail).toBe(true);
});

it('does not fence a node that is to be terminated once it has left', () => {
  const down = 'in_ccm="false" crmd="offline" join="down" expected="down"';
  const fence = (is?: string) =>
    clusterStateOf({
      resources: dummy('a'),
      options: { 'stonith-enabled': 'true' },
      one: { attributes: { terminate: 'true' }, ...(is === undefined ? {} : { is }) },
    }).nodes[0]?.fence?.rule;
  expect([fence(), fence(down)]).toEqual(['terminate', undefined]);
});

it('treats loss-policy=fence as stop if fencing is off', () => {
  const constraints = '<rsc_ticket id="t" rsc="a" ticket="T" loss-policy="fence"/>';
  const onLossWith = (fencing: string) =>
    clusterStateOf({ resources: dummy('a'), constraints, options: { 'stonith-enabled': fencing } }).tickets[0]?.onLoss;
  expect([onLossWith('false'), onLossWith('true')]).toEqual(['stop', 'fence']);
});

it('does not touch a running resource that is frozen without its ticket', () => {
  const constraints = '<rsc_ticket id="t" rsc="a" ticket="T" loss-policy="freeze"/>';
  const cluster = clusterStateOf({ resources: dummy('a'), constraints, one: { did: { a: 'start=0' } } });
  expect(primitiveOf(cluster, 'a').options.unmanaged).toEqual({ rule: 'ticket', by: 'T' });
});

it('reads the options of old schemas', () => {
  const old = parseCib(`<cib validate-with="pacemaker-1.2"><configuration><crm_config><cluster_property_set id="s">
    <nvpair id="a" name="stonith_enabled" value="false"/><nvpair id="b" name="default-resource-stickiness" value="7"/>
    </cluster_property_set></crm_config><nodes/><resources/><constraints/></configuration><status/></cib>`);
  if (!old.ok) throw new Error('unreadable');
  const { properties, resourceDefaults } = upgradeOldOptions(old.value.cib).configuration;
  expect(properties[0]?.pairs[0]?.name).toBe('stonith-enabled');
  expect(resourceDefaults[0]?.pairs).toEqual([{ name: 'resource-stickiness', value: '7' }]);
});

it('limits the instances of a clone, with a warning', () => {
  const cluster = clusterStateOf({
    resources: `<clone id="c">${meta('c', { 'clone-max': '100000000' })}${dummy('web')}</clone>`,
  });
  expect(cluster.primitives).toHaveLength(1000);
  expect(cluster.warnings[0]?.code).toBe('clone-max-too-large');
});

it('gives the digest that an agent host records', () => {
  expect(web('start=0').digestOf(clusterStateOf({ resources: '' }).nodes[0]!, 0, 'start')).toBe(
    md5(' <parameters/>\n'),
  );
});
