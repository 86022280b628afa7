/** A restart in place after the mode in ha.cf has changed. */
import { expect, it, vi } from 'vitest';
import {
  type ConfigurationChangeParts,
  createConfigurationChange,
} from '../../../../src/daemon/reload/configuration-change.ts';

const files = vi.hoisted(() => ({ configuration: {}, findings: [] }));
vi.mock('../../../../src/daemon/configuration/load-configuration.ts', () => ({ loadConfiguration: async () => files }));
vi.mock('../../../../src/core/config/check/masked-secrets.ts', () => ({ addsMasks: () => false }));
vi.mock('../../../../src/daemon/reload/restart.ts', () => ({
  prepareRestart: async () => ({ ok: false, problem: { code: 'prepared' } }),
}));

it.each([
  ['crm', 'haresources', 'running', 'restart-leaves-crm-mode'],
  ['crm', 'haresources', 'stopped', 'prepared'],
  ['crm', 'crm', 'running', 'prepared'],
  ['haresources', 'crm', 'running', 'prepared'],
])('a restart from %s to %s mode with a %s resource: %s', async (from, to, ownership, code) => {
  const configuration = { resourceManager: from, links: [], groups: [] };
  files.configuration = { ...configuration, resourceManager: to };
  const engine = { node: { groups: [{ ownership, configuration: { resources: [] } }] }, lease: {} };
  const parts = {
    configuration,
    live: { configuration },
    syncFiles: async () => {},
    directories: { haDir: '' },
    engine,
  };
  const change = createConfigurationChange(parts as unknown as ConfigurationChangeParts);
  expect(await change.restart('root')).toMatchObject({ problem: { code } });
});
