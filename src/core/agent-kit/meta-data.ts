/**
 * Parses the output of an OCF agent's `meta-data` action into its descriptions, parameters and actions. `pairbeat ra`
 * and `crm ra info` display the result, and configuration checks use it to find unknown or missing parameters.
 */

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

/**
 * Parses the meta-data, or returns `undefined` if the text has no `<resource-agent>` element. It uses patterns rather
 * than an XML parser, because many agents print descriptions that are not well-formed or that use DTD entities.
 */
export function parseMetaData(text: string): AgentMetaData | undefined {
  const visible = text.replace(/<!--[\s\S]*?-->/g, '');
  const root = /<resource-agent\b([^>]*)>([\s\S]*)<\/resource-agent>/.exec(visible);
  if (root === null) return undefined;
  const [, head = '', body = ''] = root;
  const [before = '', list = ''] = body.split(/<parameters\b[^>]*>/);
  return {
    name: attribute(head, 'name'),
    summary: textIn(before, 'shortdesc') || textIn(body.split('</parameters>').at(-1) ?? '', 'shortdesc'),
    description: textIn(before, 'longdesc'),
    parameters: [...list.matchAll(/<parameter\b([^>]*)>([\s\S]*?)<\/parameter>/g)].map(([, tag = '', inside = '']) =>
      parameterOf(tag, inside),
    ),
    actions: [...body.matchAll(/<action\b([^>]*)>/g)].map(([, tag = '']) => ({
      name: attribute(tag, 'name'),
      timeout: attribute(tag, 'timeout'),
      interval: attribute(tag, 'interval'),
    })),
  };
}

function parameterOf(tag: string, inside: string): MetaDataParameter {
  const content = /<content\b([^>]*)>/.exec(inside)?.[1] ?? '';
  const usual = attribute(content, 'default');
  return {
    name: attribute(tag, 'name'),
    required: /^(1|true|yes)$/i.test(attribute(tag, 'required')),
    type: attribute(content, 'type') || 'string',
    ...(usual === '' ? {} : { usual }),
    values: [...inside.matchAll(/<option\b([^>]*)>/g)].map(([, option = '']) => attribute(option, 'value')),
    about: textIn(inside, 'longdesc') || textIn(inside, 'shortdesc'),
  };
}

const textIn = (text: string, element: string): string =>
  plain(new RegExp(`<${element}\\b[^>]*>([\\s\\S]*?)</${element}>`).exec(text)?.[1] ?? '');

const attribute = (tag: string, name: string): string => {
  const match = new RegExp(`\\b${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)')`).exec(tag);
  return plain(match?.[1] ?? match?.[2] ?? '');
};

const entities: Readonly<Record<string, string>> = { lt: '<', gt: '>', quot: '"', apos: "'", amp: '&' };

const plain = (text: string): string =>
  text.replace(/&(lt|gt|quot|apos|amp);/g, (_, name: string) => entities[name] ?? '').trim();
