/** A script stands in for Compose. Only the active host has the project's file, as on a volume. */
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { endExemptions, readProjects } from '../../../../../src/admin/procedures/init/compose-unit.ts';
import type { TaskParts } from '../../../../../src/admin/procedures/runner/run-task.ts';
import { featureSteps } from '../../../../../src/admin/procedures/upgrade/features.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { containersCheck } from '../../../../../src/readiness/containers/check.ts';
import { sourcesRule } from '../../../../../src/readiness/containers/compose-file.ts';
import { programEnvironment } from '../../../../../src/readiness/program.ts';
import { parseProperties } from '../../../../../src/readiness/unit-properties.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { contextOf, put } from '../../../readiness/units/fixture.ts';

const installed = vi.hoisted(() => ({ unit: '' }));
vi.mock('../../../../../src/readiness/units/unit-files.ts', async (original) => {
  const real = await original<typeof import('../../../../../src/readiness/units/unit-files.ts')>();
  const textOf = (path: string) =>
    real.textOf(path === '/etc/systemd/system/compose-wiki.service' ? installed.unit : path);
  return { ...real, textOf };
});

function pairOf(active?: string) {
  const [bin, parent] = [temporaryDirectory(), temporaryDirectory()];
  const volumes = [{ type: 'bind', source: join(parent, 'data'), target: '/data' }];
  put(
    join(bin, 'docker'),
    `#!/bin/sh\necho '${JSON.stringify({ name: 'wiki', services: { web: { volumes } } })}'`,
    0o755,
  );
  const { PATH } = programEnvironment;
  programEnvironment['PATH'] = `${bin}:${PATH}`;
  onTestFinished(() => void Object.assign(programEnvironment, { PATH }));
  const nodes = ['node1', 'node2'];
  const folders = Object.fromEntries(nodes.map((node) => [node, temporaryDirectory()]));
  const units = nodes.map((node) => {
    const file = join(folders[node]!, 'compose.yaml');
    if (node === active) put(file, '');
    const text = `# Written by Pairbeat for the Compose project wiki in ${file}\n[Unit]\nAfter=own.service\n`;
    return put(join(folders[node]!, 'compose-wiki.service'), text);
  });
  installed.unit = units[0]!;
  const calls: string[] = [];
  const on = (node: string) => ({
    readProjects: () => readProjects(folders[node]!),
    endExemptions: ({ projects }: { projects: never }) =>
      endExemptions(async (argv) => success(`${calls.push(`${node} ${argv.join(' ')}`)}`), folders[node]!, projects),
  });
  return {
    parent,
    file: join(folders['node1']!, 'compose.yaml'),
    calls,
    on,
    turnOn: () => featureSteps.mounts.turnOn({ pair: { nodes, on } } as unknown as TaskParts, []),
    bodies: () => units.map((unit) => readFileSync(unit, 'utf8').replace(/.*\n/, '')),
  };
}
const earlier = '[Unit]\nAfter=own.service\n';

it.each(['node1', 'node2'])(
  'adds the rule once to both units while %s has the file, and keeps the rest',
  async (node) => {
    const { turnOn, bodies, calls } = pairOf(node);
    expect([await turnOn(), await turnOn()]).toMatchObject([{ ok: true }, { ok: true }]);
    expect(bodies()).toEqual(Array(2).fill(`${sourcesRule}\n${earlier}`));
    expect(calls.sort()).toEqual(['node1 systemctl daemon-reload', 'node2 systemctl daemon-reload']);
  },
);

it('has a finding until the step has run', async () => {
  const { turnOn, file } = pairOf('node1');
  const command = `ExecStart=/usr/bin/node /usr/lib/pairbeat/dist/bin/compose-unit.js watch wiki ${file}`;
  const check = containersCheck(async () => [parseProperties('LoadState=loaded\nActiveState=inactive')]);
  const codes = async () => (await check.run(contextOf([command]))).findings.flatMap(({ code }) => code ?? []);
  expect([await codes(), (await turnOn()).ok, await codes()]).toEqual([['exempt-project'], true, []]);
});

it('changes no unit that would then not start, and names the folder', async () => {
  const { turnOn, bodies, parent } = pairOf('node1');
  chmodSync(parent, 0o777);
  expect(await turnOn()).toMatchObject({ problem: { fields: { reason: expect.stringContaining(parent) } } });
  expect(bodies()).toEqual([earlier, earlier]);
});

it("checks the mounts of the peer's project on a host that lacks the file", async () => {
  const { on, bodies, parent } = pairOf('node1');
  const read = await on('node1').readProjects();
  chmodSync(parent, 0o777);
  const ended = await on('node2').endExemptions({ projects: (read.ok && read.value) as never });
  expect(ended).toMatchObject({ problem: { fields: { reason: expect.stringContaining(parent) } } });
  expect(bodies()).toEqual([earlier, earlier]);
});

it('changes no unit whose project neither host can read', async () => {
  const { turnOn, bodies } = pairOf();
  expect([await turnOn(), bodies()]).toMatchObject([{ problem: { code: 'compose-unusable' } }, [earlier, earlier]]);
});
