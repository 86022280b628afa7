import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { commandsReference, subcommandHelp, subcommands } from '../../../packaging/manual/commands-reference.ts';
import { helpMarkdown } from '../../../packaging/manual/help-markdown.ts';
import { clStatusUsage } from '../../../src/cli/heartbeat/cl-status-text.ts';
import { heartbeatUsage } from '../../../src/cli/heartbeat/daemon/heartbeat-options.ts';
import { defaultLimits } from '../../../src/daemon/control/limits.ts';
import { argumentSchemas } from '../../../src/protocol/schemas.ts';
import { controlSockets } from '../../../src/protocol/sockets.ts';
import { verbs } from '../../../src/protocol/verbs.ts';

const page = await commandsReference();
const protocol = readFileSync(join(import.meta.dirname, '../../../docs/internals/socket-protocol.md'), 'utf8');

it('lists every verb with its rights and arguments', () => {
  for (const [verb, { rights }] of Object.entries(verbs)) {
    const row = protocol.split('\n').find((line) => line.startsWith(`| \`${verb}\` | ${rights} |`));
    expect(row, `a row for ${verb}`).toBeDefined();
    const { properties } = argumentSchemas[verb as keyof typeof verbs];
    for (const name of Object.keys(properties)) expect(row).toMatch(new RegExp(`\`${name}\`|as \`standby\``));
  }
});

it('states the modes of the sockets and the limits', () => {
  const security = readFileSync(join(import.meta.dirname, '../../../docs/reference/security.md'), 'utf8');
  for (const { name, mode } of Object.values(controlSockets))
    expect(security).toMatch(new RegExp(`\\| \`${name}\` \\| 0${mode.toString(8)}`));
  const limits = readFileSync(join(import.meta.dirname, '../../../docs/reference/limits.md'), 'utf8');
  expect(limits).toContain(`| Clients per socket | ${defaultLimits.clientsPerSocket}.`);
  expect(limits).toContain(`| Pending requests per client | ${defaultLimits.requestsInFlight}.`);
  expect(limits).toContain(`| Size of a request | ${defaultLimits.frameBytes.read / 1024} KiB on \`status.sock\``);
  expect(limits).toContain(`| Unread answers | ${defaultLimits.unreadBytes / 1024 / 1024} MiB.`);
});

it('has every option of heartbeat and every sub-command of cl_status', () => {
  for (const [, option] of heartbeatUsage.matchAll(/^ {2}(-[a-zA-Z]) /gm)) expect(page).toContain(`| \`${option}\``);
  for (const [, name] of clStatusUsage.matchAll(/^ {2}([a-z]+) /gm))
    expect(page).toMatch(new RegExp(`^\\| \`${name}\\b`, 'm'));
});

it('has a section for every subcommand of pairbeat, with its options', async () => {
  expect(subcommands).toEqual(expect.arrayContaining(['status', 'add', 'add volume', 'remove web', 'help']));
  // The help of `add` repeats the options of `add postgresql`.
  for (const name of subcommands.filter((one) => one !== 'add')) {
    const section = page.split(/^#+ /m).find((part) => part.startsWith(`pairbeat ${name}\n`));
    expect(section).toContain(`\n    pairbeat ${name} `);
    for (const [, flags] of (await subcommandHelp(name)).matchAll(/^ {2}(-.*?) {2}/gm))
      if (!/^(--json|--ha-dir|--run-dir|-h,)/.test(flags!))
        expect(section).toContain(`| \`${flags!.replaceAll('|', '\\|')}\` |`);
  }
});

it('states which subcommands lack a common option', () => {
  expect(page).toContain('Every subcommand accepts `--json`.');
  expect(page).toMatch(/accepts `--run-dir`, except [^.]*`web-user`/);
  expect(page).not.toMatch(/accepts `--(ha|run)-dir`, except [^.]*`status`/);
});

it('puts the rules of a subcommand below its help, and refuses rules for an unknown one', async () => {
  const source = (name: string): string => `# Commands\n\n## pairbeat\n\n### pairbeat ${name}\n\nA rule.\n`;
  expect(await commandsReference(source('move'))).toMatch(/ {4}pairbeat move .*\n\nA rule\.\n\n### pairbeat standby/);
  await expect(commandsReference(source('mvoe'))).rejects.toThrow('"pairbeat mvoe"');
});

it('turns the columns of a help into a table', () => {
  const help =
    'Usage: x [a|b]\n       x -h\n\ndo <it>\n\nOptions:\n  -a <b|c>  one\n            two\n\nExamples:\n  x a\n';
  expect(helpMarkdown(help).split('\n\n')).toEqual([
    '    x [a|b]\n    x -h',
    'Do \\<it\\>.',
    '| Option | Meaning |\n|---|---|\n| `-a <b\\|c>` | one two |',
    'For example:',
    '    x a',
  ]);
});
