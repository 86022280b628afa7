/** The environment variables of the container image. */
import { failure, type Problem, type Result } from '../core/base/result.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Each variable with an example for its messages. */
export const variables = {
  PAIRBEAT_NODES: 'node1=192.168.1.11 node2=192.168.1.12',
  PAIRBEAT_ADDRESSES: '192.168.1.100/24',
  PAIRBEAT_CHECK: 'http://127.0.0.1/',
  PAIRBEAT_DEADTIME: '5s',
  PAIRBEAT_FAILBACK: 'on',
  PAIRBEAT_PORT: '695',
  PAIRBEAT_WEB: '127.0.0.1:9664',
  PAIRBEAT_KEY_FILE: '/run/secrets/pairbeat_key',
} as const;

export type Variable = keyof typeof variables;

const readElsewhere: RegExp = /^PAIRBEAT_(CONTAINER|(HA|STATE|RUN|LOG)_DIR)$/;

/** An empty value counts as unset, because Compose passes one for a variable that it cannot substitute. */
export const settingOf = (environment: Environment, name: Variable): string | undefined =>
  environment[name]?.trim() || undefined;

export const wordsOf = (environment: Environment, name: Variable): string[] =>
  environment[name]?.match(/[^\s,]+/g) ?? [];

export const missing = (name: Variable): Result<never> =>
  failure('container-variable-missing', { name, example: variables[name] });

export const invalid = (name: Variable, reason: string): Result<never> =>
  failure('container-variable-invalid', { name, reason, example: variables[name] });

/** The values are left out, because one may be a key. */
export const unknownVariables = (environment: Environment): Problem[] =>
  Object.keys(environment)
    .filter((name) => /^PAIRBEAT_/i.test(name) && !Object.hasOwn(variables, name) && !readElsewhere.test(name))
    .map((name) => ({
      code: 'container-variable-unknown',
      fields: { name, known: Object.keys(variables).join(', ') },
    }));
