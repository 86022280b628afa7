/**
 * The entries of the directive table (`../directives.ts`) for pairbeat.conf, except those for alerts. That file holds
 * the settings that Heartbeat does not have; Heartbeat never reads it, so a user can still return to Heartbeat. An
 * entry with a `setting` becomes a typed property of `Configuration.tuning` (`../tuning.ts`).
 *
 * `passedTo` lists the parts that get a copy of the value: `node` is the daemon's state machine, and `agentHost` the
 * separate process that runs resource agents. `nodeLocal` means that the value may differ between the nodes.
 */

import type { Directive } from '../directives.ts';
import { defaultOperationTimeoutMs } from '../resources/default-timeout.ts';
import { printTime } from '../syntax/values.ts';
import { fencingDirectives } from './fencing.ts';

const common = { file: 'pairbeat.conf', chapter: 'pairbeat.conf', status: 'active', nodeLocal: true } as const;

export const tuningDirectives = [
  {
    ...common,
    name: 'announce_interval',
    setting: 'announceIntervalMs',
    passedTo: ['node'],
    shape: { kind: 'time', minimumMs: 0 },
    usage: 'time',
    default: '60',
    summary:
      'The interval at which this node announces its service addresses again, for neighbours that missed the first announcement. 0 disables it.',
  },
  {
    ...common,
    name: 'start_timeout',
    setting: 'startTimeoutMs',
    passedTo: ['node'],
    shape: { kind: 'time', minimumMs: 1 },
    usage: 'time',
    default: printTime(defaultOperationTimeoutMs),
    summary:
      "The timeout of a resource's start. A start that times out is killed and counts as failed. After a minute, `pairbeat status` shows the running operation and how to end it.",
  },
  {
    ...common,
    name: 'stop_timeout',
    setting: 'stopTimeoutMs',
    passedTo: ['node', 'agentHost'],
    shape: { kind: 'time', minimumMs: 1 },
    usage: 'time',
    default: printTime(defaultOperationTimeoutMs),
    summary:
      "The timeout of a resource's stop. A stop that times out is killed and counts as failed; the resource may still be running, so the peer does not take it over. After a minute, `pairbeat status` shows the running operation and how to end it.",
  },
  {
    ...common,
    name: 'status_timeout',
    setting: 'statusTimeoutMs',
    passedTo: ['node'],
    shape: { kind: 'time', minimumMs: 1 },
    usage: 'time',
    default: '60',
    summary:
      'The timeout of a status call. A call that times out is killed, and the resource\'s state is then unknown, not "stopped".',
  },
  {
    ...common,
    name: 'stop_retry_delay',
    setting: 'stopRetryDelayMs',
    passedTo: ['node'],
    shape: { kind: 'time', minimumMs: 0 },
    usage: 'time',
    default: '1',
    summary: 'The delay before a failed stop is retried.',
  },
  {
    ...common,
    name: 'stop_retry_max',
    setting: 'stopRetryMax',
    passedTo: ['node'],
    shape: { kind: 'integer', minimum: 1, maximum: 1000 },
    usage: 'number',
    default: '10',
    summary: 'The number of attempts after which a stop has finally failed.',
  },
  {
    ...common,
    name: 'guardian_margin',
    setting: 'guardianMarginMs',
    passedTo: ['node'],
    shape: { kind: 'time', minimumMs: 1, auto: true },
    usage: 'time|auto',
    default: 'auto',
    summary:
      "If the daemon has died or hangs, the guardian (a part of the agent host) releases this node's resources this long before the peer would take over. auto is a tenth of deadtime, and at most 2 s.",
  },
  {
    ...common,
    name: 'log_format',
    shape: { kind: 'choice', choices: ['text', 'json'], ignoreCase: true },
    usage: 'text|json',
    default: 'text',
    summary:
      'With json, each line in `logfile`, in `debugfile` and on standard error is a JSON object with the time, level, code, fields and text, for log collectors.',
  },
  {
    ...common,
    name: 'status_exit_code',
    shape: { kind: 'choice', choices: ['condition', 'zero'], ignoreCase: true },
    usage: 'condition|zero',
    default: 'condition',
    summary:
      'With condition, `pairbeat status` exits with 190 when the pair is degraded, and with 7 when a resource is down. With zero, it exits with 0 whenever the daemon answers.',
  },
  {
    ...common,
    name: 'replaced_uuids',
    shape: { kind: 'word', isJoined: true },
    usage: 'uuid[,uuid...]',
    summary:
      'The UUIDs of former hosts, which `pairbeat replace` and `pairbeat restore` add. This node never accepts such a host as its peer, and answers its keepalives so that it starts no resource.',
  },
  {
    ...common,
    name: 'journal_max_bytes',
    setting: 'journalMaxBytes',
    needsRestart: true,
    shape: { kind: 'integer', minimum: 65_536, maximum: 1_073_741_824 },
    usage: 'bytes',
    default: '8388608',
    summary: 'The space for each segment of the journal. A quarter of it goes to the event history of the two nodes.',
  },
  {
    ...common,
    name: 'journal_segments',
    setting: 'journalSegments',
    needsRestart: true,
    shape: { kind: 'integer', minimum: 2, maximum: 1000 },
    usage: 'number',
    default: '8',
    summary: 'The number of journal segments that are kept.',
  },
  ...fencingDirectives,
  {
    ...common,
    name: 'detour',
    setting: 'detour',
    needsRestart: true,
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    summary:
      "Whether a node that receives nothing on any heartbeat link tries to reach the peer by unicast at all of the peer's own addresses, before it declares the peer dead. docs/configure/links.md.",
  },
  {
    ...common,
    name: 'network_check',
    setting: 'networkCheck',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    summary:
      'Whether the nodes ping the gateway of a service network on which they receive no heartbeats, and move its addresses to the node that gets replies. docs/configure/connectivity.md.',
  },
  {
    ...common,
    name: 'strict_check',
    setting: 'strictCheck',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'off',
    summary:
      'Whether `pairbeat check` and `heartbeat -t` exit with 6 if they warn that an address, route, agent, check or notify script could not run on this machine. The daemon starts in either case.',
  },
  {
    ...common,
    name: 'conflict_check',
    setting: 'conflictCheck',
    passedTo: ['agentHost'],
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    summary: 'Whether to check that no other machine uses a service address when it is configured.',
  },
  {
    ...common,
    name: 'monitor_interval',
    shape: { kind: 'time', minimumMs: 0 },
    usage: 'time',
    default: '10',
    summary:
      'The interval at which the status of each running resource is checked. A resource that has stopped is restarted on the same node. 0 disables monitoring. docs/configure/resource-monitoring.md.',
  },
  {
    ...common,
    name: 'monitor_interval_of',
    shape: { kind: 'line' },
    usage: 'resource|group|type time',
    summary:
      'A different monitor interval for one resource (as written in haresources), one group (named by its first resource), or one resource type. 0 disables monitoring for it. The most specific line applies.',
  },
  {
    ...common,
    name: 'monitor_failures',
    shape: { kind: 'integer', minimum: 1, maximum: 1000 },
    usage: 'number',
    default: '3',
    summary:
      'The number of failures within monitor_failure_window at which a group moves to the peer instead of being restarted.',
  },
  {
    ...common,
    name: 'monitor_failure_window',
    shape: { kind: 'time', minimumMs: 1 },
    usage: 'time',
    default: '600',
    summary: 'The time after which a failure no longer counts.',
  },
] as const satisfies readonly Directive[];
