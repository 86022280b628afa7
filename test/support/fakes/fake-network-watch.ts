/** An in-memory network watch port, in which a test sets the machine's devices, addresses and routes. */

import { success } from '../../../src/core/base/result.ts';
import { emptyView, type NetworkView } from '../../../src/core/network/view.ts';
import type { NetworkWatch } from '../../../src/ports/network-watch.ts';

export interface FakeNetworkWatch extends NetworkWatch {
  readonly view: NetworkView;
  /** Changes the machine's network to this state. */
  become(view: Partial<NetworkView>): void;
}

export function createFakeNetworkWatch(initial: Partial<NetworkView> = {}): FakeNetworkWatch {
  let view: NetworkView = { ...emptyView, ...initial };
  let reported = '';
  let listener: ((view: NetworkView) => void) | undefined;
  const notify = (): void => {
    const text = JSON.stringify(view);
    if (listener === undefined || text === reported) return;
    reported = text;
    listener(view);
  };
  return {
    get view() {
      return view;
    },
    open(changed) {
      reported = JSON.stringify(view);
      listener = changed;
      return success(view);
    },
    become(parts) {
      view = { ...view, ...parts };
      setImmediate(notify);
    },
    close() {
      listener = undefined;
    },
  };
}
