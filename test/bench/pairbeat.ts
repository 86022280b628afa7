/** The benchmark contender Pairbeat in haresources mode, with one address and one link like the others. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../src/demo/lab/host.ts';
import { Pair, program } from '../../src/demo/lab/pair.ts';
import { type Contender, type ContenderFactory, sharedAddress } from './contender.ts';

/** Returns the contender for the programs in `binDirectory`, or for this build. */
export function pairbeatBuild(name: string, binDirectory?: string): ContenderFactory {
  return {
    name,
    unavailable: () => missingBuild(binDirectory),
    create: (lab, timers) => {
      const options = {
        ...timers,
        haresources: `node1 IPaddr::${sharedAddress}/24/eth0\n`,
        authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
        extra: ['realtime on'],
      };
      return contenderOf(name, new Pair(lab, options, binDirectory));
    },
  };
}

export const pairbeat: ContenderFactory = pairbeatBuild('pairbeat');

/** Returns the reason why the build cannot run, if any. */
export function missingBuild(binDirectory?: string): string | undefined {
  const daemon = binDirectory === undefined ? program('heartbeat')[1]! : join(binDirectory, 'heartbeat.js');
  return existsSync(daemon) ? undefined : `${daemon} does not exist`;
}

export function contenderOf(name: string, pair: Pair): Contender {
  return {
    name,
    start: async (host: Host) => void (await pair.start(host)),
    stop: async (host) => void (await pair.stop(host)),
    standby: async (host) => void (await pair.run(host, 'hb_standby', 'all')),
    takeBack: async (lab) => void (await pair.run(lab.host('node1'), 'hb_takeover', 'local')),
    settled: () => pair.settled(),
  };
}
