/** The system calls that only the sandbox needs. */
import { getSystemErrorName } from 'node:util';
import { loadKoffi } from '../../io/system/koffi.ts';

/** The flags of mount(2). */
export const mountFlags = { readOnly: 1, noSuid: 2, noDevices: 4, noExec: 8, remount: 32, bind: 4096 } as const;

const declared = new Map<string, (...args: readonly unknown[]) => unknown>();

/** Calls the function with this C prototype, and throws if it fails. */
export function call(prototype: string, ...args: readonly unknown[]): number {
  const koffi = loadKoffi();
  const target = declared.get(prototype) ?? koffi.load(null).func(prototype);
  declared.set(prototype, target);
  const result = Number(target(...args));
  if (result >= 0) return result;
  const code = getSystemErrorName(-koffi.errno());
  const texts = args.filter((value) => typeof value === 'string' && value.startsWith('/')).slice(0, 2);
  throw Object.assign(new Error(`${/(\w+)\(/.exec(prototype)?.[1]}(${texts.join(', ')}) fails with ${code}`), { code });
}

export const mount = (source: string, target: string, type: string, flags: number, options: string = ''): void =>
  void call('int mount(str, str, str, unsigned long, str)', source, target, type, flags, options || null);

/** A device stays writable through such a mount, but its owner and mode do not. */
export function bindReadOnly(source: string, target: string): void {
  mount(source, target, '', mountFlags.bind);
  mount('', target, '', mountFlags.remount | mountFlags.bind | mountFlags.readOnly | mountFlags.noSuid);
}

export function replaceProgram(command: readonly string[], environment: readonly string[]): never {
  call('int execvpe(str, const char **, const char **)', command[0], [...command, null], [...environment, null]);
  throw new Error('unreachable');
}
