/** quick.sh gets the output of `crm_mon -1` and `cibadmin -Q`, which database agents call often, from the planner. */
import { spawn } from 'node:child_process';
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runInProcess } from '../../src/cli/pacemaker/run-in-process.ts';
import { failure, success } from '../../src/core/base/result.ts';
import { type ReadCib, serveAgentQueries } from '../../src/planner/agent-queries.ts';

const script = join(import.meta.dirname, '../../src/commands/quick.sh');
const cib = (id: string): string => `<cib crm_feature_set="3.16.1" epoch="1" admin_epoch="0" num_updates="0">
  <configuration><crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/></resources><constraints/></configuration>
  <status><node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>
`;

let folder = '';
let close = (): void => undefined;
let read: ReadCib;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'pairbeat-asked-'));
  mkdirSync(join(folder, 'bin'));
  for (const name of ['cibadmin', 'crm_mon']) {
    copyFileSync(script, join(folder, 'bin', name));
    chmodSync(join(folder, 'bin', name), 0o755);
  }
  writeFileSync(join(folder, 'heartbeat.pid'), `${process.pid}\n`);
  // A fake of the full program, which prints that it was run, and with which file.
  writeFileSync(
    join(folder, 'node'),
    '#!/bin/sh\necho "whole $(basename $1)"\n[ -z "$CIB_file" ] || cat "$CIB_file"\n',
    {
      mode: 0o755,
    },
  );
  read = async () => success({ text: cib('db'), base: '' });
});

afterEach(() => {
  close();
  rmSync(folder, { recursive: true });
});

const hear = (): void => {
  close = serveAgentQueries({ runDir: folder, read: () => read(), answer: runInProcess, failed: () => undefined });
};

function run(command: string, more: Readonly<Record<string, string>> = {}): Promise<string> {
  const env = {
    ...{ PATH: `${join(folder, 'bin')}:/usr/bin:/bin`, PAIRBEAT_RUN_DIR: folder },
    ...{ PAIRBEAT_NODE: join(folder, 'node'), ...more },
  };
  return new Promise((resolve) => {
    const child = spawn('/bin/sh', ['-c', command], { env });
    let said = '';
    for (const output of [child.stdout, child.stderr]) output.on('data', (bytes) => (said += String(bytes)));
    child.on('close', (code) => resolve(`${said}${code}`));
  });
}

const withoutTime = (text: string): string => text.replace(/\w{3} \w{3} +\d+ [\d:]+ \d{4}/g, 'now');

describe.skipIf(process.getuid?.() !== 0)('what an agent asks about the cluster', () => {
  it.each(['crm_mon -1 --output-as=xml', 'crm_mon -1', 'cibadmin -Q'])(
    '%s is answered by the planner',
    async (command) => {
      hear();
      const [name = '', ...argv] = command.split(' ');
      const printed = await runInProcess([name, ...argv], read, undefined);
      expect(printed).toContain(command === 'crm_mon -1' ? 'Online: [ node1 ]' : 'id="db"');
      expect(withoutTime(await run(command))).toBe(withoutTime(`${printed}0`));
    },
  );

  it('is about the file that CIB_file names, also where that is a pipe', async () => {
    hear();
    writeFileSync(join(folder, 'file.xml'), cib('other'));
    const piped = `cat ${folder}/file.xml | CIB_file=/dev/stdin crm_mon -1 --output-as=xml`;
    for (const command of [piped, `CIB_file=${folder}/file.xml crm_mon -1 --output-as=xml`]) {
      const said = await run(command);
      expect(said).toContain('<resource id="other"');
      expect(said).not.toContain('whole');
    }
  });

  it.each(['nobody hears it', 'the daemon is gone', 'the configuration cannot be read'])(
    'goes to the program when %s',
    async (reason) => {
      if (reason !== 'nobody hears it') hear();
      if (reason === 'the daemon is gone') writeFileSync(join(folder, 'heartbeat.pid'), '999999999\n');
      if (reason === 'the configuration cannot be read') read = async () => failure('configuration-unreadable');
      expect(await run('crm_mon -1 --output-as=xml')).toBe('whole crm_mon.js\n0');
    },
  );

  it('passes the complete contents of a pipe to the program', async () => {
    hear();
    read = async () => failure('configuration-unreadable');
    expect(await run('echo nonsense | CIB_file=/dev/stdin crm_mon -1')).toBe('whole crm_mon.js\nnonsense\n0');
  });

  it.each([
    'crm_mon',
    'crm_mon -1 --output-to=/tmp/x',
    'crm_mon -d -1',
    'cibadmin --delete',
    'cibadmin -Q -o nodes',
    'crm_verify -L',
  ])('%s is not answered by the planner', async (command) => {
    expect(await runInProcess(command.split(' '), read, undefined)).toBeUndefined();
  });
});
