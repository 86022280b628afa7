/** The wiring of the components, with a fake driver. Nothing is started. */
import { expect, it, vi } from 'vitest';
import { createDriver } from '../../../src/daemon/driver/driver.ts';
import { NodeComponents } from '../../../src/daemon/node-components.ts';
import { endSandboxes } from '../../../src/io/process/sandbox-permit.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

vi.mock('../../../src/daemon/driver/driver.ts', () => ({ createDriver: vi.fn(() => ({})) }));
vi.mock('../../../src/io/process/sandbox-permit.ts', () => ({ endSandboxes: vi.fn() }));
vi.mock('../../../src/daemon/alerts/alerts.ts', () => ({ createAlerts: () => ({}), deferredAlerts: () => () => {} }));
vi.mock('../../../src/daemon/supervision/machine-supervision.ts', () => ({
  createMachineSupervision: () => ({ keepaliveSent() {} }),
}));

/** Stands for a part that the test does not need. Each property and each call gives it again. */
const anything: never = new Proxy(() => {}, {
  get: (_, name) => (name === Symbol.toPrimitive ? () => '' : name === Symbol.iterator ? [].values.bind([]) : anything),
  apply: () => anything,
}) as never;

it('ends the sandboxes with the first keepalive at which a takeover is near', () => {
  const runDir = temporaryDirectory();
  let nowUs = 0;
  const node = { options: { self: 'node1', peer: 'node2' }, groups: [], peer: { presence: 'up', lastHeardUs: 0 } };
  const transport = { peer: { deadtimeMs: 10_000 }, options: { timing: { keepaliveMs: 500 } } };
  const unused = ['live', 'log', 'network', 'networkWatch', 'host', 'writes', 'recorder', 'history'];
  const parts = {
    ...Object.fromEntries(unused.map((name) => [name, anything])),
    configuration: Object.create(anything, { directory: { value: runDir } }),
    engine: { node, transport },
    clock: { nowUs: () => nowUs },
    directories: { runDir, haDir: runDir, stateDir: runDir },
  };
  new NodeComponents(parts as never, anything);
  const { keepaliveSent } = vi.mocked(createDriver).mock.lastCall![1];
  nowUs = 8_000_000;
  keepaliveSent!();
  expect(endSandboxes).not.toHaveBeenCalled();
  nowUs = 9_500_000;
  keepaliveSent!();
  expect(endSandboxes).toHaveBeenCalledExactlyOnceWith(runDir);
});
