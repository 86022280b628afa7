/** An in-memory network watch port, in which a test sets the machine's devices, addresses and routes. */

import { success } from '../../src/core/base/result.ts';
import { emptyView, type NetworkView } from '../../src/core/network/view.ts';
import type { NetworkWatch } from '../../src/ports/network-watch.ts';

export interface FakeNetworkWatch extends NetworkWatch {
  readonly view: NetworkView;
  /** Changes the machine's network to this state. */
  become(view: Partial<NetworkView>): void;
}

export function createFakeNetworkWatch(initial: Partial<NetworkView> = {}): FakeNetworkWatch {
  let view: NetworkView = { ...emptyView, ...initial };
  let told = '';
  let listener: ((view: NetworkView) => void) | undefined;
  const tell = (): void => {
    const text = JSON.stringify(view);
    if (listener === undefined || text === told) return;
    told = text;
    listener(view);
  };
  return {
    get view() {
      return view;
    },
    open(changed) {
      told = JSON.stringify(view);
      listener = changed;
      return success(view);
    },
    become(parts) {
      view = { ...view, ...parts };
      setImmediate(tell);
    },
    close() {
      listener = undefined;
    },
  };
}
