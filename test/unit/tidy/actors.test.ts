/** The table in architecture.md names every file that can stop, move or fence, and no other. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

const actions = [
  /\b(stopGroup|stopRoleFirst|releaseAddresses|changeGroup|askStandby|rescue|failResource|beginMigration)\(state/,
  /\b(mustFencePeer|fencesSickPeer|fencing\.ordered) = |push\(\{\s*type: '(fence|resetByWatchdog)'/,
  /\bcommand\(\s*\{\s*verb: '(standby|takeover|setStandby|fence|failures)'/,
  /systemctl'?(\(|, )(unit, )?'(stop|kill|restart|reboot)'|(args:|engine,) \['stop', |action: 'stop', timeoutMs|'disconnect', '--force'/,
];
const acts = (code: string): boolean => actions.some((pattern) => pattern.test(code));

// These run no pair, or only stop what another actor has chosen.
const actors = sourceFiles(root, ['src', 'resource-agents'])
  .filter(
    (file) => !/^src\/(simulator|prove|demo|web|io|agent-host\/runners)\/|^resource-agents\/define-agent/.test(file),
  )
  .filter((file) => acts(read(file)));

const [table = ''] = /^\| Actor .*?\n\n/ms.exec(read('docs/internals/architecture.md')) ?? [];
const listed = [...table.matchAll(/`([^`]+)`/g)].map(([, path]) =>
  /^(src|resource-agents)\//.test(path!) ? path! : `src/core/node/${path}`,
);
const covers = (path: string, file: string): boolean =>
  path.endsWith('/') ? file.startsWith(path) : file === `${path}.ts`;

it('lists every file that can stop, move or fence', () => {
  expect(actors.length).toBeGreaterThan(20);
  expect(actors.filter((file) => !listed.some((path) => covers(path, file)))).toEqual([]);
});

it('lists nothing that cannot', () => {
  expect(listed.filter((path) => !actors.some((file) => covers(path, file)))).toEqual([]);
});

it.each(["askStandby(state, 'all')", "driver.command({ verb: 'fence', node })", "run(['systemctl', 'restart', unit])"])(
  'detects a planted actor: %s',
  (code) => expect(acts(code)).toBe(true),
);
