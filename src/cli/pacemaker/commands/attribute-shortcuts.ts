/**
 * `crm_standby` and `crm_master`. Each is a short form of `crm_attribute` for one node attribute: `standby`, and the
 * promotion score `master-RESOURCE`. As in Pacemaker, their error messages carry the name `crm_attribute`.
 *
 * The scope `nodes` holds permanent attributes (lifetime `forever`), and `status` holds transient ones (lifetime
 * `reboot`).
 *
 * `actionOf` reads from the options whether to query, update or delete. `runAttributeRequest` does that, prints the
 * result and returns the exit code.
 */
import { hasTransientStandby, readAttribute } from '../../../admin/attributes.ts';
import { readTree } from '../../../admin/cib-session.ts';
import { checkPromotionScore } from '../../../admin/value-checks.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { OptionTable } from '../../common/options.ts';
import type { CrmCommand } from '../../common/pacemaker/command.ts';
import { usageError } from './argument-checks.ts';
import {
  actionOf,
  mistakeInAttributeOptions,
  promotionAttribute,
  resolveNode,
  runAttributeRequest,
  scopeOfLifetime,
} from './attribute-request.ts';

const queryOption = { long: 'query', short: 'G', aliases: ['get-value'], help: 'print the value' };
const deleteOption = { long: 'delete', short: 'D', help: 'delete the attribute' };
const nodeOption = {
  long: 'node',
  short: 'NU',
  aliases: ['uname'],
  value: 'NODE',
  help: 'use this node instead of the local one',
};
const lifetimeOption = { long: 'lifetime', short: 'l', value: 'LIFETIME', help: 'reboot or forever' };
const quietOption = { long: 'quiet', short: 'qQ', help: 'print only the value' };

const standbyOptions: OptionTable = [
  queryOption,
  { long: 'update', short: 'v', aliases: ['attr-value'], value: 'VALUE', help: 'switch standby on or off' },
  deleteOption,
  nodeOption,
  lifetimeOption,
  { long: 'id', short: 'i', value: 'ID', help: 'use only the pair with this XML ID' },
  { long: 'force', help: 'confirm a move that loses data' },
  quietOption,
];

export const crmStandby: CrmCommand = {
  summary: 'Query or change whether a node is in standby, where it runs no resources.',
  synopsis: '[-N NODE] [-G | -v on|off | -D] [-l reboot|forever]',
  examples: [['Put a node in standby, and bring it back:', 'crm_standby -N node1 -v on\ncrm_standby -N node1 -D']],
  optionTable: standbyOptions,
  reportsAs: 'crm_attribute',
  async run(call) {
    const { options } = call;
    const mistake = mistakeInAttributeOptions(call);
    if (mistake !== undefined) return usageError(call, mistake);
    // A query prints `off` if the attribute is not set.
    const action = actionOf(call, 'off');
    const request = { action, node: options.get('node'), name: 'standby', pairId: options.get('id') };
    const scope = scopeOfLifetime(options.get('lifetime'));
    if (scope !== undefined) return runAttributeRequest(call, { ...request, scope });

    // Without --lifetime, the scope depends on which of the two attributes the node has, so the CIB is read first.
    const source = await call.open();
    const tree = source.ok ? await readTree(source.value) : source;
    if (!tree.ok) return call.failWithProblem(tree.problem);
    const { cib } = tree.value;
    const node = await resolveNode(call, cib, request.node);
    // A number is the exit code for an unknown node, whose error is already printed.
    if (typeof node === 'number') return node;
    const isTransient = hasTransientStandby(cib, node.id);
    if (action.kind === 'query') {
      // The transient attribute takes precedence over the permanent one.
      const isPermanent = readAttribute(cib, { scope: 'nodes', nodeId: node.id }, 'standby') !== undefined;
      return runAttributeRequest(call, { ...request, scope: isPermanent && !isTransient ? 'nodes' : 'status' });
    }
    // Without a lifetime, a change is permanent. Ending standby also deletes the transient attribute, which would
    // otherwise keep the node in standby.
    const code = await runAttributeRequest(call, { ...request, scope: 'nodes' });
    const endsStandby = action.kind === 'delete' || parseBoolean(action.value) === false;
    if (code !== exitCodes.ok || !endsStandby || !isTransient) return code;
    return runAttributeRequest(call, { ...request, action: { kind: 'delete' }, scope: 'status' });
  },
};

const masterOptions: OptionTable = [
  queryOption,
  { long: 'update', short: 'v', aliases: ['attr-value'], value: 'SCORE', help: 'set the promotion score' },
  deleteOption,
  { long: 'resource', short: 'r', value: 'RESOURCE', help: "the resource; by default the calling agent's" },
  nodeOption,
  lifetimeOption,
  quietOption,
];

export const crmMaster: CrmCommand = {
  summary: 'Query or change the promotion score of a resource on a node.',
  synopsis: '[-r RESOURCE] [-N NODE] [-l reboot|forever] -G | -v SCORE | -D',
  examples: [['In an agent that has found its data to be current:', 'crm_master -l reboot -v 10']],
  optionTable: masterOptions,
  reportsAs: 'crm_attribute',
  async run(call) {
    const { options, terminal } = call;
    const mistake = mistakeInAttributeOptions(call);
    if (mistake !== undefined) return usageError(call, mistake);
    const resource = options.get('resource') ?? terminal.environment['OCF_RESOURCE_INSTANCE'];
    if (!resource) {
      call.printError('error: No resource specified');
      return exitCodes.error;
    }
    const name = promotionAttribute(resource);
    const checked = checkPromotionScore(name, options.get('update') ?? '');
    if (!checked.ok) return call.failWithProblem(checked.problem);
    const scope = scopeOfLifetime(options.get('lifetime')) ?? 'nodes';
    return runAttributeRequest(call, { action: actionOf(call), scope, node: options.get('node'), name });
  },
};
