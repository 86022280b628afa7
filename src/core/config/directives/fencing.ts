/**
 * The entries of the directive table (`../directives.ts`) for fencing in pairbeat.conf. The devices themselves are
 * defined in ha.cf or in the CIB. `tuning.ts` includes these entries in its list.
 *
 * `setting` names the property of `Configuration.tuning` that receives the value, and `passedTo` the parts of the
 * daemon that get a copy. `nodeLocal` means that the nodes do not compare their values.
 */
import type { Directive } from '../directives.ts';

const common = { file: 'pairbeat.conf', chapter: 'pairbeat.conf', status: 'active', nodeLocal: true } as const;

export const defaultFenceWaitMs = 45_000;

export const fencingDirectives = [
  {
    ...common,
    name: 'fence_action',
    setting: 'fenceAction',
    shape: { kind: 'choice', choices: ['reset', 'off'], ignoreCase: true },
    usage: 'reset|off',
    default: 'reset',
    summary:
      'How a silent peer is fenced before its groups start here: reset it, or power it off and leave it off. With a fence agent, a reset powers the peer off, verifies that, takes over, and then powers it on. docs/configure/fencing.md.',
  },
  {
    ...common,
    name: 'fence_timeout',
    setting: 'fenceTimeoutMs',
    shape: { kind: 'time', minimumMs: 100 },
    usage: 'time',
    default: '60',
    summary:
      "The timeout of one fencing attempt. An attempt that times out is killed, permits no takeover, and is repeated. Choose it longer than the device's own timeouts.",
  },
  {
    ...common,
    name: 'fence_delay',
    setting: 'fenceDelayMs',
    shape: { kind: 'time', minimumMs: 0 },
    usage: 'time',
    default: '2',
    summary:
      'If the links fail while both nodes are alive, the node that runs fewer resources waits this long before its first fencing attempt, so that the nodes do not fence each other. Use the same value on both nodes. With a witness, the vote decides in a split, and the delay applies only while the pair has fallen back on its devices, or if contact is lost during the fencing of a live peer.',
  },
  {
    ...common,
    name: 'fence_wait',
    setting: 'fenceWaitMs',
    passedTo: ['fencing'],
    shape: { kind: 'time', minimumMs: 0 },
    usage: 'time',
    default: String(defaultFenceWaitMs / 1000),
    summary:
      "With a witness and a fence device: the longest time for which a takeover waits for devices that are still working, counted from the start of the fencing. After that, the end of the peer's lease is enough. Only a device ends a paused virtual machine, so choose it longer than the hypervisor takes. With the default, a takeover from a physical host does not wait. Any other value applies to such a host too.",
  },
  {
    ...common,
    name: 'wait_for_all',
    setting: 'waitForAll',
    passedTo: ['fencing'],
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    summary:
      'Whether a node that starts and does not see its peer waits for it. With on, the node starts nothing and does not fence until it has seen the peer, or a device or an operator confirms that the peer is off. With off, it fences the peer and then starts. With a qnetd witness, off lets a node that starts alone ask for the vote. It has no effect in a pair that has neither a fence device nor a qnetd witness.',
  },
  {
    ...common,
    name: 'two_node',
    setting: 'twoNode',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    summary:
      'Crm mode: whether one node alone has quorum, which is safe because fencing leaves only one node running. With off, one vote of two is not a majority, and no-quorum-policy decides what happens to the resources. Use the same value on both nodes.',
  },
  {
    ...common,
    name: 'fence_probe_interval',
    setting: 'fenceProbeIntervalMs',
    shape: { kind: 'time', minimumMs: 0 },
    usage: 'time',
    default: '3600',
    summary:
      'The interval at which each fence device is tested. With 0, a device is tested only at startup and when it is added.',
  },
  {
    ...common,
    name: 'witness',
    shape: { kind: 'line' },
    nodeLocal: false,
    usage: 'qnetd host[:port] name=name | etcd url[,url...] name=name',
    summary:
      'A server outside the pair that picks the node that continues when the nodes lose contact. The name identifies the pair there, and no other pair may use it. The credentials are the files ca.pem, cert.pem, key.pem and user in the folder `witness` of the configuration directory. `pairbeat add witness` writes the line and the files on both nodes. docs/configure/witness.md.',
  },
] as const satisfies readonly Directive[];
