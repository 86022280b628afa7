/** Sends the recorded requests of each release to a pair of this checkout, and compares the values of the answers. */
import { expectEqual, expectTrue, waitTimeoutMs } from '../../../../src/demo/lab/expect.ts';
import { sleep } from '../../../../src/demo/lab/machine.ts';
import { productFile } from '../../../../src/io/system/product-files.ts';
import { type LabTest, labTest } from '../../../system/lab/runner.ts';
import type { Answer } from '../caller.ts';
import { releasesWith } from '../scenarios.ts';
import { type Adaptation, adaptationFor, missingValues } from './expectations.ts';
import { playStory, storyLab } from './player.ts';
import { readRecording } from './recordings.ts';
import { type Story, stories } from './stories.ts';

const replayTest = (story: Story): LabTest =>
  labTest(`contract: the ${story.mode} pair gives the values that every frozen release gave`, async (context) => {
    const recordings = releasesWith(story).map((release) => ({ release, answers: readRecording(release, story) }));
    const unasked = new Set(recordings.flatMap(({ answers }) => Object.keys(answers)));
    const faults: string[] = [];

    async function compare(key: string, ask: (adaptation: Adaptation) => Promise<Answer>): Promise<string[]> {
      unasked.delete(key);
      const plain = await ask({});
      const found: string[] = [];
      for (const { release, answers } of recordings) {
        const recorded = answers[key];
        if (recorded === undefined) continue;
        const adaptation = adaptationFor(release, key);
        const present = Object.keys(adaptation).length === 0 ? plain : await ask(adaptation);
        found.push(...missingValues(release, key, recorded, present).map((value) => `${release}, ${key}: ${value}`));
      }
      return found;
    }

    await playStory(story, await context.lab(storyLab), productFile('dist/bin'), {
      async command(key, answer) {
        faults.push(...(await compare(key, async () => answer)));
      },
      // The verdict follows a change after a moment. Once the test has failed, the other faults are only collected.
      async query(key, ask) {
        const giveUpAt = performance.now() + (faults.length === 0 ? waitTimeoutMs : 0);
        let found = await compare(key, ask);
        while (found.length > 0 && performance.now() < giveUpAt) found = await sleep(500).then(() => compare(key, ask));
        faults.push(...found);
      },
    });
    expectTrue(faults.length === 0, `the answers have these values:\n${faults.join('\n')}`);
    expectEqual([...unasked], [], 'the recorded requests that the story lacks');
    context.note(`${recordings.flatMap(({ answers }) => Object.keys(answers)).length} recorded answers`);
  });

export const replayTests: readonly LabTest[] = stories.map(replayTest);
