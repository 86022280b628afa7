import { expect, it } from 'vitest';
import { statusText } from '../../../../src/cli/pairbeat/status/status-text.ts';
import { modelOf } from '../../../../src/protocol/model-of-status.ts';
import type { RehearsalStatus } from '../../../../src/protocol/rehearsal.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import { metricsText } from '../../../../src/serve/metrics.ts';
import { healthy } from '../fixtures.ts';
import { run } from '../run-command.ts';

const passedMs = new Date(2026, 2, 4, 5, 6, 7).getTime();
const unchosen = { isOn: false, isChosen: false, passedMs: {} };
const passed = { isOn: true, isChosen: true, passedMs: { node2: passedMs } };

function statusWith(rehearsal: RehearsalStatus, agent = 'systemd:nginx'): StatusReport {
  const model = modelOf(healthy);
  return { ...healthy, rehearsal, cluster: { ...model, resources: model.resources.map((one) => ({ ...one, agent })) } };
}

async function linesOf(status: StatusReport): Promise<string[]> {
  const { out } = await run(async (terminal) => {
    terminal.out(statusText(terminal, status));
    return 0;
  });
  return out.split('\n').filter((line) => line.includes('rehears'));
}

it('shows when each host last passed', async () => {
  expect(await linesOf(statusWith(passed))).toEqual(['Last passed rehearsal: node1 never, node2 2026-03-04 05:06:07.']);
});

it('says nothing in haresources mode, or about a pair without a unit', async () => {
  expect([await linesOf(healthy), await linesOf(statusWith(unchosen, 'ocf:heartbeat:IPaddr2'))]).toEqual([[], []]);
});

it('has the setting and the time of each pass in the metrics', async () => {
  const series = async (status: StatusReport) => (await metricsText(status, 0)).match(/^pairbeat_rehearsal.*/gm);
  expect(await series(statusWith(passed))).toEqual([
    'pairbeat_rehearsal_automatic 1',
    'pairbeat_rehearsal_passed_timestamp_seconds{node="node1"} 0',
    `pairbeat_rehearsal_passed_timestamp_seconds{node="node2"} ${passedMs / 1000}`,
  ]);
  expect(await series(statusWith(unchosen))).toContain('pairbeat_rehearsal_automatic 0');
  expect(await series(healthy)).toBeNull();
});
