/** The steps that root on the peer may ask this node to perform. */
import { failure, type Result } from '../../core/base/result.ts';
import { type NodeContext, performNodeStep, type StepTable } from './runner/node-steps.ts';
import { unpack } from './runner/packing.ts';

const tables: Readonly<Record<string, () => Promise<StepTable<object>>>> = {
  activity: async () => (await import('./runner/activity.ts')).activitySteps,
  work: async () => (await import('./runner/work-notes.ts')).workSteps,
  resources: async () => (await import('./resources/host-steps.ts')).hostSteps,
  backup: async () => (await import('./backup/image.ts')).imageSteps,
  compose: async () => (await import('./resources/compose-steps.ts')).composeSteps,
  handOver: async () => (await import('./resources/hand-over.ts')).handOverSteps,
  database: async () => (await import('./postgresql/node/give-back.ts')).databaseSteps,
  databaseEncryption: async () => (await import('./postgresql/node/encryption.ts')).encryptionSteps,
  dissolve: async () => (await import('./dissolve/host-steps.ts')).dissolveSteps,
  volumeCopy: async () => (await import('./volume/copy-steps.ts')).copySteps,
  volumeRemoval: async () => (await import('./volume/give-back.ts')).giveBackSteps,
  witness: async () => (await import('./add-witness/host-steps.ts')).witnessSteps,
  alerts: async () => (await import('./alerts/node-steps.ts')).alertSteps,
  web: async () => (await import('./web/node-steps.ts')).webSteps,
  boot: async () => (await import('./rolling/boot.ts')).bootSteps,
  upgrade: async () => (await import('./upgrade/renew.ts')).upgradeSteps,
  keys: async () => (await import('./upgrade/encrypt-links.ts')).keySteps,
  patch: async () => (await import('./patch/command-unit.ts')).commandSteps,
  files: async () => (await import('./files/parcels.ts')).parcelSteps,
  fileHurry: async () => (await import('./files/hurry.ts')).hurrySteps,
  fileSync: async () => (await import('./files/sync.ts')).syncSteps,
  fileSyncAfterStop: async () => (await import('./files/after-stop.ts')).afterStopSteps,
  rehearsal: async () => (await import('./rehearsal/host-steps.ts')).rehearsalSteps,
  automaticRehearsal: async () => (await import('./rehearsal/rehearse.ts')).automaticSteps,
  volume: async () => (await import('./volume/host-steps.ts')).volumeSteps,
  volumeLink: async () => (await import('./volume/link-steps.ts')).linkSteps,
  volumeFence: async () => (await import('./volume/fence-peer.ts')).fenceSteps,
  fencing: async () => (await import('./fencing/host-steps.ts')).fencingSteps,
  fenceAgent: async () => (await import('./fencing/agent/host-steps.ts')).agentSteps,
};

export async function performRelayedStep(
  context: NodeContext,
  table: string,
  step: string,
  packed: string,
): Promise<Result<unknown>> {
  const { node } = context;
  const load = Object.hasOwn(tables, table) ? tables[table] : undefined;
  if (load === undefined) return failure('procedure-node-too-old', { node });
  const input = unpack(packed);
  if (input === undefined) return failure('procedure-step-failed', { node, reason: 'The request cannot be read.' });
  return performNodeStep(await load(), context, step, input);
}
