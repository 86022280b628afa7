/** Tests tab completion at the prompt, for each level. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { completionsFor } from '../../../../src/cli/crm/complete.ts';
import { defaultPreferences } from '../../../../src/cli/crm/context/preferences.ts';
import { ShellContext } from '../../../../src/cli/crm/context/shell-context.ts';
import { levelNamed, root } from '../../../../src/cli/crm/levels.ts';
import { ShellFixture } from './shell-fixture.ts';

let shell: ShellFixture;
let context: ShellContext;
beforeEach(async () => {
  shell = new ShellFixture();
  const lines = [
    'node 1: alpha',
    'node 2: beta',
    'primitive vip IPaddr2 params ip=192.0.2.1',
    'primitive web Dummy',
    'group g vip',
    'commit',
  ];
  expect((await shell.crm(['configure'], lines.join('\n'))).code).toBe(0);
  const options = { file: shell.cib, json: false, dryRun: false, force: false, wait: false };
  context = new ShellContext(
    shell.systemAccess(
      () => {},
      () => {},
    ),
    { ...options, preferences: defaultPreferences() },
  );
});
afterEach(() => shell.remove());

it.each([
  ['', 'res', ['resource']],
  ['', 'resource sto', ['stop']],
  ['', 'resource stop ', ['web', 'g', 'vip']],
  ['', 'resource move g ', ['alpha', 'beta', '--sticky', '--for']],
  ['', 'what-if node-down ', ['alpha', 'beta']],
  ['configure', 'prim', ['primitive']],
  ['configure', 'primitive x IP', ['IPaddr2']],
  ['configure', 'primitive x Du', ['Dummy']],
  ['configure', 'primitive x ip', ['IPaddr2']],
  ['configure', 'primitive x IPaddr2 params c', ['cidr_netmask=']],
  ['configure', 'primitive x IPaddr2 op mon', ['monitor']],
  ['configure', 'property no-quorum-policy=i', ['no-quorum-policy=ignore']],
  ['configure', 'order o Man', ['Mandatory:']],
  ['configure', 'location l web 100: ', ['alpha', 'beta']],
  ['configure', 'colocation c inf: web ', ['web', 'g', 'vip', '(', '[', 'node-attribute=']],
  ['configure', 'modgroup g re', ['remove']],
])('in "%s" behind "%s"', async (level, line, words) => {
  expect(await completionsFor(context, levelNamed(level) ?? root, line)).toEqual(words);
});

it('does not change the draft', async () => {
  const bench = await context.workingCopy();
  const before = bench.ok && bench.value.session.draft.root;
  await completionsFor(context, levelNamed('configure')!, 'delete web ');
  expect(bench.ok && bench.value.session.draft.root).toBe(before);
});
