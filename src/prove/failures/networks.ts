/**
 * The network failures that `pairbeat prove` injects: one or all heartbeat networks cut, a pulled client cable, one-way
 * links, packet loss, a flapping link, and unreachable ping nodes.
 *
 * `pairbeat prove` runs the simulator on a user's configuration. In an entry, `name` is a stable ID, `title` appears in
 * the report, and `draw` picks one concrete failure at random. `context.fault(kind, parameters, laterMs)` builds a
 * simulator fault, and `drawDurationMs` takes its bounds in multiples of the deadtime. A path is one direction of one
 * link. The detour is a fallback for keepalives over the client network. The fault `outsideCut` cuts a node off from
 * the ping nodes.
 */
import type { Draw } from '../../simulator/world/draw.ts';
import { bothNodes, type FailureContext, type FailureKind, hasDetour, pathsOf, seconds } from '../failure.ts';
import type { Network, UserPair } from '../user-pair.ts';

const oneNetworkCut: FailureKind = {
  name: 'one-network-cut',
  title: 'one of the heartbeat networks failed',
  // With a single network, this would be the same as `every-network-cut`.
  applies: (pair) => pair.networks.length > 1 || hasDetour(pair),
  draw: (draw, context) => {
    const network = draw.pick(context.pair.networks);
    const forMs = context.drawDurationMs(draw, 0.3, 3);
    return {
      description: `${network.device} carried nothing between the nodes for ${seconds(forMs)}`,
      faults: [context.fault('cut', { paths: pathsOf(network), forMs })],
    };
  },
};

const everyNetworkCut: FailureKind = {
  name: 'every-network-cut',
  title: 'every network between the nodes failed',
  draw: (draw, context) => {
    const { pair } = context;
    const forMs = context.drawDurationMs(draw, 0.3, 3);
    return {
      description: `nothing got through between the nodes for ${seconds(forMs)} (${pair.networks.map(({ device }) => device).join(', ')}), and both kept running`,
      faults: [context.fault('cut', { paths: context.everyPath(), forMs })],
    };
  },
};

const cableOut: FailureKind = {
  name: 'cable-out',
  title: 'the cable to the client network was pulled at one node',
  applies: hasClientNetwork,
  draw: (draw, context) => {
    const { pair } = context;
    const node = context.drawNode(draw);
    const forMs = context.drawDurationMs(draw, 0.3, 3);
    const paths = context.clientPaths();
    return {
      description: `the cable from ${context.nameOf(node)} to the client network was unplugged for ${seconds(forMs)}`,
      faults: [
        // `unplugged` leaves the heartbeat links and the ping nodes working, so what shares the cable is cut
        // separately.
        context.fault('unplugged', { nodes: [node], forMs }),
        ...(paths.length === 0 ? [] : [context.fault('cut', { paths, forMs })]),
        ...(!hasPingHosts(pair) ? [] : [context.fault('outsideCut', { nodes: [node], forMs })]),
      ],
    };
  },
};

const oneWay: FailureKind = {
  name: 'one-way',
  title: 'packets got through in one direction only',
  draw: (draw, context) => {
    const from = context.drawNode(draw);
    const forMs = context.drawDurationMs(draw, 0.3, 3);
    const paths = context.everyPath([from]);
    return {
      description: `no packet from ${context.nameOf(from)} arrived for ${seconds(forMs)}, while it still received its peer's`,
      faults: [context.fault('cut', { paths, forMs })],
    };
  },
};

const loss: FailureKind = {
  name: 'packet-loss',
  title: 'the heartbeat networks lost packets',
  draw: (draw, context) => {
    const probability = draw.pick([0.1, 0.3, 0.6]);
    const forMs = context.drawDurationMs(draw, 1, 5);
    const paths = context.everyPath();
    return {
      description: `${probability * 100} of 100 packets between the nodes were lost for ${seconds(forMs)}`,
      faults: [context.fault('loss', { paths, probability, forMs })],
    };
  },
};

const flapping: FailureKind = {
  name: 'loose-contact',
  title: 'a heartbeat network was flapping',
  draw: (draw, context) => {
    const network = draw.pick(context.pair.networks);
    // In each cycle the network is down for `cutMs` and up for `wholeMs`.
    const [cutMs, wholeMs] = [context.drawDurationMs(draw, 0.2, 1.5), context.drawDurationMs(draw, 0.2, 1.5)];
    const forMs = context.drawDurationMs(draw, 2, 5);
    return {
      description: `${network.device} was repeatedly down for ${seconds(cutMs)} and up for ${seconds(wholeMs)}, for ${seconds(forMs)}`,
      faults: [context.fault('flapping', { paths: pathsOf(network), cutMs, wholeMs, forMs })],
    };
  },
};

const pingNodesLost: FailureKind = {
  name: 'ping-nodes-lost',
  title: 'a node could not reach the ping nodes',
  applies: hasPingHosts,
  draw: (draw, context) => {
    const nodes = drawNodes(draw, context);
    const forMs = context.drawDurationMs(draw, 0.5, 3);
    return {
      description: `${nodes.map((node) => context.nameOf(node)).join(' and ')} did not reach the ping nodes for ${seconds(forMs)}`,
      faults: [context.fault('outsideCut', { nodes, forMs })],
    };
  },
};

export const networkFailures: readonly FailureKind[] = [
  oneNetworkCut,
  everyNetworkCut,
  cableOut,
  oneWay,
  loss,
  flapping,
  pingNodesLost,
];

function hasPingHosts({ setup, crm }: UserPair): boolean {
  return setup.pingNodes.length > 0 || (crm?.pings.length ?? 0) > 0;
}

function hasClientNetwork({ networks, setup }: UserPair): boolean {
  const isShared = ({ carriesClients }: Network): boolean => carriesClients;
  // `serviceNetwork` is a client network without heartbeat links, which the detour uses.
  return setup.serviceNetwork === true || networks.some(isShared);
}

/** Usually one node loses the ping nodes. Sometimes both do, as when the ping nodes themselves fail. */
function drawNodes(draw: Draw, context: FailureContext): string[] {
  return draw.chance(0.2) ? bothNodes : [context.drawNode(draw)];
}
