/** Runs `pairbeat ra test` on correct agents, and on one faulty agent for each kind of violation. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { agentTemplate, isAgentName } from '../../../../src/core/agent-kit/template.ts';
import { type AgentSearch, findAgent, listAgents } from '../../../../src/io/agent-kit/callable-agents.ts';
import { fetchMetadata, runConformanceTest } from '../../../../src/io/agent-kit/conformance-test.ts';
import { soon } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory = '';
beforeEach(() => {
  directory = temporaryDirectory();
});

const search: AgentSearch = { ocfRoot: '/nonexistent', builtInProgram: '/nonexistent' };

const metaData = (name: string): string => `<resource-agent name="${name}"><parameters/><actions>
${['start', 'stop', 'monitor', 'meta-data'].map((action) => `<action name="${action}" timeout="20s"/>`).join('')}
</actions></resource-agent>`;

const parameter = (name: string): string =>
  `<parameters><parameter name="${name}"><longdesc>Of the service.</longdesc><content type="string"/></parameter></parameters>`;

/** Tests an agent that is correct except for the given actions. */
async function faultsWith(
  actions: Readonly<Record<string, string>>,
  meta = metaData('app'),
  parameters: Readonly<Record<string, string>> = {},
): Promise<readonly string[]> {
  const note = join(directory, 'note');
  const right = {
    start: `touch ${note}`,
    stop: `rm -f ${note}`,
    monitor: `[ -e ${note} ] || exit 7`,
    'validate-all': ':',
  };
  const cases = Object.entries({ ...right, ...actions }).map(([action, body]) => `${action}) ${body} ;;`);
  const file = join(directory, 'app');
  const text = `#!/bin/sh\ncase "$1" in\n${cases.join('\n')}\nmeta-data) cat <<'END'\n${meta}\nEND\n;;\n${'*'}) exit 3 ;;\nesac\n`;
  writeFileSync(file, text, { mode: 0o755 });
  const found = findAgent(file, search);
  if (!found.ok) throw new Error(found.problem.code);
  const report = await runConformanceTest(found.value, parameters, directory);
  return report.ok ? report.value.faults.map(({ code }) => code) : [report.problem.code];
}

it('finds no fault in a correct agent', async () => expect(await faultsWith({})).toEqual([]));

it.each([
  ['a monitor that always says running', { monitor: ':' }, 'ra-runs-before-start'],
  ['a monitor that knows no 7', { monitor: 'exit 1' }, 'ra-runs-before-start'],
  ['a stop that objects to what is stopped', { stop: 'rm "$0.note" 2>/dev/null || exit 1' }, 'ra-stop-of-stopped'],
  ['a start that fails', { start: 'exit 1' }, 'ra-start-fails'],
  ['a start that does nothing', { start: ':' }, 'ra-not-seen-running'],
  ['a stop that does nothing', { stop: ':' }, 'ra-seen-running-after-stop'],
  ['a validation that refuses', { 'validate-all': 'exit 6' }, 'ra-refuses-parameters'],
  ['an answer for every action', { nonsense: ':' }, 'ra-accepts-anything'],
])('names %s', async (_, actions, code) => expect(await faultsWith(actions)).toContain(code));

it('reports a parameter that the agent does not have', async () => {
  const meta = metaData('app').replace('<parameters/>', () => parameter('port'));
  expect(await faultsWith({}, meta, { port: '80', trace_ra: '1' })).toEqual([]);
  expect(await faultsWith({}, meta, { prot: '80' })).toEqual(['ra-parameter-unknown']);
});

it('does not touch a resource that is already running', async () => {
  const note = join(directory, 'note');
  writeFileSync(note, '');
  expect(await faultsWith({})).toEqual(['ra-runs-before-start']);
  expect(existsSync(note)).toBe(true);
});

it('reports omissions in the metadata', async () => {
  expect(await faultsWith({}, metaData('other').replace('timeout="20s"', ''))).toEqual([
    'ra-other-name',
    'ra-no-timeout',
  ]);
  expect(await faultsWith({}, 'nothing')).toEqual(['ra-no-meta-data']);
});

it('writes metadata with the long and short descriptions that the DTD requires', () => {
  const text = agentTemplate('mine');
  const count = (part: string) => text.split(part).length - 1;
  expect([count('<longdesc'), count('<shortdesc')]).toEqual([2, 2]);
});

it('writes an agent that passes the arguments to its program unchanged', async () => {
  const [file = '', program = '', argumentsFile = ''] = ['mine', 'program', 'said'].map((name) =>
    join(directory, name),
  );
  writeFileSync(file, agentTemplate('mine'), { mode: 0o755 });
  writeFileSync(
    program,
    `#!/bin/sh\necho "$@" >${argumentsFile}.new; mv ${argumentsFile}.new ${argumentsFile}\nexec sleep 1000\n`,
    {
      mode: 0o755,
    },
  );
  const env = { HA_RSCTMP: directory, OCF_RESOURCE_INSTANCE: 'mine', OCF_RESKEY_program: `${program} --only /*` };
  const call = (action: string) => execFileSync(file, [action], { env: { ...process.env, ...env } });
  call('start');
  try {
    await soon(() => expect(existsSync(argumentsFile)).toBe(true));
    expect(readFileSync(argumentsFile, 'utf8')).toBe('--only /*\n');
  } finally {
    call('stop');
  }
});

it('passes the agent that it has generated', async () => {
  const file = join(directory, 'mine');
  writeFileSync(file, agentTemplate('mine'), { mode: 0o755 });
  const found = findAgent(file, search);
  const report = found.ok ? await runConformanceTest(found.value, {}, directory) : found;
  expect(report).toMatchObject({ ok: true, value: { faults: [] } });
  expect(await fetchMetadata((found as { value: Parameters<typeof fetchMetadata>[0] }).value)).toMatchObject({
    value: { name: 'mine', parameters: [{ name: 'program', usual: '/bin/sleep 1000000' }] },
  });
  expect(['../x', '-x', 'a b', ''].some(isAgentName)).toBe(false);
});

it('finds built-in agents, and suggests the nearest name for an unknown one', () => {
  expect(listAgents(search).map(({ name }) => name)).toContain('ocf:pairbeat:http');
  expect(findAgent('IPsrcadr', search)).toMatchObject({ problem: { fields: { nearest: 'IPsrcaddr' } } });
});
