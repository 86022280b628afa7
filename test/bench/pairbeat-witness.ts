/** The benchmark contenders with a witness: one address, which the kernel's lifetime protects, and a real server. */

import { Pair } from '../../src/demo/lab/pair.ts';
import { writeCib } from '../system/lab/crm.lab.test.ts';
import { missingServer, planWitnessNetwork, untilProtected, witnessKinds } from '../system/lab/witness/server.ts';
import { type ContenderFactory, sharedAddress } from './contender.ts';
import { contenderOf, missingBuild } from './pairbeat.ts';
import { addressCib } from './pairbeat-crm.ts';

/** Returns one contender for each back end. */
export function witnessContenders(mode: 'haresources' | 'crm'): ContenderFactory[] {
  const isCrm = mode === 'crm';
  return witnessKinds.map((kind) => {
    const name = `pairbeat-${isCrm ? 'crm-' : ''}${kind}`;
    const network = planWitnessNetwork();
    return {
      name,
      unavailable: () => missingBuild() ?? missingServer(kind),
      labOptions: network.labOptions,
      create: async (lab, timers) => {
        const { server, line } = await network.start(kind, lab);
        const pair = new Pair(lab, {
          ...timers,
          haresources: isCrm ? '' : `node1 IPaddr::${sharedAddress}/24/eth0\n`,
          authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
          extra: ['realtime on', ...(isCrm ? ['crm respawn'] : [])],
          pairbeatConf: line,
        });
        if (isCrm) for (const host of lab.hosts) writeCib(host, addressCib);
        return {
          ...contenderOf(name, pair),
          settled: () => pair.settled().then(() => untilProtected(pair)),
          isProtected: async (host) => (await pair.status(host))?.protection.state === 'PROTECTED',
          close: () => server.close(),
        };
      },
    };
  });
}
