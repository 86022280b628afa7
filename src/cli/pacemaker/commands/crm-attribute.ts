/**
 * `crm_attribute`, with which agents and scripts query and change node attributes and cluster options. This file works
 * out from the options which section of the CIB is meant. Without `--node`, `--lifetime` or `--type`, it is the cluster
 * options.
 *
 * The section (`scope`) `nodes` holds permanent node attributes, `status` transient ones, and `crm_config` the cluster
 * options. The `mistakeIn...` functions return the reason to refuse a command line, or undefined.
 */

import { ticketWarning } from '../../../admin/option-warnings.ts';
import { selectedCibFile } from '../../../admin/shadows.ts';
import { compilePosixPattern } from '../../../core/base/posix-pattern.ts';
import type { Scope } from '../../../core/cib/nvpairs.ts';
import { type OptionTable, oneOf } from '../../common/options.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { exclusiveOptions, usageError } from './argument-checks.ts';
import {
  actionOf,
  isNodeScope,
  mistakeInAttributeOptions,
  promotionAttribute,
  runAttributeRequest,
  scopeOfLifetime,
} from './attribute-request.ts';
import { printOptionList } from './option-metadata.ts';

/** Each letter of `short` selects the option, so `NU` means `-N` or `-U`. */
const optionTable: OptionTable = [
  { long: 'name', short: 'n', aliases: ['attr-name'], value: 'NAME', help: 'the name of the attribute or option' },
  {
    long: 'pattern',
    short: 'P',
    value: 'PATTERN',
    help: 'use all attributes whose names match this regular expression',
  },
  {
    long: 'promotion',
    short: 'p',
    value: 'RESOURCE',
    valueIsOptional: true,
    help: "use the promotion score of RESOURCE, or of the calling agent's resource; -l defaults to reboot",
  },
  { long: 'id', short: 'i', value: 'ID', help: 'use only the pair with this XML ID' },
  { long: 'set-name', short: 's', value: 'ID', help: 'use only the set with this XML ID' },
  { long: 'query', short: 'G', aliases: ['get-value'], help: 'print the value (the default)' },
  {
    long: 'update',
    short: 'v',
    aliases: ['attr-value'],
    value: 'VALUE',
    help: 'set the value; NAME++ and NAME+=5 add to it',
  },
  {
    long: 'score',
    onlyWith: ['update'],
    help: 'let NAME++ and NAME+=5 add to the value, which they also do without this option',
  },
  { long: 'delete', short: 'D', aliases: ['delete-attr'], help: 'delete the attribute' },
  { long: 'default', short: 'd', value: 'VALUE', help: 'print this value if the attribute is not set' },
  { long: 'lifetime', short: 'l', value: 'LIFETIME', help: 'reboot (until the node leaves the cluster) or forever' },
  { long: 'node', short: 'NU', aliases: ['uname', 'node-uname'], value: 'NODE', help: 'use an attribute of this node' },
  {
    long: 'type',
    short: 't',
    value: 'SECTION',
    help: 'crm_config, rsc_defaults, op_defaults, tickets, nodes or status',
  },
  { long: 'utilization', short: 'z', help: 'use a utilization attribute of the node' },
  {
    long: 'list-options',
    value: 'KIND',
    check: oneOf('cluster'),
    help: 'describe the cluster properties; KIND is cluster',
  },
  {
    long: 'all',
    short: 'a',
    onlyWith: ['list-options'],
    help: 'with --list-options: also list other names and options without effect',
  },
  { long: 'force', help: 'confirm a move that loses data, or the end of the last protection of a volume' },
  { long: 'quiet', short: 'qQ', help: 'print only the value' },
];

export const crmAttribute: CrmCommand = {
  summary: 'Query and change node attributes and cluster options.',
  synopsis: '[-N NODE] [-l reboot|forever] -n NAME [-G | -v VALUE | -D] [-q]',
  examples: [
    ['Find out whether fencing is enabled:', 'crm_attribute -n stonith-enabled -G -q'],
    ['Record the site of a node, for use in location rules:', 'crm_attribute -N node1 -n site -v cellar'],
  ],
  optionTable,
  async run(call) {
    const { options } = call;
    if (options.has('list-options')) {
      const other = exclusiveOptions(call, ['list-options', 'update', 'delete', 'query']);
      return other === undefined ? printOptionList(call, 'cluster') : usageError(call, other);
    }
    const mistake =
      mistakeInAttributeOptions(call) ??
      exclusiveOptions(call, ['name', 'pattern', 'promotion']) ??
      mistakeInScope(call);
    if (mistake !== undefined) return usageError(call, mistake);
    // `-p` without a value gives an empty text. An agent has the ID of its resource in OCF_RESOURCE_INSTANCE.
    const resource = options.get('promotion') || call.terminal.environment['OCF_RESOURCE_INSTANCE'];
    if (options.has('promotion') && !resource)
      return usageError(call, '--promotion needs the ID of a resource, because OCF_RESOURCE_INSTANCE is not set');
    const patternText = options.get('pattern');
    const pattern = patternText === undefined ? undefined : compilePosixPattern(patternText);
    if (patternText !== undefined && pattern === undefined)
      return usageError(call, `"${patternText}" is not a valid regular expression`);
    if (pattern?.isBounded === false) return usageError(call, 'The pattern is too complex; use a simpler one');
    const scope = scopeOf(call);
    if (options.has('node') && !isNodeScope(scope)) call.warn(`--node has no effect with --type ${scope}`);
    // The action is a query, an update or a deletion. `runAttributeRequest` carries it out on the CIB, prints the
    // result and returns the exit code.
    const action = actionOf(call, options.get('default'));
    if (options.has('default') && action.kind !== 'query') call.warn(`--default has no effect with --${action.kind}`);
    // A file keeps the value, as with Pacemaker. A cluster does not store its status section.
    if (scope === 'tickets' && action.kind === 'update' && !selectedCibFile(call.terminal.environment))
      call.warn(ticketWarning(options.get('name') ?? 'the value'));
    return runAttributeRequest(call, {
      action,
      scope,
      node: options.get('node'),
      name: options.has('promotion') ? promotionAttribute(resource!) : options.get('name'),
      pattern,
      pairId: options.get('id'),
      setId: options.get('set-name'),
      isUtilization: options.has('utilization'),
    });
  },
};

const sections: readonly Scope[] = ['crm_config', 'rsc_defaults', 'op_defaults', 'tickets', 'nodes', 'status'];

/** As in Pacemaker, `--type` also accepts the two lifetimes. */
const scopeOfType = (type: string | undefined): Scope | undefined =>
  sections.find((section) => section === type?.toLowerCase()) ?? scopeOfLifetime(type);

function scopeOf({ options }: Call): Scope {
  const explicit = scopeOfLifetime(options.get('lifetime')) ?? scopeOfType(options.get('type'));
  if (explicit !== undefined) return explicit;
  if (options.has('promotion')) return 'status';
  return options.has('node', 'utilization') ? 'nodes' : 'crm_config';
}

function mistakeInScope(call: Call): string | undefined {
  const { options } = call;
  const type = options.get('type');
  const scope = scopeOf(call);
  if (type !== undefined && scopeOfType(type) === undefined)
    return `the type must be one of ${sections.join(', ')}, not "${type}"`;
  if (type !== undefined && scopeOfType(type) !== scope)
    return `--type ${type} contradicts --lifetime ${options.get('lifetime')}`;
  if (options.has('utilization') && scope !== 'nodes') return '--utilization applies only to permanent node attributes';
  return undefined;
}
