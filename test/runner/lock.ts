/** Keeps two runs from writing to the same folder, where one could replace the failures of the other. */
import { createHash } from 'node:crypto';
import { createServer } from 'node:net';

/** Returns false if the folder is taken. The lock is an abstract socket, so it ends with the process. */
export function lockFolder(folder: string): Promise<boolean> {
  const name = `\0pairbeat-test-${createHash('sha256').update(folder).digest('hex')}`;
  return new Promise((resolve, reject) => {
    createServer()
      .unref()
      .on('error', (error: NodeJS.ErrnoException) => (error.code === 'EADDRINUSE' ? resolve(false) : reject(error)))
      .listen(name, () => resolve(true));
  });
}
