/**
 * `npm run screenshots` writes the two pictures of the web page in docs/images, from `pairbeat demo --web`. With
 * `--all FOLDER`, it instead plays the stories of the browser tests, and saves every state in all four looks.
 */
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { enterLab } from '../../../src/demo/lab/enter.ts';
import { exitCode, report } from '../../support/results.ts';
import { selectTests } from '../lab/program.ts';
import { runLabTests } from '../lab/runner.ts';
import { saveLooks, saveScreenshot, show } from './appearance.ts';
import { startChromium } from './chromium.ts';
import { withDemoAfterFailover } from './demo.ts';
import { stories } from './stories.ts';
import { wide } from './visit.ts';
import { prepareLoopback, testsOf } from './web-test.ts';

const command = new Command('screenshots')
  .description('take pictures of the web page')
  .option('--all <folder>', 'save every state there, wide and narrow, light and dark')
  .argument('[parts...]', 'with --all: only the tests with one of these texts in their name')
  .parse();
const { all } = command.opts<{ readonly all?: string }>();

if (all === undefined) await saveDemo(join(import.meta.dirname, '../../../../docs/images'));
else await enterLab(import.meta.url, () => saveStories(resolve(all)));

async function saveDemo(folder: string): Promise<void> {
  const browser = await startChromium();
  try {
    await withDemoAfterFailover(browser, async ({ page }) => {
      for (const colorScheme of ['light', 'dark'] as const) {
        const path = join(folder, `page-${colorScheme}.png`);
        await show(page, { colorScheme, viewport: wide });
        await saveScreenshot(page, path);
        console.log(path);
      }
    });
  } finally {
    await browser.close();
  }
}

async function saveStories(folder: string): Promise<number> {
  mkdirSync(folder, { recursive: true });
  await prepareLoopback();
  await runLabTests(selectTests(command, testsOf(stories, saveLooks(folder))), 1, report);
  return exitCode();
}
