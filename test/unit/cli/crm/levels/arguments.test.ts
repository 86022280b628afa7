/** Walks the whole command table of the crm shell: no command ignores an argument or guesses at a missing one. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { splitWords } from '../../../../../src/cli/crm/configure/tokenize.ts';
import { formsOf, parseArguments } from '../../../../../src/cli/crm/context/syntax.ts';
import { levels, root } from '../../../../../src/cli/crm/levels.ts';
import { sampleCib, TestCluster } from '../../../admin/front-ends.ts';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster.close());

const commands = [root, ...levels].flatMap((level) =>
  level.commands.map((command) => ({ name: `${level.name} ${command.keyword}`.trim(), ...command })),
);
const checkedCommands = commands.filter(({ syntax }) => !syntax?.isDelegated);
const argumentsOf = (example = ''): string[] => (splitWords(example) ?? []).slice(1).map(({ text }) => text);

/** Runs `crm` and expects it to fail without changing the CIB or starting a program. Returns the exit code. */
async function refusalOf(argv: readonly string[]): Promise<number> {
  const { code, error } = await cluster.shell.crm(argv);
  expect(code, argv.join(' ')).not.toBe(0);
  expect(error).toMatch(/ERROR/);
  expect(cluster.text).toBe(sampleCib);
  expect(cluster.shell.started).toEqual([]);
  return code;
}

it('covers the command table', () => expect(checkedCommands.length).toBeGreaterThan(100));

describe.each(checkedCommands)('crm $name', ({ name, usage, syntax, examples }) => {
  const forms = formsOf(usage, syntax);
  const command = name.split(' ');

  it('accepts its examples, and refuses unknown options, surplus arguments and missing ones', async () => {
    for (const example of examples)
      expect(parseArguments(usage, syntax, argumentsOf(example)), example).not.toHaveProperty('mistake');
    const valid = [...command, ...argumentsOf(examples[0])];
    expect(await refusalOf([...valid, '--no-such-option', '--nor-this'])).toBe(64);
    if (!forms.some((form) => form.includes('...')))
      expect(await refusalOf([...valid, 'one', 'two', 'three', 'four'])).toBe(64);
    if (forms.every((form) => form.replace(/\[[^\]]*\]/g, '').trim() !== '')) expect(await refusalOf(command)).toBe(64);
  });
});

it.each(commands.filter(({ syntax }) => syntax?.isDelegated))(
  'crm $name passes its arguments to pairbeat',
  async ({ name }) => {
    await cluster.shell.crm([...name.split(' '), '--extra', 'word']);
    expect(cluster.shell.started).toEqual([expect.stringMatching(/^pairbeat .* --extra word$/)]);
  },
);

it.each([
  ...['start', 'stop', 'promote', 'demote', 'manage', 'unmanage', 'status', 'locate', 'scores'].map(
    (verb) => `resource ${verb} ms nosuch`,
  ),
  ...['show', 'server', 'standby', 'online', 'maintenance', 'ready'].map((verb) => `node ${verb} alpha nosuch`),
  'maintenance on g nosuch',
  'resource locate o1',
  'resource operations web nosuch',
  'resource trace web monitor often',
  'explain web --on nosuch',
  'what-if ping-lost 192.0.2.99',
  'what-if fail web:mointor',
  'cibstatus load nosuch.xml',
  'cibstatus op monitor:often web 7',
  'cibstatus op monitor d1 7',
  'ra list ocf nosuch extra',
  'ra list lsb heartbeat',
  'ra providers nosuch',
  'ra validate Dummy fake',
  'history changes 0',
  'status xml simple',
  'cib new live',
  'script run virtual-ip id=a id=b ip=192.0.2.1',
  'cluster init -N beta -N gamma',
  'cluster init -N beta -A 192.0.2.1',
  'cluster init -N -i eth0',
  'report one.tar.gz --output two.tar.gz',
  // These act on the running cluster, but the shell has been told to work on a file.
  'node clearstate beta',
  'maintenance action web stop',
])('refuses "%s"', async (line) => {
  await refusalOf(line.split(' '));
});

it.each([
  ['resource move', 'A resource is missing'],
  ['resource param web set fake', 'A value is missing'],
  ['resource param web', 'Expected "set" or "delete" or "show"'],
  ['resource constraints web vip', 'Unexpected argument "vip"'],
  ['resource maintenance web of', 'Expected "on" or "off" instead of "of"'],
  ['resource stop web --now', 'The option --now is unknown'],
  ['explain web --on', 'The option --on needs a value'],
])('names the mistake in "%s"', async (line, message) => {
  expect((await cluster.run(`crm ${line}`)).error).toContain(message);
});

it.each([
  'resource cleanup web alpha force',
  'resource failcount web set alpha 1 monitor 10s',
  'resource trace web monitor 10',
  'cib new test withstatus force empty',
  'cibstatus load live',
  'cibstatus run nograph scores',
  'cibstatus op monitor:10s web not_running done ALPHA',
  'configure simulate nograph actions',
  'configure commit force',
  'ra providers Dummy ocf',
  'options wait TRUE',
  'options show all',
  'status bynode verbose',
  'what-if node-down ALPHA',
  'explain web --on BETA',
])('accepts "%s"', async (line) => {
  const { code, error } = await cluster.run(`crm ${line}`);
  expect(code, error).toBe(0);
});

it('warns of an argument of crmsh that has no effect', async () => {
  expect((await cluster.run('crm configure simulate nograph')).error).toMatch(/^WARNING: "nograph" .*no\s+effect/s);
});

it('locates the resources of a tag', async () => {
  expect((await cluster.run('crm resource locate site')).out).toMatch(/^resource g is running on: alpha\nresource ms /);
});

it('translates the options of hb_report', async () => {
  await cluster.shell.crm(['report', '-n', 'ALPHA beta', 'incident']);
  expect(cluster.shell.started).toEqual(['pairbeat report --peer beta --output incident.tar.gz']);
});

it.each(['link push', 'link reload', 'link edit', 'report', 'cib new test', 'maintenance action web stop'])(
  'does not run "%s" in a dry run',
  async (line) => {
    expect(await cluster.run(`crm --dry-run ${line}`)).toMatchObject({
      code: 0,
      out: expect.stringContaining('Nothing was changed'),
    });
    expect(cluster.shell.started).toEqual([]);
    expect((await cluster.run('crm cib list')).out).toBe('');
  },
);
