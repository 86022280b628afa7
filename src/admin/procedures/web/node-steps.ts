/** The work of `pairbeat add web` and `remove web` on one host. */
import { existsSync, readdirSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import {
  makeDirectoryDurably,
  removeDurably,
  removeEmptyDirectoryDurably,
  replaceDurably,
} from '../../../durable/files.ts';
import { groupIdOf } from '../../../io/system/listen.ts';
import { boundAddresses } from '../../../postgresql/findings/serving/listening.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { operatorGroup } from '../../../protocol/sockets.ts';
import { webFiles } from '../../../protocol/web-setup.ts';
import { showUnits } from '../../../readiness/unit-properties.ts';
import { commandsOf, environmentOf } from '../../../readiness/units/commands.ts';
import { splitWords } from '../../../readiness/units/unit-files.ts';
import { type Argv, type FirewallBlock, findFirewallBlocks, runQueryHere } from '../../firewall.ts';
import type { Incoming } from '../../firewall-rules.ts';
import { unitFile } from '../../local/unit-file.ts';
import type { DeviceAddress } from '../init/host.ts';
import { hostNetwork } from '../init/host-network.ts';
import { readUnit, runEach, runProgram } from '../init/systemd.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { readCertificates } from '../settings/pem.ts';
import { type FileSteps, fileSteps, readFiles, type SettingsFiles } from '../settings/settings-files.ts';
import { readKeyPair } from './certificate.ts';
import { readOptions, type ServerOptions } from './server-options.ts';
import { type Visit, visit } from './visit.ts';

export interface UnitState {
  readonly isEnabled: boolean;
  readonly isActive: boolean;
}

export interface Units {
  readonly web: UnitState;
  readonly serve: UnitState;
  readonly hasDropIn: boolean;
}

export interface WebSurvey {
  readonly node: string;
  /** The node's name, and those of its host. */
  readonly names: readonly string[];
  /** Those of the device with the default route come first. */
  readonly addresses: readonly DeviceAddress[];
  readonly files: SettingsFiles;
  readonly units: Units;
  /** The options of the unit that is in use, or else those that pairbeat-web would have. */
  readonly options: ServerOptions;
  /** Absent if the host has none. `fault` is the reason why the server cannot use it. */
  readonly certificate?: { readonly path: string; readonly pem?: string | undefined; readonly fault?: string };
  readonly gid: number | undefined;
  /** A setting that the command cannot take over. */
  readonly obstacle: string | undefined;
}

export interface WebSteps extends FileSteps {
  readonly survey: NodeStep<object, WebSurvey>;
  readonly examinePort: NodeStep<
    { readonly port: number; readonly incoming: readonly Incoming[] },
    { readonly isBound: boolean; readonly blocks: readonly FirewallBlock[] }
  >;
  readonly changeFirewall: NodeStep<{ readonly commands: readonly Argv[] }>;
  readonly setUnits: NodeStep<{ readonly units: Units; readonly restarts: boolean }>;
  readonly visit: NodeStep<Visit>;
  /** The answer is empty unless the server has exited. */
  readonly readLog: NodeStep<object, string>;
}

const unitNames = { web: 'pairbeat-web.service', serve: 'pairbeat-serve.service' } as const;
const unitDir = '/etc/systemd/system';
const dropInPath = `${unitDir}/${unitNames.web}.d/pairbeat-add-web.conf`;

export const webPath = (name: keyof typeof webFiles): string => join(defaultDirectories.haDir, webFiles[name]);
export const isInUse = ({ isActive, isEnabled }: UnitState): boolean => isActive || isEnabled;

/** A drop-in also works with the copy of the unit that an installation with npm has. Standard input carries the key where credentials do not work. */
const dropInText = (): string => `# Written by "pairbeat add web".
[Unit]
Wants=network-online.target
After=network-online.target

[Service]
EnvironmentFile=-${webPath('environment')}
${existsSync(webPath('key')) ? `StandardInput=file:${webPath('key')}\n` : ''}`;

async function readUnits(): Promise<Result<Units>> {
  const [web, serve] = await Promise.all([readUnit(runProgram, unitNames.web), readUnit(runProgram, unitNames.serve)]);
  if (!web.ok) return web;
  if (!serve.ok) return serve;
  const stateOf = ({ isActive, isEnabled }: UnitState): UnitState => ({ isActive, isEnabled });
  return success({ web: stateOf(web.value), serve: stateOf(serve.value), hasDropIn: existsSync(dropInPath) });
}

function addedOptions(): ServerOptions | undefined {
  const own = environmentOf(new Map([['EnvironmentFiles', [webPath('environment')]]]));
  const { PAIRBEAT_LISTEN: listen, PAIRBEAT_WEB_OPTIONS: words = '' } = own;
  return listen === undefined ? undefined : readOptions(['--listen', listen, ...splitWords(words)]);
}

export async function readSettings(haDir: string, units: Units): Promise<Pick<WebSurvey, 'options' | 'obstacle'>> {
  const [web = new Map(), serve = new Map()] = await showUnits([unitNames.web, unitNames.serve]);
  const added = addedOptions();
  const isServe = added === undefined && isInUse(units.serve) && !isInUse(units.web);
  const ofUnit = commandsOf(isServe ? serve : web, 'ExecStart')[0]?.args ?? [];
  const options = added ?? readOptions(ofUnit);
  const start = web.get('ExecStart')?.[0];
  const obstacles: [boolean, string][] = [
    [haDir !== defaultDirectories.haDir, `the configuration directory is not ${defaultDirectories.haDir}`],
    [web.get('LoadState')?.[0] === 'masked', `${unitNames.web} is masked`],
    [
      start !== undefined && !/PAIRBEAT_LISTEN.*PAIRBEAT_WEB_OPTIONS/.test(start),
      `the ExecStart line of ${unitNames.web} has been changed`,
    ],
    [(options.users ?? webPath('accounts')) !== webPath('accounts'), `--users keeps the accounts in ${options.users}`],
  ];
  return { options, obstacle: obstacles.find(([applies]) => applies)?.[1] };
}

function readCertificate(options: ServerOptions): Pick<WebSurvey, 'certificate'> {
  const { 'tls-cert': path = webPath('certificate'), 'tls-key': keyPath = webPath('key') } = options;
  if (path === webPath('certificate') && !existsSync(path) && !existsSync(keyPath)) return {};
  const [certificates, pair] = [readCertificates(path), readKeyPair(path, keyPath, Date.now())];
  const pem = certificates.ok ? certificates.value[0] : undefined;
  if (pair.ok) return { certificate: { path, pem } };
  return {
    certificate: { path: String(pair.problem.fields['path']), pem, fault: String(pair.problem.fields['reason']) },
  };
}

async function survey(node: string, haDir: string): Promise<Result<WebSurvey>> {
  const [units, networks, fullName] = await Promise.all([
    readUnits(),
    hostNetwork().networks(),
    runQueryHere(['hostname', '--fqdn']),
  ]);
  if (!units.ok) return units;
  if (!networks.ok) return networks;
  const { addresses, routes } = networks.value;
  const isMain = ({ device }: DeviceAddress): number =>
    Number(routes.some((one) => one.prefix === 0 && one.device === device));
  const settings = await readSettings(haDir, units.value);
  const names = [fullName?.trim() ?? '', hostname(), node].map((name) => name.toLowerCase());
  return success({
    node,
    names: [...new Set(names)].filter((name) => /^\w[\w.-]*$/.test(name) && !name.startsWith('localhost')),
    addresses: addresses.filter(({ isUsable }) => isUsable).sort((left, right) => isMain(right) - isMain(left)),
    files: readFiles(haDir, Object.values(webFiles)),
    units: units.value,
    gid: groupIdOf(operatorGroup),
    ...settings,
    ...readCertificate(settings.options),
  });
}

function setDropIn(isWanted: boolean): void {
  const folder = dirname(dropInPath);
  if (isWanted) {
    makeDirectoryDurably(folder, 0o755);
    replaceDurably(dropInPath, dropInText(), 0o644);
  } else if (existsSync(folder)) {
    removeDurably(dropInPath);
    if (readdirSync(folder).length === 0) removeEmptyDirectoryDurably(folder);
  }
}

async function setUnits(wanted: Units, restarts: boolean): Promise<Result<void>> {
  const web = await readUnit(runProgram, unitNames.web);
  if (web.ok && web.value.load === 'not-found' && wanted.hasDropIn)
    replaceDurably(join(unitDir, unitNames.web), unitFile('pairbeat-web'), 0o644);
  setDropIn(wanted.hasDropIn);
  const present = await readUnits();
  if (!present.ok) return present;
  const commands: Argv[] = [['systemctl', 'daemon-reload']];
  // The two units of release 1.2.0 conflict, so the one that is not wanted comes first.
  for (const name of wanted.web.isActive ? (['serve', 'web'] as const) : (['web', 'serve'] as const)) {
    const [is, { isEnabled, isActive }] = [present.value[name], wanted[name]];
    const add = (verb: string): number => commands.push(['systemctl', verb, '--', unitNames[name]]);
    if (is.isEnabled !== isEnabled) add(isEnabled ? 'enable' : 'disable');
    if (!isActive && is.isActive) add('stop');
    if (isActive && (!is.isActive || (restarts && name === 'web'))) add('restart');
  }
  const resetFailed = (): Promise<unknown> => runProgram(['systemctl', 'reset-failed', '--', unitNames.web]);
  // A unit that has failed too often does not start.
  await resetFailed();
  const changed = await runEach(runProgram, commands);
  // A server that was still starting fails when its files go. It should not be listed as failed while it is off.
  if (!wanted.web.isActive) await resetFailed();
  return changed;
}

async function readLog(): Promise<string> {
  const state = await runQueryHere(['systemctl', 'show', '--property=SubState', '--', unitNames.web]);
  if (!/=(failed|auto-restart)/.test(state ?? '')) return '';
  const log =
    (await runQueryHere(['journalctl', '--quiet', '--output=cat', '--lines=12', `--unit=${unitNames.web}`])) ?? '';
  return (
    log
      .slice(Math.max(log.lastIndexOf('pairbeat serve:'), 0))
      .split(/^ +-> /m)[0]!
      .replace(/\s+/g, ' ')
      .trim() || 'nothing'
  );
}

export const webSteps: StepTable<WebSteps> = {
  name: 'web',
  on: ({ node, haDir }) => {
    const named = (result: Result<void>): Result<void> => {
      if (result.ok) return result;
      const { command, reason } = result.problem.fields;
      return failure('procedure-step-failed', { node, reason: `"${command}" failed: ${reason}` });
    };
    return {
      ...fileSteps(haDir, Object.values(webFiles)),
      survey: () => survey(node, haDir),
      examinePort: async ({ port, incoming }) =>
        success({ isBound: (await boundAddresses(port)).length > 0, blocks: await findFirewallBlocks(incoming) }),
      changeFirewall: async ({ commands }) => named(await runEach(runProgram, commands)),
      setUnits: async ({ units, restarts }) => named(await setUnits(units, restarts)),
      visit: (request) =>
        visit(request, addedOptions()?.['tls-key']).then(success, (error: Error) =>
          failure('web-check-failed', { from: node, url: request.origin, reason: error.message }),
        ),
      readLog: async () => success(await readLog()),
    };
  },
};
