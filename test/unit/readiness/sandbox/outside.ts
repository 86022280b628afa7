/** Builds the sandbox from its sources, and runs a script beside it in namespaces of the test's own (`outside.sh`). */
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { build } from 'esbuild';
import { projectRoot } from '../../../support/project-root.ts';

const here = join(projectRoot, 'test/unit/readiness/sandbox');

export async function buildProduct(folder: string): Promise<void> {
  await build({
    entryPoints: { sandbox: join(projectRoot, 'src/bin/sandbox.ts'), caller: join(here, 'caller.ts') },
    outdir: join(folder, 'dist/bin'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['koffi'],
    banner: { js: "import {createRequire as from} from 'node:module'; const require = from(import.meta.url);" },
    logLevel: 'error',
  });
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
}

/** Returns the script's output as one line. Every process that the script has started ends with it. */
export async function runOutside(product: string, script: string, timeoutMs: number) {
  const namespaces = ['--mount', '--net', '--pid', '--ipc', '--uts', '--cgroup', '--propagation=private'];
  const args = [join(here, 'outside.sh'), product, join(projectRoot, 'node_modules'), process.execPath, script];
  const child = spawn('setpriv', ['--pdeathsig=KILL', 'unshare', ...namespaces, '--kill-child', 'bash', ...args], {
    env: { PATH: '/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin' },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
    timeout: timeoutMs,
    killSignal: 'SIGKILL',
  });
  const [output, errors] = await Promise.all([text(child.stdout), text(child.stderr)]);
  return { output: `${output} ${child.killed ? '(no end)' : ''}`.replace(/\s+/g, ' ').trim(), errors };
}
