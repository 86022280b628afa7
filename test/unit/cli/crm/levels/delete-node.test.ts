import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { cibFile } from '../../../../../src/admin/cib-file.ts';
import { runCrm } from '../../../../../src/cli/crm/crm.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { ShellFixture } from '../shell-fixture.ts';

let fixture: ShellFixture;
beforeEach(async () => {
  fixture = new ShellFixture();
  const lines = ['node 1: alpha', 'node 2: beta', 'node 3: gamma', 'primitive web Dummy', 'location old web 50: beta'];
  await fixture.crm(['-F', 'configure'], `${lines.join('\n')}\ncommit\n`);
  mkdirSync(join(fixture.folder, 'home', 'ha.d'), { recursive: true });
  writeFileSync(join(fixture.folder, 'home', 'ha.d', 'ha.cf'), 'node alpha\nnode Gamma # was beta\n');
});
afterEach(() => fixture.remove());

async function live(...argv: readonly string[]): Promise<{ readonly code: number; readonly said: string }> {
  let result = '';
  const say = (text: string): void => {
    result += text;
  };
  const openCib = async () => success({ ...cibFile(fixture.cib), isLive: true });
  return { code: await runCrm(argv, { ...fixture.systemAccess(say, say), openCib }), said: result };
}

const nodes = (): string[] =>
  [...readFileSync(fixture.cib, 'utf8').matchAll(/uname="(\w+)"/g)].map(([, name]) => name!);

it.each([['node delete beta'], ['node delete 2'], ['cluster remove beta'], ['cluster remove -c beta -y']])(
  '"crm %s" removes a node that ha.cf no longer names, and lists the constraints that name it',
  async (line) => {
    expect(await live(...line.split(' '))).toEqual({ code: 0, said: expect.stringContaining('still name it: old.') });
    expect(nodes()).toEqual(['alpha', 'gamma']);
  },
);

it.each([
  ['gamma', 'ha.cf names'],
  ['3', 'ha.cf names'],
  ['delta', 'delta'],
  ['beta gamma', 'Unexpected argument'],
])('"crm node delete %s" is refused', async (words, text) => {
  const { code, said: result } = await live('node', 'delete', ...words.split(' '));
  expect([code === 0, result]).toEqual([false, expect.stringContaining(text)]);
  expect(nodes()).toEqual(['alpha', 'beta', 'gamma']);
});

function runningWithFormerBeta(): void {
  const member = 'in_ccm="true" crmd="online" join="member" expected="member"';
  const former = '<nvpair id="s2-f" name="#former-node" value="true"/>';
  const states = `<node_state id="1" uname="alpha" ${member}/><node_state id="3" uname="gamma" ${member}/>
    <node_state id="2" uname="beta" in_ccm="false" crmd="offline" join="down" expected="down">
    <transient_attributes id="2"><instance_attributes id="s2">${former}</instance_attributes></transient_attributes></node_state>`;
  writeFileSync(fixture.cib, readFileSync(fixture.cib, 'utf8').replace('<status/>', `<status>${states}</status>`));
}

it('"crm doctor" names the node to delete', async () => {
  runningWithFormerBeta();
  const { out } = await fixture.crm(['doctor']);
  expect(out).toContain('crm node delete beta');
  expect(out).not.toContain('too-many-nodes');
});

it('"crm resource move" without a node does not choose the former node', async () => {
  await fixture.crm(['-F', 'configure'], 'property stonith-enabled=false\ncommit\n');
  runningWithFormerBeta();
  const started = `<lrm id="1"><lrm_resources><lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy">
    <lrm_rsc_op id="web_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0"/></lrm_resource></lrm_resources></lrm>`;
  writeFileSync(
    fixture.cib,
    readFileSync(fixture.cib, 'utf8').replace('expected="member"/>', `expected="member">${started}</node_state>`),
  );
  expect((await fixture.crm(['resource', 'move', 'web'])).out).toContain('kept on gamma');
});
