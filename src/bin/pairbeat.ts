#!/usr/bin/env node
/**
 * The entry point of `pairbeat`. `pairbeat simulate` runs from a precompiled bundle (cached-bundle.ts), because loading
 * its modules would take longer than the simulation. Every other subcommand runs through pairbeat-main.ts.
 */
import { runBundle } from './cached-bundle.ts';

if (process.argv[2] !== 'simulate' || !(await runBundle('simulate-process'))) await import('./pairbeat-main.ts');
