/** The wiring of the components, with a fake driver. Nothing is started. */
import { writeFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { unpack } from '../../../src/admin/procedures/runner/packing.ts';
import { createDriver } from '../../../src/daemon/driver/driver.ts';
import { NodeComponents } from '../../../src/daemon/node-components.ts';
import { endSandboxes } from '../../../src/io/process/sandbox-permit.ts';
import type { StepRequest } from '../../../src/protocol/procedures.ts';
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

function wire(clock: { nowUs(): number }, host: object = anything) {
  const runDir = temporaryDirectory();
  const node = {
    ...{ options: { self: 'node1', peer: 'node2' }, groups: [], peer: { presence: 'up', lastHeardUs: 0 } },
    ...{ crm: { failures: [] }, fencing: {}, attributes: { own: new Map(), hidden: new Map(), peerHidden: new Map() } },
  };
  const transport = { peer: { deadtimeMs: 10_000 }, options: { timing: { keepaliveMs: 500 } } };
  const unused = ['live', 'log', 'network', 'networkWatch', 'writes', 'recorder', 'history'];
  const parts = {
    ...Object.fromEntries(unused.map((name) => [name, anything])),
    configuration: Object.create(anything, { directory: { value: runDir } }),
    engine: { node, transport },
    clock,
    host,
    directories: { runDir, haDir: runDir, stateDir: runDir },
  };
  const components = new NodeComponents(parts as never, anything);
  return { runDir, components, ports: vi.mocked(createDriver).mock.lastCall![1] };
}

it('copies the files between the stop of a unit and its result', async () => {
  const connect = vi.fn(async (_settings: unknown, _handlers: { result(result: object): void }) => ({ ok: false }));
  const host = Object.create(anything, { connect: { value: connect } });
  const { runDir, components, ports } = wire({ nowUs: () => 0 }, host);
  writeFileSync(`${runDir}/files.json`, '');
  let endCopy = (): void => {};
  const run = vi.spyOn(components.setupRelay, 'run').mockReturnValue(new Promise((end) => (endCopy = end as never)));
  const result = vi.spyOn(components.hostEvents.handlers, 'result');
  await components.connectHost();
  ports.host.run({ id: 7, action: 'stop', resource: { kind: 'call', type: 'systemd:web', args: [] } } as never);
  connect.mock.lastCall![1].result({ id: 7, outcome: 'done' });
  const { table, step, packed } = run.mock.lastCall![0] as StepRequest;
  expect([table, step, unpack(packed)]).toEqual(['fileSyncAfterStop', 'copy', { peer: 'node2', unit: 'web.service' }]);
  expect(result).not.toHaveBeenCalled();
  endCopy();
  await new Promise(setImmediate);
  expect(result).toHaveBeenCalledOnce();
});

it('ends the sandboxes with the first keepalive at which a takeover is near', () => {
  vi.mocked(endSandboxes).mockClear();
  let nowUs = 0;
  const {
    runDir,
    ports: { keepaliveSent },
  } = wire({ nowUs: () => nowUs });
  nowUs = 8_000_000;
  keepaliveSent!();
  expect(endSandboxes).not.toHaveBeenCalled();
  nowUs = 9_500_000;
  keepaliveSent!();
  expect(endSandboxes).toHaveBeenCalledExactlyOnceWith(runDir);
});
