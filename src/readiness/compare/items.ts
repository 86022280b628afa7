/** Lists what must be equal on both hosts for one resource: its unit's settings, its files, and its agent's values. */
import { basename, dirname, join } from 'node:path';
import { type CheckedResource, comparedFolder } from '../../protocol/readiness.ts';
import type { Host, Service } from '../check.ts';
import { projectFiles } from '../containers/compose-file.ts';
import { propertyOf } from '../unit-properties.ts';
import { reach } from '../units/chosen-paths.ts';
import { commandsOf, environmentFilesOf } from '../units/commands.ts';
import { listOf, textAt } from '../units/unit-files.ts';
import { digestsOf, type Reference, referencesIn, significantLines } from './content.ts';
import { FileWalk, type WalkParts } from './file-walk.ts';

/** The main files of servers that name all their other files, by the name of the program or unit. */
const mainFiles: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    nginx: ['/etc/nginx/nginx.conf'],
    apache2: ['/etc/apache2/apache2.conf', '/etc/apache2/envvars'],
    httpd: ['/etc/httpd/conf', '/etc/httpd/conf.d'],
    haproxy: ['/etc/haproxy/haproxy.cfg'],
    named: ['/etc/bind/named.conf', '/etc/named.conf'],
    unbound: ['/etc/unbound/unbound.conf'],
    dnsmasq: ['/etc/dnsmasq.conf', '/etc/dnsmasq.d', '/etc/default/dnsmasq'],
    smbd: ['/etc/samba/smb.conf'],
    mariadb: ['/etc/mysql/my.cnf', '/etc/my.cnf'],
    'nfs-server': ['/etc/exports', '/etc/exports.d', '/etc/nfs.conf'],
    'redis-server': ['/etc/redis/redis.conf'],
  }),
);

/** These settings do not change what a client gets. The variables of `Environment=` are compared singly. */
const ignoredSettings =
  /^(Environment|Description|Documentation|After|Before|WantedBy|Alias|Also|Nice|Restart\w*|Log[A-Z]\w+|Syslog\w+)$/;
const textBytesMax = 1 << 20;

/** Returns undefined if the resource cannot be compared, for example because its unit is masked. */
export function itemsOf(host: Host, resource: CheckedResource, parts: WalkParts): FileWalk | undefined {
  const services = host.services.filter(({ id }) => id === resource.id);
  const values = resource.isActive
    ? textOf(join(host.directories.runDir, comparedFolder, basename(resource.instance)))
    : '';
  if (services.length === 0 && values === '') return undefined;
  if (services.some(({ properties }) => propertyOf(properties, 'LoadState') !== 'loaded')) return undefined;
  const walk = new FileWalk(parts);
  for (const [, optional, name = '', value = ''] of values.matchAll(/^(\??)([^\t\n]{1,200})\t(.*)$/gm)) {
    walk.items.set(name, digestsOf(value, parts.words));
    if (optional) walk.skipped.add(name);
  }
  for (const service of services) {
    for (const [name, value] of settingsOf(service))
      walk.items.set(`${name}= of ${service.unit}`, digestsOf(value, parts.words));
    addFiles(walk, service);
  }
  return walk;
}

const textOf = (path: string): string => reach(path, (file) => textAt(file, textBytesMax)) ?? '';

/** The files are read, because many properties depend on the host's size and on the version of systemd. */
function settingsOf({ properties }: Service): Map<string, string> {
  const dropIns = propertyOf(properties, 'DropInPaths')
    .split(' ')
    .filter((path) => !/pairbeat[^/]*$|\/service\.d\//.test(path));
  const text = [propertyOf(properties, 'FragmentPath'), ...dropIns].map(textOf).join('\n');
  const settings = new Map<string, string>();
  for (const line of significantLines(text.replace(/\\\r?\n/g, ' '))) {
    const [, name, value = ''] = /^\s*(\w+)\s*=\s*(.*)/.exec(line) ?? [];
    if (name === undefined || ignoredSettings.test(name)) continue;
    settings.set(
      name,
      value && `${settings.get(name) ?? ''} ${value.replace(/\s+/g, ' ').replace(/^\/usr\/bin\/env /, '')}`,
    );
  }
  for (const [name = '', ...value] of listOf(properties, 'Environment').map((word) => word.split('=')))
    settings.set(`the variable ${name}`, value.join('='));
  return settings;
}

function addFiles(walk: FileWalk, { unit, properties }: Service): void {
  const commands = ['ExecStart', 'ExecStartPre'].flatMap((name) => commandsOf(properties, name));
  const name = (propertyOf(properties, 'Id') || unit).replace(/(@.*)?\.\w+$/, '');
  const known = mainFiles.get(basename(commands[0]?.program ?? '')) ?? mainFiles.get(name);
  const given =
    commands[0]?.args.filter((_, at, args) => /^-[cfC]$/.test(args[at - 1] ?? '') && args[at]!.startsWith('/')) ?? [];
  const folders = [name, `${name}.conf`, ...(propertyOf(properties, 'ConfigurationDirectory').match(/\S+/g) ?? [])];
  const main = known === undefined ? folders.map((folder) => `/etc/${folder}`) : given.length > 0 ? given : known;
  const included = (path: string): Reference => ({ path, kind: 'included' });
  for (const path of main) walk.follow(included(path), known === undefined ? [] : [dirname(path)]);
  const environmentFiles = environmentFilesOf(properties).map(({ path }) => path);
  for (const path of [...environmentFiles, ...commands.map(({ program }) => program)]) walk.follow(included(path), []);
  const workingDirectory = propertyOf(properties, 'WorkingDirectory').match(/\/.*/) ?? [];
  for (const argument of [...commands.flatMap(({ args }) => args), propertyOf(properties, 'Environment')]) {
    for (const reference of referencesIn(argument)) walk.follow(reference, []);
    if (/^[\w./-]+\.\w+$/.test(argument)) walk.follow({ path: argument, kind: 'mentioned' }, workingDirectory);
  }
  if (commands.some(({ program, args }) => /compose/.test([program, ...args].join())))
    for (const path of projectFiles) walk.follow({ path, kind: 'mentioned' }, workingDirectory);
  // Debian's mail servers come with a certificate that each host makes for itself.
  for (const path of known === undefined ? walk.items.keys() : [])
    if (path.includes('/ssl-cert-snakeoil.')) walk.items.delete(path);
  if (name === 'dnsmasq' && ![...walk.items.keys()].some((path) => /^no-hosts/m.test(textOf(path))))
    walk.addFile('/etc/hosts');
}
