import { rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { liveCib } from '../../../src/client/cluster-cib.ts';
import { cibSocket } from '../../../src/protocol/cib-messages.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

/** Counts the open connections that keep this process from exiting. */
const openConnections = (): number => process.getActiveResourcesInfo().filter((name) => name === 'PipeWrap').length;

it('lets a command exit that has opened the live CIB without sending a request', async () => {
  const runDir = temporaryDirectory();
  let hangUp = (): void => undefined;
  const server = createServer((line) => {
    line.unref();
    hangUp = () => line.destroy();
  });
  await new Promise<void>((resolve) => server.listen(join(runDir, cibSocket.name), resolve));
  try {
    const before = openConnections();
    const source = await liveCib(runDir);
    expect(source.ok && source.value?.isLive).toBe(true);
    expect(openConnections()).toBe(before);
  } finally {
    hangUp();
    server.close();
    rmSync(runDir, { recursive: true });
  }
});
