/** The checks of a node. A blocker hides the later findings about the same resource, so causes come before their effects. */

import type { Check } from './check.ts';
import { containersCheck, imagesCheck } from './containers/check.ts';
import { untiedMountsCheck } from './data/used-mounts.ts';
import { acceptedGapsCheck } from './host/accepted-gaps-check.ts';
import { agentsCheck } from './host/agents-check.ts';
import { bootCheck } from './host/boot-check.ts';
import { cronCheck } from './host/cron-check.ts';
import { filesCheck } from './host/files-check.ts';
import { pathsCheck } from './host/paths-check.ts';
import { taskCheck } from './host/task-check.ts';
import { volumesCheck } from './host/volumes-check.ts';
import { watchdogCheck } from './host/watchdog-check.ts';
import { webCheck } from './host/web-check.ts';
import { acceptable } from './ports/acceptable.ts';
import { backendsCheck } from './ports/backends-check.ts';
import { gatewayCheck } from './ports/gateway-check.ts';
import { portsCheck } from './ports/ports-check.ts';
import { repliesCheck } from './ports/replies-check.ts';
import { serversCheck } from './servers/check.ts';
import { unitsCheck } from './units/check.ts';
import { timersCheck } from './units/timers-check.ts';

export const checks: readonly Check[] = [
  agentsCheck(),
  unitsCheck,
  acceptable(timersCheck),
  cronCheck(),
  serversCheck,
  containersCheck(),
  acceptable(imagesCheck()),
  pathsCheck,
  bootCheck(),
  watchdogCheck(),
  acceptedGapsCheck,
  taskCheck,
  filesCheck,
  webCheck,
  acceptable(volumesCheck()),
  acceptable(untiedMountsCheck),
  acceptable(portsCheck),
  acceptable(backendsCheck),
  acceptable(gatewayCheck),
  acceptable(repliesCheck),
];
