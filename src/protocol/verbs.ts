/**
 * Lists the verbs (request types) of the daemon's control sockets, each with the rights that it needs.
 *
 * The protocol is one JSON object per line over Unix sockets. On connect, the daemon sends `{hello: {min, max, product,
 * version, node}}`. A request is `{v, id, verb, args}`, and an answer is `{v, id, more?: true, ok, result | problem}`.
 *
 * `status.sock` (mode 0666) serves the class `read`. `oper.sock` (0660, group haclient if it exists) also serves
 * `operate`, and `admin.sock` (0600) also serves `admin`.
 *
 * Each summary lists the verb's main arguments. `scope` is all, local or foreign, as in hb_standby, and `wait` delays
 * the answer until the handover has finished. `looks` also probes the resource again. `keepsDelay` makes `delayMs` the
 * attribute's default dampening, and `isHidden` makes the attribute private. The `force` of `confirmOff` is the reason
 * for overriding a fence device that reports the node as on. schemas.ts has the exact types.
 */
export type RightsClass = 'read' | 'operate' | 'admin';

export const protocolVersion = { min: 1, max: 1 } as const;

export interface VerbDefinition {
  readonly rights: RightsClass;
  readonly summary: string;
}

export const verbs = {
  status: { rights: 'read', summary: 'return the state of both nodes, the links, the resources and the protection' },
  membership: {
    rights: 'read',
    summary: 'return the names and states of both nodes, and whether this node has quorum',
  },
  parameters: { rights: 'read', summary: 'return the effective value of every scalar directive' },
  timeline: { rights: 'read', summary: 'return the recent journal entries and failovers' },
  watch: { rights: 'read', summary: 'stream the status: one line per change and per batch of keepalives' },
  clientStatus: {
    rights: 'read',
    summary: 'check whether a client program is online on a node: {node, client, timeoutMs?}',
  },
  linkQuality: { rights: 'read', summary: 'return the delay and loss of each link in the last minute' },
  history: { rights: 'operate', summary: 'return a page of the events of both nodes: {sinceMs?, count?}' },
  linkTest: { rights: 'operate', summary: 'probe every link for some seconds: {seconds}' },
  recordDrill: { rights: 'operate', summary: 'record the beginning or the result of a drill: {outcome, text}' },
  standby: { rights: 'operate', summary: 'hand resources over to the peer: {scope, groups?, wait?}' },
  takeover: { rights: 'operate', summary: 'take resources over from the peer: {scope, groups?, wait?}' },
  setStandby: { rights: 'operate', summary: 'begin or end the lasting standby of haresources mode: {isOn, onPeer?}' },
  setNode: { rights: 'operate', summary: 'set the weight or site of a node: {node, weight?, site?}' },
  addNode: { rights: 'admin', summary: 'add nodes to the cluster (always refused, with the reason): {nodes}' },
  deleteNode: { rights: 'admin', summary: 'remove a dead node: {nodes}' },
  outdatePeer: { rights: 'operate', summary: "mark the peer's copy of a DRBD resource outdated" },
  cleanup: {
    rights: 'operate',
    summary: 'clear the failures of a resource; in crm mode on both nodes or on one: {group?, node?, looks?}',
  },
  failures: {
    rights: 'operate',
    summary: 'set the fail count of a resource in crm mode: {resource, node?, count}',
  },
  attribute: {
    rights: 'operate',
    summary:
      'change a transient node attribute: {node?, name, value?, delayMs?, keepsDelay?, lifetimeMs?, endsLifetime?, isHidden?}',
  },
  unmanage: {
    rights: 'operate',
    summary: 'stop managing a group that runs on this node, or on the peer: {group, onPeer?}',
  },
  manage: { rights: 'operate', summary: 'manage an unmanaged group again: {group, onPeer?}' },
  probeFence: { rights: 'operate', summary: 'test each fence device of this node' },
  confirmOff: {
    rights: 'admin',
    summary: 'confirm that the peer is off: {node: string, force?: string}',
  },
  fence: { rights: 'admin', summary: 'fence a node, even a live one: {node, action: reset | off | on}' },
  plannedWork: { rights: 'admin', summary: 'note the begin or the end of a task: {task, owner, phase}' },
  procedureStep: { rights: 'admin', summary: 'perform a step of a task: {table, step, packed, onPeer?}' },
  postgresqlSetup: { rights: 'admin', summary: 'perform a step of "pairbeat add postgresql": {step, packed, onPeer?}' },
  checkReadiness: { rights: 'operate', summary: 'check on both nodes whether they could serve: {waitMs}' },
  acceptDifferences: { rights: 'admin', summary: 'accept differences between the hosts: {scope, names}' },
  guardUnits: { rights: 'admin', summary: 'turn the unit guard of the pair on or off: {isOn}' },
  chooseForUnit: { rights: 'admin', summary: 'let a unit start on old data, or without protection: {unit, choice}' },
  healthFailover: { rights: 'admin', summary: 'turn the health failover of the pair on or off: {isOn}' },
  askAsClient: { rights: 'operate', summary: 'list, propose or send requests to the services: {node?, job}' },
  setRequests: { rights: 'admin', summary: 'store the requests that monitor the units: {requests, awaited?}' },
  watchdogTest: { rights: 'admin', summary: 'let the watchdog reset this node, if it runs nothing: {dryRun?}' },
  acknowledgeSplit: {
    rights: 'operate',
    summary: 'clear the record of a split brain, and of the commits that it has cost',
  },
  configuration: {
    rights: 'read',
    summary: 'return the normalized configuration lines of both nodes',
  },
  reloadKeys: {
    rights: 'admin',
    summary: 'reload authkeys, unless the nodes would lose contact: {dryRun?: boolean, force?: boolean}',
  },
  reload: { rights: 'admin', summary: 'reload all configuration files: {dryRun?: boolean, force?: boolean}' },
  restart: { rights: 'admin', summary: 'restart the daemon and keep the resources running: {}' },
  stop: { rights: 'admin', summary: 'shut this node down cleanly' },
} as const satisfies Record<string, VerbDefinition>;

export type Verb = keyof typeof verbs;
