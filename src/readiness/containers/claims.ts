/**
 * Derives from a unit's commands which containers belong to it. It runs no program, so it also works before the engine
 * has started, and while the project is on a volume of the peer.
 */
import { basename, dirname, resolve } from 'node:path';
import { mayRunContainers } from '../../io/system/listening-ports.ts';
import { afterLinks } from '../links.ts';
import { propertyOf, type UnitProperties } from '../unit-properties.ts';
import {
  type Command,
  commandsOf,
  environmentOf,
  environmentPathsOf,
  scriptOf,
  scriptTextOf,
} from '../units/commands.ts';
import { literalPattern, splitWords, textOf } from '../units/unit-files.ts';
import { projectFiles, unitProgram, untrustedPath } from './compose-file.ts';
import {
  type Container,
  type Engine,
  type Identity,
  label,
  listContainers,
  type Project,
  projectFilter,
} from './engine.ts';

export interface Claim {
  readonly program: string;
  /** It selects at least the claimed containers. */
  readonly filter: string;
  owns(container: Identity, all: readonly Identity[]): boolean;
  /** Whether the command can have created the container. `words` are those that root has written. */
  isTied?(container: Identity, words: readonly string[]): boolean;
}

export const ownedBy =
  (claims: readonly Claim[], all: readonly Identity[]) =>
  (one: Identity): boolean =>
    claims.some((claim) => claim.owns(one, all));

/** A host without the engine's program must not fail the stop that follows its failed start. */
const noneIfMissing = (error: Error) => (error.message.endsWith('ENOENT') ? [] : Promise.reject(error));

export async function candidatesOf(engine: Engine, claims: readonly Claim[]): Promise<Container[]> {
  const filters = [...new Set(claims.map((one) => one.filter))];
  return (await Promise.all(filters.map((filter) => listContainers(engine, filter).catch(noneIfMissing)))).flat();
}

/** The options of `docker run` and `podman run` that take no value. */
const runSwitch =
  /^-[ditPq]+$|^--(detach|disable-content-trust|env-host|http-proxy|init|interactive|no-healthcheck|no-hostname|no-hosts|oom-kill-disable|passwd|privileged|publish-all|quiet|read-only|read-only-tmpfs|replace|rm|rmi|sig-proxy|tls-verify|tty|unsetenv-all|use-api-socket)$/;

/** Reads the arguments after `run` as a project with one service. Its name is empty without `--name`. */
export function projectOfRun(args: readonly string[]): Project | undefined {
  const options = new Map<string, string | undefined>();
  let at = 0;
  for (; args[at]?.startsWith('-'); at += 1) {
    const [option = '', value] = args[at]!.split(/=(.*)/s);
    const isComplete = value !== undefined || runSwitch.test(option) || /^-[^-]./.test(option);
    options.set(option, isComplete ? value : args[++at]);
  }
  const image = args[at] ?? '';
  if (options.has('--rootfs') || !/^\w[\w./:@-]*$/.test(image)) return undefined;
  const isObtainable = options.get('--pull') !== 'never' && !image.startsWith('localhost/');
  const service = { name: '', image, isObtainable, policy: options.get('--restart') ?? 'no', mayComplete: false };
  return { name: options.get('--name') ?? '', services: [service] };
}

type Variables = Readonly<Record<string, string>>;

const valuesOf = (words: readonly string[], option: RegExp): string[] =>
  words.flatMap((word) => word.split(/(?<=^-[\w-]+)=/)).filter((_, at, all) => option.test(all[at - 1] ?? ''));
/** Podman adds the registry to the name of an image. */
const withoutTag = (image: string): string => image.replace(/^docker\.io\/(library\/)?|[:@][^/]*$/g, '');
const engineProgram = /^(docker|podman)(-compose)?$/;
/** These words select another engine, or something else than containers. */
const otherTarget = /^(-H|--(host|context|root|url|remote|connection)|exec|pod|kube|machine)(=|$)/;
const takesValue = /^(-t|--(timeout|pull|scale|wait-timeout|exit-code-from|no-attach|detach-keys))$/;

/** Compose identifies a project by its name, but unrelated projects in folders such as `docker` share theirs. */
function composeClaim(program: string, options: string[], chosen: string[], cwd: string, env: Variables): Claim {
  const given = valuesOf(options, /^(-f|--file)$/);
  const named = (given[0] ? given : (env['COMPOSE_FILE']?.split(':') ?? [])).map((file) => resolve(cwd, file));
  const folder = resolve(cwd, valuesOf(options, /^--project-directory$/)[0] ?? dirname(named[0] ?? './.env'));
  const files = named[0] ? named : projectFiles.map((file) => resolve(folder, file));
  const settings = [resolve(folder, '.env'), ...valuesOf(options, /^--env-file$/).map((file) => resolve(cwd, file))];
  const text = [...settings, ...files].map(textOf).join('\n');
  const [fixed = env['COMPOSE_PROJECT_NAME']] = valuesOf(options, /^(-p|--project-name)$/);
  const declared = /^(?:name:|COMPOSE_PROJECT_NAME=)[ "']*([^\s"']+)/m.exec(text)?.[1];
  const name =
    fixed ??
    declared ??
    basename(folder)
      .toLowerCase()
      .replace(/[^\w-]/g, '');
  // Another user could name a foreign project and its services, or link to its file, and so have it stopped.
  const isTrusted = untrustedPath([...settings, ...files]) === undefined;
  const isCertain = !name.includes('$') && (fixed !== undefined || text.trim() !== '');
  const sourcesOf = ({ labels }: Identity): string[] => {
    const [first = ''] = (labels[`${label}.project.config_files`] ?? '').split(',');
    const origin = afterLinks(resolve('/', labels[`${label}.project.working_dir`] ?? '', first), []);
    return files.filter(
      (file) => afterLinks(file, []) === origin && !(untrustedPath([file]) && !untrustedPath([origin])),
    );
  };
  const isInProject = (one: Identity): boolean => {
    const isFromFiles = sourcesOf(one).length > 0;
    if (one.labels[`${label}.project`] !== name) return isFromFiles && !isCertain;
    return isFromFiles || (isTrusted && new RegExp(`^ +["']?${literalPattern(one.service)}["']?:`, 'm').test(text));
  };
  const startedAmong = (all: readonly Identity[]): Set<string> => {
    const started = new Set(chosen);
    for (const service of started)
      for (const { labels } of all.filter((one) => one.service === service && isInProject(one)))
        for (const needed of labels[`${label}.depends_on`]?.match(/[\w.-]+(?=:service_)/g) ?? []) started.add(needed);
    return started;
  };
  const owns: Claim['owns'] = (one, all) => isInProject(one) && (!chosen[0] || startedAmong(all).has(one.service));
  return { program, filter: `label=${label}.project`, owns, isTied: (one) => sourcesOf(one).length > 0 };
}

function claimsOfWords([file = '', ...args]: string[], cwd: string, env: Variables, isJob: boolean): Claim[] {
  const at = args.findIndex((word) => /^(up|start|run)$/.test(word));
  const [options, rest] = [args.slice(0, at), args.slice(at + 1)];
  const [, program, isCompose = options.includes('compose')] = engineProgram.exec(basename(file)) ?? [];
  const isOther = options.some((word) => otherTarget.test(word));
  // A job, such as a backup, only starts again what it has stopped.
  if (program === undefined || at < 0 || isOther || (args[at] === 'run' ? isCompose : isJob)) return [];
  const operands = rest.filter((word, index) => /^\w[\w.-]*$/.test(word) && !takesValue.test(rest[index - 1] ?? ''));
  if (isCompose) return [composeClaim(program, options, operands, cwd, env)];
  const byName = (name: string): Claim => ({ program, filter: `name=${name}`, owns: (one) => one.name === name });
  if (args[at] === 'start') return operands.map((name) => ({ ...byName(name), isTied: () => true }));
  const { name, services: [{ image = '', policy = 'no' } = {}] = [] } = projectOfRun(rest) ?? {};
  const isTied: Claim['isTied'] = (one, words) =>
    valuesOf(words, /^--name$/).includes(one.name) || withoutTag(image) === withoutTag(one.image);
  if (name) return [{ ...byName(name), isTied }];
  // The engine gives a container without --name one such as `happy_turing`.
  const owns: Claim['owns'] = (one) =>
    /^[a-z]+_[a-z]+\d?$/.test(one.name) && one.image === image && one.policy !== 'no';
  return policy === 'no' ? [] : [{ program, filter: 'name=_', owns, isTied }];
}

/** Returns the simple commands of a shell script, or else the command itself. */
function linesOf(command: Command): string[][] {
  const { program, args } = command;
  const script = scriptOf(command) ?? program;
  const isInline = /sh$/.test(program) && /^-\w*c$/.test(args[0] ?? '');
  const text = isInline ? (args[1] ?? '') : scriptTextOf(command);
  if (!/docker|podman/.test(text) || engineProgram.test(basename(program))) return [[program, ...args]];
  const plain = text.replaceAll('\\\n', ' ').replace(/\$\(dirname "?\$0"?\)/g, () => dirname(script));
  return plain.split(/\n|;|&&|\|/).map(splitWords);
}

/** Whoever chooses what the unit starts, it must not run twice. Another user's variables claim no other container. */
export function claimsOf(shown: UnitProperties): Claim[] {
  const withFiles = (files: readonly string[]): UnitProperties => new Map([...shown, ['EnvironmentFiles', files]]);
  const files = shown.get('EnvironmentFiles') ?? [];
  const trusted = files.filter((file) => untrustedPath(environmentPathsOf(withFiles([file]))) === undefined);
  if (trusted.length === files.length) return claimsAsRun(shown);
  const own = claimsAsRun(withFiles(trusted));
  const words = ['ExecStart', 'ExecStartPre'].flatMap((key) => commandsOf(withFiles(trusted), key).flatMap(linesOf));
  return claimsAsRun(shown).map((claim) => ({
    ...claim,
    owns: (one, all) => claim.owns(one, all) && (claim.isTied?.(one, words.flat()) || ownedBy(own, all)(one)),
  }));
}

function claimsAsRun(properties: UnitProperties): Claim[] {
  const env = environmentOf(properties);
  const isJob = propertyOf(properties, 'Type') === 'oneshot' && propertyOf(properties, 'RemainAfterExit') !== 'yes';
  const claimsIn = (command: Command): Claim[] => {
    const [first, , name = ''] = command.args;
    if (first?.endsWith(`/dist/bin/${unitProgram}`))
      return [
        { program: 'docker', filter: projectFilter(name), owns: (one) => one.labels[`${label}.project`] === name },
      ];
    let cwd = /\/.*/.exec(propertyOf(properties, 'WorkingDirectory'))?.[0] ?? '/';
    return linesOf(command).flatMap((line) => {
      const words = line.slice(line.findIndex((word) => !/^(exec|(\S*\/)?env)$/.test(word)));
      if (words[0] === 'cd') cwd = resolve(cwd, words[1] ?? '');
      return claimsOfWords(words, cwd, env, isJob);
    });
  };
  const main = commandsOf(properties, 'ExecStart').flatMap(claimsIn);
  // A main process such as `docker compose logs --follow` only waits for the containers.
  const all =
    main[0] || !mayRunContainers(properties) ? main : commandsOf(properties, 'ExecStartPre').flatMap(claimsIn);
  // Only root's local engines are asked, where another container may have the same name.
  const host = env['DOCKER_HOST'] ?? env['DOCKER_CONTEXT'] ?? env['CONTAINER_HOST'] ?? 'default';
  if (!/^(default|unix:\/\/(\/var)?\/run\/docker.sock)$/.test(host)) return [];
  return all.filter(({ program }) => program === 'docker' || /^(root|0|)$/.test(propertyOf(properties, 'User')));
}
