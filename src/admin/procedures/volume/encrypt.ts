/** Tests the encryption of a replication link, and turns it on for the volumes that `pairbeat upgrade` finds without it. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { type ConfiguredVolume, volumesIn } from '../../../core/volume/configured.ts';
import type { VolumeSettings } from '../../../core/volume/settings.ts';
import { findingCodes } from '../../../protocol/readiness.ts';
import { isFullyChecked } from '../../readiness.ts';
import { deleteOption, setOption } from '../../resource-options.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { onBoth, peerOf, type RunningPair } from '../runner/running-pair.ts';
import type { TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { awaitCurrent } from './copies.ts';
import { volumeSteps } from './host-steps.ts';
import { linkSteps, testPort } from './link-steps.ts';

/** Sets the encryption up on both hosts for another port, runs `use`, and leaves nothing behind. */
export async function testEncryption(
  pair: RunningPair,
  { hosts, secret }: Pick<VolumeSettings, 'hosts' | 'secret'>,
  use = async (): Promise<Result<unknown>> => success(undefined),
): Promise<Result<unknown>> {
  const ends = { hosts, secret, port: testPort };
  const tested = await inOrder(() => onBoth(pair, linkSteps, (steps) => steps.encrypt(ends)), use);
  for (const node of pair.nodes) await pair.on(node, linkSteps).release(ends);
  return tested;
}

async function encrypt(context: TaskContext, volume: ConfiguredVolume): Promise<Result<unknown>> {
  const { pair } = context;
  const option = { owner: volume.id, kind: 'params', name: 'encrypted' } as const;
  const receive = (port: number, ms: number) => () =>
    waitFor(context, ms, async () => {
      // Each host sends, also while the other one has received nothing.
      const both = await Promise.all(pair.nodes.map((node) => pair.on(node, linkSteps).receives({ ...volume, port })));
      return both.find(({ ok }) => !ok) ?? success(undefined);
    });
  const undos: (() => Promise<unknown>)[] = [];
  const openFirewalls = () =>
    onBoth(pair, volumeSteps, async (steps, node) => {
      const device = await pair.on(node, linkSteps).device(volume);
      if (!device.ok) return device;
      const link = { device: device.value, port: 0, protocol: 'esp', from: volume.hosts[peerOf(pair, node)]! } as const;
      const blocks = await steps.findBlocks({ link });
      if (!blocks.ok) return blocks;
      undos.push(() => steps.changeFirewall({ commands: blocks.value.flatMap(({ undo }) => undo) }));
      return steps.changeFirewall({ commands: blocks.value.flatMap(({ open }) => open) });
    });
  const result = await inOrder(
    () => awaitCurrent(context, volume),
    openFirewalls,
    () => testEncryption(pair, volume, receive(testPort, 15_000)),
    () => {
      undos.unshift(() => pair.changeCib((cib) => success(deleteOption(cib, option))));
      return pair.changeCib((cib) => success(setOption(cib, option, 'yes')));
    },
    receive(volume.port, 60_000),
  );
  for (const undo of result.ok ? [] : undos) await undo();
  return result.ok ? awaitCurrent(context, volume) : result;
}

export async function encryptVolumes(context: TaskContext): Promise<Result<unknown>> {
  // A daemon that the upgrade has just restarted has no findings yet.
  const isChecked = await isFullyChecked(context.pair.directories.runDir);
  const [status, cib] = [await context.pair.status(), await context.pair.readCib()];
  if (!status.ok || !cib.ok) return status.ok ? cib : status;
  const findings = (status.value.readiness ?? []).flatMap((node) => node.findings);
  const plain = volumesIn(cib.value).filter(({ id }) =>
    findings.some(({ code, resource }) => code === findingCodes.plainVolume && resource === id),
  );
  if (plain.length === 0 && !isChecked) return failure('readiness-unfinished');
  const results: Result<unknown>[] = [];
  for (const volume of plain) results.push(await encrypt(context, volume));
  return results.find(({ ok }) => !ok) ?? cib;
}
