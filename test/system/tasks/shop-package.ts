/** An apt repository in the hosts' shared folder, with one version of the web service `shop` at a time. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { must } from '../hosts/commands.ts';
import type { Site } from '../hosts/site.ts';

/** `crashes` fails at its start, `errs` answers with 500, and `uninstallable` fails in its maintainer script. */
export type Flaw = 'crashes' | 'errs' | 'uninstallable' | 'slow';

const server = (version: number, flaw?: Flaw): string => `#!/usr/bin/perl
use IO::Socket::INET;
$SIG{PIPE} = 'IGNORE';
${flaw === 'crashes' ? 'die "cannot load libshop";' : ''}
my $listener = IO::Socket::INET->new(LocalPort => 80, Listen => 128, ReuseAddr => 1) or die $!;
while (my $client = $listener->accept) {
  sysread $client, my $request, 4096;
  print $client "HTTP/1.0 ${flaw === 'errs' ? 500 : 200} Status\\r\\n\\r\\n${version}";
  close $client;
}
`;

const postinst = (flaw?: Flaw): string => `#!/bin/sh
${flaw === 'slow' ? 'sync -f /; echo "shop is migrating"; sleep 8' : ''}
${flaw === 'uninstallable' ? 'exit 1' : ''}
systemctl daemon-reload
systemctl restart shop
`;

export async function publishShop(site: Site, version: number, flaw?: Flaw): Promise<void> {
  const [tree, repository] = [join(site.shared, 'shop'), join(site.shared, 'repository')];
  const files = {
    'DEBIAN/control': `Package: shop\nVersion: ${version}\nArchitecture: all\nMaintainer: The tests\nDescription: A web service\n`,
    'DEBIAN/conffiles': '/etc/shop.conf\n',
    'DEBIAN/postinst': postinst(flaw),
    'etc/shop.conf': `# The defaults of version ${version}\n`,
    'usr/bin/shop': server(version, flaw),
    'usr/lib/systemd/system/shop.service':
      '[Service]\nExecStart=/usr/bin/shop\n[Install]\nWantedBy=multi-user.target\n',
  };
  rmSync(repository, { recursive: true, force: true });
  mkdirSync(repository);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(tree, name)), { recursive: true });
    writeFileSync(join(tree, name), text, { mode: /postinst|bin/.test(name) ? 0o755 : 0o644 });
  }
  await must(['dpkg-deb', '--build', tree, repository]);
  writeFileSync(join(repository, 'Packages'), await must(['env', '-C', repository, 'dpkg-scanpackages', '.']));
}

export async function installShop(site: Site): Promise<void> {
  await publishShop(site, 1);
  await site.both(async (host) => {
    await host.run(['systemctl', 'disable', '--now', 'shop']);
    host.remove('/etc/systemd/system/shop.service');
    host.write('/etc/apt/sources.list', 'deb [trusted=yes] copy:/mnt/shared/repository ./\n');
    await host.must(['apt-get', 'update']);
    await host.must(['apt-get', 'install', '-y', 'shop']);
    host.write('/etc/shop.conf', "the administrator's settings\n");
    await host.disk.sync();
  });
}
