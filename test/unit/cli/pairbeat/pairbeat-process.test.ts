/** Runs `pairbeat` as a process from dist (`npm run build` first), to test the wiring of its entry point. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const entry = join(import.meta.dirname, '../../../../dist/bin/pairbeat.js');

let haDir: string;
beforeEach(() => {
  haDir = temporaryDirectory();
});

const pairbeat = (...argv: readonly string[]) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [entry, ...argv], { encoding: 'utf8' });
  return { code: status, out: stdout, error: stderr };
};

describe('a configuration that cannot be used', () => {
  it('is the same exit code for check and observe: not configured', () => {
    writeFileSync(join(haDir, 'ha.cf'), 'keepalive never\n');
    expect(pairbeat('check', haDir).code).toBe(6);
    expect(pairbeat('observe', '--ha-dir', haDir).code).toBe(6);
  });

  it('is not reported as a failed start by observe', () => {
    writeFileSync(join(haDir, 'ha.cf'), 'keepalive never\n');
    const { error } = pairbeat('observe', '--ha-dir', haDir);
    expect(error).toContain('Nothing was observed');
    expect(error).not.toMatch(/start|daemon/);
  });
});

describe('a simulation, which is one bundled file with code compiled by the build', () => {
  const bin = join(import.meta.dirname, '../../../../dist/bin');
  const pair = join(import.meta.dirname, '../simulate/pair.xml');
  const node = (...argv: readonly string[]) => spawnSync(process.execPath, argv, { encoding: 'utf8' });

  it.each([
    ['pairbeat.js', 'pairbeat-main.js', ['simulate', '--cib', pair, '--now', '2026-01-01', '--steps', '--json']],
    ['crm_simulate.js', 'crm-simulate-process.js', ['-x', pair, '-S', '-t', '2026-01-01']],
  ])('%s prints the same as the unbundled program', (bundled, modules, argv) => {
    const name = bundled === 'pairbeat.js' ? 'simulate-process' : 'crm-simulate-process';
    const source = readFileSync(join(bin, `${name}.bundle.cjs`), 'utf8');
    const digest = createHash('sha256')
      .update(source.slice(source.indexOf('\n') + 1))
      .digest('hex');
    // The cache is valid only for the source that it was compiled from.
    const cache = readFileSync(join(bin, `${name}.bundle.cjs.cache`));
    expect(cache.toString('latin1', 0, cache.indexOf('\n'))).toBe(`// ${digest} ${process.arch}`);
    const fast = node(join(bin, bundled), ...argv);
    expect(fast.stdout).toContain('node1');
    expect(fast).toMatchObject({ status: 0, stderr: '' });
    expect(fast.stdout).toBe(node(join(bin, modules), ...argv).stdout);
  });
});
