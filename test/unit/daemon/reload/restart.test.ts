/** Tests `heartbeat -R` without a peer that could acknowledge a longer deadtime. */
import { expect, it } from 'vitest';
import { prepareRestart } from '../../../../src/daemon/reload/restart.ts';
import { configurationOf, engineOf } from '../fake-daemon.ts';

async function restartAlone(initdeadMs: number) {
  const configuration = configurationOf('node1');
  const { timing } = configuration;
  const engine = engineOf({ ...configuration, timing: { ...timing, initdeadMs } });
  engine.node.membership = { ...engine.node.membership, value: 'member' };
  const [group] = engine.node.groups;
  group!.snapshot = { ...group!.snapshot, value: 'running' };
  group!.ownership = 'running';
  const promised: number[] = [];
  const result = await prepareRestart({
    engine,
    configuration: () => ({ ...configuration, timing: { ...timing, initdeadMs } }),
    advertise: () => expect.unreachable('nobody would hear it'),
    lengthenLease: () => undefined,
    setGuardianDeadtime: (deadtimeMs) => promised.push(deadtimeMs),
    pause() {
      engine.transport.lastKeepaliveUs += 1000;
      engine.transport.sequence += 1;
      return Promise.resolve();
    },
  });
  return { result, promised };
}

it('lets the guardian wait for up to initdead', async () => {
  expect(await restartAlone(3000)).toMatchObject({ result: { ok: true }, promised: [3000] });
  expect(await restartAlone(120_000)).toMatchObject({ result: { ok: true }, promised: [31_000] });
});

it('is refused with advice if initdead is too short', async () => {
  const { result, promised } = await restartAlone(2000);
  expect(result).toMatchObject({ problem: { code: 'restart-alone-too-short' } });
  expect(promised).toEqual([]);
});
