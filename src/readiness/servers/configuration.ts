/** Reads a server's configuration with the files that it includes. It recognizes paths, and parses nothing else. */
import { dirname, join, resolve } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import type { User } from '../../io/system/users.ts';
import { authorOf, type Reached, reach } from '../units/chosen-paths.ts';
import type { Unit } from '../units/unit.ts';
import { expandWildcards, newBudget, statusOf, textAt, textBytesMax } from '../units/unit-files.ts';
import type { Server } from './table.ts';
import { type Authored, type Expansion, Variables } from './variables.ts';

export interface Configuration {
  /** Also the missing files, and the patterns of includes. */
  readonly files: readonly string[];
  /** The files with code that the server loads. */
  readonly modules: readonly string[];
  /** It is false if a limit was reached or a variable is unknown, so that the server may load further files. */
  readonly isWhole: boolean;
  /** The beginnings of all files, without comments. */
  readonly text: string;
}

const filesMax = 4096;
const bytesMax = 32 << 20;
const include = /(?:^|[;{}])[ \t]*(?:include(?:optional|-toplevel)?:?[ \t]+|conf-(?:file|dir)=)["']?([^\s"';,]+)/gim;
const loadedCode =
  /\b(?:load_module|LoadModule[ \t]+\w+|LoadFile|lua-load[\w-]*|perl_?(?:Config)?require|init_by_lua_file|conf-script)[ \t=]+["']?((?:\/|\$\{)[^\s"';]+)/gi;
const read = new WeakMap<Unit, Configuration>();

export function configurationOf(unit: Unit, server: Server): Configuration {
  const files = server.files.map((file) => resolve(unit.workingDirectory, file));
  const configuration = read.get(unit) ?? withRightsOf(unit.fileUser, () => follow(files, server));
  read.set(unit, configuration);
  return configuration;
}

function follow(first: readonly string[], server: Server): Configuration {
  const base = dirname(first.find(statusOf) ?? '/').replace(/(?<=httpd)\/conf$/, '');
  /** Each file with the other user who has included it. */
  const files = new Map<string, User | undefined>(first.map((file) => [file, undefined]));
  const texts: string[] = [];
  const modules = [...server.test.join(' ').matchAll(loadedCode)].map(([, path = '']) => path);
  const variables = server.variables && new Variables(server.variables);
  /** The includes with a variable, which a file that is read later may define. */
  const deferred: Authored[] = [];
  const budget = newBudget();
  let bytesLeft = bytesMax;
  const isWhole = (): boolean =>
    Math.max(files.size, modules.length, deferred.length) <= filesMax && bytesLeft >= 0 && budget.names >= 0;
  const add = (paths: readonly string[], author: User | undefined): void => {
    for (const path of paths) if (files.size <= filesMax && !files.has(path)) files.set(path, author);
  };
  const expand = (pattern: Authored): Expansion => variables?.expand(pattern) ?? { paths: [pattern], isWhole: true };
  const readFile = (reached: Reached): void => {
    bytesLeft -= reached.status.size;
    const text = isWhole() ? textAt(reached, bytesMax).replace(/(^|[ \t])(#|\/\/).*/gm, '') : '';
    texts.push(text.slice(0, textBytesMax));
    const author = reached.chooser ?? authorOf(reached.status);
    variables?.readFrom({ text, author });
    for (const [, path = ''] of text.matchAll(loadedCode)) if (isWhole()) modules.push(path);
    for (const [, path = ''] of text.matchAll(include))
      if (!variables || !path.includes('${')) add([resolve(base, path)], author);
      else if (isWhole()) deferred.push({ text: path, author });
  };
  let done = 0;
  for (const [file, author] of files) {
    if (!isWhole()) break;
    const status = statusOf(file);
    const addMatches = (): void => add(expandWildcards(status?.isDirectory() ? join(file, '*') : file, budget), author);
    if (status?.isFile()) reach(file, readFile, author);
    else if (author === undefined || process.geteuid!() !== 0) addMatches();
    else withRightsOf(author, addMatches);
    if (++done < files.size) continue;
    for (const path of deferred.flatMap((one) => expand(one).paths)) add([resolve(base, path.text)], path.author);
  }
  const code = modules.map((text) => expand({ text, author: undefined }));
  return {
    files: [...files.keys()],
    modules: code.flatMap(({ paths }) => paths.map(({ text }) => resolve(base, text))),
    isWhole: isWhole() && [...deferred.map(expand), ...code].every((one) => one.isWhole),
    text: texts.join('\n'),
  };
}
