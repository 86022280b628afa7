/**
 * The facts about the machine that the parsers need, such as its network devices, users and installed scripts. The core
 * performs no I/O, so the caller supplies them (`daemon/configuration/machine-facts.ts`).
 */

import type { ResourceConfiguration } from './configuration.ts';
import type { FenceDevice } from './fencing/fence-device.ts';
import type { SbdHeader, SbdSettings } from './fencing/sbd.ts';
import type { FenceFile } from './parse/fence-file.ts';
import type { CredentialName } from './runtime/witness.ts';

/**
 * When the files are checked for another node, most facts are unknown and are left out. The checks that depend on them
 * are then skipped.
 */
export interface HostFacts {
  /** The node runs in the container image, where addresses have a lifetime. */
  readonly isInContainer?: boolean;
  /** The node to check for, in lower case: from `uname -n`, nodeinfo or `--node`. */
  readonly nodeName: string;
  readonly directory: string;
  /** The directory with the sample files of this installation. */
  readonly examples?: string;
  readonly sha256: (text: string) => string;
  readonly interfaces?: readonly string[];
  /** Link devices that may appear later. If one of them is missing, that is a warning instead of an error. */
  readonly awaitedDevices?: AwaitedDevices;
  /** The addresses of this machine. IPv6 addresses are in the form of `printIPv6`, without a zone. */
  readonly addresses?: readonly string[];
  /** Returns the machine's permanent addresses, which are not cluster resources, each with its device. */
  readonly machineAddresses?: () => ReadonlyMap<string, string>;
  /** Returns the routes among the resources of one group that the kernel would refuse, each with the reason. */
  readonly routeRefusals?: (resources: readonly ResourceConfiguration[]) => ReadonlyMap<ResourceConfiguration, string>;
  /** The port of the service ha-cluster/udp in /etc/services. */
  readonly servicePort?: number;
  /** Looks a name up in /etc/hosts. */
  readonly addressOf?: (name: string) => string | undefined;
  readonly fileKind?: (path: string) => FileKind;
  /** Returns why the program of a `check` or `notify` line may not be run as that user. */
  readonly whyNotRun?: (path: string, user: string | undefined) => string | undefined;
  /** Returns what is wrong with the `#!` line of a script. */
  readonly interpreterFault?: (path: string) => string | undefined;
  readonly userExists?: (name: string) => boolean;
  readonly groupExists?: (name: string) => boolean;
  /** Returns true if a built-in agent or a script in resource.d or init.d implements this resource type. */
  readonly scriptExists?: (type: string) => boolean;
  /** Returns the OCF agent or systemd unit that runs instead of a missing script. */
  readonly fallbackAgent?: (resource: ResourceConfiguration) => FallbackAgentFacts | undefined;
  /** Returns the names of the scripts in resource.d and init.d, for spelling suggestions. */
  readonly scriptNames?: () => readonly string[];
  /** Returns a file that the script of this type needs and that is missing on this machine. */
  readonly missingScriptDependency?: (type: string) => string | undefined;
  /** Returns why the script of this type exists but cannot be run. */
  readonly scriptFault?: (type: string) => ScriptFault | undefined;
  /** Returns why the built-in agent could not start an address with these arguments on this machine. */
  readonly addressRefusal?: (args: readonly string[]) => string | undefined;
  /** Returns the faults in the parameters of `OCF::type::instance`, if the type has a built-in agent. */
  readonly parameterFaults?: (type: string, instance: string) => readonly ParameterFault[];
  /** Returns the path at which the agent of `OCF::type` is missing, or undefined if it is installed or built in. */
  readonly missingOcfAgent?: (type: string) => string | undefined;
  readonly authkeysFile?: AuthkeysFile;
  /** The file mode of ha.cf, which may contain passwords of fence devices. */
  readonly haCfMode?: number;
  /** Present if a user other than root and the user of this process can change ha.cf. */
  readonly haCfWritableByOthers?: { readonly mode: string; readonly owner: number; readonly isWorldWritable: boolean };
  /** Returns the paths at which a fence device of this type was not found, or undefined if it is installed. */
  readonly fenceProgramMissing?: (type: string) => { readonly places: string; readonly agent: boolean } | undefined;
  readonly fenceFile?: (path: string) => FenceFile;
  /** Returns systemd's `RebootWatchdogSec`, unless it is off. */
  readonly rebootWatchdog?: () => string | undefined;
  readonly sbdSettings?: () => SbdSettings;
  /** The SBD devices of the CIB, each with its timeout if the CIB sets one. Only `pairbeat check` knows them. */
  readonly sbdDevicesInCib?: readonly FenceDevice[];
  /** Reads the header of an SBD disk. Only `pairbeat check` does, because a disk that hangs would block the daemon. */
  readonly sbdHeader?: (disk: string) => SbdHeader | undefined;
  /** Returns the credentials of the witness in this folder, or undefined if this user may not look into it. */
  readonly witnessCredentials?: (folder: string) => readonly CredentialFile[] | undefined;
}

export interface CredentialFile {
  readonly name: CredentialName;
  readonly mode: number;
  /** Why the content is unusable. */
  readonly fault?: string;
  /** The last day of a certificate. `daysLeft` is negative once it has expired. */
  readonly expiry?: { readonly date: string; readonly daysLeft: number };
}

/** `any` lets every missing device be awaited, and a list only those that it names. */
export type AwaitedDevices = 'any' | readonly string[];

export interface FallbackAgentFacts {
  /** A description of the agent or unit, for messages. */
  readonly runs: string;
  /** The reason why it would not start. */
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

/** The result of fstat on the opened authkeys file. */
export interface AuthkeysFile {
  readonly kind: 'regular' | 'symlink' | 'other';
  readonly mode: number;
  readonly ownerId: number;
  /** The user that this process runs as. The file must belong to that user or to root. */
  readonly runningId: number;
  readonly size: number;
}
