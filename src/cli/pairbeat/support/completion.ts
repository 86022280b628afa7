/**
 * `pairbeat completion`: a script for bash, zsh or fish that completes the words of all commands of the product, and the
 * names of nodes, groups and links of the running pair, which it asks this command for (`--names`).
 */

import { Argument, type Command, Option } from 'commander';
import { liveCib } from '../../../client/cluster-cib.ts';
import { ask } from '../../../client/connection.ts';
import { failure } from '../../../core/base/result.ts';
import type { ResourceDefinition } from '../../../core/cib/model.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { fail, succeed, warn } from '../../common/report.ts';
import { bashCompletion } from '../../completion/bash.ts';
import { completedCommands, type NameKind, nameKinds } from '../../completion/commands.ts';
import { fishCompletion } from '../../completion/fish.ts';
import { zshCompletion } from '../../completion/zsh.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

const shells = { bash: bashCompletion, zsh: zshCompletion, fish: fishCompletion };
type Shell = keyof typeof shells;

export function addCompletion(program: Command, session: Session): void {
  const command = program
    .command('completion')
    .description('completion for bash, zsh or fish; bash: put "source <(pairbeat completion)" into ~/.bashrc')
    .addArgument(new Argument('[shell]', 'whose language it is in').choices(Object.keys(shells)).default('bash'))
    .addOption(
      new Option('--names <kind>', `only the names of the running pair: ${nameKinds.join(', ')}`).choices(nameKinds),
    );
  withCommonOptions(command).action(async (shell: Shell, options: CommonOptions & { readonly names?: NameKind }) => {
    const invocation = invocationOf(session, 'completion', options);
    if (options.names === undefined) {
      const script = shells[shell](completedCommands(program));
      return session.finish(succeed(invocation, { script }, () => script));
    }
    if (command.args.length > 0) warn(invocation, `'${shell}' has no effect with --names`);
    const names = await namesOf(directoriesOf(session, options).runDir, options.names);
    if (!names.ok) return session.finish(fail(invocation, names.problem));
    const text = (): string => names.value.map((name) => `${name}\n`).join('');
    session.finish(succeed(invocation, { names: names.value }, text));
  });
}

/** A shell expands what it completes: nothing but plain names gets there, whatever the daemon or a peer says. */
const plainName = /^[A-Za-z0-9._:/%-]{1,200}$/;

async function namesOf(runDir: string, kind: NameKind) {
  if (kind === 'parameters') {
    const parameters = await ask(runDir, 'parameters', {});
    return parameters.ok ? { ok: true as const, value: Object.keys(parameters.value).filter(isPlain) } : parameters;
  }
  if (kind === 'resources') {
    const configured = await configuredIn(runDir);
    if (configured.length > 0) return { ok: true as const, value: configured.filter(isPlain) };
  }
  const status = await ask(runDir, 'status', {});
  if (!status.ok) return failure(status.problem.code, status.problem.fields);
  return { ok: true as const, value: [...new Set(pick(status.value, kind))].filter(isPlain) };
}

const isPlain = (name: string): boolean => plainName.test(name);

/** Groups and clones have names too, which only the configuration of crm mode knows. */
async function configuredIn(runDir: string): Promise<readonly string[]> {
  const source = await liveCib(runDir);
  const reading = source.ok && source.value !== undefined ? await source.value.read() : undefined;
  const parsed = reading?.ok ? parseCib(reading.value.text) : undefined;
  return parsed?.ok ? parsed.value.cib.configuration.resources.flatMap(idsIn) : [];
}

const idsIn = (resource: ResourceDefinition): readonly string[] => [
  resource.id,
  ...(resource.kind === 'group' ? resource.members : resource.kind === 'clone' ? [resource.child] : []).flatMap(idsIn),
];

function pick({ nodes, groups }: StatusReport, kind: Exclude<NameKind, 'parameters'>): string[] {
  if (kind === 'groups' || kind === 'resources') return groups.map(({ key }) => key);
  return kind === 'nodes'
    ? nodes.map(({ name }) => name)
    : nodes.flatMap(({ links }) => links.map((link) => link.device));
}
