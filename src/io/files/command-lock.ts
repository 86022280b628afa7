/** Shows that a procedure runs on this node. It listens on a socket, which stops answering when it is killed. */
import { mkdirSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';

/** Release 1.1.0 looks for this name. */
const pathIn = (runDir: string): string => join(runDir, 'postgresql-setup.lock');

export function isLocked(runDir: string): Promise<boolean> {
  const socket = connect(pathIn(runDir));
  return new Promise<boolean>((resolve) => {
    socket.on('connect', () => resolve(true)).on('error', () => resolve(false));
  }).finally(() => socket.destroy());
}

function listen(runDir: string): Promise<(() => void) | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy()).on('error', () => resolve(undefined));
    server.listen(pathIn(runDir), () => resolve(() => server.close()));
  });
}

/** Returns the function that releases the lock, or undefined if another command has it. */
export async function takeLock(runDir: string): Promise<(() => void) | undefined> {
  mkdirSync(runDir, { recursive: true, mode: 0o755 });
  const release = await listen(runDir);
  if (release !== undefined || (await isLocked(runDir))) return release;
  rmSync(pathIn(runDir), { force: true });
  return listen(runDir);
}
