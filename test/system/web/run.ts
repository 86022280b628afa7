/** The program of the suite `web`: Chromium against a real pair, in both modes. */
import { labCommand, runLabProgram } from '../lab/program.ts';
import { keyboardStory } from './actions.ts';
import { allLooks, checkLooks, twoLooks } from './appearance.ts';
import { findChromium, noChromium } from './chromium.ts';
import { stories } from './stories.ts';
import { prepareLoopback, testsOf } from './web-test.ts';

const command = labCommand('web').option('--short', 'run only the keyboard story, in two looks').parse();
const tests = command.opts()['short']
  ? testsOf([keyboardStory], checkLooks(twoLooks))
  : testsOf(stories, checkLooks(allLooks));

const obstacle = findChromium() === undefined ? noChromium : undefined;
await runLabProgram(import.meta.url, command, tests, { obstacle, prepare: prepareLoopback });
