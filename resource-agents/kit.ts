/**
 * Builds a built-in resource agent from a short definition: its name, its parameters, and its start, stop and monitor
 * actions. `defineAgent` derives the rest: meta-data, parameter validation and the parsing of haresources arguments.
 * `Dummy.ts` is the shortest example.
 *
 * An action returns `done`, `notRunning` (monitor only), `failed(reason)` or `notInstalled(reason)`. Every action must
 * be idempotent.
 */
import { failure, type Problem, type Result, success } from '../src/core/base/result.ts';
import { type AgentAnswer, type AgentContext, type AgentParameter, type OwnAgent, ocf } from './context.ts';

export const done: AgentAnswer = { exitCode: ocf.success };
export const notRunning: AgentAnswer = { exitCode: ocf.notRunning };
export const failed = (reason: string): AgentAnswer => ({ exitCode: ocf.generic, reason });
export const notInstalled = (reason: string): AgentAnswer => ({ exitCode: ocf.installed, reason });

export interface PlainParameter {
  /** A description of one or two sentences. */
  readonly about: string;
  readonly required?: true;
  readonly type?: AgentParameter['type'];
  /** The value that applies if the parameter is not set. */
  readonly usual?: string;
  readonly oneOf?: readonly string[];
  readonly noEffect?: string;
}

/** The value of every parameter. A parameter that is not set has its default value, or is empty. */
export type Given<Name extends string> = Readonly<Record<Name, string>>;

type Action<Name extends string> = (given: Given<Name>, context: AgentContext) => Promise<AgentAnswer>;

export interface PlainAgent<Name extends string> {
  readonly name: string;
  readonly summary: string;
  readonly description: string;
  readonly parameters: Readonly<Record<Name, PlainParameter>>;
  /** The parameters that the haresources arguments set, in order. */
  readonly words: readonly NoInfer<Name>[];
  /** A custom parser for the haresources arguments, for agents where one argument is not one parameter. */
  readonly readWords?: (args: readonly string[]) => Partial<Given<NoInfer<Name>>>;
  /** A further check of the parameters. It returns an error message, or `undefined` if they are valid. */
  readonly objection?: (given: Given<Name>) => string | undefined;
  /** The advised timeouts of start and stop, if they differ from 20 seconds. */
  readonly limitSeconds?: { readonly start?: number; readonly stop?: number };
  readonly start: Action<Name>;
  readonly stop: Action<Name>;
  readonly monitor: Action<Name>;
  /** Further actions by name, such as promote and demote. */
  readonly more?: Readonly<Record<string, Action<Name>>>;
}

export function agent<Name extends string>(plain: PlainAgent<Name>): OwnAgent {
  const names = Object.keys(plain.parameters) as Name[];
  const givenIn = (parameters: AgentContext['parameters']): Given<Name> =>
    Object.fromEntries(
      names.map((name) => [name, (parameters[name] || plain.parameters[name].usual) ?? '']),
    ) as Given<Name>;
  const validate = (parameters: AgentContext['parameters']): Result<void> => {
    const given = givenIn(parameters);
    const faults = names.map((name) => faultOf(name, plain.parameters[name], given[name]));
    const reason = faults.find((fault) => fault !== undefined) ?? plain.objection?.(given);
    return reason === undefined ? success(undefined) : failure('parameter-wrong', { reason });
  };
  const checked =
    (action: Action<Name>) =>
    async (context: AgentContext): Promise<AgentAnswer> => {
      const valid = validate(context.parameters);
      if (!valid.ok) return { exitCode: ocf.configured, reason: explain(valid.problem) };
      return action(givenIn(context.parameters), context);
    };
  return {
    description: {
      name: plain.name,
      version: '1.0',
      summary: plain.summary,
      description: plain.description,
      parameters: names.map((name) => describe(name, plain.parameters[name])),
      actions: [
        { name: 'start', timeoutSeconds: plain.limitSeconds?.start ?? 20 },
        { name: 'stop', timeoutSeconds: plain.limitSeconds?.stop ?? 20 },
        { name: 'status', timeoutSeconds: 20, intervalSeconds: 10 },
        { name: 'monitor', timeoutSeconds: 20, intervalSeconds: 10 },
        ...Object.keys(plain.more ?? {}).map((name) => ({ name, timeoutSeconds: 20 })),
        { name: 'validate-all', timeoutSeconds: 5 },
        { name: 'meta-data', timeoutSeconds: 5 },
      ],
    },
    parametersFromArguments(args) {
      if (plain.readWords !== undefined) return success(plain.readWords(args) as Record<string, string>);
      if (args.length <= plain.words.length)
        return success(Object.fromEntries(args.map((argument, at) => [plain.words[at]!, argument])));
      const form = [plain.name, ...plain.words.map((word) => word.toUpperCase())].join('::');
      return failure('parameter-wrong', { reason: `"${args.join('::')}" has too many parts. Write ${form}.` });
    },
    validate,
    explain,
    start: checked(plain.start),
    stop: checked(plain.stop),
    monitor: checked(plain.monitor),
    announce: async () => done,
    more: Object.fromEntries(Object.entries(plain.more ?? {}).map(([name, action]) => [name, checked(action)])),
  };
}

const explain = ({ code, fields }: Problem): string => String(fields['reason'] ?? code);

function faultOf(name: string, { required, type, oneOf }: PlainParameter, value: string): string | undefined {
  if (value === '') return required ? `The parameter ${name} is missing.` : undefined;
  if (type === 'integer' && !/^\d{1,9}$/.test(value)) return `${name} must be a whole number, not "${value}".`;
  if (type === 'boolean' && !/^(true|false|yes|no|on|off|1|0)$/i.test(value))
    return `${name} must be yes or no, not "${value}".`;
  if (oneOf !== undefined && !oneOf.includes(value)) return `${name} must be ${oneOf.join(' or ')}, not "${value}".`;
  return undefined;
}

export const isYes = (value: string): boolean => /^(true|yes|on|1)$/i.test(value);

function describe(name: string, { about, required, type, usual, noEffect }: PlainParameter): AgentParameter {
  return {
    name,
    type: type ?? 'string',
    required: required === true,
    unique: false,
    summary: name.replaceAll('_', ' '),
    description: about,
    ...(usual === undefined ? {} : { default: usual }),
    ...(noEffect === undefined ? {} : { noEffect }),
  };
}
