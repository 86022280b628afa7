/**
 * Defines the exit codes of all commands, and maps problem codes to them. A problem is the error value of a failed
 * operation, and its code selects the message in `src/messages`.
 *
 * There are three families, because existing scripts test for each of them: Pacemaker's codes for `pairbeat` and the
 * crm commands, the LSB init script codes for `heartbeat`, and the codes of Heartbeat 3.0.6 for `cl_status`.
 */
import type { Problem } from '../core/base/result.ts';

/** Pacemaker's exit codes (`CRM_EX_*`). `old` means that a newer configuration exists than the one that was changed. */
export const exitCodes = {
  ok: 0,
  error: 1,
  'invalid-parameter': 2,
  unimplemented: 3,
  'insufficient-privilege': 4,
  'not-installed': 5,
  'not-configured': 6,
  'not-running': 7,
  usage: 64,
  'bad-data': 65,
  'no-input': 66,
  'no-user': 67,
  'no-host': 68,
  unavailable: 69,
  software: 70,
  'os-error': 71,
  'os-file': 72,
  'cannot-create': 73,
  'io-error': 74,
  'try-again': 75,
  protocol: 76,
  'no-permission': 77,
  configuration: 78,
  fatal: 100,
  panic: 101,
  disconnected: 102,
  old: 103,
  digest: 104,
  'no-such-object': 105,
  quorum: 106,
  unsafe: 107,
  exists: 108,
  multiple: 109,
  expired: 110,
  'not-yet-in-effect': 111,
  indeterminate: 112,
  unsatisfied: 113,
  timeout: 124,
  degraded: 190,
} as const;

export type ExitName = keyof typeof exitCodes;

/**
 * The exit codes of an init script's `status` action, which differ from those of its other actions (LSB 5.0, "Init
 * Script Actions").
 */
export const lsbStatus = { running: 0, deadWithPidFile: 1, notRunning: 3, unknown: 4 } as const;
/** The exit codes of an init script's other actions, such as `start` and `stop`. */
export const lsb = {
  ok: 0,
  error: 1,
  invalidArgument: 2,
  unimplemented: 3,
  insufficientPrivilege: 4,
  notInstalled: 5,
  notConfigured: 6,
  notRunning: 7,
} as const;

/**
 * The exit codes of `cl_status`. As in Heartbeat 3.0.6, 1 is a negative answer (down, unset, or no daemon) and not an
 * error.
 */
export const clStatus = { ok: 0, negative: 1, badParameter: 11, timeout: 12, otherError: 13 } as const;

/**
 * The exit codes of `pairbeat status`, by the health of the pair. If no daemon answers, it exits with `disconnected`.
 */
export const conditionCodes = {
  healthy: exitCodes.ok,
  degraded: exitCodes.degraded,
  down: exitCodes['not-running'],
} as const;

/** Returns the exit code of a command that failed with `problem`. Problems that scripts need not distinguish give 1. */
export function exitCodeOf(problem: Problem): number {
  return exitCodes[exitNames[problem.code] ?? 'error'];
}

/**
 * The exit code for each problem code. The first word of a code usually names its command or area, such as `ra` for
 * resource agents or `rotation` for the rotation of keys. A code that ends in `-there` says that something exists
 * already, unless it ends in `-not-there`.
 */
const exitNames: Readonly<Record<string, ExitName>> = {
  'daemon-not-running': 'disconnected',
  'daemon-unreachable': 'disconnected',
  'connection-lost': 'disconnected',
  'daemon-starting': 'try-again',
  'too-many-clients': 'try-again',
  'too-many-requests': 'try-again',
  'answer-timeout': 'timeout',
  'protocol-mismatch': 'protocol',
  'protocol-version': 'protocol',
  'daemon-unreadable': 'protocol',
  'run-directory-unsafe': 'no-permission',
  'operator-rights-needed': 'insufficient-privilege',
  'root-rights-needed': 'insufficient-privilege',
  'rights-missing': 'insufficient-privilege',
  'client-refused': 'insufficient-privilege',
  'client-unidentified': 'insufficient-privilege',
  usage: 'usage',
  'web-option-needs-tls': 'usage',
  'web-option-needs-accounts': 'configuration',
  'web-tls-unusable': 'configuration',
  'web-users-unreadable': 'configuration',
  'web-users-malformed': 'configuration',
  'web-user-unknown': 'no-user',
  'web-password-unusable': 'bad-data',
  'cib-file-missing': 'no-such-object',
  'cib-root-needed': 'insufficient-privilege',
  'cib-read-only': 'insufficient-privilege',
  'cib-directory-unusable': 'insufficient-privilege',
  'planner-gone': 'disconnected',
  'configuration-stale': 'old',
  'configuration-busy': 'try-again',
  'configuration-locked': 'try-again',
  'configuration-not-in-sync': 'timeout',
  'configuration-weak-key': 'not-configured',
  'configuration-outcome-unknown': 'indeterminate',
  'crm-option-unsafe': 'configuration',
  'crm-configuration-invalid': 'configuration',
  'crm-configuration-too-many': 'configuration',
  'crm-misuse': 'usage',
  'crm-surplus-arguments': 'usage',
  'crm-lifetime-invalid': 'usage',
  'crm-value-invalid': 'usage',
  'crm-not-promotable': 'usage',
  'crm-not-here': 'unimplemented',
  'crm-no-such-object': 'no-such-object',
  'crm-no-such-value': 'no-such-object',
  'crm-runs-there': 'exists',
  'crm-pair-there': 'exists',
  'crm-not-settled': 'timeout',
  'crm-not-started': 'timeout',
  'drill-not-ready': 'unsafe',
  'drill-not-confirmed': 'unsafe',
  'crm-needs-force': 'unsafe',
  'crm-changed-since': 'old',
  'crm-shadow-there': 'exists',
  'cib-xml-malformed': 'bad-data',
  'cib-illegal-character': 'bad-data',
  'cib-xml-too-large': 'bad-data',
  'simulate-input-unreadable': 'no-input',
  'simulate-operation-malformed': 'usage',
  'simulate-time-malformed': 'usage',
  'simulate-no-such-node': 'no-such-object',
  'simulate-no-such-resource': 'no-such-object',
  'simulate-output-unwritable': 'cannot-create',
  'crm-simulate-no-live-cluster': 'no-input',
  'crm-simulate-output-format': 'no-such-object',
  'unknown-group': 'no-such-object',
  'no-such-group': 'no-such-object',
  'crm-runs-everywhere': 'no-such-object',
  'explain-nothing': 'no-such-object',
  'no-split': 'no-such-object',
  'not-unmanaged': 'no-such-object',
  'ra-unknown': 'no-such-object',
  'ra-name': 'usage',
  'ra-file-there': 'exists',
  'file-exists': 'exists',
  'import-configuration-there': 'exists',
  'import-file-missing': 'no-input',
  'import-nodes': 'not-configured',
  'import-haresources-invalid': 'not-configured',
  'file-not-writable': 'cannot-create',
  'file-not-readable': 'no-input',
  'authkeys-invalid': 'not-configured',
  'keys-drop-peers-key': 'unsafe',
  'keys-peer-lacks': 'unsafe',
  'keys-peer-differs': 'unsafe',
  'keys-peer-does-not-say': 'unsafe',
  'keys-heartbeat-cannot': 'unsafe',
  'rotation-peer-lacks-key': 'unsafe',
  'rotation-peer-signs-old': 'unsafe',
  'rotation-key-differs': 'unsafe',
  'rotation-other-step': 'unsafe',
  'rotation-files-differ': 'unsafe',
  'rotation-peer-not-heard': 'unavailable',
  'reload-refused': 'not-configured',
  'reload-cannot-start': 'not-configured',
  'ssh-failed': 'no-host',
  'push-check-failed': 'not-configured',
  'push-reload-failed': 'error',
  'address-malformed': 'usage',
  'address-cannot-start-here': 'not-configured',
  'address-there': 'exists',
  'address-not-there': 'no-such-object',
  'address-group-needed': 'usage',
  'address-names-group': 'unsafe',
  'reload-cuts-links': 'unsafe',
  'reload-empties': 'unsafe',
  'reload-drops-witness': 'unsafe',
  'witness-not-configured': 'not-configured',
  'witness-address-invalid': 'usage',
  'witness-address-has-user': 'usage',
  'witness-address-loopback': 'unsafe',
  'witness-file-unreadable': 'no-input',
  'witness-option-file': 'bad-data',
  'witness-name-taken': 'exists',
  'witness-peer-down': 'unavailable',
  'witness-no-ssh': 'no-host',
  'witness-wrong-peer': 'no-host',
  'witness-not-bound': 'timeout',
  'witness-still-bound': 'timeout',
  'restart-busy': 'try-again',
  'restart-not-covered': 'unsafe',
  'restart-alone-too-short': 'unsafe',
  'observe-configuration-invalid': 'not-configured',
  'gmetric-missing': 'not-installed',
  'demo-failed': 'error',
  'demo-not-running': 'error',
  'demo-button-failed': 'error',
  'prove-no-directory': 'no-input',
  'prove-configuration-invalid': 'not-configured',
  'prove-not-crm-mode': 'not-configured',
  'prove-cib-invalid': 'not-configured',
  'prove-cib-unreadable': 'no-input',
  'prove-no-resources': 'not-configured',
  'prove-nothing-starts': 'not-configured',
  'prove-no-pair': 'not-configured',
  'prove-no-groups': 'not-configured',
  'journal-not-there': 'no-input',
  'journal-not-readable': 'no-input',
  'journal-empty': 'no-input',
  'journal-without-steps': 'bad-data',
  'timeline-nothing': 'no-such-object',
  'timeline-other-pair': 'bad-data',
  'export-exists': 'exists',
  'when-unclear': 'usage',
  'internal-fault': 'software',
};
