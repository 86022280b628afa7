/**
 * The fault that the demo's readiness check finds: a typing error in the configuration of its web server. The test in
 * `ready.d` and the server's start read that file with the same code (`site.ts`).
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../client/connection.ts';
import { program } from '../lab/pair.ts';
import type { Control } from './controls.ts';

export const directive = { correct: 'listen', mistyped: 'lisen' } as const;

const checkWaitMs = 10_000;

export const shellWord = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

export const siteFileIn = (haDir: string): string => join(haDir, 'website.conf');

/** Returns the line of a script that tests the configuration. */
export const siteTestLine = (haDir: string): string =>
  program('demo', 'server-test', siteFileIn(haDir)).map(shellWord).join(' ');

/** Writes the configuration and its test into `folder`, which the node itself knows as `haDir`. */
export function installSiteTest(folder: string, haDir: string): void {
  writeFileSync(siteFileIn(folder), `${directive.correct} 80\n`);
  mkdirSync(join(folder, 'ready.d'), { mode: 0o755 });
  writeFileSync(join(folder, 'ready.d', 'website'), `#!/bin/sh\nexec ${siteTestLine(haDir)}\n`, { mode: 0o755 });
}

/** Returns the control that makes the error on a node, or the one that corrects it. `directory` has `ha.d` and `run`. */
export function siteFaultControl(node: string, directory: string): Control {
  const file = siteFileIn(join(directory, 'ha.d'));
  const isBroken = hasError(file);
  return {
    id: `${isBroken ? 'repair' : 'break'}-configuration-${node}`,
    label: `${isBroken ? 'Repair' : 'Break'} its configuration on ${node}`,
    group: 'Service',
    act: (): void => {
      writeFileSync(file, `${isBroken ? directive.correct : directive.mistyped} 80\n`);
      // The next regular check may be 45 s away. A node that is off checks when it starts.
      void ask(join(directory, 'run'), 'checkReadiness', { waitMs: checkWaitMs }, { timeoutMs: 2 * checkWaitMs });
    },
  };
}

function hasError(file: string): boolean {
  try {
    return readFileSync(file, 'utf8').includes(directive.mistyped);
  } catch {
    // The user has removed the file in a shell.
    return true;
  }
}
