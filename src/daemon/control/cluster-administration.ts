/**
 * Carries out Heartbeat's node administration commands `hb_setweight`, `hb_setsite`, `hb_addnode` and `hb_delnode`,
 * whether they arrive on a control socket or through the FIFO to which scripts write messages. A pair always has two
 * nodes, so adding a node is refused with the reason. Only a dead peer can be deleted, which removes its entry from the
 * host cache.
 *
 * The host cache is Heartbeat's file `hostcache`, with the weight and site of each node.
 */

import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import type { NodeCommand } from '../../core/node/events.ts';
import { messageOf } from '../../core/transport/codec/message.ts';
import type { Log } from '../../ports/log.ts';
import type { CommandProgress } from '../driver/pending-commands.ts';
import { type HostCache, isWeight, sitePattern } from '../state/host-cache.ts';

export interface AdministrationOptions {
  readonly self: string;
  readonly peer: string;
  /** Returns the peer's status as `cl_status nodestatus` prints it. */
  readonly peerStatus: () => string;
  readonly hostCache: HostCache;
  /** Passes a command to the daemon's main loop. `who` describes the caller for the log. */
  readonly command: (command: NodeCommand, who: string) => CommandProgress;
  readonly log: Log;
}

export interface Administration {
  setNode(change: NodeChange, who: string): Promise<Result<void>>;
  addNodes(nodes: readonly string[]): Result<void>;
  deleteNodes(nodes: readonly string[], who: string): Result<void>;
}

/** The arguments as the user wrote them, with either `weight` or `site`. */
export interface NodeChange {
  readonly node: string;
  readonly weight?: string;
  readonly site?: string;
}

export function createAdministration(options: AdministrationOptions): Administration {
  const { self, peer, hostCache, log } = options;

  function unknown(node: string): Problem {
    return { code: 'node-unknown', fields: { node, nodes: `${self} ${peer}` } };
  }

  function whyNotDeleted(node: string): Problem | undefined {
    if (node === self) return { code: 'node-is-self', fields: { node } };
    if (node !== peer) return unknown(node);
    const status = options.peerStatus();
    return status === 'dead' ? undefined : { code: 'node-is-alive', fields: { node, status } };
  }

  return {
    async setNode({ node, weight, site }, who) {
      const name = node.toLowerCase();
      if (name !== self && name !== peer) return { ok: false, problem: unknown(node) };
      if (weight !== undefined && !isWeight(weight)) return failure('weight-invalid', { weight });
      if (site !== undefined && !sitePattern.test(site)) return failure('site-invalid', { site });
      const message =
        weight === undefined
          ? messageOf('setsite', { node: name, site: site ?? '' })
          : messageOf('setweight', { node: name, weight });
      // `say` sends the message to the cluster. Both nodes update their host cache from it. `accepted` resolves with
      // the reason for a refusal, or with undefined.
      const refused = await options.command({ verb: 'say', message }, who).accepted;
      if (refused !== undefined) return { ok: false, problem: refused };
      const weightAndSite = hostCache.weightAndSiteOf(name);
      log.write('notice', { code: 'node-changed', fields: { node: name, ...weightAndSite } });
      return success(undefined);
    },
    addNodes(nodes) {
      const names = nodes.map((node) => node.toLowerCase());
      const third = names.find((node) => node !== self && node !== peer);
      if (third !== undefined) return failure('third-node', { node: third, self, peer });
      return failure('node-known-already', { node: names[0] ?? '' });
    },
    deleteNodes(nodes, who) {
      const names = nodes.map((node) => node.toLowerCase());
      for (const node of names) {
        const problem = whyNotDeleted(node);
        if (problem !== undefined) return { ok: false, problem };
      }
      for (const node of names) {
        hostCache.remove(node);
        log.write('warning', { code: 'node-removed', fields: { node, who } });
      }
      return success(undefined);
    },
  };
}
