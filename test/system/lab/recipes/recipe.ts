/** Installs a directory of docs/recipes on both lab hosts, as an administrator would, and starts the pair. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { findCommand } from '../../../../src/demo/lab/enter.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import type { Lab, LabOptions } from '../../../../src/demo/lab/lab.ts';
import { Pair } from '../../../../src/demo/lab/pair.ts';
import type { LabTestContext } from '../runner.ts';
import { quickTimers } from '../scene.ts';

const recipes = join(import.meta.dirname, '../../../../../docs/recipes');

export interface RecipeOptions {
  /** The commands or files from Debian packages that the recipe needs. */
  readonly needs: readonly string[];
  readonly lab?: LabOptions;
  /** Lines to add to the recipe's ha.cf. */
  readonly extra?: readonly string[];
  /** Replacements for hardware that the lab lacks. */
  readonly instead?: Readonly<Record<string, string>>;
  /** Runs on each host before the pair starts. */
  readonly prepare?: (host: Host, lab: Lab) => Promise<void>;
}

export interface Cooked {
  readonly lab: Lab;
  readonly pair: Pair;
  readonly node1: Host;
  readonly node2: Host;
}

export async function cook(context: LabTestContext, name: string, options: RecipeOptions): Promise<Cooked> {
  skipUnlessInstalled(context, options.needs);
  const lab = await context.lab(options.lab);
  const read = (file: string): string | undefined => {
    const path = join(recipes, name, file);
    if (!existsSync(path)) return undefined;
    return Object.entries(options.instead ?? {}).reduce(
      (text, [word, other]) => text.replaceAll(word, other),
      readFileSync(path, 'utf8'),
    );
  };
  const pairbeatConf = read('pairbeat.conf');
  const pair = new Pair(lab, {
    ...quickTimers,
    autoFailback: 'off',
    haresources: read('haresources')!,
    ...(pairbeatConf === undefined ? {} : { pairbeatConf }),
    extra: [...(options.extra ?? [])],
  });
  for (const host of lab.hosts) {
    await makeDirectories(host);
    for (const file of filesBelow(join(recipes, name), 'etc')) await put(host, `/${file}`, read(file)!);
    await options.prepare?.(host, lab);
  }
  await pair.startBoth();
  return { lab, pair, node1: lab.host('node1'), node2: lab.host('node2') };
}

/** Creates the directories that the packages make at installation and at boot, private to the host. */
async function makeDirectories(host: Host): Promise<void> {
  await host.exec(['mkdir', '-p', '/var/log/nginx', '/run/haproxy', '/run/resource-agents', '/etc/ha.d/bin']);
  // A container often has no modprobe, but agents require the command.
  host.writeFile('bin/modprobe', '#!/bin/sh\nexit 0\n', 0o755);
  await host.exec(['mount', '--bind', '/etc/ha.d/bin', '/usr/local/sbin']);
}

function filesBelow(root: string, directory: string): string[] {
  const path = join(root, directory);
  if (!existsSync(path)) return [];
  return readdirSync(path).flatMap((name) => {
    const file = join(directory, name);
    return statSync(join(root, file)).isDirectory() ? filesBelow(root, file) : [file];
  });
}

/** Overlays a file of a package, on this host only. */
export async function put(host: Host, path: string, text: string): Promise<void> {
  if (path.startsWith('/etc/ha.d/')) return host.writeFile(path.slice('/etc/ha.d/'.length), text);
  host.writeFile(`files${path}`, text);
  await host.exec(['mount', '--bind', `/etc/ha.d/files${path}`, path]);
}

/** Skips the test if one of these commands or files is missing. */
export function skipUnlessInstalled(context: LabTestContext, needs: readonly string[]): void {
  const missing = needs.find((need) => !(need.startsWith('/') ? existsSync(need) : findCommand(need)));
  if (missing !== undefined) context.skip(`${missing} is not installed`);
}
