/** The well-known servers, and how each one tests its configuration. */
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { commandsOf, environmentOf } from '../units/commands.ts';
import { locate } from '../units/programs.ts';
import type { Unit } from '../units/unit.ts';
import { splitWords, startOf } from '../units/unit-files.ts';

export interface Server {
  readonly label: string;
  /** The program and the arguments of the test. */
  readonly test: readonly [string, ...string[]];
  /** The files or folders at which the configuration begins. */
  readonly files: readonly string[];
  /** The environment of a server that expands `${NAME}` in its configuration. */
  readonly variables?: Readonly<Record<string, string>>;
  /** The user to which the server changes before it reads its configuration. */
  readonly reader?: string | undefined;
  /** It matches the output if the server would start despite the error. */
  readonly tolerated?: RegExp;
  /** These capture in the configuration the paths that the test omits, and the user who reads or writes them. */
  readonly reads?: RegExp;
  readonly writes?: RegExp;
  readonly worker?: RegExp;
}

/** Returns the values of an option such as `-c FILE` or `-cFILE`. */
const valuesOf = (args: readonly string[], option: string): string[] =>
  args.flatMap((word, index) => (word.startsWith(option) ? word.slice(option.length) || (args[index + 1] ?? []) : []));
const optionOf = (args: readonly string[], option: string): string | undefined => valuesOf(args, option).at(-1);

/** A test program is installed beside its server, or in the neighbouring `bin`. */
const beside = (program: string, name: string): string =>
  [join(dirname(program), name), join(dirname(program), '../bin', name)].find(existsSync) ?? name;

type Recipe = (
  program: string,
  args: readonly string[],
  environment: Readonly<Record<string, string>>,
) => Server | undefined;

const nginx: Recipe = (program, args) => ({
  label: 'nginx -t',
  test: [program, '-t', '-q', ...args],
  files: [resolve(optionOf(args, '-p') ?? '/', optionOf(args, '-c') ?? '/etc/nginx/nginx.conf')],
  reads: /(?:^|[;{])[ \t]*(?:root|alias|auth_basic_user_file)\s+"?(\/[^\s";]+)/gm,
  worker: /^[ \t]*user\s+([\w-]+)/m,
});

const apache: Recipe = (program, args, { APACHE_CONFDIR = '/etc/apache2', ...environment }) => ({
  label: `${basename(program)} -t`,
  test: [program, ...args.filter((word) => word !== '-k' && word !== 'start'), '-t'],
  files: args.includes('-f')
    ? valuesOf(args, '-f')
    : [`${APACHE_CONFDIR}/apache2.conf`, `${APACHE_CONFDIR}/envvars`, '/etc/httpd/conf/httpd.conf'],
  variables: { ...environment, APACHE_CONFDIR },
  reads: /^[ \t]*(?:DocumentRoot|AuthUserFile)\s+"?(\/[^\s"]+)/gim,
  worker: /^[ \t]*(?:User\s+|export APACHE_RUN_USER=)([\w-]+)/m,
});

const haproxy: Recipe = (program, args) => ({
  label: 'haproxy -c',
  test: [program, '-c', ...args.filter((word) => word !== '-q')],
  files: valuesOf(args, '-f'),
  reads: /^[ \t]*(?:chroot\s+(\/\S+)|stats\s+socket\s+(\/\S+)\/)/gm,
});

const named: Recipe = (program, args) => {
  // Only root could test in the server's chroot, but the server does not read its zones as root.
  if (optionOf(args, '-t') !== undefined) return undefined;
  const files = valuesOf(args, '-c');
  return {
    label: 'named-checkconf -z',
    test: [beside(program, 'named-checkconf'), '-z', ...files],
    files: files.length > 0 ? files : ['/etc/bind/named.conf', '/etc/named.conf'],
    reader: optionOf(args, '-u'),
    tolerated: /not loaded due to errors/,
    writes: /(?:\sdirectory|\bchannel\s[^}]*?\bfile)\s+"(\/[^"]+)"/g,
  };
};

const checkconf: Recipe = (program, args) => {
  const name = basename(program);
  const file = optionOf(args, '-c') ?? `/etc/${name}/${name}.conf`;
  const given = name === 'unbound' ? valuesOf(args, '-c') : [file];
  return {
    label: `${name}-checkconf`,
    test: [beside(program, `${name}-checkconf`), ...given],
    files: [file],
    reads: /^[ \t]*zonefile:\s*"?(\/[^\s"]+)/gm,
  };
};

const dnsmasq: Recipe = (program, args) => ({
  label: 'dnsmasq --test',
  test: [program, '--test', ...args],
  files: [
    optionOf(args, '-C') ?? optionOf(args, '--conf-file=') ?? '/etc/dnsmasq.conf',
    ...[...valuesOf(args, '-7'), ...valuesOf(args, '--conf-dir=')].map((value) => value.split(',')[0]!),
  ],
  reads: /^(?:addn-hosts|hostsdir|dhcp-hostsfile|tftp-root)=(\/[^\s,]+)/gm,
});

/** Debian starts dnsmasq through a script, whose own test discards the error message. */
const debianDnsmasq: Recipe = (_, [, instance]) => {
  const defaults = environmentOf(
    new Map([['EnvironmentFiles', [`/etc/default/dnsmasq${instance ? `.${instance}` : ''}`]]]),
  );
  const { CONFIG_DIR, DNSMASQ_OPTS = '' } = defaults;
  const options = [CONFIG_DIR ? `-7 ${CONFIG_DIR}` : '', DNSMASQ_OPTS].map((text) => text.replace(/#.*/, '')).join(' ');
  return /[$`]/.test(options) ? undefined : dnsmasq('/usr/sbin/dnsmasq', splitWords(options), {});
};

const sshd: Recipe = (program, args) => ({
  label: 'sshd -t',
  test: [program, '-t', ...args],
  files: [optionOf(args, '-f') ?? '/etc/ssh/sshd_config'],
});

const recipes: readonly (readonly [RegExp, Recipe])[] = [
  [/\/(init\.d\/dnsmasq|dnsmasq\/systemd-helper)$/, debianDnsmasq],
  [/\/(nginx|nginx-debug)$/, nginx],
  [/\/(apache2?ctl|apache2|httpd)$/, apache],
  [/\/haproxy$/, haproxy],
  [/\/named$/, named],
  [/\/(unbound|nsd)$/, checkconf],
  [/\/dnsmasq$/, dnsmasq],
  [/\/sshd$/, sshd],
];

export function serverOf(unit: Unit): Server | undefined {
  const [command] = commandsOf(unit.properties, 'ExecStart');
  if (command === undefined || !command.isExact || command.isPrivileged || unit.isChrooted) return undefined;
  const program = locate(unit, command.program);
  const recipe = recipes.find(([pattern]) => pattern.test(program))?.[1];
  // A script with a server's name might ignore the test option, and start the server.
  if (recipe !== debianDnsmasq && !program.endsWith('ctl') && startOf(program, 2) === '#!') return undefined;
  return recipe?.(program, command.args, environmentOf(unit.properties));
}
