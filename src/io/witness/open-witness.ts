/**
 * Opens the back end that the configuration names, in the calling process. The witness client and commands use it. The
 * daemon uses `connection.ts` instead.
 */
import { failure } from '../../core/base/result.ts';
import type { WitnessConfiguration } from '../../core/config/runtime/witness.ts';
import type { Witness, WitnessIdentity } from '../../ports/witness.ts';
import { endpointOf } from './dial/endpoint.ts';
import { NameCache } from './dial/name-cache.ts';
import { openEtcd } from './etcd/etcd-witness.ts';
import { openQnetd, type QnetdOptions } from './qnetd/qnetd-witness.ts';

export function openWitness(
  configuration: WitnessConfiguration,
  identity: WitnessIdentity,
  options: QnetdOptions = {},
): Witness {
  const { names = new NameCache() } = options;
  const backEnd = openBackEnd(configuration, identity, { ...options, names });
  const { addresses } = configuration;
  return {
    async ask(request, timeoutMs, agreedId) {
      names.refresh();
      const answer = await backEnd.ask(request, timeoutMs, agreedId);
      if (answer.ok || answer.problem.code !== 'witness-timeout') return answer;
      // A silent name server must not be reported as a silent witness.
      const isUnresolved = addresses.every((address) => names.isUnresolved(endpointOf(address).host));
      return isUnresolved ? failure('witness-unknown-host', { address: addresses.join(', ') }) : answer;
    },
    close: () => backEnd.close(),
  };
}

function openBackEnd(configuration: WitnessConfiguration, identity: WitnessIdentity, options: QnetdOptions): Witness {
  switch (configuration.kind) {
    case 'etcd':
      return openEtcd(configuration, identity, options);
    case 'qnetd':
      return openQnetd(configuration, identity, options);
  }
}
