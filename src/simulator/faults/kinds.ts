/**
 * The table of all kinds of fault that the simulator can inject. The keys are the names that plans, traces and reports
 * use. `fault.ts` defines what a kind of fault consists of.
 *
 * Most names say what happens. `damage` flips bits in packets, `adversary` is an attacker without the key, `sizeLoss`
 * drops large packets, `outsideCut` cuts off the ping nodes, and `unplugged` pulls the cable of the client network.
 * `hostKill` kills the agent host (the process that runs resource agents), and `bothKill` the daemon too. `freeze`
 * suspends a machine, and `daemonStop` only its daemon. `death` makes a resource die. `plugPulled` cuts the power
 * during a disk write. `fenceLines` edits the fence devices in ha.cf, `operator` runs commands such as standby,
 * `workByHand` unmanages a group, and `wallJump` sets the wall clock.
 *
 * `oneWay` cuts everything that one node sends. `failedStarts` makes the daemon fail during start-up, whereas
 * `startFailure` fails the start of a resource. `attributeChange` has an agent set a transient node attribute.
 */

import { adversary, flapping, sizeLoss } from './adversary.ts';
import { death, failingDisk, lyingStatus, slowAgents, slowDisk, startFailure, stopFailure } from './agents.ts';
import { attributeChange } from './attributes.ts';
import { complaint } from './complaints.ts';
import { bitRot, plugPulled } from './disk.ts';
import { failedStarts } from './failed-starts.ts';
import type { FaultKind } from './fault.ts';
import { fenceLines, fenceMisbehaves, fenceOrders, fenceUnreachable, operatorConfirms } from './fence.ts';
import { keyRotation, wallJump } from './keys.ts';
import {
  cut,
  damage,
  duplicates,
  loss,
  oneLink,
  oneWay,
  outsideCut,
  reordering,
  replay,
  unplugged,
} from './network.ts';
import {
  bothKill,
  clockDrift,
  daemonKill,
  daemonStop,
  freeze,
  gracefulStop,
  hostKill,
  powerLoss,
  stateRestored,
} from './nodes.ts';
import { operator, reload, workByHand } from './operator.ts';
import { upgrade } from './upgrade.ts';
import { witnessFaults } from './witness.ts';

const table = {
  loss,
  duplicates,
  reordering,
  damage,
  replay,
  adversary,
  sizeLoss,
  flapping,
  cut,
  oneWay,
  oneLink,
  outsideCut,
  unplugged,
  powerLoss,
  stateRestored,
  daemonKill,
  hostKill,
  bothKill,
  failedStarts,
  freeze,
  daemonStop,
  clockDrift,
  gracefulStop,
  startFailure,
  stopFailure,
  slowAgents,
  death,
  lyingStatus,
  slowDisk,
  failingDisk,
  plugPulled,
  bitRot,
  fenceUnreachable,
  fenceMisbehaves,
  fenceLines,
  fenceOrders,
  operatorConfirms,
  operator,
  workByHand,
  reload,
  upgrade,
  keyRotation,
  wallJump,
  attributeChange,
  complaint,
  ...witnessFaults,
} satisfies Record<string, FaultKind>;

export type FaultName = keyof typeof table;

export const faultNames = Object.keys(table) as FaultName[];

export const faultKinds: Readonly<Record<FaultName, FaultKind>> = table;
