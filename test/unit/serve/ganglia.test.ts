/** Tests the metrics sent to Ganglia, with a fake gmetric that records its arguments. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { success } from '../../../src/core/base/result.ts';
import { sendToGanglia } from '../../../src/serve/ganglia.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { startFakeDaemon } from '../cli/fake-daemon.ts';
import { healthy } from '../cli/fixtures.ts';

let directory: string;
let program: string;
beforeEach(() => {
  directory = temporaryDirectory();
  program = join(directory, 'gmetric');
  writeFileSync(program, `#!/bin/sh\necho "$@" >> ${directory}/calls\n`, { mode: 0o755 });
});

const calls = () => readFileSync(join(directory, 'calls'), 'utf8').trimEnd().split('\n');

it('gets each metric under a name of its own', async () => {
  const daemon = await startFakeDaemon({ status: success(healthy) });
  const sent = await sendToGanglia({ runDir: daemon.runDir, program, everySeconds: 60 });
  await daemon.end();
  expect(sent).toEqual(success(calls().length));
  const names = calls().map((call) => /--name=(\S+)/.exec(call)![1]!);
  expect(new Set(names).size).toBe(names.length);
  expect(names.every((name) => /^[\w.-]+$/.test(name))).toBe(true);
  expect(calls()).toContain(
    '--name=pairbeat_up --value=1 --type=double --units= --group=pairbeat --tmax=60 --dmax=180',
  );
  expect(calls().join('\n')).toMatch(/--name=ha_cluster_pacemaker_nodes_node2 --value=1 /);
  expect(calls().join('\n')).toMatch(/--name=pairbeat_alarms --value=0 /);
});

it('gets a metric when the daemon does not respond', async () => {
  await sendToGanglia({ runDir: directory, program, everySeconds: 60 });
  expect(calls().join('\n')).toContain('--name=pairbeat_up --value=0');
});

it('reports a missing gmetric, or its error message', async () => {
  const missing = await sendToGanglia({ runDir: directory, program: join(directory, 'nowhere'), everySeconds: 60 });
  expect(missing).toMatchObject({ ok: false, problem: { code: 'gmetric-missing' } });
  writeFileSync(program, '#!/bin/sh\necho no such host >&2; exit 1\n', { mode: 0o755 });
  const failed = await sendToGanglia({ runDir: directory, program, everySeconds: 60 });
  expect(failed).toMatchObject({ ok: false, problem: { code: 'gmetric-failed', fields: { reason: 'no such host' } } });
});
