/**
 * The types that describe fence devices, and functions that interpret their parameters. ha.cf defines a device with
 * `stonith TYPE FILE` for both nodes, or with `stonith_host HOST|* TYPE PARAMETERS` for the node that can reach it.
 * There are three kinds of TYPE:
 *
 *  - `fence_NAME` or `rhcs/NAME`: a fence agent, with `name=value` parameters.
 *  - `external/NAME`: a script of cluster-glue, with parameters in the order of its getconfignames, or as `name=value`.
 *  - Any other name: a plugin of cluster-glue, which is run through its `stonith` command.
 *
 * Parameters contain passwords. They are passed only to the process that runs the agents, and never appear in the
 * events and effects of the daemon's state machines, the journal, the log or the status.
 */
import type { NodeName } from '../../base/types.ts';

export type FenceDeviceKind = 'agent' | 'external' | 'plugin';

export interface FenceDevice {
  /** The name in the status, the log and commands. It is unique on this node. */
  readonly name: string;
  /** The type as written in the configuration. */
  readonly type: string;
  readonly kind: FenceDeviceKind;
  readonly parameters: FenceParameters;
  /** The names of the two nodes, so that the device is never asked to fence `self`. */
  readonly pair?: { readonly self: NodeName; readonly peer: NodeName };
  /** The timeout of one attempt with this device. Default: `fence_timeout`. */
  readonly timeoutMs?: number;
  /** Devices that act as one, such as two power strips. The peer is fenced only when each of them confirms it. */
  readonly parts?: readonly FenceDevice[];
  /** `provides=unfencing` in the CIB: the device fences storage, whatever its agent declares. */
  readonly providesUnfencing?: true;
  /** `skip-silent-devices=true` in the CIB. */
  readonly skipsSilentDevices?: true;
  /** The CIB gives it `unidentifiedAttribute`, so it is not used. */
  readonly isUnidentified?: true;
}

/** The meta attribute that `restore` and `replace` give a device whose machine they cannot identify. */
export const unidentifiedAttribute = 'unidentified';

/**
 * The secret parameters of a device. `positional` is one line in the order that the type defines; the last value
 * extends to the end of the line.
 */
export type FenceParameters =
  | { readonly form: 'named'; readonly values: Readonly<Record<string, string>> }
  | { readonly form: 'positional'; readonly text: string };

export interface FencingConfiguration {
  /** The devices with which this node can fence its peer, in the order of the file. The list may be empty. */
  readonly devices: readonly FenceDevice[];
  /** The devices that act on this node and may fence storage, so that it must unfence itself with them. */
  readonly ownDevices?: readonly FenceDevice[];
  /** All fencing lines of ha.cf without their parameters. They are part of the configuration digest. */
  readonly lines: readonly string[];
  /** True if the same lines give the peer a device with which it can fence this node. */
  readonly peerCanFence: boolean;
  /** The types of those devices. */
  readonly peerTypes?: readonly string[];
}

/**
 * Returns the kind of a device type, or undefined if the type is not valid. The syntax is strict because the type
 * becomes a file name.
 */
export function fenceKindOf(type: string): FenceDeviceKind | undefined {
  if (/^(rhcs\/|fence_)[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}$/.test(type)) return 'agent';
  if (/^external\/[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}$/.test(type)) return 'external';
  return /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}$/.test(type) ? 'plugin' : undefined;
}

/** Returns the file name of the agent, script or plugin. */
export function fenceProgramOf(type: string): string {
  const name = type.slice(type.lastIndexOf('/') + 1);
  return type.startsWith('rhcs/') && !name.startsWith('fence_') ? `fence_${name}` : name;
}

const pair = /^([A-Za-z_][A-Za-z0-9_-]*)=(.*)$/;

/** Returns named parameters if every word is `name=value`, and positional parameters otherwise. */
export function readParameters(words: readonly string[]): FenceParameters {
  const pairs = words.map((word) => pair.exec(word));
  if (words.length === 0 || pairs.some((match) => match === null)) return { form: 'positional', text: words.join(' ') };
  return { form: 'named', values: Object.fromEntries(pairs.map((match) => [match![1]!, match![2]!])) };
}

/** The parameters that name an outlet. An outlet that has the name of a node shows which node the device fences. */
const outletParameters = ['plug', 'port'];

/** The parameters that list the hosts that the device can fence. */
const hostParameters = ['pcmk_host_list', 'pcmk_host_map', 'hostlist', 'hostname', ...outletParameters];

/**
 * Returns false if the parameters name this node but not its peer, so that the device cannot fence the peer. If they
 * name neither node, the device is assumed to know its target.
 */
export function servesPeer(parameters: FenceParameters, self: NodeName, peer: NodeName): boolean {
  const text =
    parameters.form === 'positional'
      ? parameters.text
      : hostParameters.map((name) => parameters.values[name] ?? '').join(' ');
  const words = text.toLowerCase().split(/[\s,;]+/);
  const names = (node: NodeName): boolean => words.some((word) => word.split(/[:=]/)[0] === node);
  return names(peer) || !names(self);
}

/** Returns the device's name for a node from `pcmk_host_map`, or undefined if the node has no entry there. */
export function plugOf(parameters: FenceParameters, node: NodeName): string | undefined {
  if (parameters.form !== 'named') return undefined;
  // Spaces and semicolons separate the entries, unless a backslash precedes them. An entry is `NODE:NAME` or
  // `NODE=NAME`, and NAME may list several outlets with commas.
  for (const entry of parameters.values['pcmk_host_map']?.match(/(?:\\.|[^\s;])+/g) ?? []) {
    const [, name, plug] = /^([^:=]+)[:=](.*)$/.exec(entry) ?? [];
    if (name?.toLowerCase() === node) return plug!.replace(/\\(.)/g, '$1');
  }
  return undefined;
}

const hostChecks = ['static-list', 'dynamic-list', 'status', 'none'] as const;

/**
 * Returns how to find out whether the device can fence a node (`pcmk_host_check`): from the configured list or map, by
 * its `list` action, by its `status` action, or not at all.
 */
export function hostCheckOf(parameters: FenceParameters): (typeof hostChecks)[number] {
  const values = parameters.form === 'named' ? parameters.values : {};
  const configured = hostChecks.find((check) => check === values['pcmk_host_check']?.trim().toLowerCase());
  const hasList = `${values['pcmk_host_list'] ?? ''}${values['pcmk_host_map'] ?? ''}`.trim() !== '';
  return configured ?? (hasList ? 'static-list' : 'dynamic-list');
}

/**
 * Returns this machine's own outlet if fencing `target` would switch that outlet off, and otherwise undefined. A node
 * that cuts its own power must not take that as confirmation that the peer is off. Every configured outlet is
 * considered, because an agent may use any of them.
 */
export function ownOutletOf({ kind, parameters, pair }: FenceDevice, target: NodeName): string | undefined {
  if (pair === undefined) return undefined;
  const own = [pair.self, ...outletsIn(plugOf(parameters, pair.self))];
  const written =
    kind === 'agent' && parameters.form === 'named' ? outletParameters.map((name) => parameters.values[name]) : [];
  // In a parameter, a space may be part of an outlet's name or may separate two outlets, so both readings count.
  const words = written.flatMap((text) => text?.split(/\s+/) ?? []);
  return [plugOf(parameters, target) ?? target, ...written, ...words]
    .flatMap(outletsIn)
    .find((outlet) => own.includes(outlet));
}

/** Splits a list of outlets such as `3,4` into lower-case names. */
export const outletsIn = (text: string | undefined): string[] =>
  (text ?? '')
    .toLowerCase()
    .split(/[,;]/)
    .map((outlet) => outlet.trim())
    .filter((outlet) => outlet !== '');

/** Returns the name of a parameter that holds Pacemaker's reference to a secret file, or a mask, instead of its value. */
export function missingSecretOf({ parameters }: FenceDevice): string | undefined {
  const entries =
    parameters.form === 'named'
      ? Object.entries(parameters.values)
      : parameters.text.split(/\s+/).map((word, index) => [`number ${index + 1}`, word] as const);
  return entries.find(([, value]) => ['lrm://', '******', '********'].includes(value))?.[0];
}
