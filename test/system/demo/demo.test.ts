/** Tests `pairbeat demo --web` from the packed files, as a user without root. Run `npm run build` first. */
import { once } from 'node:events';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { findCommand } from '../../../src/demo/lab/enter.ts';
import { eventually } from '../../../src/demo/lab/expect.ts';
import { ability, publicNode, succeeds } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { Installation, ordinaryUser } from './running-demo.ts';

const userNamespaces = ability('user namespaces for an ordinary user, and ip (Debian package iproute2)', () =>
  succeeds(
    'unshare',
    [
      ...'--user --map-root-user --net --mount --pid --fork --mount-proc'.split(' '),
      findCommand('ip') ?? 'ip',
      ...'link add try type bridge'.split(' '),
    ],
    ordinaryUser,
  ),
);

let installation: Installation;
beforeEach(() => {
  installation = new Installation();
});
afterEach(() => installation.remove());

const nothingIsLeft = () =>
  eventually(
    'nothing is left',
    () => installation.leftovers(),
    (left) => left.length === 0,
  );

it('fails over, obeys an action of the page, and leaves nothing after kill -9', async () => {
  needs(publicNode, userNamespaces);
  // These variables would lead the page's commands to another pair.
  const demo = await installation.startWeb([], { CIB_file: '/nonexistent', PAIRBEAT_RUN_DIR: '/nonexistent' });
  expect(demo.start).toMatchObject({ mode: 'crm', url: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/$/) });
  expect(demo.start.pretended).toBeUndefined();
  await demo.answersFrom('node1');
  await expect(demo.press('restore-node1')).rejects.toThrow('demo-button-failed');

  await demo.press('pull-node1');
  const view = (await demo.answersFrom('node2')).demo!;
  expect(view.lastOutageMs).toBeGreaterThan(1000);
  expect(view.buttons.map(({ id }) => id)).toContain('restore-node1');

  await demo.act({ kind: 'standby', node: 'node2', isOn: true });
  await demo.answersFrom(undefined);

  expect(installation.leftovers()).not.toEqual([]);
  demo.child.kill('SIGKILL');
  await nothingIsLeft();
});

it.each([
  ['Ctrl-C', 'SIGINT', 0],
  ['kill -9', 'SIGKILL', null],
] as const)('says what is pretended without namespaces, and leaves nothing after %s', async (_name, signal, code) => {
  needs(publicNode);
  const demo = await installation.startWeb(['--mode', 'haresources'], { PAIRBEAT_LAB_USE: 'nothing' });
  expect(demo.start.pretended).toBeDefined();
  expect((await demo.answersFrom('node1')).demo?.address).toContain('PRETENDED');
  expect(installation.leftovers()).not.toEqual([]);
  process.kill(-demo.child.pid!, signal);
  expect((await once(demo.child, 'exit'))[0]).toBe(code);
  await nothingIsLeft();
});
