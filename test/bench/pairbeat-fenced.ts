/** The benchmark contenders with a fence device: one address, the lab's power switch, and the default `fence_delay`. */
import { eventually } from '../../src/demo/lab/expect.ts';
import type { Host } from '../../src/demo/lab/host.ts';
import { Pair } from '../../src/demo/lab/pair.ts';
import { installPowerSwitch } from '../../src/demo/lab/power-switch.ts';
import { writeCib } from '../system/lab/crm.lab.test.ts';
import { type ContenderFactory, sharedAddress } from './contender.ts';
import { contenderOf, missingBuild } from './pairbeat.ts';
import { addressCib } from './pairbeat-crm.ts';

const fencedCib = addressCib.replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"');

/** Returns the contender for the programs in `binDirectory`, or for this build. */
export function fencedContender(name: string, mode: 'haresources' | 'crm', binDirectory?: string): ContenderFactory {
  const isCrm = mode === 'crm';
  return {
    name,
    unavailable: () => missingBuild(binDirectory),
    create: (lab, timers) => {
      const power = installPowerSwitch(lab);
      const options = {
        ...timers,
        haresources: isCrm ? '' : `node1 IPaddr::${sharedAddress}/24/eth0\n`,
        authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
        extra: ['realtime on', power.line('agent'), ...(isCrm ? ['crm respawn'] : [])],
      };
      const pair = new Pair(lab, options, binDirectory);
      if (isCrm) for (const host of lab.hosts) writeCib(host, fencedCib);
      const isProtected = async (host: Host): Promise<boolean> =>
        (await pair.status(host))?.protection.state === 'PROTECTED';
      return {
        ...contenderOf(name, pair),
        async settled() {
          await pair.settled();
          for (const host of lab.hosts)
            await eventually(`${host.name} says PROTECTED`, () => isProtected(host), Boolean);
        },
        isProtected,
        async fencingMs(host) {
          const phase = (await pair.status(host))?.lastFailover?.phases.find((one) => one.name === 'fence');
          if (phase === undefined) throw new Error(`${name} has not reported how long the fencing took`);
          return phase.endMs - phase.startMs;
        },
      };
    },
  };
}
