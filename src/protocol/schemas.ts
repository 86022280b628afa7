/**
 * Defines the arguments and the result of each verb (request type) of the control sockets. The arguments are JSON
 * schemas: the daemon validates requests against them, and their TypeScript types are derived from them. Unknown
 * arguments are refused, to catch typing errors. Results may have unknown fields, because a newer daemon may report
 * more.
 */

import type { FromSchema } from 'json-schema-to-ts';
import type { HistoryEvent } from '../core/journal/history/event.ts';
import type { FenceProbeReport } from './fence-probe.ts';
import type { HealthFailoverAnswer } from './health-failover.ts';
import type { LinkTestReport } from './link-test.ts';
import { type WorkNote, workNoteSchema } from './planned-work.ts';
import { type SetupAnswer, type SetupRequest, setupRequestSchema } from './postgresql-setup.ts';
import { type StepRequest, stepRequestSchema } from './procedures.ts';
import { acceptanceSchema, type ReadinessAnswer } from './readiness.ts';
import {
  type AskAsClient,
  awaitedSchema,
  type ClientAnswer,
  clientJobSchema,
  type StoredRequests,
  unitRequestsSchema,
} from './requests.ts';
import type { FailoverReport, MembershipReport, StatusReport } from './status.ts';
import type { WatchdogTestPlan } from './supervision-report.ts';
import type { UnitGuardAnswer } from './unit-guard.ts';
import type { Verb } from './verbs.ts';
import type { LinkQuality } from './web-api.ts';

const nothing = { type: 'object', properties: {}, additionalProperties: false } as const;

const oneGroup = {
  type: 'object',
  properties: { onPeer: { type: 'boolean' }, group: { type: 'string', minLength: 1, maxLength: 256 } },
  required: ['group'],
  additionalProperties: false,
} as const;

const handover = {
  type: 'object',
  properties: {
    // As in hb_standby: `local` groups are those that prefer this node, and `foreign` ones prefer the peer.
    scope: { enum: ['all', 'local', 'foreign'] },
    groups: { type: 'array', items: { type: 'string', minLength: 1, maxLength: 256 }, minItems: 1, maxItems: 512 },
    // Answer when the handover has finished, and not as soon as it is accepted.
    wait: { type: 'boolean' },
  },
  required: ['scope'],
  additionalProperties: false,
} as const;

const nodes = {
  type: 'object',
  properties: {
    nodes: { type: 'array', items: { type: 'string', minLength: 1, maxLength: 100 }, minItems: 1, maxItems: 100 },
  },
  required: ['nodes'],
  additionalProperties: false,
} as const;

export const drillTextMax = 400;

export const argumentSchemas = {
  // With `immediately`, the answer does not wait for the scheduler's judgement of the latest change.
  status: { type: 'object', properties: { immediately: { type: 'boolean' } }, additionalProperties: false },
  parameters: nothing,
  timeline: {
    type: 'object',
    properties: { count: { type: 'integer', minimum: 1, maximum: 1000 } },
    additionalProperties: false,
  },
  // Returns one page of the history of both nodes, from a time in milliseconds since 1970.
  history: {
    type: 'object',
    properties: { sinceMs: { type: 'integer', minimum: 0 }, count: { type: 'integer', minimum: 1, maximum: 200 } },
    additionalProperties: false,
  },
  membership: nothing,
  // The links are probed only while this is asked every few seconds.
  linkQuality: nothing,
  // Streams the status twice a second. With `prompt` it comes as often as its cost allows, with `historyRevision`.
  watch: { type: 'object', properties: { prompt: { type: 'boolean' } }, additionalProperties: false },
  // Probes every link for the given time.
  linkTest: {
    type: 'object',
    properties: { seconds: { type: 'integer', minimum: 1, maximum: 120 } },
    required: ['seconds'],
    additionalProperties: false,
  },
  // `begun` is only logged. The other outcomes become the `lastDrill` of the status.
  recordDrill: {
    type: 'object',
    properties: {
      // With `none`, the results come from another command, and the last drill stays as it is.
      outcome: { enum: ['begun', 'passed', 'failed', 'none'] },
      outageMs: { type: 'integer', minimum: 0 },
      returnOutageMs: { type: 'integer', minimum: 0 },
      text: { type: 'string', maxLength: drillTextMax },
      // What the drill has shown about a node. A `resource` is named by its key or by its address.
      results: {
        type: 'array',
        maxItems: 64,
        items: {
          type: 'object',
          properties: {
            node: { type: 'string', maxLength: 255 },
            resource: { type: 'string', pattern: '^[!-~]{1,1000}$' },
            result: { enum: ['failed', 'unanswered', 'answered'] },
          },
          required: ['node', 'resource', 'result'],
          additionalProperties: false,
        },
      },
    },
    required: ['outcome', 'text'],
    additionalProperties: false,
  },
  // Asks whether a Heartbeat client program, such as ipfail, is online on a node.
  clientStatus: {
    type: 'object',
    properties: {
      node: { type: 'string', minLength: 1, maxLength: 100 },
      client: { type: 'string', minLength: 1, maxLength: 100 },
      timeoutMs: { type: 'integer', minimum: 1, maximum: 60_000 },
    },
    required: ['node', 'client'],
    additionalProperties: false,
  },
  // `standby` hands groups over to the peer, and `takeover` takes them from it.
  standby: handover,
  takeover: handover,
  // Sets a node's weight or site, as `hb_setweight` and `hb_setsite` do.
  setNode: {
    type: 'object',
    properties: {
      node: { type: 'string', minLength: 1, maxLength: 100 },
      weight: { type: 'string', maxLength: 100 },
      site: { type: 'string', maxLength: 200 },
    },
    required: ['node'],
    additionalProperties: false,
  },
  // `addNode` is always refused, with the reason. `deleteNode` removes a dead node.
  addNode: nodes,
  deleteNode: nodes,
  // Asks the peer to mark its copy of a DRBD resource as outdated.
  outdatePeer: {
    type: 'object',
    properties: {
      resource: { type: 'string', minLength: 1, maxLength: 128 },
      peer: { type: 'string', minLength: 1, maxLength: 255 },
      timeoutMs: { type: 'integer', minimum: 1, maximum: 3_600_000 },
    },
    required: ['resource', 'peer', 'timeoutMs'],
    additionalProperties: false,
  },
  cleanup: {
    type: 'object',
    properties: {
      group: { type: 'string', minLength: 1, maxLength: 256 },
      node: { type: 'string', minLength: 1, maxLength: 256 },
      // Also probe the resource again, because an administrator may have started or stopped it manually.
      looks: { type: 'boolean' },
    },
    additionalProperties: false,
  },
  // Changes a transient attribute of a node, by default this one. Without `value`, the attribute is deleted.
  attribute: {
    type: 'object',
    properties: {
      node: { type: 'string', minLength: 1, maxLength: 100 },
      name: { type: 'string', minLength: 1, maxLength: 128 },
      value: { type: 'string', maxLength: 8192 },
      delayMs: { type: 'integer', minimum: 0, maximum: 86_400_000 },
      // Makes `delayMs`, the dampening, the attribute's default delay.
      keepsDelay: { type: 'boolean' },
      // The former value returns after this time, unless the request is repeated.
      lifetimeMs: { type: 'integer', minimum: 1, maximum: 86_400_000 },
      // The change applies only if the present value still has a lifetime.
      endsLifetime: { type: 'boolean' },
      // Makes the attribute private: it is returned only when queried by name.
      isHidden: { type: 'boolean' },
    },
    required: ['name'],
    additionalProperties: false,
  },
  // Sets the fail count of a resource, in crm mode.
  failures: {
    type: 'object',
    properties: {
      resource: { type: 'string', minLength: 1, maxLength: 256 },
      node: { type: 'string', minLength: 1, maxLength: 100 },
      count: { type: 'integer', minimum: 0, maximum: 1_000_000 },
    },
    required: ['resource', 'count'],
    additionalProperties: false,
  },
  unmanage: oneGroup,
  manage: oneGroup,
  setStandby: {
    type: 'object',
    properties: { isOn: { type: 'boolean' }, onPeer: { type: 'boolean' } },
    required: ['isOn'],
    additionalProperties: false,
  },
  // With `power`, the devices also report whether the peer has power.
  probeFence: { type: 'object', properties: { power: { type: 'boolean' } }, additionalProperties: false },
  // An administrator states that the peer is powered off, which replaces fencing.
  confirmOff: {
    type: 'object',
    properties: {
      node: { type: 'string', minLength: 1, maxLength: 100 },
      // The administrator's reason for overriding a fence device that reports the node as on.
      force: { type: 'string', minLength: 1, maxLength: 200 },
    },
    required: ['node'],
    additionalProperties: false,
  },
  fence: {
    type: 'object',
    properties: { node: { type: 'string', minLength: 1, maxLength: 100 }, action: { enum: ['reset', 'off', 'on'] } },
    required: ['node', 'action'],
    additionalProperties: false,
  },
  // A real test is answered only if the machine was not reset. Closing the connection cancels it.
  postgresqlSetup: setupRequestSchema,
  procedureStep: stepRequestSchema,
  plannedWork: { ...workNoteSchema, additionalProperties: false },
  askAsClient: {
    type: 'object',
    properties: { node: { type: 'string' }, job: clientJobSchema },
    required: ['job'],
    additionalProperties: false,
  },
  setRequests: {
    type: 'object',
    properties: { requests: unitRequestsSchema, awaited: awaitedSchema },
    required: ['requests'],
    additionalProperties: false,
  },
  chooseForUnit: {
    type: 'object',
    properties: {
      unit: { type: 'string', maxLength: 300 },
      node: { type: 'string', maxLength: 300 },
      choice: { enum: ['new', 'old-data', 'running-twice', 'never-twice'] },
    },
    required: ['unit', 'choice'],
    additionalProperties: false,
  },
  healthFailover: {
    type: 'object',
    properties: { isOn: { type: 'boolean' } },
    required: ['isOn'],
    additionalProperties: false,
  },
  checkReadiness: {
    type: 'object',
    properties: { waitMs: { type: 'integer', minimum: 0, maximum: 120_000 } },
    required: ['waitMs'],
    additionalProperties: false,
  },
  acceptDifferences: { ...acceptanceSchema, additionalProperties: false },
  guardUnits: {
    type: 'object',
    properties: { isOn: { type: 'boolean' } },
    required: ['isOn'],
    additionalProperties: false,
  },
  watchdogTest: { type: 'object', properties: { dryRun: { type: 'boolean' } }, additionalProperties: false },
  // Clears the record of a past split brain.
  acknowledgeSplit: nothing,
  configuration: nothing,
  // Rereads authkeys. `force` changes the keys even if the peer is not known to accept them.
  reloadKeys: {
    type: 'object',
    properties: { dryRun: { type: 'boolean' }, force: { type: 'boolean' } },
    additionalProperties: false,
  },
  reload: {
    type: 'object',
    properties: { dryRun: { type: 'boolean' }, force: { type: 'boolean' } },
    additionalProperties: false,
  },
  // `restart` restarts the daemon and keeps the resources running. `stop` shuts the node down cleanly.
  restart: nothing,
  stop: nothing,
} as const satisfies Record<Verb, object>;

type Schemas = typeof argumentSchemas;

export interface VerbArguments {
  readonly status: FromSchema<Schemas['status']>;
  readonly parameters: FromSchema<Schemas['parameters']>;
  readonly timeline: FromSchema<Schemas['timeline']>;
  readonly history: FromSchema<Schemas['history']>;
  readonly watch: FromSchema<Schemas['watch']>;
  readonly membership: FromSchema<Schemas['membership']>;
  readonly linkQuality: FromSchema<Schemas['linkQuality']>;
  readonly linkTest: FromSchema<Schemas['linkTest']>;
  readonly recordDrill: FromSchema<Schemas['recordDrill']>;
  readonly clientStatus: FromSchema<Schemas['clientStatus']>;
  readonly standby: FromSchema<Schemas['standby']>;
  readonly takeover: FromSchema<Schemas['takeover']>;
  readonly setNode: FromSchema<Schemas['setNode']>;
  readonly addNode: FromSchema<Schemas['addNode']>;
  readonly deleteNode: FromSchema<Schemas['deleteNode']>;
  readonly outdatePeer: FromSchema<Schemas['outdatePeer']>;
  readonly cleanup: FromSchema<Schemas['cleanup']>;
  readonly attribute: FromSchema<Schemas['attribute']>;
  readonly failures: FromSchema<Schemas['failures']>;
  readonly unmanage: FromSchema<Schemas['unmanage']>;
  readonly manage: FromSchema<Schemas['manage']>;
  readonly setStandby: FromSchema<Schemas['setStandby']>;
  readonly probeFence: FromSchema<Schemas['probeFence']>;
  readonly confirmOff: FromSchema<Schemas['confirmOff']>;
  readonly fence: FromSchema<Schemas['fence']>;
  readonly postgresqlSetup: SetupRequest;
  readonly procedureStep: StepRequest;
  readonly plannedWork: WorkNote;
  readonly askAsClient: AskAsClient;
  readonly setRequests: Pick<StoredRequests, 'requests'> & { readonly awaited?: readonly string[] };
  readonly checkReadiness: FromSchema<Schemas['checkReadiness']>;
  readonly acceptDifferences: FromSchema<Schemas['acceptDifferences']>;
  readonly guardUnits: FromSchema<Schemas['guardUnits']>;
  readonly chooseForUnit: FromSchema<Schemas['chooseForUnit']>;
  readonly healthFailover: FromSchema<Schemas['healthFailover']>;
  readonly watchdogTest: FromSchema<Schemas['watchdogTest']>;
  readonly acknowledgeSplit: FromSchema<Schemas['acknowledgeSplit']>;
  readonly configuration: FromSchema<Schemas['configuration']>;
  readonly reloadKeys: FromSchema<Schemas['reloadKeys']>;
  readonly reload: FromSchema<Schemas['reload']>;
  readonly restart: FromSchema<Schemas['restart']>;
  readonly stop: FromSchema<Schemas['stop']>;
}

/** The result of each verb. `watch` sends a stream of answers, and every other verb sends one. */
export interface VerbResults {
  readonly status: StatusReport;
  /** The effective value of every scalar directive, as text. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly timeline: TimelineReport;
  /** The events are oldest first. `nextMs` is present if there are more, and is the `sinceMs` of the next page. */
  readonly history: { readonly events: readonly HistoryEvent[]; readonly nextMs?: number };
  readonly membership: MembershipReport;
  readonly linkQuality: readonly LinkQuality[];
  /** `historyRevision` changes with each event of the history. */
  readonly watch: StatusReport & { readonly historyRevision?: string };
  readonly linkTest: LinkTestReport;
  readonly recordDrill: CommandReport;
  readonly clientStatus: { readonly state: 'online' | 'offline' };
  readonly standby: CommandReport;
  readonly takeover: CommandReport;
  readonly setNode: CommandReport;
  readonly addNode: CommandReport;
  readonly deleteNode: CommandReport;
  readonly outdatePeer: CommandReport;
  readonly cleanup: CommandReport;
  readonly attribute: CommandReport;
  readonly failures: CommandReport;
  readonly unmanage: CommandReport;
  readonly manage: CommandReport;
  readonly setStandby: CommandReport;
  readonly probeFence: FenceProbeReport;
  readonly confirmOff: CommandReport;
  readonly fence: CommandReport;
  readonly postgresqlSetup: SetupAnswer;
  readonly procedureStep: SetupAnswer;
  readonly plannedWork: null;
  readonly askAsClient: ClientAnswer;
  readonly setRequests: StoredRequests;
  readonly checkReadiness: ReadinessAnswer;
  readonly acceptDifferences: ReadinessAnswer;
  readonly guardUnits: UnitGuardAnswer;
  /** `left` is the data of another host that the unit had used until now. */
  readonly chooseForUnit: { readonly unit: string; readonly left?: { readonly node: string; readonly folder: string } };
  readonly healthFailover: HealthFailoverAnswer;
  readonly watchdogTest: WatchdogTestPlan;
  readonly acknowledgeSplit: CommandReport;
  readonly configuration: ConfigurationReport;
  readonly reloadKeys: KeysReport;
  readonly reload: ReloadReport;
  readonly restart: RestartReport;
  readonly stop: CommandReport;
}

export interface CommandReport {
  /**
   * `accepted` means that the daemon has begun the command. `done` means that it has finished, either at once or
   * because the client set `wait`.
   */
  readonly state: 'accepted' | 'done';
  /** The time from the arrival of the request to its completion. It is present only with `done`. */
  readonly durationMs?: number;
}

export interface TimelineReport {
  /** The recent failovers, newest first. */
  readonly failovers: readonly FailoverReport[];
  /** The node's recent decisions and actions as text, oldest first. */
  readonly entries: readonly TimelineEntry[];
  /** The latest events of both nodes, oldest first. Only operators get them, and not from an earlier release. */
  readonly history?: readonly HistoryEvent[];
}

export interface TimelineEntry {
  readonly agoMs: number;
  readonly text: string;
}

/** The keys that are now active, or with `dryRun` the keys that would be. It never contains a secret. */
export interface KeysReport {
  readonly changed: boolean;
  readonly signsWith: number;
  readonly accepts: readonly { readonly index: number; readonly method: string }[];
}

/** The normalized lines of ha.cf and haresources (`meaning`) and their digest, which the two nodes compare. */
export interface ConfigurationReport {
  readonly node: string;
  readonly digest: string;
  readonly meaning: readonly string[];
  /**
   * The peer's configuration. It is absent until the peer has sent its digest, and `meaning` is absent until the peer
   * has sent its lines.
   */
  readonly peer?: { readonly node: string; readonly digest: string; readonly meaning?: readonly string[] };
}

/** The changes that a reload has applied, or with `dryRun` would apply. */
export interface ReloadReport {
  readonly dryRun: boolean;
  /**
   * The changed lines. `effect` is `now`, or `restart` for a change that only `heartbeat -R` applies. `sign` is `+` for
   * an added line and `-` for a removed one.
   */
  readonly changes: readonly { readonly sign: string; readonly line: string; readonly effect: string }[];
  readonly groups: readonly GroupPlanReport[];
  /** The groups that the reload would start on this node. Only a dry run reports them. */
  readonly starts?: readonly ReloadStartReport[];
  readonly keysChanged: boolean;
  /** Present if the changes lower the protection of the pair, or if the reloaded files have warnings. */
  readonly warnings?: readonly string[];
}

export type RestartReport = CommandReport & Pick<ReloadReport, 'warnings'>;

export interface ReloadStartReport {
  readonly group: string;
  /** Whether the group would start only after the peer has been fenced. */
  readonly fenced: boolean;
}

/**
 * The effect of a reload on one group. Resources appear as written in haresources, in the order of their stops and
 * starts.
 */
export interface GroupPlanReport {
  readonly group: string;
  readonly change: 'new' | 'changed' | 'removed';
  /** Whether the group runs on this node. If it does not, nothing is stopped or started now. */
  readonly runsHere: boolean;
  /**
   * Set for a removed group that became part of a group with another name. It keeps running until the peer has reloaded
   * too.
   */
  readonly goesOn?: true;
  readonly stops: readonly string[];
  readonly restarts: readonly string[];
  readonly starts: readonly string[];
}
