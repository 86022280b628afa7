/**
 * Opens the back end that the configuration names, in the calling process. The witness client and commands use it. The
 * daemon uses `connection.ts` instead.
 */
import type { WitnessConfiguration } from '../../core/config/runtime/witness.ts';
import type { Witness, WitnessIdentity } from '../../ports/witness.ts';
import { openEtcd } from './etcd/etcd-witness.ts';
import { openQnetd, type QnetdOptions } from './qnetd/qnetd-witness.ts';

export function openWitness(
  configuration: WitnessConfiguration,
  identity: WitnessIdentity,
  options: QnetdOptions = {},
): Witness {
  switch (configuration.kind) {
    case 'etcd':
      return openEtcd(configuration, identity);
    case 'qnetd':
      return openQnetd(configuration, identity, options);
  }
}
