/** Bundles the web page of `src/web`, with Preact and uPlot, into `dist/web`. The page loads nothing from elsewhere. */
import { cpSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));

/** Returns the paths of the bundled files. */
export async function bundlePage() {
  const { metafile } = await build({
    entryPoints: [
      { in: here('../src/web/main.tsx'), out: 'page' },
      { in: here('../src/web/page.css'), out: 'page' },
    ],
    outdir: here('../dist/web'),
    bundle: true,
    minify: true,
    format: 'esm',
    target: 'es2022',
    metafile: true,
    logLevel: 'warning',
  });
  cpSync(here('../src/web/index.html'), here('../dist/web/index.html'));
  return Object.keys(metafile.inputs);
}
