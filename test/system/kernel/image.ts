/**
 * The files from which the virtual machines boot: the image of the test hosts, with Debian's kernel and the packages of
 * the recipes. They are built once and cached. Pairbeat is not in them, so a new build needs no new image.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import { must } from '../hosts/commands.ts';
import { ensureImage } from '../hosts/image.ts';

const cache = '/var/tmp/pairbeat-kernel';
/** `tiny-initramfs` only satisfies the kernel's dependency quickly. The initrd that boots is made from busybox. */
const systemPackages = ['linux-image-amd64', 'tiny-initramfs', 'busybox-static', 'kmod', 'e2fsprogs', 'psmisc'];
const recipePackages = ['drbd-utils', 'resource-agents', 'nginx', 'ipvsadm', 'ldirectord'];

/** Builds what is missing, and returns the folder with `disk`, `vmlinux` and `initrd`. It needs the machine's network. */
export async function ensureBootImage(): Promise<string> {
  const layers = ensureImage([...systemPackages, ...recipePackages]).join(':');
  const script = join(projectRoot, 'test/system/kernel/build-image.sh');
  const key = createHash('sha256').update(layers).update(readFileSync(script)).digest('hex');
  const target = join(cache, `image-${key.slice(0, 12)}`);
  if (existsSync(target)) return target;
  process.stderr.write(`Building ${target} for the virtual machines. This is done once.\n`);
  mkdirSync(cache, { recursive: true });
  const scratch = mkdtempSync(`${target}.partial-`);
  try {
    await must(['unshare', '--mount', script, layers, scratch, process.execPath], { timeoutMs: 1_800_000 });
    if (!existsSync(target)) renameSync(scratch, target);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
  return target;
}
