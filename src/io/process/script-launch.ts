/**
 * Makes an interpreter read its script from an open file, while the script still sees its usual name. Passing
 * /proc/self/fd/3 as the script would break `$0`, and every script that finds its other files through it.
 */
import type { Command, Language } from './command-forms.ts';

export interface Launch extends Command {
  /** The name that the program sees, if it differs from `file`. */
  readonly argv0?: string;
  /** An open file that the program gets as descriptor 3. */
  readonly script?: number;
  readonly variables?: Readonly<Record<string, string>>;
}

/** The descriptor is closed first, because a service that the script starts would keep its file system busy. */
const shellLoader = 'eval "exec 3<&-; $(/bin/cat <&3 || echo exit 126)"';
/** With -c, the call stack lacks the script's own frame. Bash accepts that only from the environment. */
const bashLoader = `declare -a +x BASH_SOURCE BASH_LINENO FUNCNAME; ${shellLoader}`;
const pythonLoader = `def _load():
 import os, sys
 del sys.argv[0], globals()['_load']
 name = globals()['__file__'] = sys.argv[0]
 if sys.path[0] == '': sys.path[0] = os.path.dirname(os.path.realpath(name))
 with os.fdopen(3, 'rb') as script: return compile(script.read(), name, 'exec')
exec(_load())`;

/** `at` is the position of the script's name in `args`. */
export function readingDescriptor(
  language: Exclude<Language, 'other'>,
  args: readonly string[],
  at: number,
): Pick<Launch, 'args' | 'variables'> {
  const options = args.slice(0, at).filter((word) => !/^--?$/.test(word));
  const [name = '', ...rest] = args.slice(at);
  // Perl takes what follows the descriptor as the script's name.
  if (language === 'perl') return { args: [...options, `/dev/fd/3/${name}`, ...rest] };
  const loader = { sh: shellLoader, bash: bashLoader, python: pythonLoader }[language];
  const variables = language === 'bash' ? { BASH_SOURCE: name, BASH_LINENO: '0', FUNCNAME: 'main' } : {};
  return { args: [...options, '-c', loader, name, ...rest], variables };
}

/** Returns the options of `spawn` that carry out a launch. `streams` are the three standard ones. */
export function launchOptions<Stream>(
  { file, argv0 = file, script, variables }: Launch,
  environment: NodeJS.ProcessEnv,
  streams: readonly Stream[],
): { argv0: string; env: NodeJS.ProcessEnv; stdio: (Stream | number)[] } {
  return {
    argv0,
    env: { ...environment, ...variables },
    stdio: [...streams, ...(script === undefined ? [] : [script])],
  };
}
