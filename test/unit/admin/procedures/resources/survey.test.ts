/** What the plan of `add service` learns about the containers of a unit. */
import { expect, it, vi } from 'vitest';
import { hostStepsWith } from '../../../../../src/admin/procedures/resources/host-steps.ts';
import { success } from '../../../../../src/core/base/result.ts';

vi.mock('../../../../../src/admin/procedures/init/compose-unit.ts', () => ({
  surveyUnit: async () => {
    const project = { name: 'vpn', file: '/srv/a/compose.yaml' };
    return { ok: true, value: { id: 'compose-vpn.service', triggeredBy: '', isActive: true, project } };
  },
}));
vi.mock('../../../../../src/readiness/containers/workload.ts', async (original) => ({
  ...(await original<object>()),
  unitContainers: async () => containers,
  isDockerStopped: async () => false,
  generatedWorkload: () => ({
    containers: async () => containers,
    project: async () => ({ mounts: [{ path: '/srv/new/pages', access: 'readOnly' }] }),
  }),
}));
const published = [{ protocol: 'udp', address: '0.0.0.0', port: 1812 }];
const containers = [{ id: 'vpn-1', writable: ['/srv/b/keys'], readOnly: ['/', '/srv/read/ca'], published }];

it("names their mounts, also read-only ones and those that no container has yet, and their UDP ports on the host's network", async () => {
  const ss = 'udp UNCONN 0 0 0.0.0.0:1194 *:* ino:1 sk:1 cgroup:/docker/vpn-1 <->';
  const directories = { runDir: '/nowhere', haDir: '/nowhere', stateDir: '/nowhere' };
  const steps = hostStepsWith(async ([program]) => success(program === 'ss' ? ss : '')).on(directories as never);
  const input = {
    unit: '/srv/a/compose.yaml',
    configured: [],
    mounts: ['/srv/a', '/srv/b', '/srv/c', '/srv/read', '/srv/new'],
  };
  expect(await steps.survey(input)).toMatchObject({
    value: { doubtfulPorts: [1194], usedMounts: ['/srv/a', '/srv/b', '/srv/read', '/srv/new'] },
  });
});
