/** Checks the parameters of a stock agent against its metadata, and divides them among the power supplies of a node. */
import { type DeclaredParameter, isFlagSet } from '../../../../core/agent-kit/read-metadata.ts';
import { failure, type Result, success } from '../../../../core/base/result.ts';
import { isSecretName } from '../../../../core/base/secret.ts';

export type Values = Readonly<Record<string, string>>;
export type Declared = Pick<DeclaredParameter, 'name' | 'required' | 'attributes' | 'content'>;

const refusals: readonly (readonly [RegExp, string])[] = [
  [/^(action|delay|method)$/, 'Pairbeat decides when and how the device switches'],
  [/^(help|version|missing_as_off|earlyexit|network_fencing)$/, 'the agent could report success for a host that runs'],
  [/^(verbose|verbose_level|debug_file|boto3_debug)$/, 'the agent would log its credentials'],
];

export const isSecret = (name: string): boolean => isSecretName(name) && !/(script|file|path|tlskey)$/.test(name);

const spelling = (name: string): string => name.toLowerCase().replaceAll('-', '_');

/** Returns the values under the present names of their parameters. */
export function checkedValues(
  declared: readonly Declared[],
  given: Values,
  fields: { readonly agent: string; readonly node: string },
): Result<Values> {
  const values: Record<string, string> = {};
  const refuse = (name: string, reason: string): Result<never> =>
    failure('fencing-parameter', { ...fields, name, reason });
  for (const [typed, value] of Object.entries(given)) {
    const parameter =
      declared.find(({ attributes }) => spelling(attributes['obsoletes'] ?? '') === spelling(typed)) ??
      declared.find(({ name }) => spelling(name) === spelling(typed));
    if (parameter === undefined) return refuse(typed, 'the agent has no such parameter');
    const { name, content } = parameter;
    const reason = name in values ? 'it is given twice' : refusals.find(([names]) => names.test(name))?.[1];
    if (reason !== undefined) return refuse(name, reason);
    const isSwitchedOff = content['type'] === 'boolean' && !isFlagSet(value.replace(/^on$/i, '1'));
    if (isSwitchedOff && !/^(0|no|off|false)$/i.test(value)) return refuse(name, 'it must be 1 or 0');
    // For most switches, the agents test only whether they are present.
    if (!isSwitchedOff || content['default']) values[name] = value;
  }
  const missing = declared.find(
    ({ name, required, attributes, content }) =>
      required && !isFlagSet(attributes['deprecated']) && !content['default'] && !(name in values),
  )?.name;
  if (missing !== undefined)
    return refuse(
      missing,
      `it is missing, so add ${isSecret(missing) ? `--secret-param ${missing}` : `${missing}=VALUE, or ${fields.node}:${missing}=VALUE for one node`}`,
    );
  // Only a power-off can be verified.
  const cycles = declared.some(({ name, content }) => name === 'method' && content['default'] === 'cycle');
  return success({ ...values, ...(cycles && { method: 'onoff' }) });
}

/** A list in `ip` or `plug` has one entry for each of two power supplies. Returns undefined for any other list. */
export function suppliesOf(values: Values): Values[] | undefined {
  // Some strips have a comma in the name of one outlet.
  const lists = Object.entries({ ip: ',', plug: values['plug_separator'] ?? ',' })
    .map(([name, separator]) => [name, (values[name] ?? '').split(separator).map((entry) => entry.trim())] as const)
    .filter(([, entries]) => entries.length > 1);
  if (lists.some(([, entries]) => entries.length !== 2 || entries.includes(''))) return undefined;
  return (lists.length === 0 ? [0] : [0, 1]).map((at) => ({
    ...values,
    ...Object.fromEntries(lists.map(([name, entries]) => [name, entries[at]!])),
  }));
}

export const outletOf = ({ ip, plug }: Values): string =>
  [plug && `plug ${plug}`, ip].filter(Boolean).join(' at ') || 'the device';
