/**
 * The warnings which say that a resource or program could not run on this machine. They never keep the daemon from
 * starting, because the cause may be gone when it matters. With `strict_check on`, `pairbeat check` fails for them.
 */
import type { Finding } from '../findings.ts';

const codes: ReadonlySet<Finding['code']> = new Set([
  'address-invalid',
  'address-cannot-start',
  'route-cannot-start',
  'source-address-invalid',
  'resource-parameter-invalid',
  'resource-agent-missing',
  'resource-script-missing',
  'resource-stand-in-refuses',
  'resource-stand-in-lacks',
  'resource-script-not-executable',
  'resource-script-line-ends',
  'resource-script-lacks',
  'check-program-unusable',
  'check-program-interpreter',
  'check-user-unknown',
  'check-device-missing',
  'device-missing-later',
]);

export const isStartObstacle = ({ code }: Finding): boolean => codes.has(code);
