/** Applies the `crm` commands of the task pages to the CIB that `pairbeat init` writes. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { cibText } from '../../../src/admin/setup-files.ts';
import { projectRoot } from '../../support/project-root.ts';
import { codeOf } from '../../system/recipes/page.ts';
import { ShellFixture } from '../cli/crm/shell-fixture.ts';

const read = (path: string): string => readFileSync(join(projectRoot, 'docs', path), 'utf8');
const script: string = "crm configure <<'EOF'\n";
let shell: ShellFixture;

beforeEach(() => {
  shell = new ShellFixture();
  const address = { ip: '192.168.122.120', prefix: 24, device: 'eth0' };
  writeFileSync(shell.cib, cibText(['node1', 'node2'], { firstNode: 'node1', address, units: ['nginx'] }));
});
afterEach(() => shell.remove());

function commandOf(page: string, start: string): string {
  return codeOf(read(page)).find((code) => code.startsWith(start)) ?? expect.fail(`${page} lacks "${start}".`);
}

/** Runs a command, which may have a here-document, and returns the configuration after it. */
async function configurationAfter(command: string): Promise<string> {
  const [line = '', input = ''] = command.replace(/EOF$/, '').split(" <<'EOF'\n");
  const { code, error } = await shell.crm(line.split(' ').slice(1), input);
  expect(code, error).toBe(0);
  return (await shell.crm(['configure', 'show'])).out;
}

it('cluster-ip.md leaves no preference that would keep both shares on one node', async () => {
  const commands = commandOf('configure/cluster-ip.md', 'pairbeat request');
  const configuration = await configurationAfter(commands.slice(commands.indexOf('crm ')));
  expect(configuration).toContain('clone address-both address');
  expect(configuration).not.toMatch(/^location /m);
});

it.each([
  ['addresses', 'crm -w resource param', '192.168.122.130'],
  ['crm-resources', script, 'group service address files nginx'],
  ['crm-constraints', 'crm configure location', 'service 500: node1'],
  ['connectivity', 'crm configure location', 'location service-needs-network service'],
])("%s.md uses the names of init's pair", async (name, start, text) => {
  expect(await configurationAfter(commandOf(`configure/${name}.md`, start))).toContain(text);
});

it("the DRBD recipe puts the disk under init's group, without a second nginx", async () => {
  const page = 'recipes/drbd/README.md';
  const file = join(shell.folder, 'cluster.crm');
  writeFileSync(file, read('recipes/drbd/cluster.crm').split(commandOf(page, 'primitive '))[0]!);
  const configuration = await configurationAfter(commandOf(page, script).replace('cluster.crm', file));
  expect(configuration).toContain('group service files address nginx');
  expect(configuration).toContain('inf: service disk-pair:Promoted');
  expect(configuration.match(/:nginx/g)).toHaveLength(1);
});
