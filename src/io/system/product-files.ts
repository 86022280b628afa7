/**
 * Locates files of this Pairbeat installation, such as the agent host's program. This module runs from source in tests,
 * compiled on its own, and bundled into `dist/bin`, each at a different depth. So it searches upwards for the folder
 * with package.json.
 */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Returns the absolute path of `path` within the package, whether or not the file exists. */
export function productFile(path: string): string {
  return fileURLToPath(new URL(path, packageFolder()));
}

function packageFolder(): URL {
  let folder = new URL('./', import.meta.url);
  while (folder.pathname !== '/' && !existsSync(new URL('package.json', folder))) folder = new URL('../', folder);
  return folder;
}
