/** Probes what the machine lets a test do. A probe tries the operation, because root in a container lacks many rights. */
import { type SpawnSyncOptions, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { resolve } from 'node:path';
import { temporaryDirectory } from './temporary-directory.ts';

export interface Ability {
  /** Completes the sentence "The test needs ...". */
  readonly name: string;
  readonly isPresent: () => boolean;
}

/** Defines an ability. Its probe runs at most once, when a test first asks for it. */
export function ability(name: string, probe: () => boolean): Ability {
  let result: boolean | undefined;
  return { name, isPresent: () => (result ??= probe()) };
}

export function succeeds(file: string, args: readonly string[], options: SpawnSyncOptions = {}): boolean {
  return spawnSync(file, args, { stdio: 'ignore', cwd: '/', ...options }).status === 0;
}

/** A program in `PATH`, or at an absolute path. */
export function program(file: string, debianPackage: string = file): Ability {
  return ability(`${file} (Debian package ${debianPackage})`, () =>
    (process.env['PATH'] ?? '').split(':').some((directory) => existsSync(resolve(directory, file))),
  );
}

export const openssl: Ability = program('openssl');

const nobody = { uid: 65534, gid: 65534 };

export const otherUsers: Ability = ability(
  "root's rights to act as another user and to change the owner of a file",
  () =>
    process.geteuid?.() !== nobody.uid &&
    succeeds('true', [], nobody) &&
    succeeds('chown', [`${nobody.uid}:${nobody.gid}`, temporaryDirectory()]),
);

/** Root's Node.js may be in a directory that no other user can read. */
export const publicNode: Ability = ability('Node.js in a directory that an ordinary user can read', () =>
  succeeds(process.execPath, ['--version'], process.geteuid?.() === 0 ? nobody : {}),
);

export const mountNamespace: Ability = ability('the right to create a mount namespace (CAP_SYS_ADMIN)', () =>
  succeeds('unshare', ['--mount', 'true']),
);

export const ipv6: Ability = ability('IPv6 on the loopback device', () =>
  (networkInterfaces()['lo'] ?? []).some(({ address }) => address === '::1'),
);

function mountsOverlays(count: number): boolean {
  const overlay = 'mkdir u$n w$n r$n; mount -t overlay -o lowerdir=$lower,upperdir=u$n,workdir=w$n overlay r$n';
  const script = `mount -t tmpfs tmpfs "$0"; cd "$0"; lower=/; for n in $(seq ${count}); do ${overlay}; lower=r$n; done`;
  return succeeds('unshare', ['--mount', '--pid', '--fork', 'sh', '-ec', script, temporaryDirectory()]);
}

export const rootOverlay: Ability = ability('the right to mount an overlay of the root file system', () =>
  mountsOverlays(1),
);

/** The kernel stacks at most two overlays, and the root of a container may be the first. */
export const stackedRootOverlays: Ability = ability('the right to stack two overlays on the root file system', () =>
  mountsOverlays(2),
);
