#!/usr/bin/env node
/**
 * The entry point of `crm_simulate`. It runs crm-simulate-process.ts, from the precompiled bundle if the build has made
 * one.
 */
import { runBundle } from './cached-bundle.ts';

if (!(await runBundle('crm-simulate-process'))) await import('./crm-simulate-process.ts');
