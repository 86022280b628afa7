/**
 * Builds a built-in resource agent from a short definition: its name, its parameters, and its start, stop and monitor
 * actions. `defineAgent` derives the rest: meta-data, parameter validation and the parsing of haresources arguments.
 * `Dummy.ts` is the shortest example.
 *
 * An action returns `done`, `notRunning` (monitor only), `failed(reason)` or `notInstalled(reason)`. Every action must
 * be idempotent.
 */
import { failure, type Problem, type Result, success } from '../src/core/base/result.ts';
import { type AgentContext, type AgentParameter, type AgentResult, type BuiltInAgent, ocf } from './context.ts';

export const done: AgentResult = { exitCode: ocf.success };
export const notRunning: AgentResult = { exitCode: ocf.notRunning };
export const failed = (reason: string): AgentResult => ({ exitCode: ocf.generic, reason });
export const notInstalled = (reason: string): AgentResult => ({ exitCode: ocf.installed, reason });

export interface ParameterDefinition {
  /** A description of one or two sentences. */
  readonly description: string;
  readonly required?: true;
  readonly type?: AgentParameter['type'];
  /** The value that applies if the parameter is not set. */
  readonly defaultValue?: string;
  /** The action `reload-agent` can apply a new value while the resource runs. */
  readonly reloadable?: true;
  readonly oneOf?: readonly string[];
  /** Set for a parameter that is accepted but ignored: the reason, for the user. */
  readonly noEffect?: string;
}

/** The value of every parameter. A parameter that is not set has its default value, or is empty. */
export type ParameterValues<Name extends string> = Readonly<Record<Name, string>>;

type Action<Name extends string> = (values: ParameterValues<Name>, context: AgentContext) => Promise<AgentResult>;

export interface AgentDefinition<Name extends string> {
  readonly name: string;
  readonly summary: string;
  readonly description: string;
  readonly parameters: Readonly<Record<Name, ParameterDefinition>>;
  /** The parameters that the haresources arguments set, in order. */
  readonly argumentNames: readonly NoInfer<Name>[];
  /** A custom parser for the haresources arguments, for agents where one argument is not one parameter. */
  readonly parseArguments?: (args: readonly string[]) => Partial<ParameterValues<NoInfer<Name>>>;
  /** A further check of the parameters. It returns an error message, or `undefined` if they are valid. */
  readonly check?: (values: ParameterValues<Name>) => string | undefined;
  /**
   * `stop` and `demote` run even with invalid parameters, and must cope with them. A failed stop gets the node fenced,
   * which a mistyped value should not cause.
   */
  readonly stopsWithInvalidParameters?: true;
  /** The advised timeouts by action, if they differ from 20 seconds. */
  readonly timeoutSeconds?: Readonly<Record<string, number>>;
  readonly start: Action<Name>;
  readonly stop: Action<Name>;
  readonly monitor: Action<Name>;
  readonly announce?: Action<Name>;
  /** Further actions by name, such as promote and demote. */
  readonly extraActions?: Readonly<Record<string, Action<Name>>>;
}

export function defineAgent<Name extends string>(definition: AgentDefinition<Name>): BuiltInAgent {
  const names = Object.keys(definition.parameters) as Name[];
  const valuesOf = (parameters: AgentContext['parameters']): ParameterValues<Name> =>
    Object.fromEntries(
      names.map((name) => [name, (parameters[name] || definition.parameters[name].defaultValue) ?? '']),
    ) as ParameterValues<Name>;
  const validate = (parameters: AgentContext['parameters']): Result<void> => {
    const values = valuesOf(parameters);
    const errors = names.map((name) => parameterError(name, definition.parameters[name], values[name]));
    const reason = errors.find((error) => error !== undefined) ?? definition.check?.(values);
    return reason === undefined ? success(undefined) : failure('parameter-wrong', { reason });
  };
  // Wraps an action so that it runs only with valid parameters. Otherwise it fails as "not configured".
  const unchecked = definition.stopsWithInvalidParameters ? ['stop', 'demote'] : [];
  const checked =
    (name: string, action: Action<Name>) =>
    async (context: AgentContext): Promise<AgentResult> => {
      const valid = validate(context.parameters);
      if (!valid.ok && !unchecked.includes(name)) return { exitCode: ocf.configured, reason: explain(valid.problem) };
      return action(valuesOf(context.parameters), context);
    };
  const advised = (name: string) => ({ name, timeoutSeconds: definition.timeoutSeconds?.[name] ?? 20 });
  return {
    description: {
      name: definition.name,
      version: '1.0',
      summary: definition.summary,
      description: definition.description,
      parameters: names.map((name) => describe(name, definition.parameters[name])),
      actions: [
        advised('start'),
        advised('stop'),
        { name: 'status', timeoutSeconds: 20, intervalSeconds: 10 },
        { ...advised('monitor'), intervalSeconds: 10 },
        ...Object.keys(definition.extraActions ?? {}).map(advised),
        { name: 'validate-all', timeoutSeconds: 5 },
        { name: 'meta-data', timeoutSeconds: 5 },
      ],
    },
    parametersFromArguments(args) {
      if (definition.parseArguments !== undefined)
        return success(definition.parseArguments(args) as Record<string, string>);
      if (args.length <= definition.argumentNames.length)
        return success(Object.fromEntries(args.map((argument, at) => [definition.argumentNames[at]!, argument])));
      const form = [
        definition.name,
        ...definition.argumentNames.map((argumentName) => argumentName.toUpperCase()),
      ].join('::');
      return failure('parameter-wrong', { reason: `"${args.join('::')}" has too many parts. Write ${form}.` });
    },
    validate,
    explain,
    start: checked('start', definition.start),
    stop: checked('stop', definition.stop),
    monitor: checked('monitor', definition.monitor),
    // `announce` tells the network again where an address is. Without an address, it just succeeds.
    announce: definition.announce === undefined ? async () => done : checked('announce', definition.announce),
    extraActions: Object.fromEntries(
      Object.entries(definition.extraActions ?? {}).map(([name, action]) => [name, checked(name, action)]),
    ),
  };
}

/** Returns the sentence for the administrator, which the problems of this file carry in their field `reason`. */
const explain = ({ code, fields }: Problem): string => String(fields['reason'] ?? code);

function parameterError(
  name: string,
  { required, type, oneOf }: ParameterDefinition,
  value: string,
): string | undefined {
  if (value === '') return required ? `The parameter ${name} is missing.` : undefined;
  if (type === 'integer' && !/^\d{1,9}$/.test(value)) return `${name} must be a whole number, not "${value}".`;
  if (type === 'boolean' && !/^(true|false|yes|no|on|off|1|0)$/i.test(value))
    return `${name} must be yes or no, not "${value}".`;
  if (oneOf !== undefined && !oneOf.includes(value)) return `${name} must be ${oneOf.join(' or ')}, not "${value}".`;
  return undefined;
}

export const isYes = (value: string): boolean => /^(true|yes|on|1)$/i.test(value);

function describe(
  name: string,
  { description: about, required, type, defaultValue, noEffect, reloadable }: ParameterDefinition,
): AgentParameter {
  return {
    name,
    type: type ?? 'string',
    required: required === true,
    unique: false,
    summary: name.replaceAll('_', ' '),
    description: about,
    ...(defaultValue === undefined ? {} : { default: defaultValue }),
    ...(reloadable === undefined ? {} : { reloadable }),
    ...(noEffect === undefined ? {} : { noEffect }),
  };
}
