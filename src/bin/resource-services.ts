/**
 * Supplies `ResourceManager` and `req_resource` with the work that src/cli may not import: reading haresources, and
 * running a resource's status or stop action without a daemon.
 */

import type { ResourceServices } from '../cli/heartbeat/resource-manager.ts';
import { failure } from '../core/base/result.ts';

export async function resourceServices(): Promise<ResourceServices> {
  const [{ loadConfiguration }, { createResourceProbe, resourceNamed }] = await Promise.all([
    import('../daemon/configuration/load-configuration.ts'),
    import('../agent-host/standalone/resource-probe.ts'),
  ]);
  return {
    resourceNamed,
    async loadGroups({ haDir }) {
      // `awaitedDevices: 'any'` loads the configuration even if the network device of a link is missing.
      const { configuration, findings } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
      if (configuration !== undefined)
        return {
          ok: true,
          value: { self: configuration.localNode, nodes: configuration.nodes, groups: configuration.groups },
        };
      const errors = findings.filter(({ severity }) => severity === 'error').length;
      return failure('groups-not-known', { directory: haDir, errors });
    },
    status: (directories, resource) => createResourceProbe(directories).status(resource),
    stop: (directories, resource) => createResourceProbe(directories).stop(resource),
  };
}
