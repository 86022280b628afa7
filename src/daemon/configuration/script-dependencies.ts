/**
 * Finds a missing dependency of a script in resource.d or init.d: its interpreter, or a file that it sources. For
 * example, Heartbeat's scripts source the shell functions of the package resource-agents, and remain installed when
 * that package is removed. The script is only read, never run. The configuration check and the reload use the result.
 */
import { existsSync } from 'node:fs';
import { shebangFault } from '../../io/agents/shebang.ts';
import { readStart } from '../../io/files/file-start.ts';

const readBytes = 64 * 1024;
const depthMax = 4;

/**
 * A path under /etc/ha.d is also looked up in the directory that is being checked, which may be a copy from another
 * machine.
 */
const usualDirectory = '/etc/ha.d/';

/** Returns the missing file, or undefined if none is known to be missing. */
export function missingDependency(script: string, haDirectory = usualDirectory): string | undefined {
  const text = readStart(script, readBytes);
  // `shebangFault` checks the `#!` line. Only a missing interpreter matters here, not DOS line ends.
  const fault = shebangFault(script);
  if (fault?.kind === 'interpreter') return fault.interpreter;
  const interpreter = /^#!\s*(\/\S+)/.exec(text)?.[1];
  // Sourced files are looked for only if the `#!` line names a shell directly, or if there is no such line.
  if (interpreter !== undefined && !/sh$/.test(interpreter)) return undefined;
  return missingSource(text, new Map(), depthMax, haDirectory);
}

/**
 * Returns the first sourced file that does not exist. `names` collects the script's variable assignments, to resolve
 * paths such as `$OCF_DIR/functions`.
 */
function missingSource(
  text: string,
  names: Map<string, string>,
  depth: number,
  haDirectory: string,
): string | undefined {
  for (const line of text.split('\n')) {
    // The two patterns match `NAME=value` and `${NAME:=value}`. The first assignment of a name is the one that counts.
    for (const [, name, value] of line.matchAll(/(?:^|[\s;])(?:export\s+)?([A-Za-z_]\w*)=("[^"]*"|'[^']*'|[^\s;]*)/g))
      if (!names.has(name!)) names.set(name!, expand(value!, names));
    for (const [, name, value] of line.matchAll(/\$\{([A-Za-z_]\w*):?=([^}]*)\}/g))
      if (!names.has(name!)) names.set(name!, expand(value!, names));
    const written = /^\s*(?:\.|source)\s+("[^"]+"|[^\s;&|]+)/.exec(line)?.[1];
    if (written === undefined) continue;
    const file = expand(written, names);
    // A path with unresolved variables cannot be checked, and a file that the script tests for first is optional.
    if (!/^\/[\w./+-]+$/.test(file) || isTestedFirst(text, written)) continue;
    const path = file.replace(/\/{2,}/g, '/');
    const place = [path, path.replace(usualDirectory, `${haDirectory}/`)].find((candidate) => existsSync(candidate));
    if (place === undefined) return path;
    const deeper = depth > 0 ? missingSource(readStart(place, readBytes), names, depth - 1, haDirectory) : undefined;
    if (deeper !== undefined) return deeper;
  }
  return undefined;
}

/** Removes the outer quotes and substitutes variables. An unknown variable without a default stays as it is written. */
function expand(written: string, names: ReadonlyMap<string, string>): string {
  return written
    .replace(/^["']|["']$/g, '')
    .replace(/\$\{([A-Za-z_]\w*)(?::?[-=]([^}]*))?\}|\$([A-Za-z_]\w*)/g, (whole, braced, fallback, bare) => {
      return names.get(braced ?? bare) ?? fallback ?? whole;
    });
}

/** Returns true if the script tests for the file, as in `[ -f FILE ] && . FILE` or `test -r FILE || exit 0`. */
function isTestedFirst(text: string, written: string): boolean {
  const bare = written.replace(/^["']|["']$/g, '');
  return ['-f', '-e', '-r', '-s', '-x'].some(
    (test) => text.includes(`${test} ${bare}`) || text.includes(`${test} "${bare}`),
  );
}
