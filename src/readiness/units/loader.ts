/** Runs the dynamic loader on a program. A crafted program or library can take it over, so on the host it never runs as root. */
import { isWithin } from '../../core/kept-files/entries.ts';
import { findLocalUser, type User } from '../../io/system/users.ts';
import type { ProgramEnd } from '../program.ts';
import { mountsFor, type SandboxHost } from '../sandbox/sandbox.ts';
import { type Job, runTrusted, runTrustedInSandbox, untrustedInput } from '../trusted-run.ts';
import { accessError } from './account.ts';

const nobody: User = { name: 'nobody', uid: 65534, gid: 65534, groups: [] };

/** `folders` is the search path for libraries. Returns undefined if there is no result. */
export async function listLibraries(
  host: SandboxHost,
  user: User,
  loader: string,
  program: string,
  folders: readonly string[],
): Promise<ProgramEnd | undefined> {
  const paths = [program, ...folders];
  const job: Job = { command: [loader, '--list', program], env: { LD_LIBRARY_PATH: folders.join(':') }, paths, user };
  const listAs = (one: User): Promise<ProgramEnd> => runTrusted({ ...job, user: one });
  const refusal = untrustedInput(job);
  if (refusal !== undefined) {
    // The writer gains nothing from a run with the writer's own rights, or with those of nobody.
    const writer = findLocalUser(refusal.writer) ?? nobody;
    const acceptedWriters = writer === nobody ? ['ALL'] : [];
    return canRead(writer, paths) ? runTrusted({ ...job, user: writer, acceptedWriters }) : undefined;
  }
  if (user.uid !== 0) return listAs(user);
  // Most programs are public and sound, and a sandbox in every run would cost more than all other checks.
  const open = canRead(nobody, paths) ? await listAs(nobody) : undefined;
  if (open?.kind === 'exited' && open.exitCode === 0 && !/not found/.test(open.output + open.errorOutput)) return open;
  if (mountsFor(host).hidden.some((mount) => paths.some((path) => isWithin(mount, path)))) return open;
  const end = await runTrustedInSandbox(host, job);
  return end.kind === 'done' ? end.value : open;
}

function canRead(user: User, paths: readonly string[]): boolean {
  try {
    return paths.every((path) => accessError(user, path, 'read') !== 'EACCES');
  } catch {
    // A user namespace may lack that user.
    return false;
  }
}
