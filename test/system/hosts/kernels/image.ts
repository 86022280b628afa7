/** The kernel and the system disk of the hosts with their own kernels. Both are built once and cached. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cache } from '../cache.ts';
import { script } from '../commands.ts';
import { whyNoHosts } from '../enter.ts';
import { baseImage, build, ensureImage } from '../image.ts';

export interface KernelImage {
  readonly kernel: string;
  /** The folder of the libraries with which the kernel runs. */
  readonly libraries: string;
  readonly disk: string;
}

const sources: readonly string[] = [
  'kernels/make-disk.sh',
  'kernels/guest/init',
  'kernels/guest/commands.pl',
  'fence_strip',
];

/** Returns the reason why this machine cannot have these hosts, if there is one. */
export function whyNoKernels(): string | undefined {
  if (process.arch !== 'x64') return 'User Mode Linux needs an x86-64 machine';
  return existsSync('/dev/net/tun') ? whyNoHosts() : "the hosts' cables need /dev/net/tun";
}

/** Builds what is missing. It needs the machine's network. */
export function ensureKernelImage(packages: readonly string[]): KernelImage {
  const layers = ensureImage([...new Set([...packages, 'kmod', 'udev'])]).join(':');
  const base = baseImage('debian13');
  const kernel = join(cache, 'user-mode-linux');
  if (!existsSync(kernel))
    build(kernel, 'User Mode Linux', (folder) => [script('kernels/fetch-kernel.sh'), base, folder]);
  const key = createHash('sha256').update(layers);
  for (const name of sources) key.update(readFileSync(script(name)));
  const target = join(cache, `disk-${key.digest('hex').slice(0, 12)}`);
  if (!existsSync(target))
    build(target, 'a system disk', (folder) => [script('kernels/make-disk.sh'), layers, kernel, folder]);
  return {
    kernel: join(kernel, 'usr/bin/linux.uml'),
    libraries: join(base, 'usr/lib/x86_64-linux-gnu'),
    disk: join(target, 'disk'),
  };
}
