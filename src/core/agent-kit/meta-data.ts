/**
 * The description of an OCF agent that `pairbeat ra` displays and tests.
 */
import { type DeclaredParameter, readMetadata } from './read-metadata.ts';

export interface AgentMetaData {
  readonly name: string;
  readonly summary: string;
  readonly description: string;
  readonly parameters: readonly MetaDataParameter[];
  readonly actions: readonly { readonly name: string; readonly timeout: string; readonly interval: string }[];
}

export interface MetaDataParameter {
  readonly name: string;
  readonly required: boolean;
  readonly type: string;
  /** The default value, if the meta-data give one. */
  readonly usual?: string;
  /** The allowed values, if the parameter is a choice. */
  readonly values: readonly string[];
  /** The description: the long one, or else the short one. */
  readonly about: string;
}

/** Returns `undefined` if the text has no whole `<resource-agent>` element. */
export function parseMetaData(text: string): AgentMetaData | undefined {
  const { root, attributes, shortdesc, longdesc, parameters, actions } = readMetadata(text);
  if (root !== 'whole') return undefined;
  return {
    name: attributes['name'] ?? '',
    summary: shortdesc,
    description: longdesc,
    parameters: parameters.map(parameterOf),
    actions: actions.map(({ name = '', timeout = '', interval = '' }) => ({ name, timeout, interval })),
  };
}

function parameterOf({ name, required, content, values, shortdesc, longdesc }: DeclaredParameter): MetaDataParameter {
  const { type, default: usual } = content;
  return { name, required, type: type || 'string', ...(usual ? { usual } : {}), values, about: longdesc || shortdesc };
}
