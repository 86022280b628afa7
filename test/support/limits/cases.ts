/** One oversized input for each limit on input in docs/reference/limits.md, with the code that reads it. */
import { once } from 'node:events';
import { mkdirSync, truncateSync, writeFileSync } from 'node:fs';
import { IncomingMessage } from 'node:http';
import { createConnection, Socket } from 'node:net';
import { join } from 'node:path';
import { readConfigurationText, readSettingsText } from '../../../src/admin/input-text.ts';
import { keepalivedFiles } from '../../../src/admin/keepalived-files.ts';
import { cibBytesMax, readInput } from '../../../src/admin/procedures/switch/conversion.ts';
import { exceededLimit } from '../../../src/cli/crm/configure/text-limits.ts';
import { jsonParser } from '../../../src/core/base/json.ts';
import { success } from '../../../src/core/base/result.ts';
import { parseLimitedCib } from '../../../src/core/cib/limits/limits.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { readLines } from '../../../src/core/migration/keepalived/lines.ts';
import { Report } from '../../../src/core/migration/keepalived/report.ts';
import { importPacemakerCib } from '../../../src/core/migration/pacemaker/import-pacemaker-cib.ts';
import { createControlServer } from '../../../src/daemon/control/control-server.ts';
import { readOcfParameters } from '../../../src/io/agents/ocf-parameters.ts';
import { serveCib } from '../../../src/planner/cib-server.ts';
import { readFromOperator, readFromRoot } from '../../../src/planner/submitted-document.ts';
import { readBody } from '../../../src/serve/web/http.ts';
import {
  cibWith,
  doublingRules,
  longPairs,
  members,
  meta,
  pair,
  primitive,
  primitives,
  tagOf,
  times,
} from './documents.ts';

/** Builds the input in a folder, and returns the step that is measured. That step returns or throws the refusal. */
type Prepare = (folder: string) => () => unknown;

/** `stated` is the limit in the words of the manual, and `refusal` is a part of the answer as JSON. */
export type LimitCase = readonly [name: string, stated: string, refusal: string, prepare: Prepare];

const mebibyte = 1 << 20;

const reading =
  (read: (text: string, folder: string) => unknown) =>
  (build: () => string): Prepare =>
  (folder) => {
    const text = build();
    return () => read(text, folder);
  };

const file =
  (bytes: number, read: (path: string, folder: string) => unknown, name = 'large'): Prepare =>
  (folder) => {
    const path = join(folder, name);
    mkdirSync(join(path, '..'), { recursive: true });
    writeFileSync(path, '');
    truncateSync(path, bytes + 1);
    return () => read(path, folder);
  };

const keepalived =
  (files: number, textOf: (at: number) => string): Prepare =>
  (folder) => {
    for (let at = 0; at < files; at++) writeFileSync(join(folder, `${at}.conf`), textOf(at));
    return () => {
      const report = new Report();
      readLines(keepalivedFiles(join(folder, '0.conf')), 'node1', report);
      return report.refusal;
    };
  };

async function exchange(path: string, line: string): Promise<string> {
  const client = createConnection({ path, allowHalfOpen: true });
  let answer = '';
  client.on('data', (chunk) => {
    answer += chunk;
  });
  client.write(`${line}\n`);
  while (!answer.includes('"ok":')) await once(client, 'data');
  client.destroy();
  return answer;
}

const cibSocket = (uid: number) =>
  reading(async (line, folder) => {
    const access = { rules: [], builtIn: [], ownerUid: 0 };
    const server = await serveCib(folder, access, async () => success({}), { identify: () => ({ uid, gids: [] }) });
    return server.ok && exchange(join(folder, 'cib.sock'), line).finally(() => server.value.close());
  });

const controlSocket = (name: string) =>
  reading(async (line, runDir) => {
    const quiet = { node: 'node1', version: '', log: { write() {} }, fault() {} };
    const server = await createControlServer({ ...quiet, runDir, handle: async () => success({}) });
    return server.ok && exchange(join(runDir, name), line).finally(() => server.value.close());
  });

const webBody = reading((text) => {
  const request = new IncomingMessage(new Socket());
  request.headers['content-type'] = 'application/json';
  request.push(text);
  request.push(null);
  return readBody(request, jsonParser({}));
});

const xml = reading(parseLimitedCib);
const statements = reading(exceededLimit);
const commit = reading((text) => readFromRoot(text, cibWith('')));
const operatorCommit = reading((text) => readFromOperator(text, cibWith(primitive('r0')), []));
const pacemakerImport = reading((text) => {
  const parsed = parseCib(text);
  return parsed.ok && importPacemakerCib(parsed.value.positions.root, ['node1', 'node2']).refusals;
});

const over = (measure: string): string => `"measure":"${measure}"`;
const nested = (levels: number): string => '['.repeat(levels) + ']'.repeat(levels);
const withMeta = (content: string): string => cibWith(primitive('r0', meta(content)));
const cloned = (count: number, content: string): string =>
  cibWith(`<clone id="c">${meta(content)}<group id="g">${primitives(count)}</group></clone>`);
const locations = (count: number, subject: string): string =>
  times(count, (at) => `<rsc_location id="l${at}" ${subject} node="node1" score="1"/>`);
const orders = (count: number, id: string): string =>
  times(count, (at) => `<rsc_order id="o${at}" first="${id}" then="${id}"/>`);
const derived = (content: string): string =>
  `<template id="t" class="ocf" provider="heartbeat" type="Dummy">${content}</template>${times(500, (at) => `<primitive id="r${at}" template="t"/>`)}`;
const setApart = `<rsc_colocation id="c" score="-1"><resource_set id="s">${members('resource_ref', 500)}</resource_set>${'<resource_set id-ref="s"/>'.repeat(50)}</rsc_colocation>`;
const orderedGroups = (): string =>
  cibWith(
    times(2, (at) => `<group id="g${at}">${primitives(100, `${'r'.repeat(400)}${at}-`)}</group>`),
    '<rsc_order id="o" first="g0" then="g1"/>',
  );

// biome-ignore format: one row for each case
export const limitCases: readonly LimitCase[] = [
  ['file: endless device', '64 MiB', 'limit of 64 MiB', () => () => readConfigurationText('/dev/zero')],
  ['file: settings', '1 MiB for each file', 'limit of 1 MiB', file(mebibyte, readSettingsText)],
  ['file: OCF parameters', '128 KiB', 'ocf-parameters-too-long', file(128 << 10, (_, folder) => readOcfParameters(folder, 'a', 'b'), 'conf/OCF/a/b')],
  ['XML: elements', '2,000,000 elements', 'more than 2000000', xml(() => cibWith('<a b="c"/>'.repeat(6e6)))],
  ['XML: comments', '2,000,000 elements', 'more than 2000000', xml(() => cibWith('<!---->'.repeat(9e6)))],
  ['XML: nesting', '64 levels of nesting', 'deeper than 64', xml(() => '<a>'.repeat(1e6))],
  ['XML: attributes', '256 attributes', 'more than 256', xml(() => `<a${times(1e5, (at) => ` a${at}=""`)}/>`)],
  ['CIB file: references', '| 2,000,000 |', over('elements'), xml(() => cibWith(primitives(1), doublingRules(30)))],
  ['CIB file: tags', '| 2,000,000 |', over('elements'), xml(() => cibWith(primitives(2000), orders(9, 'all'), tagOf(2000)))],
  ['CIB file: instances', '| 200,000 |', over('instances'), xml(() => cloned(500, pair('clone-max', 1000)))],
  ['statements: lines', '500,000 lines', 'more lines', statements(() => 'a\n'.repeat(3e7))],
  ['statements: words', '2,000,000 words', 'more words', statements(() => 'a '.repeat(3e7))],
  ['import pacemaker: size', '16 MiB', 'larger than 16 MiB', file(16 * mebibyte, (path) => readInput(path, cibBytesMax))],
  ['import pacemaker: resources', '| 512 |', '"resources":5000,"limit":512', pacemakerImport(() => cibWith(primitives(5000)))],
  ['import pacemaker: value', '127 KiB', over('value'), pacemakerImport(() => withMeta(longPairs(1, 140_000)))],
  ['keepalived: depth', '16 levels', '16 levels', keepalived(20, (at) => `include ${at + 1}.conf\n`)],
  ['keepalived: files', '500 files', '500 files', keepalived(10, (at) => (at < 9 ? `include ${at + 1}.conf\n`.repeat(9) : ''))],
  ['keepalived: lines', '50,000 lines', '50000 lines', keepalived(1, () => 'a\n'.repeat(5e5))],
  ['keepalived: line', '8,192 characters', '8192 characters', keepalived(1, () => 'a'.repeat(1e6))],
  ['commit: size', '16 MiB', 'configuration-too-large', commit(() => withMeta(longPairs(300, 100_000)))],
  ['commit: added elements', '300,000', over('added'), commit(() => cibWith('<a/>'.repeat(3e6)))],
  ['commit: resources', '| 512 |', 'crm-configuration-too-many', commit(() => cibWith(primitives(5000)))],
  ['commit: instances', '4,096', over('instances'), commit(() => cloned(500, pair('clone-max', 1000)))],
  ['commit: clone-max', 'each primitive | 512', over('copies'), commit(() => cloned(4, pair('clone-max', 1000)))],
  ['commit: references', '250,000', over('elements'), commit(() => cibWith(primitives(1), doublingRules(30)))],
  ['commit: chain of references', '| 128 |', over('nesting'), commit(() => cibWith(primitives(1), doublingRules(5000, 'r0', 1)))],
  ['commit: tags', '250,000', over('elements'), commit(() => cibWith(primitives(500), locations(5000, 'rsc="all"'), tagOf(500)))],
  ['commit: templates', '250,000', over('elements'), commit(() => cibWith(derived(''), orders(100, 't')))],
  ['commit: sets', '250,000', over('elements'), commit(() => cibWith(primitives(500), setApart))],
  ['commit: patterns', '250,000', over('elements'), commit(() => cibWith(primitives(500), locations(5000, 'rsc-pattern="."')))],
  ['commit: one pattern', '| 2,000 |', over('pattern'), commit(() => cibWith('', locations(1, 'rsc-pattern="((a+){99}){99}"')))],
  ['commit: ID', '1,024', over('id'), commit(() => cibWith(primitive('r'.repeat(1025))))],
  ['commit: escaped value', '127 KiB', over('value'), commit(() => withMeta(pair('note', `&amp;${'x'.repeat(15e6)}`)))],
  ['commit: all agents', '3 MiB', over('total'), commit(() => cibWith(derived(meta(longPairs(1, 100_000)))))],
  ['commit: dependencies', '3.5 MiB', over('settings'), commit(orderedGroups)],
  ['operator: added elements', '50,000', over('added'), operatorCommit(() => withMeta('<a/>'.repeat(2e6)))],
  ['operator: value', '127 KiB', over('value'), operatorCommit(() => withMeta(longPairs(1, 7e6)))],
  ['operator: one agent', '512 KiB', over('environment'), operatorCommit(() => withMeta(longPairs(20_000, 100)))],
  ['cib.sock: size for root', '40 MiB', 'frame-oversized', cibSocket(0)(() => ' '.repeat(41 * mebibyte))],
  ['cib.sock: size for others', '8 MiB', 'frame-oversized', cibSocket(4711)(() => ' '.repeat(9 * mebibyte))],
  ['cib.sock: nesting', '32 levels', '32 levels', cibSocket(0)(() => nested(19 * mebibyte))],
  ['cib.sock: values', '4,096 values', '4096 values', cibSocket(0)(() => `[${'{},'.repeat(13 * mebibyte)}0]`)],
  ['status.sock: size', '16 KiB', 'frame-oversized', controlSocket('status.sock')(() => ' '.repeat(17 << 10))],
  ['status.sock: nesting', '32 levels', '32 levels', controlSocket('status.sock')(() => `{"id":1,"v":${nested(8000)}}`)],
  ['oper.sock: size', '1 MiB on the others', 'frame-oversized', controlSocket('oper.sock')(() => ' '.repeat(2 * mebibyte))],
  ['oper.sock: values', '4,096 values', '4096 values', controlSocket('oper.sock')(() => `[${'{},'.repeat(3e5)}0]`)],
  ['web: size', '16 KiB', 'web-body-too-large', webBody(() => ' '.repeat(mebibyte))],
  ['web: nesting', '32 levels', '32 levels', webBody(() => nested(8000))],
];
