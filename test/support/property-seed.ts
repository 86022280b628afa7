/**
 * Fixes the seed of the property tests, so that they draw the same cases on every machine. `PROPERTY_SEED=N npx vitest
 * run ...` draws others.
 */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['PROPERTY_SEED'] ?? 4) });
