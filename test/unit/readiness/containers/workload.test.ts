/** Which containers count as a unit's own, for example when its clients are dropped. */
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { unitContainers } from '../../../../src/readiness/containers/workload.ts';
import { runProgram } from '../../../../src/readiness/program.ts';
import { showUnits } from '../../../../src/readiness/unit-properties.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { propertiesOf, put } from '../units/fixture.ts';

vi.mock('../../../../src/readiness/program.ts', async (original) => ({
  ...(await original<object>()),
  runProgram: vi.fn(),
}));
vi.mock('../../../../src/readiness/unit-properties.ts', async (original) => ({
  ...(await original<object>()),
  showUnits: vi.fn(),
}));

const inspected = ['shop', 'shop2'].map((name, at) => ({
  Id: name,
  Name: `/${name}`,
  State: { Status: 'running', Pid: 100 + at },
  Config: {},
  HostConfig: {},
  NetworkSettings: { Ports: { '80/tcp': [{ HostIp: '', HostPort: `808${at}` }] } },
}));

it.each([
  ['docker run --name shop -p 8080:80 shop:1', 'active', 'docker'],
  ['podman start -a shop', 'inactive', 'podman'],
  ['docker start -a shop', 'inactive', undefined],
  ['/usr/bin/shop', 'active', undefined],
])('finds the container of a script with "%s" while Docker is %s', async (line, dockerState, engine) => {
  const script = put(join(temporaryDirectory(), 'start'), `#!/bin/sh\nexec ${line}\n`, 0o755);
  vi.mocked(showUnits).mockImplementation(async ([unit]) => [
    unit === 'docker.service'
      ? propertiesOf('LoadState=loaded', `ActiveState=${dockerState}`)
      : propertiesOf(`ExecStart=${script}`),
  ]);
  const asked = new Set<string>();
  vi.mocked(runProgram).mockImplementation(async (program, args) => {
    asked.add(program);
    const output = args[0] === 'ps' ? 'shop\nshop2' : JSON.stringify(inspected);
    return { kind: 'exited', exitCode: 0, output, errorOutput: '' };
  });
  const found = (await unitContainers('shop.service')).map(({ inner }) => inner);
  expect([found, [...asked]]).toEqual(engine ? [[{ pid: 100, ports: [80] }], [engine]] : [[], []]);
});
