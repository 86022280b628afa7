/**
 * Turns the kernel's notifications about devices and addresses into events for the node machine: whether the devices of
 * the links and resources are usable, and which addresses this node has. An event is sent only when the result has
 * changed.
 *
 * The node machine is the daemon's pure state machine for membership, fencing and resources.
 */
import type { Configuration } from '../../core/config/configuration.ts';
import { type UsualDevices, withConditions } from '../../core/network/conditions.ts';
import { ownAddresses } from '../../core/network/own-addresses.ts';
import { type NetworkReachability, reachabilityOf } from '../../core/network/reachability.ts';
import { serviceNetworksOf } from '../../core/network/service-networks.ts';
import { emptyView, type NetworkView } from '../../core/network/view.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { NetworkWatch } from '../../ports/network-watch.ts';
import type { Driver } from './driver.ts';

export interface NetworkEventsParts {
  readonly watch: NetworkWatch;
  /** The live configuration, which a reload updates in place. */
  readonly configuration: Pick<Configuration, 'groups' | 'crm' | 'links' | 'pingNodes' | 'tuning' | 'udpport'>;
  readonly driver: Pick<Driver, 'feed'>;
  readonly clock: Clock;
  readonly log: Log;
}

export interface NetworkEvents {
  /**
   * Starts watching, and returns the current state for the boot event. Returns undefined if the network cannot be
   * watched.
   */
  open(): NetworkReachability | undefined;
  /** Evaluates the network again after a change of the configuration, which may use other devices. */
  reevaluate(): void;
  /** The kernel's latest devices, addresses and routes. It is empty if the network cannot be watched. */
  view(): NetworkView;
  /** Calls the listener now, and after each change of the view. */
  follow(listener: () => void): void;
  close(): void;
}

export function createNetworkEvents({ watch, configuration, driver, clock, log }: NetworkEventsParts): NetworkEvents {
  // The kernel's latest devices and addresses, followed by the last reported results as text, to detect a change.
  let view = emptyView;
  let lastReachability = '';
  let lastAddresses = '';
  let isOpen = false;
  let follower: (() => void) | undefined;
  const usualDevices: UsualDevices = new Map();

  /**
   * Reports this node's own addresses. The peer tries them when all heartbeat links have failed (the `detour`
   * directive).
   */
  function reportAddresses(): void {
    const addresses = ownAddresses(view);
    const text = addresses.join(' ');
    if (!configuration.tuning.detour || text === lastAddresses) return;
    lastAddresses = text;
    const port = configuration.udpport;
    driver.feed({ to: 'node', event: { type: 'ownAddresses', nowUs: clock.nowUs(), port, addresses } });
  }

  function evaluate(): NetworkReachability {
    const networks = configuration.tuning.networkCheck ? serviceNetworksOf(view, configuration) : [];
    return { ...withConditions(reachabilityOf(view, configuration), view, configuration, usualDevices), networks };
  }

  function changed(now: NetworkView): void {
    view = now;
    // No event is sent before `open` has succeeded or after `close`.
    if (!isOpen) return;
    follower?.();
    reportAddresses();
    // The reachability says which of the devices that the links and resources need are usable.
    const reachability = evaluate();
    const text = JSON.stringify(reachability);
    if (text === lastReachability) return;
    lastReachability = text;
    driver.feed({ to: 'node', event: { type: 'network', nowUs: clock.nowUs(), reachability } });
  }

  return {
    open() {
      const opened = watch.open(changed);
      if (!opened.ok) {
        log.write('warning', { code: 'network-unknown', fields: opened.problem.fields });
        return undefined;
      }
      isOpen = true;
      view = opened.value;
      reportAddresses();
      const reachability = evaluate();
      lastReachability = JSON.stringify(reachability);
      return reachability;
    },
    reevaluate: () => changed(view),
    view: () => view,
    follow(listener) {
      follower = listener;
      listener();
    },
    close() {
      isOpen = false;
      watch.close();
    },
  };
}
