/** Queries for the values that a resource inherits. The agent pgsqlms refuses to run without such an answer. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCrmCommand } from '../../../../../src/cli/common/pacemaker/command.ts';
import { readResourceValue } from '../../../../../src/cli/crm/levels/resource-values.ts';
import { crmCommands } from '../../../../../src/cli/pacemaker/all-crm-commands.ts';
import { parseCib } from '../../../../../src/core/cib/xml.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { dummy } from '../../../planner/cluster.ts';
import { run } from '../../run-command.ts';

const meta = (id: string, name: string, value: string): string =>
  `<meta_attributes id="${id}"><nvpair id="${id}-1" name="${name}" value="${value}"/></meta_attributes>`;
const params = (id: string, name: string, value: string): string =>
  meta(id, name, value).replaceAll('meta_attributes', 'instance_attributes');
const xml = `<cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources>
  <clone id="dbs">${meta('a', 'notify', 'true')}${dummy('db', meta('b', 'priority', '7'))}</clone>
  <clone id="sites">${meta('c', 'priority', '1')}${meta('d', 'notify', 'true')}
    ${params('g', 'state', 'of-clone')}${params('h', 'fake', 'of-clone')}
    <group id="site">${params('i', 'fake', 'of-group')}${meta('e', 'priority', '2')}${dummy('web')}</group></clone>
  </resources><constraints/><rsc_defaults>${meta('f', 'migration-threshold', '3')}</rsc_defaults>
  </configuration><status/></cib>`;

const scratch = temporaryDirectory();
const file = join(scratch, 'cib.xml');
writeFileSync(file, xml);

const cases = [
  ['db', 'notify', 'true'],
  ['db', 'priority', '7'],
  ['db', 'migration-threshold', '3'],
  ['site', 'notify', 'true'],
  ['web', 'notify', 'true'],
  ['web', 'priority', '2'],
];

it.each([...cases, ['db:1', 'notify', 'true']])('crm_resource prints for %s that %s is %s', async (id, name, value) => {
  const argv = ['--resource', id, '--meta', '--get-parameter', name];
  const { out } = await run((terminal) => runCrmCommand('crm_resource', crmCommands['crm_resource']!, argv, terminal), {
    environment: { CIB_file: file },
  });
  expect(out.trim()).toBe(value);
});

it.each(cases)('crm resource meta shows for %s that %s is %s', (owner, name, value) => {
  const parsed = parseCib(xml);
  expect(parsed.ok && readResourceValue(parsed.value.cib, { owner, kind: 'meta', name })).toEqual({ ok: true, value });
});

it.each([
  ['fake', 'of-group'],
  ['state', 'of-clone'],
])('crm_resource prints that the parameter %s of a member is %s', async (name, value) => {
  const argv = ['--resource', 'web', '--get-parameter', name];
  const { out } = await run((terminal) => runCrmCommand('crm_resource', crmCommands['crm_resource']!, argv, terminal), {
    environment: { CIB_file: file },
  });
  expect(out.trim()).toBe(value);
});
