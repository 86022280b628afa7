import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { noConnection } from '../../../../../src/admin/procedures/add-volume/link.ts';
import { stagingOf } from '../../../../../src/admin/procedures/add-volume/staging.ts';
import { stepsThrough } from '../../../../../src/admin/procedures/runner/node-steps.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { parseDrbdState } from '../../../../../src/core/volume/drbd-state.ts';
import { describeWithAdvice } from '../../../../../src/messages/catalogue.ts';

/** Returns the steps in the order of their ends. The peer answers later, and the run ends before it needs DRBD. */
async function prepare(failing: string, runDir = mkdtempSync(join(tmpdir(), 'pairbeat-staging-'))) {
  onTestFinished(() => rmSync(runDir, { recursive: true }));
  const ended: string[] = [];
  const on = (node: string) =>
    stepsThrough(async (step) => {
      if (node === 'node2') await nextTurn();
      ended.push(`${node} ${step}`);
      return node === 'node2' && [failing, 'bringUp'].includes(step)
        ? failure('procedure-node-unavailable')
        : success(undefined);
    });
  const pair = { nodes: ['node1', 'node2'], directories: { runDir }, on };
  await stagingOf({ settings: { minor: 100 } } as never, { pair } as never).prepare(new Map([['disks', 'written']]));
  return ended;
}

it("stops both copies of an interrupted run before it starts an empty one, which would resync from the peer's", async () => {
  expect(await prepare('bringUp')).toEqual(['node1 takeDown', 'node2 takeDown', 'node1 bringUp', 'node2 bringUp']);
});

it("mounts the copy below a private folder, also if the agent's folder is open to all", async () => {
  const runDir = mkdtempSync(join(tmpdir(), 'pairbeat-staging-'));
  mkdirSync(join(runDir, 'volume'), 0o755);
  await prepare('bringUp', runDir);
  const mountPoint = readdirSync(runDir, { recursive: true, encoding: 'utf8' }).find((path) => path.endsWith('/new'))!;
  expect(statSync(join(runDir, dirname(mountPoint))).mode & 0o777).toBe(0o700);
});

it('starts no empty copy if the peer cannot stop its earlier one', async () => {
  expect(await prepare('takeDown')).toEqual(['node1 takeDown', 'node2 takeDown']);
});

it.each([
  ['WFConnection', true],
  ['StandAlone', false],
])('reports both states, and names a firewall only if both copies wait: %s', (connection, namesFirewall) => {
  const stateWith = (cs: string) =>
    parseDrbdState(`100: cs:${cs} ro:Secondary/Unknown ds:Inconsistent/DUnknown C`, 100);
  const settings = { hosts: { node1: '10.0.0.1', node2: '10.0.0.2' }, port: 7790 };
  const states = [stateWith('WFConnection'), stateWith(connection)] as const;
  const result = noConnection({ nodes: ['node1', 'node2'] } as never, settings as never, states);
  const text = result.ok ? '' : describeWithAdvice(result.problem);
  expect(text).toContain(`node1: Secondary, Inconsistent, WFConnection; node2: Secondary, Inconsistent, ${connection}`);
  expect(text.includes('firewall')).toBe(namesFirewall);
});
