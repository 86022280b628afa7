/**
 * Hides the machine's cluster software from the test process. The product has fixed paths for it, and an ordinary user
 * may have no mount namespace, so this wraps the functions of Node.js. A read or a connection finds nothing, as on a
 * machine without that software. An attempt to change or run such a file is refused and recorded.
 *
 * Node.js children, such as a real daemon, load this module too, so it may import only modules of Node.js. Other
 * programs are not covered.
 */
import childProcess from 'node:child_process';
import fs from 'node:fs';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { promisify } from 'node:util';

const hiddenPaths: readonly string[] = [
  '/etc/(ha\\.d|heartbeat|init\\.d|corosync|pacemaker|keepalived|default/sbd|sysconfig/sbd)',
  '(/var)?/run/(heartbeat[^/]*|pairbeat[^/]*|resource-agents)',
  '/var/lib/(heartbeat|pacemaker)',
  '/var/log/ha-[^/]*',
  '/usr(/local)?/lib(64)?/(ocf|stonith)',
  '(/usr|/usr/local)?/sbin/(fence_[^/]*|stonith|sbd)',
  '(/etc|/run|/lib|/usr/lib|/usr/local/lib)/systemd/system',
  '/sys/class/watchdog',
  '/dev/watchdog\\d*',
];
const hiddenPattern = new RegExp(`^(${hiddenPaths.join('|')})(/|$)`);
const isHidden = (path: unknown): boolean => typeof path === 'string' && hiddenPattern.test(path);

type Call = (this: unknown, ...args: unknown[]) => unknown;
/** Returns the arguments with which the original function is called. */
type Filter = (args: unknown[]) => unknown[];

const refused: string[] = [];
let isInstalled = false;

/** Returns the paths that were refused since the last call. The product may have caught the error. */
export function takeRefusedPaths(): string[] {
  return refused.splice(0);
}

function refuseAt(...positions: number[]): Filter {
  return (args) => {
    const path = positions.map((position) => args[position]).find(isHidden);
    if (path === undefined) return args;
    refused.push(String(path));
    throw new Error(`A test must not change or run ${path}. Use a temporary directory.`);
  };
}

const redirect: Filter = (args) => (isHidden(args[0]) ? [`/nonexistent${args[0]}`, ...args.slice(1)] : args);

const filterOpen: Filter = (args) => {
  const [, flags] = args;
  const { O_WRONLY, O_RDWR, O_CREAT } = fs.constants;
  const writes = typeof flags === 'string' ? /[wa+]/.test(flags) : Number(flags) & (O_WRONLY | O_RDWR | O_CREAT);
  return writes ? refuseAt(0)(args) : redirect(args);
};

/** Applies a filter to the path of a Unix socket, which is either the first argument or its field `path`. */
function forSocket(filter: Filter): Filter {
  return (args) => {
    const options = args[0] as { path?: unknown } | undefined;
    return isHidden(options?.path)
      ? [{ ...options, path: filter([options?.path])[0] }, ...args.slice(1)]
      : filter(args);
  };
}

/** A `data:` URL works in a child without a TypeScript loader, and for a user who cannot read the checkout. */
const isChild = import.meta.url.startsWith('data:');
let ownUrl: string | undefined = isChild ? import.meta.url : undefined;

function preloadOption(): string {
  if (ownUrl === undefined) {
    const { transformSync }: typeof import('esbuild') = createRequire(import.meta.url)('esbuild');
    const { code } = transformSync(fs.readFileSync(import.meta.filename), { loader: 'ts', minify: true });
    ownUrl = `data:text/javascript;base64,${Buffer.from(code).toString('base64')}`;
  }
  return ` --import=${ownUrl}`;
}

/**
 * Adds the option for Node.js. It stays in the child's environment, because the daemon executes itself again. Other
 * programs do not inherit it: the demo's nodes have an /etc/ha.d of their own.
 */
const filterSpawn: Filter = (args) => {
  const [file, words, ...rest] = refuseAt(0)(args);
  const isNode = file === process.execPath;
  if (!(isNode || isChild) || !Array.isArray(words)) return args;
  const options = (typeof rest[0] === 'function' ? undefined : rest.shift()) as childProcess.SpawnOptions | undefined;
  const env = options?.env ?? process.env;
  const given = (env['NODE_OPTIONS'] ?? '').replace(preloadOption(), '');
  const NODE_OPTIONS = isNode ? `${given}${preloadOption()}` : given || undefined;
  return [file, words, { ...options, env: { ...env, NODE_OPTIONS } }, ...rest];
};

function filtered(original: Call, filter: Filter): Call {
  const wrapper: Call = function (...args) {
    return original.apply(this, filter(args));
  };
  for (const variant of ['native', promisify.custom]) {
    const call: Call | undefined = Reflect.get(original, variant);
    if (call !== undefined && call !== original) Reflect.set(wrapper, variant, filtered(call, filter));
  }
  return wrapper;
}

/** Wraps the named functions and their synchronous forms. */
function wrap(module: object, names: readonly string[], filter: Filter): void {
  const functions = module as Record<string, Call | undefined>;
  for (const name of names.flatMap((base) => [base, `${base}Sync`])) {
    const original = functions[name];
    if (original !== undefined) functions[name] = filtered(original, filter);
  }
}

export function hideMachinePaths(): void {
  if (isInstalled) return;
  isInstalled = true;
  for (const module of [fs, fs.promises]) {
    wrap(module, ['access', 'exists', 'stat', 'lstat', 'statfs', 'realpath', 'readlink'], redirect);
    wrap(module, ['readFile', 'readdir', 'opendir', 'watch'], redirect);
    wrap(module, ['open'], filterOpen);
    wrap(module, ['writeFile', 'appendFile', 'truncate', 'mkdir', 'mkdtemp', 'rm', 'rmdir', 'unlink'], refuseAt(0));
    wrap(module, ['chmod', 'chown', 'lchown', 'utimes'], refuseAt(0));
    wrap(module, ['rename', 'copyFile', 'cp', 'link'], refuseAt(0, 1));
    wrap(module, ['symlink'], refuseAt(1));
  }
  wrap(childProcess, ['spawn', 'execFile'], filterSpawn);
  wrap(net, ['connect', 'createConnection'], forSocket(redirect));
  wrap(net.Server.prototype, ['listen'], forSocket(refuseAt(0)));
  // Fence agents share their directory with programs that the tests need.
  const list = fs.readdirSync as (...args: unknown[]) => unknown[];
  Reflect.set(fs, 'readdirSync', (...args: unknown[]) =>
    list(...args).filter((name) => !isHidden(`${args[0]}/${name}`)),
  );
  syncBuiltinESMExports();
}

if (isChild) hideMachinePaths();
