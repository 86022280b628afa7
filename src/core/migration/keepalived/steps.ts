/**
 * The commands that switch a running keepalived pair to Pairbeat, and those that switch it back. The import prints them,
 * docs/migrate/from-keepalived.md explains them, and test/compatibility/move-in/keepalived.ts runs them.
 *
 * The switch has no gap because keepalived is killed, and so leaves its addresses in place, and Pairbeat keeps the
 * addresses that it finds when it starts. Pairbeat must start on that node first: the peer alone would add them too.
 */
import type { Both, PairedGroup } from './pair.ts';

export interface Step {
  readonly text: string;
  /** The commands run one after the other, unless `together` says that they must run at the same time. */
  readonly commands: readonly { readonly node: string; readonly command: string }[];
  readonly together?: true;
}

export interface SwitchPlan {
  readonly nodes: Both<string>;
  readonly groups: readonly PairedGroup[];
  /** The node on which the files were written. */
  readonly local: 0 | 1;
  /** The paths of the written files. `peerHaCf` exists only if the nodes need different ones. */
  readonly files: readonly string[];
  readonly peerHaCf: string | undefined;
  /** False if the files were written somewhere else than to /etc/ha.d of a node. */
  readonly isInPlace: boolean;
  readonly needsCleanStop: boolean;
}

const on = (node: string, ...commands: string[]): Step['commands'] => commands.map((command) => ({ node, command }));
const quoted = (path: string): string => (/^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`);

function rolesOf({ nodes, groups }: SwitchPlan): { side: 0 | 1; active: string; passive: string } {
  const side = groups[0]!.preferred;
  return { side, active: nodes[side], passive: nodes[1 - side]! };
}

export function switchSteps(plan: SwitchPlan): Step[] {
  const { nodes, groups } = plan;
  const { side, active, passive } = rolesOf(plan);
  const files = plan.files.map(quoted).join(' ');
  const peer = nodes[1 - plan.local]!;
  const copies = (plan.isInPlace ? [peer] : nodes).map((node) => `scp -p ${files} ${node}:/etc/ha.d/`);
  if (plan.peerHaCf !== undefined) copies.push(`scp -p ${quoted(plan.peerHaCf)} ${peer}:/etc/ha.d/ha.cf`);
  const firstIps = groups.flatMap(({ sides }) => sides[0].addresses[0]?.ip ?? []);
  return [
    {
      text: 'Keep Pairbeat from starting beside keepalived after a reboot. Then copy the files, and check them on both nodes.',
      commands: [
        ...nodes.flatMap((node) => on(node, 'systemctl disable heartbeat')),
        ...on(nodes[plan.local], ...copies),
        ...nodes.flatMap((node) => on(node, 'pairbeat check')),
      ],
    },
    {
      text: 'Test UDP port 694, on both nodes at the same time. If a firewall blocks it, both would take the addresses.',
      commands: nodes.flatMap((node) => on(node, 'pairbeat link-test --port 694')),
      together: true,
    },
    {
      text: `Stop keepalived on ${passive}, and make sure that ${active} has the addresses.`,
      commands: [
        ...on(passive, 'systemctl disable --now keepalived'),
        ...on(active, ...firstIps.map((ip) => `ip -oneline address show to ${ip} | grep inet`)),
      ],
    },
    stopStep(plan, side, active),
    {
      text: `Start Pairbeat, first on ${active}, and within 30 s on ${passive}.`,
      commands: [active, passive].flatMap((node) => on(node, 'systemctl enable --now heartbeat')),
    },
  ];
}

function stopStep({ groups, needsCleanStop }: SwitchPlan, side: 0 | 1, active: string): Step {
  if (needsCleanStop) {
    return {
      text: `Stop keepalived on ${active}, so that it removes its devices and rules. The addresses are down until the next step is done.`,
      commands: on(active, 'systemctl disable --now keepalived'),
    };
  }
  // Pairbeat never deletes a route that it has not added, so keepalived's would stay behind at the first failover.
  const routes = groups.flatMap(({ sides, resources }) =>
    sides[side].routes.filter(({ resource }) => resources.includes(resource)),
  );
  const note =
    routes.length === 0
      ? ''
      : ' The routes are missing until the next step is done. If ip answers "No such process", that route is gone already, and you can go on.';
  return {
    text: `Kill keepalived on ${active}, so that the addresses stay. A service that one of its scripts has started without systemctl ends too.${note}`,
    commands: on(
      active,
      'systemctl disable keepalived',
      // All processes are suspended first. Otherwise one could see another die, and remove the addresses.
      'systemctl kill --signal=STOP keepalived',
      'systemctl kill --signal=KILL keepalived',
      'systemctl stop keepalived',
      ...routes.map(({ selector }) => `ip route delete ${selector}`),
    ),
  };
}

export function wayBack(plan: SwitchPlan): Step {
  const { active, passive } = rolesOf(plan);
  return {
    text: 'To go back to keepalived, from any step. The addresses are down until keepalived has elected a master.',
    commands: [
      ...[passive, active].flatMap((node) => on(node, 'systemctl disable --now heartbeat')),
      // A restart also ends a keepalived that the switch has suspended but not yet killed.
      ...[active, passive].flatMap((node) => on(node, 'systemctl enable keepalived', 'systemctl restart keepalived')),
      // Only at its first start does a node keep an address for longer than the deadtime without its peer.
      ...[active, passive].flatMap((node) => on(node, 'find /var/lib/heartbeat -maxdepth 1 -type f -delete')),
    ],
  };
}
