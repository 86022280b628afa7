/**
 * Examines one state of the page in light and dark, at 1440 and 380 px. The tests check each of these four looks with
 * axe, and `npm run screenshots -- --all` saves a picture of each instead.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { narrow, wide } from './visit.ts';

export interface Look {
  readonly colorScheme: 'light' | 'dark';
  readonly viewport: { readonly width: number; readonly height: number };
}

/** Returns the faults of a page that shows the state `name`. */
export type Examine = (page: Page, name: string) => Promise<readonly string[]>;

const wideLight: Look = { colorScheme: 'light', viewport: wide };
const narrowDark: Look = { colorScheme: 'dark', viewport: narrow };
export const twoLooks: readonly Look[] = [wideLight, narrowDark];
export const allLooks: readonly Look[] = [
  wideLight,
  { colorScheme: 'dark', viewport: wide },
  narrowDark,
  { colorScheme: 'light', viewport: narrow },
];

/** The plots are drawn again in the frame after a change of size or colours. */
export async function show(page: Page, { colorScheme, viewport }: Look): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await page.setViewportSize(viewport);
  await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
}

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

const runAxe = `axe.run({ resultTypes: ['violations'] }).then(({ violations }) => violations.map(({ id, nodes }) =>
  'axe ' + id + ' at ' + nodes.slice(0, 4).map(({ target }) => target).join(', ') + ': ' + nodes[0].failureSummary))`;

/** A list may scroll inside its frame, but the page, a dialog and the table of resources must fit. */
const findSidewaysScrolling = `[...document.querySelectorAll('html, dialog, .scroll, pre')]
  .filter((element) => element.scrollWidth > element.clientWidth + 1)
  .map((element) => element.localName + '.' + element.className + ' scrolls sideways: ' + element.scrollWidth + ' px')`;

export const checkLooks = (looks: readonly Look[]): Examine =>
  inEachLook(looks, async (page) => {
    if (await page.evaluate('window.axe === undefined')) await page.evaluate(`${axeSource}; undefined`);
    return [...(await page.evaluate<string[]>(runAxe)), ...(await page.evaluate<string[]>(findSidewaysScrolling))];
  });

export const saveLooks = (folder: string): Examine =>
  inEachLook(allLooks, async (page, name) => {
    await saveScreenshot(page, join(folder, `${name}.png`));
    return [];
  });

/** Saves the whole page, or only the window while a dialog is open. Hiding the caret would need an inline style. */
export async function saveScreenshot(page: Page, path: string): Promise<void> {
  await page.screenshot({ path, caret: 'initial', fullPage: (await page.locator('dialog').count()) === 0 });
}

function inEachLook(looks: readonly Look[], examine: Examine): Examine {
  return async (page, state) => {
    const faults: string[] = [];
    for (const look of looks) {
      const name = `${state}-${look.viewport.width}-${look.colorScheme}`;
      await show(page, look);
      faults.push(...(await examine(page, name)).map((fault) => `${name}: ${fault}`));
    }
    await show(page, wideLight);
    return faults;
  };
}
