/** `crm cluster init` and `join`. The local node is alpha. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestCluster } from '../../../admin/front-ends.ts';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster.close());

const haCf = (): string => readFileSync(join(cluster.shell.folder, 'home', 'ha.d', 'ha.cf'), 'utf8');

it('init writes the log file and timings of the README', async () => {
  expect((await cluster.run('crm cluster init -N beta')).code).toBe(0);
  const readme = readFileSync(join(import.meta.dirname, '../../../../../README.md'), 'utf8');
  const lines = haCf().match(/^(logfile|keepalive|warntime|deadtime|initdead) .*$/gm) ?? [];
  expect(lines).toHaveLength(5);
  for (const line of lines) expect(readme).toContain(`${line}\n`);
});

it('init stores the cluster name, and recognizes the local node in any case', async () => {
  expect((await cluster.run('crm cluster init --name=web -N ALPHA -N root@Beta')).code).toBe(0);
  expect(haCf()).toMatch(/^node alpha beta$/m);
  expect(cluster.changesSince()).toEqual(['+ cluster cluster_property_set cluster-name=web']);
});

it('join finds the local node in an ha.cf that spells it in capitals', async () => {
  cluster.shell.programOutput = async () => ({ code: 0, output: 'node BETA ALPHA\r\n' });
  expect((await cluster.run('crm cluster join -c beta')).code).toBe(0);
  expect(haCf()).toContain('node BETA ALPHA');
});
