/** `pairbeat import haresources`: the groups of haresources as a CIB, for crm mode. Nothing is started or stopped by it. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { openCib } from '../../../admin/open-cib.ts';
import type { CibCommitted, CibSource } from '../../../client/cib-source.ts';
import { failure, type Result } from '../../../core/base/result.ts';
import type { Cib, Primitive, ResourceDefinition } from '../../../core/cib/model.ts';
import { parseCib, printCib } from '../../../core/cib/xml.ts';
import { importHaresources } from '../../../core/migration/import-cib.ts';
import { describe } from '../../../messages/catalogue.ts';
import { fail, succeed, warn } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { wrap } from '../../common/text.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface ImportOptions extends CommonOptions {
  readonly output?: string;
  readonly replace?: boolean;
}

const standardOutput = '-';

export function addImport(program: Command, session: Session): void {
  const command = program
    .command('import')
    .argument('<what>', 'haresources')
    .argument('[dir]', 'configuration directory')
    .description('write the cluster configuration (CIB) that does what haresources does, for crm mode')
    .option('--output <file>', "where to (this node's own configuration of crm mode; - for standard output)")
    .option('--replace', 'also over a configuration that is there');
  withCommonOptions(command).action(async (what: string, directory: string | undefined, options: ImportOptions) => {
    const invocation = invocationOf(session, 'import', options);
    if (what !== 'haresources') {
      const reason = `Only haresources can be imported, not '${what}'.`;
      return session.finish(fail(invocation, { code: 'usage', fields: { reason } }));
    }
    session.finish(await runImport(session, directory, options));
  });
}

async function runImport(session: Session, directory: string | undefined, options: ImportOptions): Promise<number> {
  const invocation = invocationOf(session, 'import', options);
  const directories = directoriesOf(session, {
    ...options,
    ...(directory === undefined ? {} : { haDir: directory }),
  });
  const source = await session.services.readHaresources(directories.haDir);
  if (!source.ok) return fail(invocation, source.problem);
  const imported = importHaresources(source.value.cluster, source.value.places);
  const { environment } = session.terminal;
  if (options.output === standardOutput) {
    if (options.json || options.replace) warn(invocation, '--json and --replace have no effect with --output -');
    for (const remark of imported.remarks) session.terminal.error(remarkText(session.terminal, remark));
    return succeed({ ...invocation, json: false }, {}, () => printCib(imported.cib));
  }
  const target = await openCib({ environment, file: options.output, directories });
  if (!target.ok) return fail(invocation, target.problem);
  const written = await write(target.value, imported.cib, options);
  if (!written.ok) return fail(invocation, written.problem);
  const remarks = imported.canFence
    ? imported.remarks
    : [...imported.remarks, { code: 'import-no-fencing', fields: { crm: crmOn(options) } }];
  const { notice } = written.value;
  const { name, isLive } = target.value;
  const data = {
    target: name,
    version: written.value.version,
    ...(notice === undefined ? {} : { notice }),
    resources: imported.cib.configuration.resources.map(({ id }) => id),
    remarks: remarks.map((remark) => ({ ...remark, ...describe(remark) })),
  };
  return succeed(invocation, data, () => {
    const remarksText = remarks.map((remark) => remarkText(session.terminal, remark)).join('');
    const known = notice === undefined ? '' : `${notice}\n`;
    return `Written to ${name}:\n${listOf(imported.cib)}${known}\n${remarksText}${nextSteps(options, directories.stateDir, source.value.cluster.nodes, isLive)}`;
  });
}

/** Over what somebody has configured only when that is wanted. */
async function write(target: CibSource, cib: Cib, { output, replace }: ImportOptions): Promise<Result<CibCommitted>> {
  const alreadyExists = failure('import-configuration-there', { target: target.name });
  if (output !== undefined && existsSync(output) && replace !== true) return alreadyExists;
  const before = await target.read();
  if (!before.ok) return before;
  if (replace !== true && !isEmpty(before.value.text)) return alreadyExists;
  return target.commit(printCib(cib), before.value.base, 'pairbeat import');
}

function isEmpty(text: string): boolean {
  const parsed = parseCib(text);
  if (!parsed.ok) return false;
  const { resources, constraints } = parsed.value.cib.configuration;
  return resources.length === 0 && constraints.length === 0;
}

/** The command that changes what has been written. */
const crmOn = ({ output }: ImportOptions): string => (output === undefined ? 'crm' : `crm -c ${output}`);

function listOf({ configuration }: Cib): string {
  const preferredNodes = new Map(
    configuration.constraints.flatMap((constraint) =>
      constraint.kind === 'location' && constraint.score !== '-INFINITY'
        ? [[constraint.resource, constraint.node] as const]
        : [],
    ),
  );
  const lines = configuration.resources.flatMap((resource) => {
    const preferred = preferredNodes.get(resource.id);
    const where = preferred === undefined ? '' : `, at home on ${preferred}`;
    if (resource.kind === 'group')
      return [`  ${resource.id}${where}`, ...resource.members.map((member) => `    ${textOf(member)}`)];
    return [`  ${textOf(resource)}${where}`];
  });
  return lines.map((line) => `${line}\n`).join('');
}

function textOf(resource: ResourceDefinition | Primitive): string {
  if (resource.kind !== 'primitive') return resource.id;
  const { id, class: standard, provider, type } = resource;
  return `${id} (${[standard, provider, type].filter((part) => part !== undefined).join(':')})`;
}

function remarkText(terminal: Terminal, remark: Parameters<typeof describe>[0]): string {
  const { what, meaning, advice } = describe(remark);
  const parts = [wrap(`${what} ${meaning}`.trim(), terminal.columns, '  ', '')];
  if (advice !== '') parts.push(wrap(`-> ${advice}`, terminal.columns, '     ', '  '));
  return parts.join('');
}

function nextSteps({ output }: ImportOptions, stateDir: string, nodes: readonly string[], isLive: boolean): string {
  if (isLive) return '\nIt is in force: "pairbeat status" shows what becomes of it.\n';
  const file = output ?? join(stateDir, 'crm', 'cib.xml');
  const run =
    output === undefined
      ? 'To run it: "crm respawn" in ha.cf of both nodes, then heartbeat -R. The other node gets the configuration by itself.'
      : 'To run it: the same import without --output on one of the nodes.';
  return `
What would run where:
  pairbeat simulate --cib ${file} ${nodes.map((node) => `--node-up ${node}`).join(' ')}
${run}
`;
}
