/** `pairbeat import haresources` on the sample configuration in test/support/data/seed-config. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { readHaresourcesCluster } from '../../../../src/admin/local/haresources-source.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { type Run, run } from '../run-command.ts';

let directory = '';
const output = () => join(directory, 'cib.xml');
beforeEach(() => {
  directory = temporaryDirectory();
  cpSync(new URL('../../../support/data/seed-config', import.meta.url), directory, { recursive: true });
});

function importing(...more: string[]): Promise<Run> {
  const services = { version: '0', readHaresources: async (haDir: string) => readHaresourcesCluster(haDir) };
  return run(
    (terminal) =>
      runPairbeat(
        ['import', 'haresources', directory, '--output', output(), ...more],
        terminal,
        services as PairbeatServices,
      ),
    { columns: 200 },
  );
}

it('writes the group, and explains that nothing runs until fencing is configured or disabled', async () => {
  const { code, out } = await importing();
  expect(code).toBe(0);
  expect(out).toContain('group-1, prefers node1');
  expect(out).toContain('No resource will start with this configuration: no fence device is defined');
  expect(out).toContain(`"crm -c ${output()} configure property stonith-enabled=false"`);
  expect(readFileSync(output(), 'utf8')).toContain('name="ip" value="192.168.1.100"');
});

it('keeps an existing configuration, unless --replace is given', async () => {
  writeFileSync(output(), '<cib/>');
  expect((await importing()).code).toBe(108);
  expect(readFileSync(output(), 'utf8')).toBe('<cib/>');
  expect((await importing('--replace')).code).toBe(0);
  expect(readFileSync(output(), 'utf8')).toContain('<group');
});

it('does not warn about fencing if ha.cf has a device', async () => {
  const haCf = join(directory, 'ha.cf');
  writeFileSync(
    haCf,
    `${readFileSync(haCf, 'utf8')}\nstonith_host * fence_apc ip=10.0.0.5 pcmk_host_map=node1:1;node2:2\n`,
  );
  const { out } = await importing();
  expect(out).not.toContain('No resource will start');
  expect(out).toContain('fence-fence_apc (stonith:fence_apc)');
  expect(out).not.toContain('10.0.0.5');
});

it('names the line that it cannot read, and writes nothing', async () => {
  writeFileSync(join(directory, 'haresources'), 'nodel 192.168.1.100\n');
  const { code, error } = await importing();
  expect(code).toBe(6);
  expect(error).toMatch(/haresources:1:1: a line must begin .* is not a node in ha.cf. The nodes are: node1, node2\./s);
  expect(error).not.toMatch(/[|^]/);
  expect(() => readFileSync(output())).toThrow();
});

it('writes only the CIB to standard output', async () => {
  const { out, error } = await importing('--output', '-');
  expect(out).toMatch(/^<cib .*<group.*<\/cib>\s*$/s);
  expect(error).toContain('after 3 failures');
  expect(() => readFileSync('-')).toThrow();
});
