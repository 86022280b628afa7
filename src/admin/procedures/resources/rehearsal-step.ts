/** Turns the automatic rehearsal on in `pairbeat add service`, unless an administrator has chosen the setting. */
import { success } from '../../../core/base/result.ts';
import { isChosen } from '../../../readiness/rehearsal/record.ts';
import { readSetting, replaceSetting } from '../rehearsal/setting.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';

export async function isRehearsalUnchosen(pair: RunningPair): Promise<boolean> {
  const setting = await readSetting(pair);
  return setting.ok && !isChosen(setting.value);
}

export const rehearsalStep = ({ pair }: TaskContext): TaskStep => ({
  title: 'Turn the automatic rehearsal on',
  async perform(notes) {
    const former = await readSetting(pair);
    if (!former.ok || isChosen(former.value)) return former;
    notes.set('rehearsal', String(former.value.serial + 1));
    return replaceSetting(pair, former.value, { isOn: true });
  },
  async undo(notes) {
    if (notes.get('rehearsal') === undefined) return success(undefined);
    const own = await readSetting(pair);
    if (!own.ok || String(own.value.serial) !== notes.get('rehearsal')) return own;
    // With the former serial, each host would adopt the undone setting from its peer's last report.
    return replaceSetting(pair, own.value, { isOn: false, isDefault: true });
  },
});
