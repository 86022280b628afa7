/**
 * Defines the private node attributes in which a node publishes the health of its host and of its services. The arbiter
 * (node/recovery) decides from them.
 */
import { type JsonParser, jsonParser } from '../base/json.ts';

/** The setting of `pairbeat health-failover`, as in `3 on stored`. Each command increases the number. */
export const settingAttribute: string = '#host-failover';
/** A `Sickness` as JSON. A healthy host has none. */
export const sicknessAttribute: string = '#host-sickness';
/** The mount points that the node's services use, one on each line. */
export const volumesAttribute: string = '#host-volumes';
/** The `Relief` on which this node has decided for its sick peer. */
export const reliefAttribute: string = '#host-relief';

/** The moves that faults have caused (node/recovery/ledger.ts). */
export const ledgerAttribute: string = '#host-ledger';
/** Keepalives carry it until the peer has the ledger and the complaints, so that a node which joins moves nothing back before. */
export const awaitedAttribute: string = 'pairbeat-holds-follow';
/** A `Fitness` as JSON. */
export const fitnessAttribute: string = '#host-fitness';
/** This node could take a service over from its sick peer. It only decides a split, so it does not wait for new probes. */
export const rescuerAttribute: string = '#host-rescuer';
const complaintPrefix = 'pairbeat-complaint-';
/** A `ServiceComplaint` as JSON. `instance` is the name that the agent receives in `OCF_RESOURCE_INSTANCE`. */
export const complaintAttribute = (instance: string): string => `${complaintPrefix}${instance}`;

/** `move fence`: the stops are overdue. `keep`: the peer was sick, which a reboot has made it forget. */
export type Relief = 'move' | 'fence' | 'move fence' | 'keep';

/** A resource runs, but does not serve its clients. */
export interface ServiceComplaint {
  /** A clause, such as "the request fails". */
  readonly cause: string;
  /** When a restart may help. `later`: it has failed again straight after one. */
  readonly restart: 'now' | 'later' | 'never';
  /** The source has a last test that harms the clients. It runs that only when the arbiter would otherwise act. */
  readonly isUnconfirmed?: boolean | undefined;
}

/** What a node's status shows to be possible while there is a complaint. Each list has keys of groups. */
export interface Fitness {
  /** Clients would get these back if this node took over from its sick peer. */
  readonly rescues: readonly string[];
  /** A restart of these own groups, or a move, would not leave them stopped. */
  readonly restarts: readonly string[];
  readonly moves: readonly string[];
}

/** Most serious first. `deadUnit` is a silent systemd beside a unit that has no process left. */
export const symptomKinds = ['failedDisk', 'hungDisk', 'memory', 'processes', 'deadUnit', 'systemd'] as const;

export interface Symptom {
  readonly kind: (typeof symptomKinds)[number];
  /** A clause, such as "the disk of /srv does not answer". */
  readonly cause: string;
}

export interface Sickness extends Symptom {
  /** `suspect`: the symptom is too recent to act on. `recovering`: it has just ended. `relapsing`: both. */
  readonly stage: 'suspect' | 'sick' | 'recovering' | 'relapsing';
}

export type HostAttributes = Pick<ReadonlyMap<string, string>, 'get'>;

const parseSickness: JsonParser<Sickness> = jsonParser({
  type: 'object',
  properties: {
    kind: { enum: symptomKinds },
    cause: { type: 'string' },
    stage: { enum: ['suspect', 'sick', 'recovering', 'relapsing'] },
  },
  required: ['kind', 'cause', 'stage'],
});

export function sicknessOf(attributes: HostAttributes): Sickness | undefined {
  const text = attributes.get(sicknessAttribute);
  const parsed = text === undefined ? undefined : parseSickness(text);
  return parsed?.ok === true ? parsed.value : undefined;
}

export const isHealthFailoverOn = (attributes: HostAttributes): boolean =>
  attributes.get(settingAttribute)?.split(' ')[1] === 'on';

/** A vote cannot be corrected later, so a disk's errors count before the host is sick. */
export function isTooSickForVote(host: HostAttributes): boolean {
  const sickness = sicknessOf(host);
  if (sickness === undefined || sickness.stage === 'recovering' || !isHealthFailoverOn(host)) return false;
  return sickness.kind === 'failedDisk' || sickness.stage === 'sick';
}

/** Returns the symptom for which a host should give way. Both nodes must have the setting, so neither is outdated. */
export function actionableSymptom(host: HostAttributes, other: HostAttributes): Symptom | undefined {
  const sickness = sicknessOf(host);
  if (sickness?.stage !== 'sick' || !isHealthFailoverOn(host) || !isHealthFailoverOn(other)) return undefined;
  return sicknessOf(other)?.stage === 'sick' ? undefined : sickness;
}

const parseComplaint: JsonParser<ServiceComplaint> = jsonParser({
  type: 'object',
  properties: {
    cause: { type: 'string' },
    restart: { enum: ['now', 'later', 'never'] },
    isUnconfirmed: { type: 'boolean' },
  },
  required: ['cause', 'restart'],
});

export function complaintOf(attributes: HostAttributes, instance: string): ServiceComplaint | undefined {
  const text = attributes.get(complaintAttribute(instance));
  const parsed = text === undefined ? undefined : parseComplaint(text);
  return parsed?.ok === true ? parsed.value : undefined;
}

export function hasServiceComplaint(attributes: ReadonlyMap<string, string>): boolean {
  for (const name of attributes.keys()) if (name.startsWith(complaintPrefix)) return true;
  return false;
}

const keyList = { type: 'array', items: { type: 'string' } } as const;
const parseFitness: JsonParser<Fitness> = jsonParser({
  type: 'object',
  properties: { rescues: keyList, restarts: keyList, moves: keyList },
  required: ['rescues', 'restarts', 'moves'],
});

export function fitnessOf(attributes: HostAttributes): Fitness {
  const text = attributes.get(fitnessAttribute);
  const parsed = text === undefined ? undefined : parseFitness(text);
  return parsed?.ok === true ? parsed.value : { rescues: [], restarts: [], moves: [] };
}

/** Such a host makes working services miss their timeouts. */
export const isStall = (sickness: Sickness | undefined): boolean =>
  sickness?.kind === 'hungDisk' || sickness?.kind === 'memory' || sickness?.kind === 'processes';

/** What agents and their resident programs need to know. */
export interface HostHealth {
  /** Whether a monitor may fail for a reason that release 1.1 did not act on. */
  readonly isFailoverOn: boolean;
  readonly own: Sickness | undefined;
  readonly peer: Sickness | undefined;
  /** This host stalls, and the peer is no better. Neither a restart nor a move would help a service that is silent. */
  readonly isCommonStall: boolean;
}

export function hostHealthOf(ownAttributes: HostAttributes, peerAttributes: HostAttributes): HostHealth {
  const [own, peer] = [sicknessOf(ownAttributes), sicknessOf(peerAttributes)];
  const isCommonStall = isStall(own) && own?.stage !== 'recovering' && peer !== undefined;
  return { isFailoverOn: isHealthFailoverOn(ownAttributes), own, peer, isCommonStall };
}

/** Reads the daemon's attribute files, which needs root. A built-in agent calls `machine.hostHealth()` instead. */
export function readHostHealth(runDir: string, read: (path: string) => string | undefined): HostHealth {
  const attributesOf = (role: 'self' | 'peer'): HostAttributes => {
    const node = read(`${runDir}/known/${role}`)?.trim();
    return { get: (name) => read(`${runDir}/known/reboot/${node}/${name}`)?.trim() };
  };
  return hostHealthOf(attributesOf('self'), attributesOf('peer'));
}
