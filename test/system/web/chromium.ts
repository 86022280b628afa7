/** Finds and starts the Chromium that the browser tests, the benchmark and the screenshots use. */
import { type Browser, chromium } from 'playwright-core';
import { findCommand } from '../../../src/demo/lab/enter.ts';
import { waitTimeoutMs } from '../../../src/demo/lab/expect.ts';

export const noChromium = 'missing command: chromium';

/** Returns the browser that CHROMIUM names, or else the one in the PATH. */
export const findChromium = (): string | undefined => process.env['CHROMIUM'] ?? findCommand('chromium');

/** These flags keep Chromium from contacting its maker's servers. */
const args = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

export function startChromium(): Promise<Browser> {
  const executablePath = findChromium();
  if (executablePath === undefined) throw new Error(noChromium);
  return chromium.launch({ executablePath, args, timeout: waitTimeoutMs });
}
