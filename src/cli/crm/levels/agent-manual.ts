/**
 * Turns the XML metadata of a resource agent into the page that `crm ra info` prints: its description, its parameters
 * and its advised timeouts. The layout is that of crmsh. `data` has the same content for `--json`.
 */

import { readMetadata } from '../../../core/agent-kit/read-metadata.ts';
import { wrap } from '../../common/text.ts';

export interface Manual {
  readonly data: object;
  readonly text: string;
}

const inOneLine = (text: string): string => text.replace(/\s+/g, ' ');

export function manualOf(xml: string, agent: string): Manual {
  const metadata = readMetadata(xml);
  const parameters = metadata.parameters.map(({ name, required, content, shortdesc, longdesc }) => ({
    name,
    required,
    type: content['type'] ?? 'string',
    ...(content['default'] ? { default: content['default'] } : {}),
    short: inOneLine(shortdesc),
    long: inOneLine(longdesc),
  }));
  const { actions } = metadata;
  const [short, long] = [inOneLine(metadata.shortdesc), inOneLine(metadata.longdesc)];
  const parameterTexts = parameters.map(
    ({ name, required, type, default: defaultValue, short: title, long: description }) => {
      const details = [type, ...(defaultValue === undefined ? [] : [`[${defaultValue}]`])].join(', ');
      return `${name}${required ? '*' : ''} (${details}): ${title}\n${wrap(description, 80, '    ')}`;
    },
  );
  const operationLines = actions.map(({ name = '', timeout = '', interval }) => {
    const every = interval === undefined || interval === '0' ? '' : ` interval=${interval}`;
    return `    ${name.padEnd(14)} timeout=${timeout}${every}\n`;
  });
  const text = `${short === '' ? agent : `${short} (${agent})`}

${wrap(long, 80, '')}
Parameters (*: required, []: default):

${parameterTexts.join('\n')}
Operations' defaults (advisory minimum):

${operationLines.join('')}`;
  return { data: { agent, short, long, parameters, actions }, text };
}
