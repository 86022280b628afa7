/** quick.sh handles the commands that agents call in their monitors, with only the daemon's files and its FIFO. */

import { spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { pacemakerVersion } from '../../../src/cli/common/pacemaker/command.ts';
import { readScriptMessage } from '../../../src/core/node/clients/script-messages.ts';
import { createClassicStream, readClassicStream } from '../../../src/core/transport/codec/classic-stream.ts';
import { textOf } from '../../../src/core/transport/codec/message.ts';
import { type AttributeFiles, createAttributeFiles } from '../../../src/io/files/attribute-files.ts';
import { type Fifo, openFifo } from '../../../src/io/files/fifo.ts';
import { PendingAttributes } from '../../../src/io/files/pending-attributes.ts';
import { until } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const script = join(import.meta.dirname, '../../../src/commands/quick.sh');
let folder = '';
let files: AttributeFiles;
let fifo: Fifo | undefined;
let requests: unknown[] = [];
let pending: PendingAttributes;
let commits = true;
/** If set, this is called instead of applying a change. Its argument applies it. */
let instead: ((take: () => void) => void) | undefined;
const committed: unknown[] = [];

/** Commits like the planner: it first publishes the value, and then removes the pending entry. */
function commitSoon(): void {
  setTimeout(() => {
    for (const { id, ...request } of pending.list) {
      const place = request.node === undefined ? 'crm_config' : `forever/${request.node}`;
      writeFileSync(join(folder, 'known', place, request.name), `${request.value}\n`);
      committed.push(request);
      pending.settle([id]);
    }
  }, 100);
}

beforeEach(() => {
  folder = temporaryDirectory();
  mkdirSync(join(folder, 'bin'));
  for (const name of ['attrd_updater', 'crm_attribute', 'crm_master', 'crm_node', 'pacemakerd'])
    copyFileSync(script, join(folder, 'bin', name));
  writeFileSync(join(folder, 'heartbeat.pid'), `${process.pid}\n`);
  // A fake of the full program, which prints that it was run.
  writeFileSync(join(folder, 'node'), '#!/bin/sh\necho "whole $(basename $1)"\nexit 99\n', { mode: 0o755 });
  files = createAttributeFiles(join(folder, 'known'), { self: 'node1', peer: 'node2' }, (error) => {
    throw error;
  });
  requests = [];
  commits = true;
  instead = undefined;
  committed.length = 0;
  pending = new PendingAttributes(join(folder, 'owed'), (error) => {
    throw error;
  });
  const stream = createClassicStream();
  const opened = openFifo(join(folder, 'fifo'), {
    data(bytes) {
      for (const item of readClassicStream(stream, bytes)) {
        const request = item.kind === 'refused' ? undefined : readScriptMessage(item.message);
        if (request?.ok && request.value.kind === 'permanent') {
          pending.add(request.value.change);
          if (commits) commitSoon();
        }
        const command = request?.ok && request.value.kind === 'command' ? request.value.command : undefined;
        requests.push(command ?? (request?.ok ? request.value : undefined));
        if (command?.verb !== 'attribute') continue;
        const { name, value, node = 'node1' } = command;
        const take = (): void => {
          files.write(value === undefined ? { node, name } : { node, name, value });
          files.writeReceipt(item.kind === 'refused' ? '' : (textOf(item.message, 'receipt') ?? ''));
        };
        if (instead === undefined) take();
        else instead(take);
      }
    },
    failed: () => undefined,
  });
  fifo = opened.ok ? opened.value : undefined;
});

afterEach(() => {
  fifo?.close();
});

/** Runs a command as the agent of the resource `db`. */
function call(line: string, path = '/usr/bin:/bin', shell = ['/bin/sh']): Promise<string> {
  const [name = '', ...argv] = line.split(' ');
  const env = {
    PATH: path,
    PAIRBEAT_RUN_DIR: folder,
    PAIRBEAT_STATE_DIR: folder,
    PAIRBEAT_NODE: join(folder, 'node'),
    OCF_RESOURCE_INSTANCE: 'db',
  };
  return new Promise((resolve) => {
    const child = spawn(shell[0]!, [...shell.slice(1), join(folder, 'bin', name), ...argv], { env });
    let said = '';
    for (const output of [child.stdout, child.stderr]) output.on('data', (bytes) => (said += String(bytes)));
    child.on('close', (code) => resolve(`${said}${code}`));
  });
}

describe('a monitor of a stock agent', () => {
  it.each([
    ['pgsql', 'crm_attribute -l reboot -N node1 -n pgsql-status -v PRI', 'pgsql-status', 'PRI'],
    ['redis', 'crm_attribute --promotion -v 1000', 'master-db', '1000'],
    ['an older one', 'crm_master -l reboot -v 10', 'master-db', '10'],
    ['attribute', 'attrd_updater -n opa-db -U 1', 'opa-db', '1'],
    ['HealthCPU', 'attrd_updater -n #health-cpu -U red -d 30s', '#health-cpu', 'red'],
    ['ping', 'attrd_updater -n pingd -B 1000 -d 5s', 'pingd', '1000'],
  ])('%s sets its attribute and reads it at once', async (_agent, line, name, value) => {
    expect(await call(line)).toBe('0');
    expect(requests).toMatchObject([{ verb: 'attribute', name, value }]);
    expect(await call(`attrd_updater -n ${name} -Q`)).toBe(`name="${name}" host="node1" value="${value}"\n0`);
    expect(await call(`crm_attribute -N node1 -l reboot -n ${name} -q`)).toBe(`${value}\n0`);
  });

  it('sends nothing to the daemon if the value is unchanged', async () => {
    files.write({ node: 'node1', name: 'master-db', value: '5' });
    expect(await call('crm_attribute --promotion -v 5')).toBe('0');
    expect(await call('attrd_updater -n gone -D')).toBe('0');
    expect(requests).toEqual([]);
  });

  const score = (value: string): void => files.write({ node: 'node1', name: 'master-db', value });

  it.each([
    ['-v 10', '100'],
    ['-v 10', '5'],
    ['-D', '100'],
  ])('does not repeat %s over a change to %s that came right after it', async (change, later) => {
    score('5');
    instead = (take) => {
      take();
      score(later);
    };
    expect(await call(`crm_attribute --promotion ${change}`)).toBe('0');
    expect(requests).toHaveLength(1);
  });

  it('does not mistake the change of another process for the receipt of its own', async () => {
    score('5');
    instead = () => score('7');
    expect(await call('crm_attribute --promotion -v 10')).toBe('whole crm_attribute.js\n99');
  });

  it.each([
    'crm_attribute -N node1 -N node2 -l reboot -n a -v 1',
    'crm_attribute -l reboot -n a -n b -v 1',
    'crm_attribute -l reboot -n a -G -v 1',
    'crm_attribute -t nodes -l reboot -n a -v 1',
    'crm_attribute -l reboot -n standby -v of',
    'crm_attribute -l reboot -n standby -D',
    'crm_attribute -n stonith-enabled -v ture',
    'crm_master -l reboot -v high',
  ])('leaves "%s" to the full program, which checks it', async (line) => {
    expect(await call(line)).toMatch(/^\w+ crm_(attribute|master)\.js\n99$/);
    expect(requests).toEqual([]);
  });

  it('deletes an attribute', async () => {
    files.write({ node: 'node1', name: 'master-db', value: '5' });
    expect(await call('crm_attribute --promotion -D')).toBe('0');
    expect(await call('attrd_updater -n master-db -Q')).toMatch(/does not exist\n105$/);
  });

  it('changes and reads the attributes of the peer', async () => {
    expect(await call('crm_attribute -N node2 -l reboot -n master-db -v 7')).toBe('0');
    expect(await call('attrd_updater -n master-db -Q -A')).toBe('name="master-db" host="node2" value="7"\n0');
  });

  it('reads a permanent attribute, and sends a change to be committed', async () => {
    files.write({ node: 'node2', name: '#member', value: '1' });
    mkdirSync(join(folder, 'known/forever/node1'), { recursive: true });
    writeFileSync(join(folder, 'known/forever/node1/site'), 'cellar\n');
    expect(await call('crm_attribute -N node1 -l forever -n site -G -q')).toBe('cellar\n0');
    expect(await call('crm_attribute -N node1 -l forever -n site -v cellar')).toBe('0');
    expect(requests).toEqual([]);
    expect(await call('crm_attribute -N node1 -l forever -n site -v roof')).toBe('0');
    expect(requests).toEqual([{ kind: 'permanent', change: { node: 'node1', name: 'site', value: 'roof' } }]);
    expect(await call('crm_attribute -N node1 -l forever -n site -G -q')).toBe('roof\n0');
    expect(await call('crm_attribute -l forever -n site -G')).toBe('scope=nodes  name=site value=roof\n0');
    expect(await call('crm_attribute -N node1 -l forever -n site -v roof')).toBe('0');
    expect(requests).toHaveLength(1);
    expect(await call('crm_attribute -N node1 -l forever -n site -D')).toBe('whole crm_attribute.js\n99');
    expect(await call('crm_attribute -N node1 -l forever -n nope -G')).toMatch(/105$/);
  });

  it('warns that a permanent change is on this node only while the peer is not a member', async () => {
    mkdirSync(join(folder, 'known/forever/node1'), { recursive: true });
    expect(await call('crm_attribute -N node1 -l forever -n db-alone -v 1')).toMatch(
      /this node only, not on node2.*\n0$/,
    );
  });

  it('does not exit before a permanent change is committed', async () => {
    files.write({ node: 'node2', name: '#member', value: '1' });
    mkdirSync(join(folder, 'known/forever/node1'), { recursive: true });
    commits = false;
    const ended = call('crm_attribute -N node1 -l forever -n db-status -v DISCONNECT').then((end) => ({
      end,
      committed: committed.length,
    }));
    await until(() => pending.list.length > 0);
    commitSoon();
    expect(await ended).toEqual({ end: '0', committed: 1 });
    expect(committed[0]).toEqual({ node: 'node1', name: 'db-status', value: 'DISCONNECT' });
  });

  it('passes a change that was received and then refused to the full program', async () => {
    mkdirSync(join(folder, 'known/forever/node1'), { recursive: true });
    commits = false;
    // The change is refused while the script sleeps, after it has seen it pending. The later sleeps are counted.
    const [pendingFile, refused] = [join(folder, 'owed/forever/node1/site'), join(folder, 'refused')];
    const sleep = `[ ! -e ${refused} ] || echo again >>${refused}\n[ ! -e ${pendingFile} ] || mkdir ${refused}.soon 2>/dev/null || { rm ${pendingFile}; : >${refused}; }`;
    writeFileSync(join(folder, 'bin/sleep'), `#!/bin/sh\n${sleep}\nexec /bin/sleep "$@"\n`, { mode: 0o755 });
    const path = `${join(folder, 'bin')}:/usr/bin:/bin`;
    expect(await call('crm_attribute -N node1 -l forever -n site -v south', path)).toBe('whole crm_attribute.js\n99');
    expect(readFileSync(refused, 'utf8')).toBe('');
  });

  it('does not mistake a change that became pending between two checks for a committed one', async () => {
    mkdirSync(join(folder, 'known/forever/node1'), { recursive: true });
    mkdirSync(join(folder, 'owed/forever/node1'), { recursive: true });
    fifo?.close();
    fifo = undefined;
    rmSync(join(folder, 'fifo'), { force: true });
    writeFileSync(join(folder, 'fifo'), '');
    // This acts as the daemon between the script's commands. The change becomes pending after the first check, and is
    // refused after the next.
    const daemon = `if [[ \${taken+waits} && $last == *'-e "$pending"'* ]]; then
      if [ -z "$looked" ]; then looked=1; printf '\\nsouth\\n' >"$pending"; elif [ -n "$taken" ]; then rm -f "$pending"; fi
    fi; last=$BASH_COMMAND`;
    writeFileSync(join(folder, 'daemon'), `trap -- '${daemon.replaceAll("'", `'\\''`)}' DEBUG\n`);
    const shell = ['/usr/bin/env', `BASH_ENV=${join(folder, 'daemon')}`, 'bash'];
    const said = await call('crm_attribute -N node1 -l forever -n site -v south', undefined, shell);
    expect(said).toBe('whole crm_attribute.js\n99');
  });

  it('reads what redis and mysql keep among the options of the cluster', async () => {
    files.write({ node: 'node2', name: '#member', value: '1' });
    mkdirSync(join(folder, 'known/crm_config'), { recursive: true });
    writeFileSync(join(folder, 'known/crm_config/db_REPL_INFO'), 'node1\n');
    const asked = 'crm_attribute --type crm_config --name db_REPL_INFO -s redis_replication';
    expect(await call(`${asked} --query -q`)).toBe('node1\n0');
    expect(await call(`${asked} -v node1 -q`)).toBe('0');
    expect(await call(`${asked} -v node2 -q`)).toBe('0');
    expect(committed).toEqual([{ name: 'db_REPL_INFO', set: 'redis_replication', value: 'node2' }]);
    expect(await call(`${asked} --query -q`)).toBe('node2\n0');
  });

  it('knows whether this node has quorum', async () => {
    expect(await call('crm_node -q')).toBe('0\n0');
    files.write({ node: 'node1', name: '#quorum', value: '1' });
    expect(await call('crm_node -q')).toBe('1\n0');
  });

  it('knows the nodes', async () => {
    expect(await call('crm_node -n')).toBe('node1\n0');
    expect(await call('crm_node -p')).toBe('node1 \n0');
    files.write({ node: 'node2', name: '#member', value: '1' });
    expect(await call('crm_node -p')).toBe('node1 node2 \n0');
  });

  it('prints the same version as the full program', async () => {
    const words = `Pacemaker ${pacemakerVersion}\nProvided by Pairbeat, compatible with that version\n`;
    expect(await call('pacemakerd -$')).toBe(`${words}0`);
    expect(await call('pacemakerd --features')).toBe('whole pacemakerd.js\n99');
  });

  it('does not wait for a dead daemon, so that agents can still stop', async () => {
    writeFileSync(join(folder, 'heartbeat.pid'), '999999999\n');
    expect(await call('attrd_updater -n opa-db -U 0')).toMatch(/102$/);
  });

  it('passes everything else to the full program', async () => {
    for (const line of [
      'attrd_updater --help',
      'crm_attribute -G',
      'attrd_updater -n a -U fails++',
      'crm_node -R node2',
      // These need an error message or a warning.
      'attrd_updater -n a -U 1 -D',
      'attrd_updater -n a -U 1 --query',
      'attrd_updater -n a -U 1 -A',
      'attrd_updater -n a -U 1 -l forever',
      'attrd_updater -n a -U 1 -s other',
      'attrd_updater -n a -D -d soon',
    ])
      expect(await call(line), line).toMatch(/^whole \w+\.js\n99$/);
    expect(requests).toEqual([]);
  });
});

it.each(['check-db', '#quorum', 'fail-count-db'])('leaves a change of %s to the full program', async (name) => {
  for (const action of ['-U 1', '-D']) expect(await call(`attrd_updater -n ${name} ${action}`)).toMatch(/^whole/);
  expect(requests).toEqual([]);
});

it.each(['a\rb', 'a\u009bb', 'a\nb'])('prints %j itself only as a value for a script', async (value) => {
  files.write({ node: 'node1', name: 'note', value: 'plain' });
  files.write({ node: 'node2', name: 'note', value });
  for (const line of ['attrd_updater -A', 'attrd_updater -N node2', 'crm_attribute -l reboot -N node2'])
    expect(await call(`${line} -n note`)).toMatch(/^whole/);
  expect(await call('crm_attribute -l reboot -N node2 -n note -q')).toBe(`${value}\n0`);
});
