/** Tests what `crm undo` does after `crm move` on a running cluster. */
import { readFileSync, writeFileSync } from 'node:fs';
import { afterEach, assert, beforeEach, expect, it } from 'vitest';
import { cibFile } from '../../../../../src/admin/cib-file.ts';
import { previewCluster } from '../../../../../src/admin/preview/preview.ts';
import { runCrm } from '../../../../../src/cli/crm/crm.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { parseCib, printCib } from '../../../../../src/core/cib/xml.ts';
import { ShellFixture } from '../shell-fixture.ts';

const online = (id: number, name: string) =>
  `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"/>`;

let fixture: ShellFixture;
let status: string;
beforeEach(async () => {
  fixture = new ShellFixture();
  status = `<status>${online(1, 'alpha')}${online(2, 'beta')}</status>`;
  await fixture.crm(
    ['configure'],
    'property stonith-enabled=false\nnode 1: alpha\nnode 2: beta\nprimitive web Dummy\nlocation home web 50: alpha\n',
  );
});
afterEach(() => fixture.remove());

/** Runs crm on a cluster that carries out every plan at once. */
async function crm(line: string): Promise<string> {
  let output = '';
  const append = (text: string) => {
    output += text;
  };
  const file = cibFile(fixture.cib);
  const statusPattern = /<status\/>|<status>.*<\/status>/s;
  const read = async () => {
    const reading = await file.read();
    assert(reading.ok);
    const before = reading.value.text.replace(statusPattern, status).replace(/<cib (?!have)/, '<cib have-quorum="1" ');
    const parsed = parseCib(before);
    const preview = parsed.ok ? previewCluster(parsed.value.cib) : parsed;
    assert(preview.ok);
    [status] = statusPattern.exec(printCib(preview.value.simulation.applied.cib))!;
    return success({ ...reading.value, text: before.replace(statusPattern, status) });
  };
  const openCib = async () => success({ ...file, isLive: true, read });
  await runCrm(line.split(' '), { ...fixture.systemAccess(append, append), openCib });
  return output;
}

it('undo removes the constraint that a move had to keep, and then undoes earlier changes', async () => {
  await crm('resource meta web set priority 7');
  expect(await crm('move web beta')).toContain('cli-prefer-web stays');
  await crm('undo');
  expect(await crm('configure show')).toMatch(/^(?!.*cli-prefer).*priority=7/s);
  await crm('undo');
  expect(await crm('configure show')).not.toContain('priority=7');
});

it('undo passes over a move that left no constraint', async () => {
  await crm('resource meta web set resource-stickiness 100');
  expect(await crm('move web beta')).toContain('No constraint was left behind');
  await crm('undo');
  expect(await crm('configure show')).not.toMatch(/resource-stickiness=100|cli-prefer/);
});

it('undo restores the ban that a move has lifted', async () => {
  await crm('resource meta web set resource-stickiness 100');
  await crm('resource ban web beta');
  await crm('move web beta');
  expect(await crm('configure show')).not.toContain('cli-');
  await crm('undo');
  expect(await crm('configure show')).toMatch(/^(?!.*cli-prefer).*cli-ban-web-on-beta/s);
});

it('undo works although the cluster has stored the attributes in another order', async () => {
  await crm('move web beta');
  const written = readFileSync(fixture.cib, 'utf8');
  const stored = written.replace('node="beta" score="INFINITY"', 'score="INFINITY" node="beta"');
  expect(stored).not.toBe(written);
  writeFileSync(fixture.cib, stored);
  expect(await crm('undo')).toContain('Undone');
  expect(await crm('configure show')).not.toContain('cli-prefer');
});
