#!/usr/bin/env node
/**
 * The entry point of the `crm` shell. It runs crm-process.ts, from the precompiled bundle if the build has made one.
 */
import { runBundle } from './cached-bundle.ts';

if (!(await runBundle('crm-process'))) await import('./crm-process.ts');
