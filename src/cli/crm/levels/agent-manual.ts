/**
 * Turns the XML metadata of a resource agent into the page that `crm ra info` prints: its description, its parameters
 * and its advised timeouts. The layout is that of crmsh. `data` has the same content for `--json`.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { wrap } from '../../common/text.ts';
import { readElement } from './lenient-xml.ts';

export interface Manual {
  readonly data: object;
  readonly text: string;
}

const childNamed = ({ children }: RawElement, name: string): RawElement | undefined =>
  children.find((child) => child.name === name);

const textIn = (element: RawElement | undefined): string => (element?.text ?? '').replace(/\s+/g, ' ').trim();

export function manualOf(metadata: string, agent: string): Manual {
  const root = readElement(metadata);
  const parameters = (root === undefined ? [] : (childNamed(root, 'parameters')?.children ?? [])).map((parameter) => {
    const content = childNamed(parameter, 'content')?.attributes ?? {};
    return {
      name: parameter.attributes['name'] ?? '',
      required: /^(1|true|yes)$/i.test(parameter.attributes['required'] ?? ''),
      type: content['type'] ?? 'string',
      ...(content['default'] === undefined || content['default'] === '' ? {} : { default: content['default'] }),
      short: textIn(childNamed(parameter, 'shortdesc')),
      long: textIn(childNamed(parameter, 'longdesc')),
    };
  });
  const actions = (root === undefined ? [] : (childNamed(root, 'actions')?.children ?? [])).map(
    ({ attributes }) => attributes,
  );
  const short = root === undefined ? '' : textIn(childNamed(root, 'shortdesc'));
  const long = root === undefined ? '' : textIn(childNamed(root, 'longdesc'));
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
