import { describe, expect, it } from 'vitest';
import { prepareBoot } from '../../../../src/daemon/startup/prepare-boot.ts';

/** Returns a starting daemon whose socket receives one keepalive during each slow step. */
function startingDaemon() {
  const waiting: string[] = [];
  const ignored: string[] = [];
  const reachability = { links: [] };
  const components = {
    status: () => waiting.push('during the first status'),
    networkEvents: {
      open() {
        waiting.push('while the devices are read');
        return reachability as never;
      },
    },
  };
  const network = {
    drain: (done: () => void) =>
      queueMicrotask(() => {
        ignored.push(...waiting.splice(0));
        done();
      }),
  };
  return { waiting, ignored, reachability, prepare: () => prepareBoot(components, network) };
}

describe('the last steps before the boot', () => {
  it('leave no keepalive waiting that arrived during a slow step', async () => {
    const daemon = startingDaemon();
    await daemon.prepare();
    expect(daemon.ignored).toEqual(['during the first status', 'while the devices are read']);
    expect(daemon.waiting).toEqual([]);
  });

  it('return the state of the network devices', async () => {
    const daemon = startingDaemon();
    expect(await daemon.prepare()).toBe(daemon.reachability);
  });
});
