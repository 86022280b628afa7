/** Checks that the rules which the next boot loads admit the clients that the running rules admit. */
import { spawn } from 'node:child_process';
import { closeSync, fstatSync, openSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ReadinessFinding } from '../../protocol/readiness.ts';
import { runProgram } from '../program.ts';
import { untrustedInput } from '../trusted-run.ts';
import { digestOf } from '../units/loading.ts';
import { expandWildcards, statusOf, textOf } from '../units/unit-files.ts';
import { distinct, portsText } from './endpoints.ts';
import { type FilterFacts, refusedEndpoints } from './filtered.ts';
import { parseIptables } from './firewall/iptables.ts';
import { parseNftables } from './firewall/nftables.ts';
import type { Table } from './firewall/rules.ts';
import type { SavedMemory } from './records.ts';
import { namesIn } from './system.ts';

export interface SavedRules {
  readonly tool: string;
  readonly file: string;
}

const nftFileOfEnterpriseLinux = '/etc/sysconfig/nftables.conf';

const loadersWith = (nftFile: string): (SavedRules & { readonly unit: string })[] => [
  { unit: 'nftables.service', tool: 'nft', file: nftFile },
  { unit: 'netfilter-persistent.service', tool: 'iptables', file: '/etc/iptables/rules.v4' },
  { unit: 'netfilter-persistent.service', tool: 'ip6tables', file: '/etc/iptables/rules.v6' },
];

/** A unit that is masked or overridden may not load its usual file. */
export function rulesAtBoot(): SavedRules[] {
  const enabled = ['sysinit', 'multi-user'].flatMap((name) => namesIn(`/etc/systemd/system/${name}.target.wants`));
  return loadersWith(statusOf(nftFileOfEnterpriseLinux) ? nftFileOfEnterpriseLinux : '/etc/nftables.conf').filter(
    ({ unit }) => enabled.includes(unit) && !namesIn('/etc/systemd/system').some((name) => name.startsWith(unit)),
  );
}

/** Returns a descriptor of a new network namespace, which ends when the descriptor is closed. */
async function openNamespace(): Promise<number | undefined> {
  const holder = spawn('/usr/bin/unshare', ['--net', '/bin/cat'], { env: {}, timeout: 10_000 });
  try {
    const hasEchoed = await new Promise((done) => {
      holder.on('error', () => done(false)).on('close', () => done(false));
      holder.stdout.on('data', () => done(true));
      holder.stdin.on('error', () => done(false)).write('\n');
    });
    if (!hasEchoed) return undefined;
    const descriptor = openSync(`/proc/${holder.pid}/ns/net`, 'r');
    if (fstatSync(descriptor).ino !== statSync('/proc/self/ns/net').ino) return descriptor;
    closeSync(descriptor);
    return undefined;
  } finally {
    holder.stdin.end();
  }
}

/** Every program runs through nsenter, which starts nothing unless it has entered the namespace. */
async function load({ tool, file }: SavedRules, devices: readonly string[]): Promise<Table[]> {
  const namespace = await openNamespace();
  if (namespace === undefined) return [];
  const inside = async (...command: string[]): Promise<string | undefined> => {
    const end = await runProgram('nsenter', [`--net=/proc/${process.pid}/fd/${namespace}`, '--', ...command], {
      timeout: 5000,
    });
    return end.kind === 'exited' && end.exitCode === 0 ? end.output : undefined;
  };
  try {
    if (tool !== 'nft')
      return (await inside(`${tool}-restore`, file)) === undefined
        ? []
        : parseIptables((await inside(`${tool}-save`)) ?? '', tool);
    for (const device of devices) await inside('ip', 'link', 'add', 'name', device, 'type', 'veth');
    await inside('nft', '--file', file);
    const list = async (option: string): Promise<string> => (await inside('nft', option, 'list', 'ruleset')) ?? '';
    return parseNftables(await list('--json'), await list('--terse'));
  } finally {
    closeSync(namespace);
  }
}

function withIncludes(file: string): string[] {
  const files = new Set([file]);
  for (const one of files)
    for (const [, pattern = ''] of textOf(one).matchAll(/^[^#\n]*\binclude\s+"(.+?)"/gm))
      for (const path of [resolve('/etc', pattern), ...expandWildcards(resolve('/etc', pattern))])
        if (files.size < 256) files.add(path);
  return [...files];
}

/** `facts.earlier` has the networks that the running rules admit. */
export async function checkSavedRules(
  saved: readonly SavedRules[],
  facts: FilterFacts,
  last: SavedMemory | undefined,
): Promise<SavedMemory | undefined> {
  if (saved.length === 0 || facts.endpoints.length === 0) return undefined;
  const sources = saved.map((rules) => ({ ...rules, files: withIncludes(rules.file) }));
  const inputs = digestOf([facts, sources, sources.map(({ files }) => files.map((file) => statusOf(file)?.ctimeMs))]);
  if (inputs === last?.inputs) return last;
  const findings: ReadinessFinding[] = [];
  for (const source of sources) {
    // At the limit, the list may lack a file of another user.
    if (source.files.length >= 256 || untrustedInput({ paths: source.files }) !== undefined) continue;
    // nft refuses a rule such as `iif eth0` unless the device exists.
    const words = new Set(source.files.flatMap((file) => textOf(file).split(/[^\w.-]+/)));
    const devices = distinct([...facts.local.map(({ device }) => device), ...namesIn('/sys/class/net')]);
    const named = devices.filter((device) => device !== 'lo' && words.has(device)).slice(0, 32);
    const refused = refusedEndpoints(await load(source, named), facts);
    for (const resource of distinct(refused.map((one) => one.resource))) {
      const ports = portsText(refused.filter((one) => one.resource === resource));
      const text = `After the next boot, ${source.file} will block ${ports} for clients that the running firewall admits. Add the missing rule to that file.`;
      findings.push({ level: 'warning', resource, text });
    }
  }
  return { inputs, findings };
}
