/** Checks that JSON is parsed only through ajv, and that commands are run through execa unless there is a listed reason. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@babel/parser';
import { describe, expect, it } from 'vitest';
import { readImports, sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../../..');
const files = sourceFiles(root, ['src', 'resource-agents']);
const textOf = (file: string): string => readFileSync(join(root, file), 'utf8');
const jsonHelper = 'src/core/base/json.ts';
/** The web page reads only what its own server sends, and its content security policy forbids the code that ajv generates. */
const pageStream = 'src/web/data/use-view.ts';

interface SyntaxNode {
  readonly type: string;
  readonly [name: string]: unknown;
}

/** Returns the syntax nodes of a source text, each with the number of functions that enclose it. */
function nodesOf(text: string): { readonly node: SyntaxNode; readonly depth: number }[] {
  const found: { node: SyntaxNode; depth: number }[] = [];
  const visit = (value: unknown, depth: number): void => {
    if (typeof value !== 'object' || value === null) return;
    const node = value as SyntaxNode;
    if (typeof node.type === 'string') found.push({ node, depth });
    const isFunction = /Function|Method/.test(String(node.type));
    for (const [name, child] of Object.entries(node)) if (name !== 'loc') visit(child, isFunction ? depth + 1 : depth);
  };
  visit(parse(text, { sourceType: 'module', plugins: ['typescript'], attachComment: false }).program, 0);
  return found;
}

const nameOf = (node: unknown): unknown => (node as SyntaxNode | undefined)?.['name'];

function usesJsonParse(text: string): boolean {
  if (!text.includes('JSON.parse')) return false;
  return nodesOf(text).some(({ node }) => nameOf(node['object']) === 'JSON' && nameOf(node['property']) === 'parse');
}

function createsParserInFunction(text: string): boolean {
  if (!/json(Parser|Validator)\b/.test(text)) return false;
  const isCreation = (node: SyntaxNode): boolean => /^json(Parser|Validator)$/.test(String(nameOf(node['callee'])));
  return nodesOf(text).some(({ node, depth }) => depth > 0 && isCreation(node));
}

describe('JSON', () => {
  it('is parsed only by the helper that validates it', () => {
    expect(files.filter((file) => usesJsonParse(textOf(file)))).toEqual([jsonHelper, pageStream]);
  });

  it('has its parsers created where the build finds their schemas: while a module outside src/bin loads', () => {
    // These files create validators in functions that they call at their top level.
    const calledAtLoad = [jsonHelper, 'src/io/agent-host/host-schemas.ts', 'src/protocol/validate.ts'];
    expect(files.filter((file) => createsParserInFunction(textOf(file)))).toEqual(calledAtLoad);
    expect(
      files.filter((file) => file.startsWith('src/bin/') && /json(Parser|Validator)\b/.test(textOf(file))),
    ).toEqual([]);
  });

  it('has rules that detect a planted violation, and ignore comments', () => {
    expect(usesJsonParse('const read = (text: string) => JSON.parse(text);')).toBe(true);
    expect(usesJsonParse('// JSON.parse is not called here')).toBe(false);
    expect(createsParserInFunction('function read() { return jsonParser({}); }')).toBe(true);
    expect(createsParserInFunction('const read = jsonParser({});')).toBe(false);
  });
});

/** The files that may start processes with node:child_process, and why execa does not fit. */
const childProcessUsers: Readonly<Record<string, string>> = {
  'src/bin/crm-process.ts': 'a background process that outlives the shell',
  'src/cli/heartbeat/cl-respawn.ts': 'a supervised program',
  'src/cli/heartbeat/daemon/heartbeat-services.ts': 'the daemon outlives the command',
  'src/cli/pacemaker/commands/agent-call.ts': 'a resource agent',
  'src/cli/pacemaker/crm-mon/crm-mon.ts': 'a background process that outlives the command',
  'src/cli/pacemaker/crm-mon/external-agent.ts': 'an agent in its own session',
  'src/client/cluster-cib.ts': 'the planner as a co-process',
  'src/container/supervisor.ts': 'supervised programs',
  'src/daemon/reload/start-check.ts': 'the real-time daemon must not stall to load a library',
  'src/demo/lab/enter.ts': 'the first process of the namespaces, tied to its caller by a pipe',
  'src/demo/lab/machine.ts': 'the first process of a machine',
  'src/demo/lab/measuring-child.ts': 'a measuring program as a co-process',
  'src/demo/lab/processes.ts': 'loading a library would disturb the measurements',
  'src/demo/lab/shell.ts': 'an interactive shell',
  'src/demo/lab/storage.ts': 'loading a library would disturb the measurements',
  'src/demo/playground/playground.ts': 'the client as a co-process',
  'src/demo/pretended/nodes.ts': 'daemons, and a cleaner that outlives the demo',
  'src/io/agent-host/host-launch.ts': 'the agent host outlives the daemon',
  'src/io/agents/agent-catalogue.ts': 'metadata of agents',
  'src/io/agents/agent-metadata.ts': 'metadata of agents',
  'src/io/agents/built-in/machine-tools.ts': 'programs that outlive the agent host',
  'src/io/ping/ping-command.ts': 'the real-time daemon must not stall to load a library',
  'src/io/planner/planner.ts': 'the planner as a co-process',
  'src/admin/procedures/compose/containers.ts': 'a process that stays as long as its unit, and must stay small',
  'src/readiness/program.ts': 'loading a library would cost more than the checks',
  'src/readiness/resident.ts': 'the resident process outlives the program',
  'src/readiness/sandbox/sandbox.ts': 'loading a library would cost more than the checks',
  'src/readiness/sandbox/inside.ts': 'the child outlives the program, which becomes systemd',
  'src/readiness/ports/saved-firewall.ts': 'a process that holds a private network namespace',
  'src/io/process/agent-process.ts': 'agents need their own process group',
  'src/io/process/spawn-as-user.ts': 'the fork must happen while the thread has another identity',
  'src/io/witness/connection.ts': 'the witness client as a co-process',
};

const launchers = /^(run(Program|As|AsRoot|InSandbox)|execa(Sync)?|spawn(As|Sync)?|execFile(Sync)?|judgeProgram)$/;

/** Returns whether a call takes its program from a variable, or passes a folder or variables to a fixed one. */
function launchesChosenProgram(text: string): boolean {
  const isFixed = (node: SyntaxNode | undefined): boolean =>
    node?.type === 'StringLiteral' ||
    (node?.type === 'ArrayExpression' && isFixed((node['elements'] as SyntaxNode[])[0]));
  return nodesOf(text).some(({ node }) => {
    if (node.type !== 'CallExpression' || !launchers.test(String(nameOf(node['callee'])))) return false;
    const source = text.slice(Number(node['start']), Number(node['end']));
    return !isFixed((node['arguments'] as SyntaxNode[])[0]) || /[{,]\s*(cwd|env)\s*[,}]|\bcwd:/.test(source);
  });
}

/** The checks and procedures with such a call, by the reason why it need not go through `runTrusted`. */
const otherLaunchers: Readonly<Record<string, string>> = {
  'the function itself, and its means': 'trusted-run.ts program.ts sandbox/sandbox.ts sandbox/inside.ts',
  'it has asked untrustedInput': 'containers/compose-file.ts rehearsal/questions.ts rehearsal/host-steps.ts',
  'the source names the program': `alerts/node-steps.ts backup/make-backup.ts dissolve/host-steps.ts fencing/kinds/proxmox.ts
    fencing/kinds/run.ts init/connect.ts init/systemd.ts patch/command-unit.ts ports/system.ts rehearsal/plan.ts resident.ts
    switch/machine.ts volume/disks.ts volume/give-back.ts`,
  "PostgreSQL's programs run as its user": `postgresql/node/clusters.ts postgresql/node/collations.ts postgresql/node/needs.ts
    postgresql/node/restart-checks.ts postgresql/node/service.ts`,
};

describe('a program that a unit, a project or a setting names', () => {
  it('is run by no check or procedure except through runTrusted', () => {
    const area = /^src\/(readiness|admin\/procedures)\//;
    const found = files.filter((file) => area.test(file) && launchesChosenProgram(textOf(file)));
    const listed = Object.values(otherLaunchers).join(' ').split(/\s+/);
    expect(found.map((file) => file.replace(area, '')).sort()).toEqual(listed.sort());
  });

  it('has a rule that detects a planted violation', () => {
    expect(launchesChosenProgram('runAs(user, program, args)')).toBe(true);
    expect(launchesChosenProgram("runProgram('docker', ['compose'], { cwd })")).toBe(true);
    expect(launchesChosenProgram("runProgram(['systemctl', 'show', unit])")).toBe(false);
  });
});

describe('child processes', () => {
  it('are started through execa, except in the listed files', () => {
    const candidates = files.filter((file) => textOf(file).includes('child_process'));
    const users = readImports(root, candidates).filter(
      ({ target, isType }) => /child_process$/.test(target) && !isType,
    );
    expect(users.map(({ file }) => file).sort()).toEqual(Object.keys(childProcessUsers).sort());
  });
});
