#!/usr/bin/env node
/**
 * The entry point of `pairbeat`. Some short subcommands run from a precompiled bundle (cached-bundle.ts), because loading
 * their modules would take longer than their work. Every other subcommand runs through pairbeat-main.ts.
 */
import { runBundle } from './cached-bundle.ts';

function bundleFor([first = '--help', ...rest]: readonly string[]): string | undefined {
  if (first === 'simulate') return 'simulate-process';
  const isOverview = rest.length === 0 && ['--help', '-h', 'help', '--version', '-V'].includes(first);
  return isOverview || first === 'status' || first === 'check-health' ? 'pairbeat-query-process' : undefined;
}

async function start(): Promise<void> {
  const bundle = bundleFor(process.argv.slice(2));
  if (bundle === undefined || !(await runBundle(bundle))) await import('./pairbeat-main.ts');
}

// The build also makes a CommonJS form of this file, which cannot await at the top level.
void start();
