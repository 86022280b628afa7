/** Tests the stop order that groups and mandatory orders give, for stopping without a plan. */
import { expect, it } from 'vitest';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import { cibOf, dummy, environment } from './cluster.ts';

const planning = { ...environment, nameCall: environment.md5 };
const soonerOf = (resources: string, constraints = ''): Record<string, readonly string[]> => {
  const { stopOrder = {} } = prepareConfiguration(
    cibOf(resources, {}, constraints),
    'd',
    'node1',
    planning,
  ).configuration;
  return Object.fromEntries(
    Object.entries(stopOrder).flatMap(([key, { after }]) => (after.length > 0 ? [[key, after]] : [])),
  );
};
const order = (first: string, then: string, more = ''): string =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}" ${more}/>`;

it('members of a group stop from the end', () => {
  expect(soonerOf(`<group id="g">${dummy('vip')}${dummy('disk')}${dummy('web')}</group>`)).toEqual({
    vip: ['disk'],
    disk: ['web'],
  });
});

it('a resource ordered after a group stops before all its members', () => {
  expect(soonerOf(`<group id="g">${dummy('vip')}${dummy('disk')}</group>${dummy('web')}`, order('g', 'web'))).toEqual({
    vip: ['disk', 'web'],
    disk: ['web'],
  });
});

it.each(['kind="Optional"', 'symmetrical="false"'])('an order with %s does not affect stops', (more) => {
  expect(soonerOf(dummy('one') + dummy('two'), order('one', 'two', more))).toEqual({});
});

it('an instance is demoted before it stops', () => {
  const promotable = '<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>';
  expect(soonerOf(`<clone id="c">${promotable}${dummy('db')}</clone>`)).toEqual({ db: ['db#promoted'] });
});

const groundsOf = (resources: string, constraints: string): Record<string, readonly string[]> => {
  const { stopOrder = {} } = prepareConfiguration(
    cibOf(resources, {}, constraints),
    'd',
    'node1',
    planning,
  ).configuration;
  return Object.fromEntries(
    Object.entries(stopOrder).flatMap(([key, { dependsOn }]) => (dependsOn === undefined ? [] : [[key, dependsOn]])),
  );
};

it('depends only on resources that must run before it on the same node', () => {
  const together = '<rsc_colocation id="c" rsc="web" with-rsc="g" score="INFINITY"/>';
  const resources = `<group id="g">${dummy('vip')}${dummy('disk')}</group>${dummy('web')}`;
  expect(groundsOf(resources, order('g', 'web') + together)).toEqual({ disk: ['vip'], web: ['vip', 'disk'] });
  expect(groundsOf(resources, order('g', 'web'))).toEqual({ disk: ['vip'] });
});

it('any one of a single primitive is that primitive; of several, none is needed', () => {
  const set = (id: string, members: string[], more = ''): string =>
    `<resource_set id="${id}" ${more}>${members.map((member) => `<resource_ref id="${member}"/>`).join('')}</resource_set>`;
  const afterAnyOf = (...members: string[]): Record<string, readonly string[]> => {
    const any = set('any', members, 'sequential="false" require-all="false"');
    const together = '<rsc_colocation id="c" rsc="web" with-rsc="vip" score="INFINITY"/>';
    const constraints = `<rsc_order id="o">${any}${set('then', ['web'])}</rsc_order>${together}`;
    return groundsOf(dummy('vip') + dummy('spare') + dummy('web'), constraints);
  };
  expect(afterAnyOf('vip')).toEqual({ web: ['vip'] });
  expect(afterAnyOf('vip', 'spare')).toEqual({});
});
