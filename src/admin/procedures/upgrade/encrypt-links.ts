/** Rotates a key that only signs to aes256gcm. The secret stays, so none is sent. The pair works after every step. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { createReporter } from '../../../core/config/findings.ts';
import { parseAuthkeys } from '../../../core/config/parse/authkeys.ts';
import { keyOf } from '../../../core/transport/auth/mac.ts';
import { applyAuthkeys, readAuthkeys } from '../../keys/authkeys-file.ts';
import { rotationIn, withoutRotation, withStep } from '../../keys/authkeys-text.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { onBoth } from '../runner/running-pair.ts';
import type { TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';

const stages = ['check', 'add', 'sign', 'remove'] as const;

/** `edit` answers with the numbers that the node's keys had before. */
export const keySteps: StepTable<{ edit: NodeStep<{ stage: (typeof stages)[number]; next: number }, number[]> }> = {
  name: 'keys',
  on: ({ node, haDir, runDir }) => ({
    async edit({ stage, next }) {
      const file = readAuthkeys(haDir);
      if (!file.ok) return file;
      const authentication = parseAuthkeys(file.value.text, createReporter());
      if (authentication === undefined)
        return failure('procedure-step-failed', { node, reason: 'authkeys has an error.' });
      const { index: old, secret } = keyOf(authentication, authentication.sendIndex)!;
      const rotated = Object.values(rotationIn(file.value.text)).flatMap((index) => keyOf(authentication, index) ?? []);
      if (rotated.some((key) => key.secret !== secret)) return failure('upgrade-key-rotating', { node });
      let { text } = file.value;
      if ((stage === 'add' && !keyOf(authentication, next)) || (stage === 'sign' && old !== next))
        text = withStep(text, stage, { next, old }, `aes256gcm ${secret}`);
      // An interrupted run may have left the secret under a third number.
      for (const key of stage === 'remove' ? authentication.keys : [])
        if (key.secret === secret && key.index !== next) text = withStep(text, 'remove', { next, old: key.index });
      // The secret is still the old one, so the next `rotate-key` must begin a rotation.
      if (stage === 'remove') text = withoutRotation(text);
      const applied = text === file.value.text ? file : await applyAuthkeys(runDir, file.value, text);
      return applied.ok ? success(authentication.keys.map(({ index }) => index)) : applied;
    },
  }),
};

export async function encryptLinks(context: TaskContext): Promise<Result<unknown>> {
  let next = 1;
  for (const stage of stages) {
    // A daemon refuses a stage until a keepalive shows that its peer has completed the previous one.
    const edit = () => onBoth(context.pair, keySteps, (steps) => steps.edit({ stage, next }));
    const edited = await waitFor(context, stage === 'sign' || stage === 'remove' ? 60_000 : 0, edit);
    if (!edited.ok) return edited;
    while (stage === 'check' && edited.value.flat().includes(next)) next++;
  }
  return success(undefined);
}
