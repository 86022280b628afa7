/**
 * Loads koffi, the foreign function library through which Pairbeat calls the C library (`libc.ts`). An installed
 * Pairbeat has its own copy in `dist/native`, with the native part for each architecture, so that installing needs
 * neither a registry nor a compiler. An unbuilt source tree uses the npm dependency.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { productFile } from './product-files.ts';

export type Koffi = typeof import('koffi');

/** Throws if koffi has no build for this platform. */
export function loadKoffi(): Koffi {
  const packed = productFile('dist/native/koffi/src/koffi/index.cjs');
  return createRequire(import.meta.url)(existsSync(packed) ? packed : 'koffi') as Koffi;
}
