import { afterEach, beforeEach, expect, it } from 'vitest';
import { ShellFixture } from './shell-fixture.ts';

let shell: ShellFixture;
beforeEach(() => {
  shell = new ShellFixture();
});
afterEach(() => shell.remove());

const unmonitored = 'primitive db ocf:pairbeat:PostgreSQL op monitor interval=3s timeout=30s';
const primitive = `${unmonitored} op monitor interval=2s timeout=30s role=Promoted`;
const clone = 'clone both db meta promotable=true';

async function warningsOf(...lines: readonly string[]): Promise<string> {
  const { error } = await shell.crm(['-F', 'configure'], function* () {
    for (const line of lines) yield `${line}\n`;
  });
  return error;
}

it.each([
  ['starts only in a clone', [primitive]],
  ['starts only in a clone', [primitive, `${clone} promoted-max=2`]],
  ['needs a monitor for each role', [unmonitored, clone]],
])('warns at the commit that PostgreSQL %s', async (text, lines) => {
  expect(await warningsOf(...lines, 'commit')).toContain(text);
});

it('warns when fencing is disabled later, and again only in verify', async () => {
  expect(await warningsOf(primitive, clone, 'commit')).not.toContain('Fix:');
  expect(await warningsOf('property stonith-enabled=false', 'commit')).toContain('does not fail over');
  expect(await warningsOf('property batch-limit=3', 'commit')).not.toContain('Fix:');
  expect(await warningsOf('verify')).toContain('does not fail over');
});
