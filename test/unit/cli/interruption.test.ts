/** Sends signals to the built commands. Ctrl-C also ends the writer of a pipe, so that half the input looks complete. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, it } from 'vitest';
import { emptyPair } from '../../bench/size-shapes.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

let folder: string;
beforeEach(() => {
  folder = temporaryDirectory();
  writeFileSync(join(folder, 'cib.xml'), emptyPair);
});

const storedCib = () => readFileSync(join(folder, 'cib.xml'), 'utf8');
const statement = 'property maintenance-mode=true\n';
const element = '<primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/>';

function start(command: string) {
  const [name, ...words] = command.split(' ');
  const directories = { HOME: folder, PAIRBEAT_HA_DIR: folder, PAIRBEAT_RUN_DIR: folder, PAIRBEAT_STATE_DIR: folder };
  return execa(process.execPath, [join(import.meta.dirname, `../../../dist/bin/${name}.js`), ...words], {
    cwd: folder,
    env: { ...directories, CIB_file: join(folder, 'cib.xml'), EDITOR: './editor' },
    all: true,
    reject: false,
    timeout: 40_000,
    killSignal: 'SIGKILL',
  });
}

/** The padding exceeds the buffer of the pipe, so the command is reading when the write ends. */
const feed = (child: ReturnType<typeof start>, text: string) =>
  new Promise((written) => child.stdin.write(text + ' '.repeat(900_000), written));

async function expectInterrupted(child: ReturnType<typeof start>) {
  const { exitCode, all } = await child;
  expect(storedCib()).toBe(emptyPair);
  expect(exitCode).toBeGreaterThan(0);
  expect(all).toContain('interrupted');
  expect(all).not.toContain('schema');
}

describe('an interrupted command changes nothing', () => {
  it.each([
    ['crm configure load replace -', 'SIGINT', statement],
    ['crm configure load update -', 'SIGHUP', statement],
    ['crm configure', 'SIGTERM', statement],
    ['cibadmin -C -o resources -p', 'SIGINT', element],
    ['pairbeat web-user add admin', 'SIGINT', 'half of a password'],
  ] as const)('%s, when %s also ends its input', async (command, signal, text) => {
    const child = start(command);
    await feed(child, text);
    child.kill(signal);
    child.stdin.end();
    await expectInterrupted(child);
    expect(existsSync(join(folder, 'web-users'))).toBe(false);
  });

  it.each(['crm configure load update -', 'crm_verify -p', 'crm_simulate -p'])(
    '%s, while its input stays open',
    async (command) => {
      const child = start(command);
      await feed(child, statement);
      child.kill('SIGINT');
      await expectInterrupted(child);
    },
  );

  it.each([
    ['crm configure load replace fifo', statement],
    ['crm -f fifo', `configure ${statement}`],
    ['cibadmin -C -o resources -x fifo', element],
  ])('%s', async (command, text) => {
    await execa('mkfifo', [join(folder, 'fifo')]);
    const child = start(command);
    const fifo = await open(join(folder, 'fifo'), 'w');
    await fifo.write(text);
    child.kill('SIGINT');
    await fifo.close();
    await expectInterrupted(child);
  });
});

describe('Ctrl-C while an editor runs', () => {
  // Node.js blocks signals while it starts a child. Another thread would take this one, possibly after the editor's exit.
  const pressControlC = `until grep -q '^SigBlk:.0*$' /proc/$PPID/status; do :; done; kill -INT $PPID`;
  const writeEditor = (lastLine: string) =>
    writeFileSync(join(folder, 'editor'), `#!/bin/sh\n${pressControlC}\n${lastLine}\n`, { mode: 0o755 });

  it('keeps the edit if the editor goes on', async () => {
    writeEditor('echo "rsc_defaults resource-stickiness=7" >>"$1"');
    expect((await start('crm configure edit')).exitCode).toBe(0);
    expect(storedCib()).toContain('value="7"');
  });

  it('ends the script if it ends the editor', async () => {
    writeEditor('exit 130');
    const child = start('crm configure');
    child.stdin.end(`edit\nsave saved.crm\n${statement}commit\n`);
    await expectInterrupted(child);
    expect(existsSync(join(folder, 'saved.crm'))).toBe(false);
  });
});

it('replaces the configuration by an empty pipe only with --force', async () => {
  const refused = start('crm configure load replace -');
  refused.stdin.end();
  expect(await refused).toMatchObject({ exitCode: 1, all: expect.stringContaining('The pipe is empty') });
  expect(storedCib()).toBe(emptyPair);
  const forced = start('crm --force configure load replace -');
  forced.stdin.end();
  expect((await forced).exitCode).toBe(0);
  expect(storedCib()).not.toBe(emptyPair);
});

it('refuses an empty pipe that has a name', async () => {
  await execa('mkfifo', [join(folder, 'fifo')]);
  const child = start('crm configure load replace fifo');
  await (await open(join(folder, 'fifo'), 'w')).close();
  expect((await child).exitCode).toBe(1);
  expect(storedCib()).toBe(emptyPair);
});

it('outlasts the second SIGHUP of a closing terminal', async () => {
  writeFileSync(join(folder, 'editor'), '#!/bin/sh\nkill -HUP $PPID; sleep 0.3; kill -HUP $PPID; exit 1\n', {
    mode: 0o755,
  });
  expect((await start('crm configure edit')).exitCode).toBe(1);
});

it('takes a password from a pipe that never ends', async () => {
  const child = start('pairbeat web-user add admin');
  child.stdin.write('short\n'.repeat(10_000));
  expect((await child).all).toContain('characters');
});
