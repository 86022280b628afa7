/** Tests which commands the web page may run and their limits, with a script in the place of `crm`. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { dryRunText } from '../../../src/cli/crm/levels/commit-change.ts';
import type { Result } from '../../../src/core/base/result.ts';
import { describe } from '../../../src/messages/catalogue.ts';
import type { Action } from '../../../src/protocol/web-api.ts';
import {
  actionWords,
  commandText,
  differenceWords,
  whatIfWords,
} from '../../../src/serve/web/commands/command-lines.ts';
import type { CommandLimits } from '../../../src/serve/web/commands/command-runner.ts';
import { createPageCommands } from '../../../src/serve/web/commands/index.ts';
import { until } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { pairStatus } from '../cli/crm/pair-status.ts';

const keys = ['web', '--force', 'force', "it's $(x)", 'two\nlines'];
const haresources = pairStatus(keys.map((key) => ({ key })));
const status = { ...haresources, resourceManager: 'crm' } as const;
const cleanup: Action = { kind: 'cleanup' };

let folder: string;
beforeEach(() => {
  folder = temporaryDirectory();
});

/** The script runs in the test's folder, and logs its arguments first. */
function commandsWith(script: string, limits: Partial<CommandLimits> = {}) {
  writeFileSync(join(folder, 'crm'), `cd ${folder}\necho "$*" >> log\n${script}\n`);
  return createPageCommands({
    runDir: '/run/test',
    environment: { PATH: process.env['PATH'], STATE_DIRECTORY: folder, CIB_file: 'other.xml' },
    programOf: () => ['sh', join(folder, 'crm')],
    limits: { questionMs: 600_000, ...limits },
  });
}

const started = (): string[] =>
  existsSync(join(folder, 'log')) ? readFileSync(join(folder, 'log'), 'utf8').trim().split('\n') : [];
const codeOf = (result: Result<unknown>): string => (result.ok ? 'ok' : result.problem.code);
const shown = (words: Result<readonly string[]>): string => (words.ok ? commandText(words.value) : words.problem.code);

function valueIn<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

it.each<[Action, string, string?]>([
  [{ kind: 'standby', node: 'beta', isOn: true }, 'crm node standby beta'],
  [{ kind: 'standby', node: 'beta', isOn: false }, 'crm node online beta'],
  [{ kind: 'standby', node: '--all', isOn: true }, 'page-name-unknown'],
  [{ kind: 'move', resource: 'web', node: 'beta' }, 'crm resource move web beta'],
  [{ kind: 'move', resource: 'web', node: '1h' }, 'page-name-unknown'],
  [{ kind: 'maintenance', isOn: true }, 'crm node maintenance --all', 'page-no-cluster-maintenance'],
  [{ kind: 'maintenance', resource: 'web', isOn: false }, 'crm maintenance off web', 'crm resource manage web'],
  [{ kind: 'cleanup', resource: '' }, 'page-name-unknown'],
  [{ kind: 'cleanup', resource: '--force' }, 'page-name-ambiguous'],
  [{ kind: 'cleanup', resource: 'force' }, 'page-name-ambiguous'],
  [{ kind: 'cleanup', resource: 'two\nlines' }, 'page-name-ambiguous'],
  [{ kind: 'cleanup', resource: "it's $(x)" }, `crm resource cleanup 'it'\\''s $(x)'`],
  [{ kind: 'undo' }, 'crm undo', 'page-no-undo'],
])('translates %j into %s', (action, inCrmMode, inHaresourcesMode = inCrmMode) => {
  expect(shown(actionWords(status, action))).toBe(inCrmMode);
  expect(shown(actionWords(haresources, action))).toBe(inHaresourcesMode);
});

it('refuses a node whose name crm would read as a lifetime', () => {
  const nodes = [{ name: 'reboot', online: true, standby: false, maintenance: false }];
  const odd = { ...status, cluster: { ...status.cluster!, nodes } };
  expect(shown(actionWords(odd, { kind: 'standby', node: 'reboot', isOn: true }))).toBe('page-name-ambiguous');
});

it('asks only about known events, links and plain versions', () => {
  expect(shown(whatIfWords(status, 'link-down', 'bcast/eth0'))).toBe('crm what-if link-down bcast/eth0');
  expect(shown(whatIfWords(status, 'link-down', 'eth9'))).toBe('page-name-unknown');
  expect(shown(whatIfWords(status, 'apply' as 'split', 'new.crm'))).toBe('page-name-unknown');
  expect(shown(differenceWords('--yes'))).toBe('page-name-unknown');
});

it('leaves the remark on --dry-run out of a preview', async () => {
  writeFileSync(join(folder, 'plan'), dryRunText(['+ standby']));
  const { lines } = valueIn(await commandsWith('cat plan').preview(status, cleanup, 'anna'));
  expect(lines[0]).toBe('The changes would be:');
});

it('runs an action only while its preview is the same', async () => {
  const commands = commandsWith('cat plan');
  writeFileSync(join(folder, 'plan'), 'web moves');
  const { digest } = valueIn(await commands.preview(status, cleanup, 'anna'));
  expect(codeOf(await commands.run(status, { action: { kind: 'undo' }, digest }, 'anna'))).toBe('page-preview-changed');
  writeFileSync(join(folder, 'plan'), 'web stops');
  expect(codeOf(await commands.run(status, { action: cleanup, digest }, 'anna'))).toBe('page-preview-changed');
  writeFileSync(join(folder, 'plan'), 'web moves');
  const twice = await Promise.all([1, 2].map(() => commands.run(status, { action: cleanup, digest }, 'anna')));
  expect(twice.map(codeOf)).toEqual(['ok', 'page-action-running']);
  expect(started().filter((line) => !line.startsWith('--dry-run '))).toEqual(['resource cleanup']);
});

it.each([
  ['{"difference": ["- maintenance-mode"]}', 'crm maintenance off'],
  ['{"changed": false}', 'crm node ready --all'],
])('ends the maintenance of the cluster in the way in which it began: %s', async (change, command) => {
  const preview = await commandsWith(`echo '${change}'`).preview(status, { kind: 'maintenance', isOn: false }, 'anna');
  expect(valueIn(preview).command).toBe(command);
});

it('gives each user a state folder of their own, and works only on the cluster', async () => {
  const commands = commandsWith('echo "$XDG_STATE_HOME"; echo "$PAIRBEAT_WEB_USER,$PAIRBEAT_RUN_DIR,$CIB_file"');
  const [anna, other] = await Promise.all(
    ['anna', '../anna'].map(async (user) => valueIn(await commands.preview(status, cleanup, user)).lines),
  );
  expect(anna![1]).toBe('anna,/run/test,');
  expect(other![0]).toMatch(new RegExp(`^${folder}/web-users/\\w+$`));
  expect(other![0]).not.toBe(anna![0]);
});

it('runs two commands at once, queues a few, and refuses the rest', async () => {
  const commands = commandsWith('until [ -e go ]; do sleep 0.05; done', { waiting: 1 });
  const answers = [1, 2, 3, 4].map(() => commands.whatIf(status, 'split'));
  expect(codeOf(await answers[3]!)).toBe('page-commands-busy');
  await until(() => started().length >= 2);
  expect(started()).toHaveLength(2);
  writeFileSync(join(folder, 'go'), '');
  expect((await Promise.all(answers)).map(codeOf)).toEqual(['ok', 'ok', 'ok', 'page-commands-busy']);
  expect(codeOf(await commands.whatIf(status, 'split'))).toBe('ok');
});

it.each([
  ['exec sleep 600', { questionMs: 50 }, 'page-command-timeout'],
  ['exec yes', { outputBytes: 1000 }, 'page-command-broke'],
  ['echo no json', {}, 'page-command-broke'],
])('reports a command that does "%s"', async (script, limits, code) => {
  expect(codeOf(await commandsWith(script, limits).versions(status))).toBe(code);
});

it('passes on a refusal with its advice, and masks secrets in every kind of answer', async () => {
  const refused = await commandsWith('printf "ERROR: No password=Zq7\\n  Try again.\\n" >&2; exit 1').whatIf(
    status,
    'split',
  );
  expect(refused.ok || describe(refused.problem)).toMatchObject({ what: 'No password=******', advice: 'Try again.' });
  const commands = commandsWith(`echo '{"sentence": "https://me:Zq7@host failed", "nodes": []}'`);
  expect(valueIn(await commands.explain(status, 'web')).sentence).toBe('https://******@host failed');
  expect(JSON.stringify(valueIn(await commands.whatIf(status, 'split')))).not.toContain('Zq7');
});
