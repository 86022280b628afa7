/** Tests the interactive prompt by typing keys one by one and reading the screen. */
import { PassThrough, Writable } from 'node:stream';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCrm } from '../../../../src/cli/crm/crm.ts';
import { soon } from '../../../support/soon.ts';
import { ShellFixture } from './shell-fixture.ts';

let shell: ShellFixture;
beforeEach(async () => {
  shell = new ShellFixture();
  await shell.crm(['configure'], 'node 1: alpha\nnode 2: beta\nprimitive web Dummy\ncommit\n');
});
afterEach(() => shell.remove());

const tab = '\t';
const enter = '\r';
const controlC = '\u0003';

it('completes words, asks questions, and keeps the draft after Ctrl-C', async () => {
  let screen = '';
  const show = (text: string): void => {
    screen += text;
  };
  const input = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => input });
  const output = Object.assign(
    new Writable({
      write: (chunk, _encoding, done) => {
        show(String(chunk));
        done();
      },
    }),
    { isTTY: true, columns: 100 },
  );
  const done = runCrm(['-c', shell.cib], { ...shell.systemAccess(show, show), input, output });
  /**
   * Types key by key, because readline treats a burst as pasted text and does not complete it. Then waits for
   * `appears`.
   */
  const type = async (keys: string, appears: string): Promise<void> => {
    screen = '';
    for (const key of keys) input.write(key);
    await soon(() => expect(screen).toContain(appears));
  };
  await soon(() => expect(screen).toContain('crm(cib.xml)# '));
  await type(`configure${enter}`, 'configure# ');
  await type('primi', 'i');
  await type(tab, 'tive ');
  await type(`db Dummy${enter}`, 'configure# ');
  await type('half a li', 'i');
  await type(controlC, 'configure# ');
  await type(`primitive late Dummy \\${enter}`, '> ');
  await type(controlC, 'configure# ');
  await type(`load update -${enter}`, 'name a file');
  await type(`show changed${enter}`, 'primitive db Dummy');
  await type(`quit${enter}`, 'Commit them?');
  await type(controlC, 'configure# ');
  await shell.crm(['node', 'standby', 'alpha']);
  await type(`commit${enter}`, 'load update mine.crm');
  await type(`refresh${enter}`, 'configure# ');
  await type(`show type:node${enter}`, 'standby=on');
  // The draft is still unchanged, so it picks up this change by another user.
  await shell.crm(['node', 'online', 'alpha']);
  await type(`primitive db Dummy${enter}`, 'configure# ');
  await type(`quit${enter}`, 'Commit them?');
  await type(`y${enter}`, '');
  expect(await done).toBe(0);
  expect((await shell.crm(['configure', 'show', 'db'])).out).toBe('primitive db Dummy\n');
});

it('runs no further command after SIGTERM', async () => {
  let screen = '';
  const show = (text: string): void => {
    screen += text;
  };
  const system = shell.systemAccess(show, show, ['configure show\n']);
  const terminal = { ...system.terminal, interrupted: AbortSignal.abort() };
  const input = Object.assign(system.input, { isTTY: true });
  expect(await runCrm(['-c', shell.cib], { ...system, terminal, input })).toBe(1);
  expect(screen).toBe('');
});
