/**
 * `crm_error`: explains an exit code of Pacemaker's commands (`-X`), or an error number of the system. It needs no
 * cluster.
 */
import { constants } from 'node:os';
import { getSystemErrorMap } from 'node:util';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { CrmCommand } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { exitCodeTexts } from '../../common/pacemaker/exit-code-texts.ts';

export const crmError: CrmCommand = {
  summary: 'Explains an exit code or a system error number.',
  synopsis: '[-X] [-n] [-l | CODE ...]',
  examples: [['Explain exit code 105:', 'crm_error -X 105']],
  optionTable: [
    { long: 'exit', short: 'X', exclusive: 'kind', help: 'treat CODE as an exit code of these commands' },
    { long: 'rc', short: 'r', exclusive: 'kind', help: 'treat CODE as a system error number (default)' },
    { long: 'name', short: 'n', help: 'also print the symbolic name' },
    { long: 'list', short: 'l', help: 'list all codes' },
  ],
  takesWords: (options) => !options.has('list'),
  async run(call) {
    const { options } = call;
    const malformed = options.words.find((word) => !/^-?\d+$/.test(word));
    if (malformed !== undefined) {
      call.printError(`crm_error: "${malformed}" is not a number`);
      return exitCodes.usage;
    }
    const texts = options.has('exit') ? exitCodeTexts : systemErrors();
    const isList = options.words.length === 0;
    for (const code of isList ? [...texts.keys()] : options.words.map(Number)) {
      const [name, description] = texts.get(code) ?? ['Unknown', `Unknown error ${code}`];
      let line = description;
      if (options.has('name')) line = isList ? `${name.padEnd(27)}${description}` : `${name} - ${description}`;
      if (isList) line = `${String(code).padStart(5)}: ${line}`;
      call.print(line, element('result-code', { code, name: options.has('name') ? name : undefined, description }));
    }
    return exitCodes.ok;
  },
};

/** Returns the name and description of each errno value, capitalized as by strerror(3). */
function systemErrors(): Map<number, readonly [string, string]> {
  const texts = new Map([...getSystemErrorMap()].map(([number, [name, text]]) => [name, [-number, text] as const]));
  const known = Object.entries(constants.errno).map(([name, number]): [number, readonly [string, string]] => {
    const text = texts.get(name)?.[1] ?? name;
    return [number, [name, `${text.charAt(0).toUpperCase()}${text.slice(1)}`]];
  });
  return new Map([[0, ['OK', 'OK'] as const], ...known.sort(([first], [other]) => first - other)]);
}
