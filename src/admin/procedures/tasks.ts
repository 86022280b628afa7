/** The tasks that `pairbeat resume` can continue, by their names. */
import type { RecordedTask } from './runner/task.ts';

export const tasks: Readonly<Record<string, () => Promise<RecordedTask<unknown>>>> = {
  patch: async () => (await import('./patch/patch.ts')).patchTask,
  'add files': async () => (await import('./files/add.ts')).addFiles,
  'remove files': async () => (await import('./files/remove.ts')).removeFiles,
  'files keep': async () => (await import('./files/choose.ts')).keepFiles,
  'files sync': async () => (await import('./files/choose.ts')).syncFiles,
  'files revert': async () => (await import('./files/revert.ts')).revertFiles,
  'add service': async () => (await import('./resources/add-service.ts')).addService,
  'add volume': async () => (await import('./add-volume/add.ts')).addVolume,
  'add postgresql': async () => (await import('./postgresql/interrupted.ts')).interruptedRun(),
  'add address': async () => (await import('./resources/add-address.ts')).addAddress,
  remove: async () => (await import('./resources/remove-resource.ts')).removeResource,
  'remove (hand-over)': async () => (await import('./resources/hand-over-task.ts')).handOverTask,
  'remove --all': async () => (await import('./dissolve/remove-all.ts')).removeAll,
  replace: async () =>
    (await import('./replace/task.ts')).replaceTask((await import('./replace/login.ts')).withUnattendedLogin),
  'volume promote': async () => (await import('./volume/promote.ts')).promoteVolume,
  'volume discard': async () => (await import('./volume/repair.ts')).discardVolume,
  'volume replace-disk': async () => (await import('./volume/repair.ts')).replaceDisk,
  'volume grow': async () => (await import('./volume/grow.ts')).growVolume,
  'add alert': async () => (await import('./alerts/tasks.ts')).addAlertTask,
  'remove alert': async () => (await import('./alerts/tasks.ts')).removeAlertTask,
  'add web': async () => (await import('./web/tasks.ts')).addWebTask,
  'remove web': async () => (await import('./web/tasks.ts')).removeWebTask,
  'add witness': async () => (await import('./add-witness/task.ts')).addWitnessTask(),
  'add fencing': async () => (await import('./fencing/add.ts')).addFencing,
  'add fencing AGENT': async () => (await import('./fencing/agent/add.ts')).addAgentFencing,
  'remove fencing': async () => (await import('./fencing/remove.ts')).removeFencing,
};
