/**
 * Runs every scenario in this folder and compares the whole trace. `UPDATE_SCENARIOS=1 npx vitest run test/simulation/scenarios`
 * rewrites the traces; read the difference before you commit it.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseScenario, runScenario } from '../simulator/scenario.ts';

const files = readdirSync(import.meta.dirname).filter((file) => file.endsWith('.txt'));

describe('scenarios', () => {
  it.each(files)('%s produces its recorded trace', (file) => {
    const path = join(import.meta.dirname, file);
    const scenario = parseScenario(readFileSync(path, 'utf8'));
    const { trace, violation } = runScenario(scenario);
    expect(violation).toBeUndefined();
    if (process.env['UPDATE_SCENARIOS'] === '1') writeFileSync(path, `${scenario.script}---\n${trace}`);
    else expect(trace).toBe(scenario.expected);
  });

  it('refuses an unknown action and an invalid time', () => {
    expect(() => parseScenario('at 1s')).not.toThrow();
    expect(() => parseScenario('wait 1s')).toThrow('nobody knows');
    expect(() => parseScenario('at soon node1 on')).toThrow('not a time');
    expect(() => runScenario(parseScenario('at 1s node1 dances\nuntil 2s'))).toThrow('nobody knows');
  });

  it('shows a violation in the trace', () => {
    // The address is added by hand on the standby, where no daemon watches it, so the overlap never ends.
    const script = 'at 0s node1 on\nat 0s node2 on\nat 1s node2 runs vip#0\nat 59s node1 off\nuntil 60s';
    const { trace, violation } = runScenario(parseScenario(script));
    expect(violation).toMatchObject({
      checker: 'S1',
      text: expect.stringContaining('10.0.0.0 still runs on both nodes'),
    });
    const lastLine = trace.trimEnd().split('\n').at(-1)?.trim();
    expect(lastLine).toBe(`${(violation!.atUs / 1e6).toFixed(6)} VIOLATION S1: ${violation!.text}`);
  });
});
