/** A command that stores something without the expected effect must report that, through every front end. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { sampleCib, TestCluster } from './front-ends.ts';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster.close());

const unwrapped = (text: string): string => text.replace(/\s+/g, ' ');

it.each([
  ['crm resource meta d1 set targetrole Stopped', 'did you mean target-role?'],
  ['crm_resource -r d1 -m -p targetrole -v Stopped', 'did you mean target-role?'],
  ['crm resource param vip set nci eth1', 'has no parameter "nci"'],
  ['crm resource secret vip set passwd s3cret', 'has no parameter "passwd"'],
  ['crm resource meta g set is-managed false', 'web has its own is-managed=true'],
  ['crm_resource -r g -m -p is-managed -v false', 'web has its own is-managed=true'],
  ['crm resource stop p; crm_resource -r both -m -p target-role -v Started', 'p has its own target-role=Stopped'],
  ['crm_attribute -n maintenance_mode -v true', 'did you mean maintenance-mode?'],
  ['crm_attribute -t rsc_defaults -n resource-stickyness -v 1', 'did you mean resource-stickiness?'],
  ['crm_attribute -n standby -v on', 'add --node'],
  ['crm_attribute -N beta -n site -v “attic”', 'typographic quotation mark'],
  ['crm_attribute -N beta -n site -v attic\r -q', 'carriage return'],
  ['crm resource ban vip alpha; crm resource clear g', 'crm resource clear vip'],
  ['crm resource ban g alpha; crm resource clear web', 'crm resource clear g'],
  ['crm resource ban p beta; crm_resource -U -r both', 'crm resource clear p'],
])('%j succeeds with a warning', async (line, warning) => {
  const { code, error } = await cluster.run(line);
  expect(code, error).toBe(0);
  expect(unwrapped(error)).toContain(warning);
});

it.each([
  'crm_resource -r g -m -p is-managed -v true',
  'crm_attribute -n maintenance-mode -v true',
  'crm_attribute -s mysql_replication -n db_REPL_INFO -v alpha',
  'crm_attribute -N beta -n owner -v O’Brien',
  'crm resource ban d1 alpha; crm_resource -U -r g',
  'crm_resource -r vip -d ip --force',
  'crm_resource -r d1 -p fake -v plain',
])('%s succeeds without a warning', async (line) => {
  await cluster.start();
  expect(await cluster.run(line)).toMatchObject({ code: 0, error: '' });
});

it('crm_resource warns of a move that will not take place', async () => {
  await cluster.start();
  expect((await cluster.run('crm_resource -M -r g -N beta')).error).toBe('');
  const { error } = await cluster.run('crm_resource -U -r g; crm node standby beta; crm_resource -M -r g -N beta');
  expect(error).toContain('g will not run on beta');
});

it.each([
  ['crm_resource -r vip -p nic -v “eth1”', 'typographic quotation mark'],
  ['crm_resource -r vip -d ip', 'requires the parameter "ip"'],
  ['crm resource move both', 'both runs on both nodes'],
  ['crm node fence gamma', 'There is no node gamma'],
  ['cibadmin -M -X <primitive\tid=“d1”/>', 'typographic quotation mark'],
])('%s is refused with the reason', async (line, reason) => {
  await cluster.start();
  const { code, error } = await cluster.run(line);
  expect(code).not.toBe(0);
  expect(unwrapped(error)).toContain(reason);
  expect(cluster.text).toBe(sampleCib);
});

it('crm maintenance off also removes the old spelling maintenance_mode', async () => {
  await cluster.run('crm_attribute -n maintenance_mode -v true; crm maintenance off');
  expect(cluster.changesSince()).toEqual([]);
});

it('a cluster option is changed under all of its names, so that none overrides the new value', async () => {
  await cluster.run('crm_attribute -n fencing-enabled -v false; crm_attribute -n stonith-enabled -v true');
  expect(cluster.changesSince()).toContain('+ cluster cluster_property_set fencing-enabled=true');
});
