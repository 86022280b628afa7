/**
 * The entry point of `npm test -- web [PART OF A NAME ...]`: Chromium against a real pair, in both modes. `--short`
 * runs one story in two looks, for `.ci/run`. Without Chromium or a lab, the tests are reported as skipped.
 */
import { currentLabMode, enterLab, labAvailability } from '../../../src/demo/lab/enter.ts';
import { countLine, type LabCount, skipLabTests } from '../lab/runner.ts';
import { keyboardStory } from './actions.ts';
import { allLooks, checkLooks, twoLooks } from './appearance.ts';
import { findChromium, noChromium } from './chromium.ts';
import { stories } from './stories.ts';
import { runWebTests, selectTests, testsOf } from './web-test.ts';

const args = process.argv.slice(2);
const tests = selectTests(
  args.includes('--short') ? testsOf([keyboardStory], checkLooks(twoLooks)) : testsOf(stories, checkLooks(allLooks)),
  args.filter((arg) => arg !== '--short'),
);

if (findChromium() === undefined) finish(skipLabTests(tests, noChromium));
const availability = currentLabMode() === undefined ? labAvailability() : undefined;
if (availability?.available === false) finish(skipLabTests(tests, availability.reason));
await enterLab(import.meta.url, async () => finish(await runWebTests(tests)));

function finish(count: LabCount): never {
  console.log(countLine(count));
  process.exit(count.failed === 0 ? 0 : 1);
}
