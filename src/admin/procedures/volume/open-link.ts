/** Connects a volume, but only after its encryption is as configured. */
import { type Result, success } from '../../../core/base/result.ts';
import type { VolumeLink } from '../../../core/volume/settings.ts';
import { connectDrbd } from '../../../io/volume/drbd-connect.ts';
import { encryptLink, releaseLink } from '../../../io/volume/esp.ts';
import type { Directories } from '../../../protocol/directories.ts';

/** `words` are `encrypted` or `plain`, and then `connect`, `discard` or nothing. */
export async function openLink(
  minor: number,
  link: VolumeLink,
  directories: Directories,
  [kind, verb]: readonly string[],
): Promise<Result<unknown>> {
  const set =
    kind === 'plain'
      ? success(await releaseLink(link.port, directories.runDir, true))
      : await encryptLink(link, directories);
  return set.ok && verb !== undefined ? connectDrbd(minor, link, verb === 'discard') : set;
}
