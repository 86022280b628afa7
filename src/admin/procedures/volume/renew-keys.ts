/** Gives this host's encrypted links the keys in authkeys. If that fails, the agent repeats it when a connection breaks. */
import { linkFrom } from '../../../core/volume/settings.ts';
import { namesIn, textAt } from '../../../io/health/kernel-files.ts';
import type { Directories } from '../../../protocol/directories.ts';

export async function renewLinkKeys(directories: Directories): Promise<void> {
  const folder = `${directories.runDir}/volume`;
  for (const name of namesIn(folder).filter((one) => one.endsWith('.link')))
    await (await import('../../../io/volume/esp.ts')).encryptLink(linkFrom(textAt(`${folder}/${name}`)), directories);
}
