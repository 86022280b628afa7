/** Reads and copies small ELF files that are arranged like the two kinds of Node.js installation. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { privateNode } from '../../../packaging/layout.ts';
import { runtimeLicenses } from '../../../packaging/runtime/licenses.ts';
import { copyRuntime } from '../../../packaging/runtime/relocate.ts';
import { type Runtime, readBinary, readRuntime, systemNeeds } from '../../../packaging/runtime/runtime.ts';
import { write } from '../../../packaging/tools.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

function elf({
  machine = 62,
  libc = 'libc.so.6',
  glibc = '2.28',
  needs = [] as string[],
  runpath = '',
  text = '',
}): Buffer {
  const [versions, dynamic, table] = [176, 208, 512];
  const head = Buffer.alloc(table);
  let strings = '\0';
  const add = (value: string): number => {
    strings += `${value}\0`;
    return strings.length - value.length - 1;
  };
  const put = (at: number, step: number, values: readonly number[]): void => {
    for (const [index, value] of values.entries()) head.writeUInt32LE(value, at + index * step);
  };
  head.write('\x7fELF\x02\x01');
  put(18, 14, [machine, 64]);
  put(54, 2, [56, 2]);
  put(versions, 4, [0x10001, add(libc), 16, 0, 0, 0, add(`GLIBC_${glibc}`), 0]);
  const needed = [libc, ...needs].flatMap((name) => [1, add(name)]);
  put(dynamic, 8, [5, table, 0x6ffffffe, versions, ...needed, ...(runpath ? [29, add(runpath)] : [])]);
  put(64, 8, [1, 0, 0, 0, table + strings.length, 0, 0, 2, dynamic, dynamic, 0, table - dynamic]);
  return Buffer.concat([head, Buffer.from(`${strings}${text}\0`)]);
}

function folderWith(files: Record<string, string | Buffer>): string {
  const folder = temporaryDirectory();
  for (const [name, content] of Object.entries(files)) write(join(folder, name), content);
  return folder;
}

function copyOf(runtime: Runtime): string {
  const tree = temporaryDirectory();
  copyRuntime(runtime, tree);
  return tree;
}

const read = (folder: string): Runtime => readRuntime(folder, '20.19');
const text = 'node.js/v22.3.0';
const runpath = '$ORIGIN/../lib';

it('reads the running Node.js', () => {
  expect(readBinary(process.execPath).elf.needs.get('libc.so.6')).toContainEqual(expect.stringMatching(/^GLIBC_2\./));
});

it("an official build is copied unchanged, and uses the system's libstdc++", () => {
  const program = elf({ text, needs: ['libstdc++.so.6', 'libm.so.6'] });
  const runtime = read(folderWith({ 'bin/node': program, LICENSE: 'terms' }));
  expect(systemNeeds(runtime, [])).toEqual({ glibc: '2.28', libraries: ['libstdc++.so.6'] });
  expect([...runtimeLicenses(runtime)]).toEqual([['Node.js 22.3.0', 'terms']]);
  expect(readFileSync(join(copyOf(runtime), privateNode))).toEqual(program);
});

it('an official build without its licence file names the address of that text', () => {
  const licenses = runtimeLicenses(read(folderWith({ 'bin/node': elf({ text }) })));
  expect(licenses.get('Node.js 22.3.0')).toContain('/v22.3.0/LICENSE');
});

it('the copy of the running Node.js starts, and takes no libatomic from the system', () => {
  const copy = join(copyOf(read(process.execPath)), privateNode);
  const maps = execFileSync(copy, ['-p', "fs.readFileSync('/proc/self/maps', 'utf8')"], { encoding: 'utf8' });
  expect(maps).toContain(copy);
  expect(maps).not.toMatch(/linux-gnu\/libatomic/);
});

it('a release refuses an official build without its licence file', () => {
  const check = (files: object) => () =>
    runtimeLicenses(read(folderWith({ 'bin/node': elf({ text }), ...files })), true);
  expect(check({})).toThrow('The licence of Node.js 22.3.0 is missing');
  expect(check({ LICENSE: 'terms' })).not.toThrow();
});

it('a shared build gives its architecture and the newest glibc that it needs, and its copy uses its own libraries', () => {
  const runtime = read(
    folderWith({
      'bin/node': elf({ machine: 183, needs: ['libnode.so.127'], runpath, glibc: '2.4' }),
      'lib/libnode.so.127': elf({ machine: 183, needs: ['libuv.so.1'], text }),
      'lib/libuv.so.1': elf({ machine: 183, glibc: '2.38' }),
    }),
  );
  expect(runtime.architecture.debian).toBe('arm64');
  expect(systemNeeds(runtime, [])).toEqual({ glibc: '2.38', libraries: [] });
  expect(() => runtimeLicenses(runtime)).toThrow('licence of libnode.so.127 is missing');
  const program = readBinary(join(copyOf(runtime), privateNode));
  expect(program.bytes.readUInt32LE(program.elf.searchPath?.tagOffset)).toBe(15);
});

it("the copy of conda's OpenSSL reads nothing from the environment's folder", () => {
  const paths = 'OPENSSLDIR: "/tmp/env/ssl"\0/tmp/env/ssl/certs\0/tmp/env/lib/ossl-modules\0next';
  const crypto = elf({ text: paths });
  const folder = folderWith({
    'bin/node': elf({ text, runpath, needs: ['libcrypto.so.3'] }),
    'lib/libcrypto.so.3': crypto,
    'conda-meta/history': '',
  });
  const copy = readFileSync(join(copyOf(read(folder)), privateNode, '../../lib/libcrypto.so.3'));
  expect(copy.includes('/tmp/env')).toBe(false);
  expect(copy.indexOf('/etc/ssl/certs\0')).toBe(crypto.indexOf('/tmp/env/ssl/certs'));
  expect(copy.indexOf('next')).toBe(crypto.indexOf('next'));
});

it.each<[string, Record<string, string | Buffer>]>([
  ['has no bin/node', {}],
  ['needs libuv.so.1, which is missing', { 'bin/node': elf({ text, needs: ['libuv.so.1'] }) }],
  ['not a 64-bit Linux binary', { 'bin/node': '#!/bin/sh\n' }],
  ['is damaged', { 'bin/node': elf({ text }).subarray(0, 100) }],
  ['is not Node.js', { 'bin/node': elf({}) }],
  ['20.9.0, which is too old', { 'bin/node': elf({ text: 'node.js/v20.9.0' }) }],
  ['neither for x86-64 nor for arm64', { 'bin/node': elf({ text, machine: 243 }) }],
  ['does not use glibc', { 'bin/node': elf({ text, libc: 'libc.musl-x86_64.so.1' }) }],
  ['cannot be moved', { 'bin/node': elf({ text, needs: ['libuv.so.1'] }), 'lib/libuv.so.1': elf({}) }],
  [
    'another architecture',
    { 'bin/node': elf({ text, needs: ['libuv.so.1'] }), 'lib/libuv.so.1': elf({ machine: 183 }) },
  ],
])('refuses a runtime: %s', (message, files) => {
  expect(() => read(folderWith(files))).toThrow(message);
});
