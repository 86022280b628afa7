/** The client and the server of `query.sock` when something is wrong: the full program must run, and only once. */
import { once } from 'node:events';
import { chmodSync, cpSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { queryScript } from '../../../packaging/layout.ts';
import { crmCommands } from '../../../src/cli/pacemaker/all-crm-commands.ts';
import { runInProcess } from '../../../src/cli/pacemaker/run-in-process.ts';
import { failure, success } from '../../../src/core/base/result.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { type QueryServerOptions, serveQueries } from '../../../src/planner/query-server.ts';
import type { Query } from '../../../src/protocol/query-messages.ts';
import { needs } from '../../support/needs.ts';
import { until } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { dist, installCommands, perl, runLine } from './query-client.ts';

const cibText = (id: string, constraints = ''): string => `<cib epoch="1" admin_epoch="0" num_updates="0">
  <configuration><crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/></resources>
    <constraints>${constraints}</constraints></configuration><status/></cib>
`;
const reading = (text: string) => async () => {
  const parsed = parseCib(text);
  return parsed.ok ? success(parsed.value.cib) : parsed;
};

let folder = '';
let server: Server | undefined;
let sockets: Socket[] = [];

beforeEach(() => {
  folder = temporaryDirectory(0o755);
  installCommands(folder);
});

afterEach(() => {
  for (const socket of sockets) socket.destroy();
  server?.close();
  [server, sockets] = [undefined, []];
});

async function serve(options: Partial<QueryServerOptions> = {}): Promise<Server> {
  const served = await serveQueries({
    runDir: folder,
    access: { rules: [], builtIn: [], ownerUid: process.getuid!() },
    answer: runInProcess,
    read: reading(cibText('db')),
    cibBytes: () => 1000,
    ...options,
  });
  if (!served.ok) throw new Error(served.problem.code);
  server = served.value;
  return server;
}

async function serveBadly(onRequest: (client: Socket) => void): Promise<void> {
  server = createServer((client) => void sockets.push(client.once('data', () => onRequest(client))));
  await once(server.listen(join(folder, 'query.sock')), 'listening');
}

async function run(line: string): Promise<string> {
  const env = { PATH: `${folder}/bin:/usr/bin:/bin`, PAIRBEAT_RUN_DIR: folder, PAIRBEAT_NODE: join(folder, 'node') };
  const { out, error, code } = await runLine(line, { env: { ...env, TZ: process.env['TZ'] } });
  return `${out}${error}${code}`;
}

const full = 'full cibadmin.js -Q\n0';

describe('a query', () => {
  needs(perl);
  it('is answered by the planner, also with a locale that is not installed', async () => {
    await serve();
    expect(await run('env LC_ALL=xx_XX.UTF-8 cibadmin -Q -o resources')).toMatch(/^<resources>.*"db".*>\n0$/s);
  });

  it.each<[string, () => Promise<unknown>]>([
    ['there is no socket, as with an earlier release', async () => undefined],
    [
      'the socket is that of a dead planner',
      () => runLine(`perl -e 'socket S, 1, 1, 0; bind S, pack "S Z*", 1, "${folder}/query.sock"'`, {}),
    ],
    ['the planner never replies', () => serveBadly(() => undefined)],
    ['the planner dies before its reply', () => serveBadly((client) => client.destroy())],
    ['the planner dies during its reply', () => serveBadly((client) => client.end('0 1 100\n<cib>'))],
    ['the reply has another format', () => serveBadly((client) => client.end('{"ok":false}\n'))],
    ['the CIB cannot be read', () => serve({ read: async () => failure('configuration-unreadable') })],
    ['the CIB is large', () => serve({ cibBytes: () => 1 << 20 })],
    ['the command has a fault', () => serve({ answer: () => Promise.reject(new Error('fault')) })],
    ['the kernel does not name the user', () => serve({ identify: () => undefined })],
    ['another user could have created the socket', () => serve().then(() => chmodSync(folder, 0o777))],
    [
      'the installed files are not those of the planner',
      async () => {
        await serve();
        cpSync(join(dist, 'commands'), join(folder, 'commands'), { recursive: true });
        writeFileSync(join(folder, 'bin/cibadmin'), queryScript('cibadmin', folder));
      },
    ],
  ])('goes to the full program if %s', async (_reason, prepare) => {
    await prepare();
    expect(await run('cibadmin -Q')).toBe(full);
  });

  it.each(['CIB_shadow=test', 'CIB_file=/dev/null', 'PERL_UNICODE=', 'PERL5OPT=-w'])(
    'goes to the full program with %s',
    async (variable) => {
      await serve();
      expect(await run(`${variable} cibadmin -Q`)).toBe(full);
    },
  );

  it('goes to the full program in another time zone only if the CIB has a date rule', async () => {
    const rule = '<rule id="r" score="1"><date_expression id="d" operation="gt" start="2020-01-01"/></rule>';
    let text = cibText('db');
    await serve({ read: () => reading(text)() });
    expect(await run('TZ=Pacific/Chatham cibadmin -Q')).toContain('id="db"');
    text = cibText('db', `<rsc_location id="l" rsc="db">${rule}</rsc_location>`);
    expect(await run('TZ=Pacific/Chatham cibadmin -Q')).toBe(full);
    expect(await run('cibadmin -Q')).toContain('id="db"');
  });

  it('leaves the arguments, the environment and standard input to the full program', async () => {
    await serve();
    writeFileSync(join(folder, 'node'), '#!/bin/sh\nshift\nprintf "[%s]" "$@" "$name" "$PERL_BADLANG"\ncat\n');
    expect(await run("echo input | name=kept cibadmin -R -p '' 'a  *' -- -e")).toBe(
      '[-R][-p][][a  *][--][-e][kept][]input\n0',
    );
  });

  it('delivers a long reply, and reports an output that cannot be written', async () => {
    await serve({ answer: async () => ({ code: 0, stream: 'out', text: 'ä'.repeat(500_000) }) });
    expect(await run('cibadmin -Q | wc -c')).toBe('1000000\n0');
    expect(await run('set -o pipefail; cibadmin -Q | true')).toBe('141');
    expect(await run('cibadmin -Q >/dev/full')).toBe('74');
  });

  it("answers an agent's crm_mon about a CIB_file that is a pipe", async () => {
    await serve();
    const file = `echo '${cibText('other')}'`;
    for (const line of [`${file} | CIB_file=/dev/stdin crm_mon -1r`, `CIB_file=<(${file}) crm_mon -1r`]) {
      expect(await run(`export OCF_RESOURCE_INSTANCE=db; ${line}`)).toMatch(/^Cluster Summary.*\* other/s);
      expect(await run(line)).toBe(`full crm_mon.js -1r\n${cibText('other')}\n0`);
    }
  });

  it.each([10, 3_000_000])('passes all %i bytes of a pipe on if the planner declines', async (bytes) => {
    await serve();
    const file = `head -c ${bytes} /dev/zero | tr '\\0' x`;
    for (const line of [`${file} | CIB_file=/dev/stdin crm_mon -1`, `CIB_file=<(${file}) crm_mon -1`])
      expect(await run(`export OCF_RESOURCE_INSTANCE=db; ${line} | wc -c`)).toBe(
        `${'full crm_mon.js -1\n'.length + bytes}\n0`,
      );
  });
});

describe('a flood of queries', () => {
  needs(perl);
  /** Starts a server that keeps every query waiting, and returns a request that it admits. */
  async function serveFlood(isRoot: (connection: number) => boolean) {
    const started: { readonly name: string; readonly finish: () => void }[] = [];
    let connections = 0;
    await serve({
      identify: () => ({ uid: isRoot(connections++) ? 0 : 4711, gids: [] }),
      answer: ({ name }) =>
        new Promise((resolve) => started.push({ name, finish: () => resolve({ code: 0, stream: 'out', text: '' }) })),
    });
    const { out: installation } = await runLine(`stat --printf %i:%Z '${dist}/commands/query.pl'`, {});
    const send = (name: string): Socket => {
      const request = [installation, '', '', '', '', name].join('\0');
      const socket = connect(join(folder, 'query.sock')).on('error', () => undefined);
      sockets.push(socket.resume());
      socket.write(`${request.length}\n${request}`);
      return socket;
    };
    return { started, send };
  }

  it("runs one at a time, turns the surplus away, and takes root's first", async () => {
    const { started, send } = await serveFlood((connection) => connection === 40);
    const flood = Array.from({ length: 40 }, () => send('other'));
    await until(() => flood.filter(({ closed }) => closed).length >= 8);
    send('root');
    // This malformed request is closed after the one before it has been read.
    await once(
      connect(join(folder, 'query.sock'))
        .end('nonsense')
        .resume()
        .on('error', () => undefined),
      'close',
    ).catch(() => undefined);
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
    expect(started.map(({ name }) => name)).toEqual(['other']);
    started[0]!.finish();
    await until(() => started.length > 1);
    expect(started.map(({ name }) => name)).toEqual(['other', 'root']);
  });

  it('lets the event loop run between two queries', async () => {
    const { started, send } = await serveFlood(() => true);
    const flood = Array.from({ length: 33 }, () => send('root'));
    await until(() => started.length > 0 && flood.some(({ closed }) => closed));
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
    const startedAtNextTurn = new Promise((resolve) => setImmediate(() => resolve(started.length)));
    started[0]!.finish();
    expect(await startedAtNextTurn).toBe(1);
    await until(() => started.length === 2);
  });
});

describe('the planner', () => {
  const answers = async (name: string, argv: readonly string[], more: Partial<Query> = {}): Promise<boolean> => {
    const query = { installation: '', isOnTerminal: false, timeZone: undefined, file: undefined, name, argv, ...more };
    const context = { runDir: folder, read: reading(cibText('db')), hasSameTimeZone: true };
    return (await runInProcess(query, context)) !== undefined;
  };

  it.each([
    'crm_mon -1 --output-to=/dev/null',
    'crm_mon -1 --as-html /dev/null',
    'crm_mon -d -1',
    'crm_mon -1 -E /bin/true',
    'cibadmin --erase --force',
    'cibadmin --delete --xpath //primitive',
    'cibadmin -Q --xpath //*[//*[//*]]',
    'crm_resource -r db -W --force-start',
    'crm_resource -r db --cleanup',
    'crm_resource -r db -g a -p b -v c',
    'crm_resource --wait',
    'crm_node -R node2 --force',
    'crm_verify -L',
    'constructor',
  ])('declines %s', async (line) => {
    const [name = '', ...argv] = line.split(' ');
    expect(await answers(name, argv)).toBe(false);
  });

  it.each(['cibadmin', 'crm_mon', 'crm_node', 'crm_resource'])(
    'declines %s with any option that changes',
    async (name) => {
      const changing =
        /^(?:set|delete|force|create|modify|replace|patch|bump|erase|upgrade|move|ban|clear|cleanup|refresh|restart|remove|daemonize|external|fail$)/;
      const options = crmCommands[name]!.optionTable.filter(({ long }) => changing.test(long));
      expect(options).not.toEqual([]);
      const command = vi.spyOn(crmCommands[name]!, 'run');
      for (const { long, value } of options) await answers(name, [value === undefined ? `--${long}` : `--${long}=db`]);
      expect(command).not.toHaveBeenCalled();
      command.mockRestore();
    },
  );

  it('leaves a crm_mon that keeps running on a terminal to the full program', async () => {
    expect(await answers('crm_mon', [], { isOnTerminal: true })).toBe(false);
    expect(await answers('crm_mon', ['-1', '--node', 'x'], { isOnTerminal: true })).toBe(false);
    expect(await answers('crm_mon', ['-1'], { isOnTerminal: true })).toBe(true);
    expect(await answers('crm_mon', [])).toBe(true);
  });
});
