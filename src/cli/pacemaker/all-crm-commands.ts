/**
 * The table of the Pacemaker-compatible commands, by program name. The entry points, shell completion, the reference
 * page and the man pages all use it. `crm_simulate` is missing, because it is built as a separate program file.
 */

import type { CrmCommand } from '../common/pacemaker/command.ts';
import { attrdUpdater } from './commands/attrd-updater.ts';
import { crmMaster, crmStandby } from './commands/attribute-shortcuts.ts';
import { cibadmin } from './commands/cibadmin.ts';
import { crmAttribute } from './commands/crm-attribute.ts';
import { crmDiff } from './commands/crm-diff.ts';
import { crmError } from './commands/crm-error.ts';
import { crmFailcount } from './commands/crm-failcount.ts';
import { crmNode } from './commands/crm-node.ts';
import { crmResource } from './commands/crm-resource.ts';
import { crmRule } from './commands/crm-rule.ts';
import { crmShadow } from './commands/crm-shadow.ts';
import { crmTicket } from './commands/crm-ticket.ts';
import { crmVerify } from './commands/crm-verify.ts';
import { crmadmin } from './commands/crmadmin.ts';
import { iso8601 } from './commands/iso8601.ts';
import { pacemakerFenced } from './commands/pacemaker-fenced.ts';
import { pacemakerd } from './commands/pacemakerd.ts';
import { stonithAdmin } from './commands/stonith-admin.ts';
import { crmMon } from './crm-mon/crm-mon.ts';

export const crmCommands: Readonly<Record<string, CrmCommand>> = {
  attrd_updater: attrdUpdater,
  cibadmin,
  crm_attribute: crmAttribute,
  crm_diff: crmDiff,
  crm_error: crmError,
  crm_failcount: crmFailcount,
  crm_master: crmMaster,
  crm_mon: crmMon,
  crm_node: crmNode,
  crm_resource: crmResource,
  crm_rule: crmRule,
  crm_shadow: crmShadow,
  crm_standby: crmStandby,
  crm_ticket: crmTicket,
  crm_verify: crmVerify,
  crmadmin,
  iso8601,
  'pacemaker-fenced': pacemakerFenced,
  pacemakerd,
  stonith_admin: stonithAdmin,
};
