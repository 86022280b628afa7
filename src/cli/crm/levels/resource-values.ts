/**
 * `crm resource param`, `meta` and `utilization`, which set, delete or show one value of a resource or template. A
 * change takes effect at once, and a changed parameter restarts the resource. So names and values are checked first, as
 * `crm configure` checks them. `crm -F` skips the checks.
 *
 * An `OptionAddress` names a value by the ID of its resource or template (`owner`), its `kind` (`params`, `meta` or
 * `utilization`) and its `name`.
 */

import { metaAttributeWarnings } from '../../../admin/option-warnings.ts';
import { scheduledOptionsOf } from '../../../admin/resource-locations.ts';
import {
  checkOptionValue,
  deleteOption,
  inheritsParameter,
  type OptionAddress,
  type OptionKind,
  readOption,
  setOption,
} from '../../../admin/resource-options.ts';
import { findDefinition, noSuchObject, primitivesWithin } from '../../../admin/resources.ts';
import { keptByOption } from '../../../admin/temporary-change.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { Call, Command } from '../context/command.ts';
import { commitChange, withSnapshot } from './commit-change.ts';

export function resourceValueCommand(keyword: string, kind: OptionKind, summary: string): Command {
  return {
    keyword,
    usage: 'RESOURCE set|delete|show NAME [VALUE]',
    syntax: { forms: ['RESOURCE set NAME VALUE', 'RESOURCE delete|show NAME'] },
    summary,
    examples: [`${keyword} web show NAME`],
    run: (call) => {
      const [owner = '', verb, name = '', value] = call.words;
      const address = { owner, kind, name };
      if (verb === 'show') return show(call, address);
      // `commitChange` reads the CIB, applies this edit and commits the result. For `delete`, `value` is undefined.
      return commitChange(call, (cib) => {
        const changed = changeResourceValue(call, cib, address, value);
        if (!changed.ok) return changed;
        // These warn of an unknown meta attribute, and of members whose own value overrides the new one.
        const warnings = value === undefined ? [] : metaAttributeWarnings(cib, address, value);
        return success({
          cib: changed.value.cib,
          message: '',
          warnings: [...changed.value.warnings, ...warnings],
          keeps: keptByOption(address),
        });
      });
    },
  };
}

/** Prints only the value, because scripts read it. */
function show(call: Call, address: OptionAddress): Promise<number> {
  return withSnapshot(call, ({ cib }) => {
    const value = readResourceValue(cib, address);
    return value.ok ? call.answerValue(value.value) : call.refuse(value.problem);
  });
}

export function readResourceValue(cib: Cib, address: OptionAddress): Result<string> {
  const { owner, name } = address;
  if (agentsOf(cib, owner) === undefined) return noSuchObject(owner, 'resource');
  // A meta attribute may be inherited from the enclosing group or clone, a template or the defaults.
  const value =
    readOption(cib, address) ?? (address.kind === 'meta' ? scheduledOptionsOf(cib, owner)?.meta.get(name) : undefined);
  return value === undefined ? failure('crm-no-such-value', { owner, name }) : success(value);
}

/** Checks and sets a value, or deletes it if `value` is `undefined`. */
export function changeResourceValue(
  call: Call,
  cib: Cib,
  address: OptionAddress,
  value: string | undefined,
): Result<{ readonly cib: Cib; readonly warnings: readonly string[] }> {
  if (agentsOf(cib, address.owner) === undefined) return noSuchObject(address.owner, 'resource');
  const changed = value === undefined ? deleteOption(cib, address) : setOption(cib, address, value);
  // Both edits return the same object if they have changed nothing, and then there is nothing to check.
  if (call.context.options.force || changed === cib) return success({ cib: changed, warnings: [] });
  const checked = checkChange(call, changed, address, value);
  return checked.ok ? success({ cib: changed, warnings: checked.value }) : checked;
}

/**
 * Refuses to delete a required parameter. An undeclared one gets only a warning, because agents may read parameters that
 * their metadata omits. Of a meta attribute or utilization, only the value is checked.
 */
function checkChange(
  call: Call,
  changed: Cib,
  address: OptionAddress,
  value: string | undefined,
): Result<readonly string[]> {
  if (address.kind !== 'params') {
    const checked = value === undefined ? undefined : checkOptionValue(address, value);
    return checked === undefined || checked.ok ? success([]) : checked;
  }
  const { owner: resource, name } = address;
  const agents = agentsOf(changed, resource) ?? [];
  const declared = agents.map(
    ({ class: agentClass = '', provider = '', type = '' }) =>
      call.context.system.askAgent(agentClass, provider, type)?.parameters,
  );
  // An agent that is not installed here, or that has no metadata, cannot be asked.
  if (agents.length === 0 || declared.includes(undefined)) return success([]);
  const parameters = declared.flatMap((list) => list ?? []);
  const parameter = parameters.find((candidate) => candidate.name === name);
  if (value === undefined) {
    // A required parameter may be deleted only if the resource still inherits a value, for example from its template.
    const isMissed = parameter?.required === true && !inheritsParameter(changed, address);
    return isMissed ? failure('crm-parameter-required', { resource, name }) : success([]);
  }
  // `trace_ra` is read by the shell functions that all OCF agents include.
  if (parameter !== undefined || name === 'trace_ra') return success([]);
  const nearest = nearestWord(
    name,
    parameters.map((candidate) => candidate.name),
  );
  const agent = [agents[0]?.class, agents[0]?.provider, agents[0]?.type].filter(Boolean).join(':');
  const fields = { resource, name, agent, ...(nearest === undefined ? {} : { nearest }) };
  const { what, meaning, advice } = describe({ code: 'crm-parameter-unknown', fields });
  return success([`${what} ${meaning} ${advice}`]);
}

interface AgentName {
  readonly class?: string;
  readonly provider?: string;
  readonly type?: string;
}

/** Returns the agents that receive the parameters of a resource or template, or `undefined` if the ID is neither. */
function agentsOf(cib: Cib, id: string): readonly AgentName[] | undefined {
  const templateNamed = (name: string | undefined) =>
    cib.configuration.templates.find((template) => template.id === name);
  const template = templateNamed(id);
  if (template !== undefined) return [template];
  const resource = findDefinition(cib, id);
  if (resource === undefined || resource.kind === 'bundle') return undefined;
  return primitivesWithin(resource).map((primitive) => templateNamed(primitive.template) ?? primitive);
}
