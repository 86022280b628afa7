/**
 * Converts a problem of a built-in address agent into the agent's result: an OCF exit code and a reason. Each agent
 * passes its own function that formats the reason.
 */
import type { Problem } from '../src/core/base/result.ts';
import { type AgentResult, ocf } from './context.ts';

export const failureResultWith =
  (reasonFor: (problem: Problem) => string) =>
  (problem: Problem): AgentResult => ({
    exitCode: exitCodes[problem.code] ?? ocf.generic,
    reason: reasonFor(problem),
  });

/**
 * The exit codes of problems that are not generic errors. In the OCF API, 6 (not configured) is fatal on every node,
 * and 5 (not installed) only on this node.
 */
const exitCodes: Readonly<Record<string, (typeof ocf)[keyof typeof ocf]>> = {
  'address-missing': ocf.configured,
  'address-invalid': ocf.configured,
  'address-argument-invalid': ocf.configured,
  'netmask-invalid': ocf.configured,
  'broadcast-invalid': ocf.configured,
  'nic-invalid': ocf.configured,
  'label-invalid': ocf.configured,
  'lifetime-invalid': ocf.configured,
  'network-namespace-unsupported': ocf.configured,
  'source-destination-invalid': ocf.configured,
  'source-parameter-invalid': ocf.configured,
  'cluster-address-invalid': ocf.configured,
  'nic-missing': ocf.installed,
};
