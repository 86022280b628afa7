/** Tests the status of an operation that has been running for more than a minute. */
import { mkdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createInventory } from '../../../../src/agent-host/inventory/inventory.ts';
import { processGroupsIn, slowOperationReport } from '../../../../src/daemon/status/slow-operation-report.ts';
import { hostFiles } from '../../../../src/io/agent-host/host-files.ts';
import { openInventoryFile } from '../../../../src/io/agent-host/inventory-file.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { LoneNode, ms } from '../../core/node/lone-node.ts';

const runDir = temporaryDirectory();

it("names the resource, the elapsed time, the timeout and the script's process group", () => {
  const node = new LoneNode({ startTimeoutMs: 3_600_000 });
  node.answer = ({ action, index }) => (action === 'start' && index === 1 ? 'hold' : 'done');
  node.boot().heard().peerReports().peerReports();
  const group = node.state.groups[0]!;
  const [start] = node.held;
  mkdirSync(runDir, { recursive: true });
  const inventory = createInventory(
    openInventoryFile(hostFiles(runDir).inventory, [], () => undefined),
    [],
  );
  inventory.begin(start!, 'token');
  inventory.processStarted(start!, 'token', { pid: 4242, startTime: 1 });

  const after = (waitedMs: number) => slowOperationReport(group, node.nowUs + ms(waitedMs), processGroupsIn(runDir));
  expect(after(59_000)).toEqual({});
  expect(after(75_000)).toEqual({
    underWay: { resource: 'apache', action: 'start', sinceMs: 75_000, limitMs: 3_600_000, processGroup: 4242 },
  });
});
