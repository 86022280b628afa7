/** Runs `pairbeat demo --web` for the screenshots of the README, and plays one failover and one fault with its buttons. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Browser } from 'playwright-core';
import { eventually, expectTrue } from '../../../src/demo/lab/expect.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import type { DemoStart } from '../../../src/protocol/demo.ts';
import { readinessCard } from './readiness.ts';
import { healthyVerdict } from './states.ts';
import { Visit } from './visit.ts';

/** Calls `use` with the demo's page after a failover, whose waterfall is open, as is the first row of the resources. */
export async function withDemoAfterFailover(browser: Browser, use: (visit: Visit) => Promise<void>): Promise<void> {
  const [command, ...args] = program('pairbeat', 'demo', '--web', '--timers', '500/2000', '--json');
  const demo = spawn(command!, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(demo, 'exit');
  let output = '';
  demo.stdout.on('data', (chunk: Buffer) => {
    output += chunk.toString();
  });
  try {
    await eventually('the demo starts', () => output.endsWith('\n}\n') || demo.exitCode !== null, Boolean);
    expectTrue(demo.exitCode === null, 'the demo runs', output);
    const start: DemoStart = JSON.parse(output);
    const visit = await Visit.open(browser, start.url);
    await visit.signIn(start);
    await playFailover(visit);
    await use(visit);
    await visit.close();
  } finally {
    demo.kill('SIGTERM');
    await exited;
  }
}

async function playFailover(visit: Visit): Promise<void> {
  await visit.sees('h1', healthyVerdict);
  const answer = await visit.sees('#demo strong', /^node\d answers/);
  const isFirst = (await answer.textContent())!.startsWith('node1');
  const [lost, survivor] = isFirst ? (['node1', 'node2'] as const) : (['node2', 'node1'] as const);
  // The plot should show some answers from before the outage.
  await visit.page.waitForTimeout(8000);
  await visit.button(`Pull the plug of ${lost}`).click();
  await visit.sees('#demo strong', `${survivor} answers`);
  await visit.sees('#demo', 'The last outage took');
  await visit.button(`Plug ${lost} in again`).click();
  await visit.sees(`#topology article[aria-label="${lost}"] .state`, 'online');
  await visit.sees('h1', healthyVerdict);
  await visit.sees('#topology .link', '% loss');
  // Addresses avoid a node that has just booted, and its first round trips are slow.
  await visit.page.waitForTimeout(25_000);
  await visit.button(`Break its configuration on ${lost}`).click();
  await visit.sees(readinessCard(lost), 'not ready');
  await visit.button('1 h').click();
  await visit.openWaterfall(new RegExp(`silence of ${lost}`));
  await visit.openWhy((await visit.page.locator('#resources .disclosure').first().textContent())!);
  await visit.answered();
  await visit.page.mouse.move(0, 0);
}
