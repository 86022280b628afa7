/** Tells the witness client what a reload or a commit can change while it runs. */
import type { Configuration } from '../core/config/configuration.ts';
import { serviceAddressesOf } from '../core/network/service-addresses.ts';
import type { NodeState } from '../core/node/state.ts';
import type { WitnessContext } from '../io/witness/messages.ts';

type Resources = Pick<Configuration, 'groups' | 'crm'>;

/** The returned function runs for every request. It returns the same object until something has changed. */
export function witnessContext(parts: {
  readonly configuration: Resources;
  readonly engine: { readonly node: NodeState };
}): () => WitnessContext {
  let last: (Resources & { readonly context: WitnessContext }) | undefined;
  return () => {
    const { configuration } = parts;
    const { deadtimeMs } = parts.engine.node.options;
    if (
      last?.groups !== configuration.groups ||
      last.crm !== configuration.crm ||
      last.context.deadtimeMs !== deadtimeMs
    )
      last = { ...configuration, context: { deadtimeMs, serviceAddresses: serviceAddressesOf(configuration) } };
    return last.context;
  };
}
