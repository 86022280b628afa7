import type { ResourceConfiguration } from './configuration.ts';
import type { FenceFile } from './parse/fence-file.ts';

/**
 * What the parsers may know about the machine. The core asks nobody: whoever calls hands these in. A question that
 * cannot be answered here (a check "as if on the other node") is left out, and what hangs on it is not checked.
 */
export interface HostFacts {
  /** The node to check for: `uname -n`, nodeinfo, or --node. Lower case. */
  readonly nodeName: string;
  readonly directory: string;
  /** Where the example files of this installation are. */
  readonly examples?: string;
  readonly sha256: (text: string) => string;
  readonly interfaces?: readonly string[];
  /** Link devices that may appear later. If one of them is missing, that is a warning instead of an error. */
  readonly awaitedDevices?: AwaitedDevices;
  /** The addresses of this machine; IPv6 in the spelling of `printIPv6`, without the zone. */
  readonly addresses?: readonly string[];
  /** Those that the machine has by itself, and not from the cluster, with their devices. */
  readonly machineAddresses?: () => ReadonlyMap<string, string>;
  /** Port of the service ha-cluster/udp in /etc/services. */
  readonly servicePort?: number;
  /** Looks a name up in /etc/hosts. */
  readonly addressOf?: (name: string) => string | undefined;
  readonly fileKind?: (path: string) => FileKind;
  readonly userExists?: (name: string) => boolean;
  readonly groupExists?: (name: string) => boolean;
  /** Whether an own agent or a script in resource.d or init.d serves this resource type. */
  readonly scriptExists?: (type: string) => boolean;
  /** What runs in the place of a script that is not there. */
  readonly fallbackAgent?: (resource: ResourceConfiguration) => FallbackAgentFacts | undefined;
  /** Names of the scripts in resource.d and init.d, to point at a mistyped one. */
  readonly scriptNames?: () => readonly string[];
  /** A file that the script of this type needs and that this machine does not have. */
  readonly missingScriptDependency?: (type: string) => string | undefined;
  /** Why the script of this type, which lies in its place, cannot be run. */
  readonly scriptFault?: (type: string) => ScriptFault | undefined;
  /** Why the own agent could not start an address with these arguments on this machine. */
  readonly addressRefusal?: (args: readonly string[]) => string | undefined;
  /** What is wrong with the parameters of `OCF::type::instance`, where the type has an own agent. */
  readonly parameterFaults?: (type: string, instance: string) => readonly ParameterFault[];
  readonly authkeysFile?: AuthkeysFile;
  /** Permissions of ha.cf, which may name passwords of fence devices. */
  readonly haCfMode?: number;
  /** Present if a user other than root and the user of this process can change ha.cf. */
  readonly haCfWritableByOthers?: { readonly mode: string; readonly owner: number; readonly isWorldWritable: boolean };
  /** Where a fence device of this type was looked for and not found; undefined when it is installed. */
  readonly fenceProgramMissing?: (type: string) => { readonly places: string; readonly agent: boolean } | undefined;
  readonly fenceFile?: (path: string) => FenceFile;
}

export type AwaitedDevices = 'any' | readonly string[];

export interface FallbackAgentFacts {
  /** In words. */
  readonly runs: string;
  /** Why it would not start. */
  readonly refusal?: string;
  /** A program that it needs and that is not installed. */
  readonly lacks?: string;
}

export interface ScriptFault {
  readonly kind: 'not-executable' | 'line-ends';
  readonly file: string;
}

export type ParameterFault =
  | { readonly kind: 'unknown'; readonly name: string; readonly nearest?: string }
  | { readonly kind: 'no-effect'; readonly name: string; readonly reason: string }
  | { readonly kind: 'invalid'; readonly reason: string };

export type FileKind = 'missing' | 'plain' | 'executable' | 'device' | 'other';

/** fstat of the opened file. */
export interface AuthkeysFile {
  readonly kind: 'regular' | 'symlink' | 'other';
  readonly mode: number;
  readonly ownerId: number;
  /** The user this process runs as: the file belongs to root or to it. */
  readonly runningId: number;
  readonly size: number;
}
