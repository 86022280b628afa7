/**
 * What a script of resource.d or init.d needs and does not find: its interpreter, and the files that it reads in at its
 * beginning. The stock scripts of Heartbeat live on the functions of the package resource-agents, and go on lying there
 * when that package has been removed. The script is read, never run.
 */
import { existsSync } from 'node:fs';
import { shebangFault } from '../../io/agents/shebang.ts';
import { readStart } from '../../io/files/file-start.ts';

const readBytes = 64 * 1024;
const depthMax = 4;

/** What a script calls /etc/ha.d is the directory that is looked at: it may be a copy from another machine. */
const usualDirectory = '/etc/ha.d/';

/** The missing file; undefined when nothing is known to be missing. */
export function missingDependency(script: string, haDirectory = usualDirectory): string | undefined {
  const text = readStart(script, readBytes);
  const fault = shebangFault(script);
  if (fault?.kind === 'interpreter') return fault.interpreter;
  const interpreter = /^#!\s*(\/\S+)/.exec(text)?.[1];
  if (interpreter !== undefined && !/sh$/.test(interpreter)) return undefined;
  return missingSource(text, new Map(), depthMax, haDirectory);
}

/** `names` collects what the script sets on its way, for `. $OCF_DIR/functions`. */
function missingSource(
  text: string,
  names: Map<string, string>,
  depth: number,
  haDirectory: string,
): string | undefined {
  for (const line of text.split('\n')) {
    for (const [, name, value] of line.matchAll(/(?:^|[\s;])(?:export\s+)?([A-Za-z_]\w*)=("[^"]*"|'[^']*'|[^\s;]*)/g))
      if (!names.has(name!)) names.set(name!, expand(value!, names));
    for (const [, name, value] of line.matchAll(/\$\{([A-Za-z_]\w*):?=([^}]*)\}/g))
      if (!names.has(name!)) names.set(name!, expand(value!, names));
    const written = /^\s*(?:\.|source)\s+("[^"]+"|[^\s;&|]+)/.exec(line)?.[1];
    if (written === undefined) continue;
    const file = expand(written, names);
    // Only a plain path can be looked up, and what the script itself asks for first may be missing.
    if (!/^\/[\w./+-]+$/.test(file) || isTestedFirst(text, written)) continue;
    const path = file.replace(/\/{2,}/g, '/');
    const place = [path, path.replace(usualDirectory, `${haDirectory}/`)].find((candidate) => existsSync(candidate));
    if (place === undefined) return path;
    const deeper = depth > 0 ? missingSource(readStart(place, readBytes), names, depth - 1, haDirectory) : undefined;
    if (deeper !== undefined) return deeper;
  }
  return undefined;
}

function expand(written: string, names: ReadonlyMap<string, string>): string {
  return written
    .replace(/^["']|["']$/g, '')
    .replace(/\$\{([A-Za-z_]\w*)(?::?[-=]([^}]*))?\}|\$([A-Za-z_]\w*)/g, (whole, braced, fallback, bare) => {
      return names.get(braced ?? bare) ?? fallback ?? whole;
    });
}

/** `[ -f FILE ] && . FILE`, `test -r FILE || exit 0` */
function isTestedFirst(text: string, written: string): boolean {
  const bare = written.replace(/^["']|["']$/g, '');
  return ['-f', '-e', '-r', '-s', '-x'].some(
    (test) => text.includes(`${test} ${bare}`) || text.includes(`${test} "${bare}`),
  );
}
