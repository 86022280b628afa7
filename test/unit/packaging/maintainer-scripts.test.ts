/** Runs the maintainer scripts of the Debian package with fake commands, in a folder that represents the machine. */
import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const scripts = join(import.meta.dirname, '../../../packaging/debian');
let machine: string;
beforeEach(() => {
  machine = temporaryDirectory();
  put('run/systemd/system/.keep', '');
  put('usr/lib/pairbeat/crm-links', '#!/bin/sh\n');
});

function put(path: string, text: string): void {
  const file = join(machine, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  chmodSync(file, 0o755);
}

/**
 * Runs a script, and returns its output and the commands that it called, in order. `codes` sets the exit code of a
 * call; the default is 0.
 */
function run(script: string, args: string, codes: Readonly<Record<string, number>> = {}, answer = '') {
  const cases = Object.entries(codes).map(([call, code]) => `"${call}") exit ${code};;`);
  for (const name of ['heartbeat', 'systemctl', 'deb-systemd-invoke', 'deb-systemd-helper', 'sleep', 'dpkg-query'])
    put(
      `usr/sbin/${name}`,
      `#!/bin/sh
echo "${name} $*" >>${machine}/calls
case "${name} $*" in
dpkg-query*Conffiles*) echo " ${machine}/etc/ha.d/resource.d/apache 0123" ;;
dpkg-query* | "systemctl is-active keepalived.service") echo "${answer}" ;;
esac
case "${name} $*" in ${cases.join(' ')} esac
exit 0
`,
    );
  const text = readFileSync(join(scripts, `pairbeat.${script}`), 'utf8').replace('#DEBHELPER#', '');
  const here = text.replaceAll(/(?<![\w$}])\/(usr|run|etc|var)\//g, `${machine}/$1/`);
  // No path in the script may refer to the real machine.
  const elsewhere = here.replaceAll(`${machine}/`, 'machine/').match(/(?<=^|[\s"'=(])\/(?!dev\/null|bin\/sh)\w\S*/gm);
  expect(elsewhere ?? []).toEqual([]);
  put('script', here);
  writeFileSync(join(machine, 'calls'), '');
  const done = spawnSync('sh', [join(machine, 'script'), ...args.split(' ')], {
    encoding: 'utf8',
    env: { PATH: `${machine}/usr/sbin:${process.env['PATH']}` },
  });
  const calls = readFileSync(join(machine, 'calls'), 'utf8').trim().split('\n');
  return {
    code: done.status,
    output: done.stdout + done.stderr,
    calls: calls.filter((call) => !call.startsWith('dpkg-query')),
  };
}

const touchesTheDaemon =
  /^(heartbeat -[^s]|deb-systemd-invoke|systemctl (?!is-active|--system daemon-reload|try-restart pairbeat-serve))/;

describe('an upgrade', () => {
  it('stops nothing', () => expect(run('prerm', 'upgrade 0.2').calls).toEqual(['']));

  it('replaces a running daemon in place and does nothing else', () => {
    const { calls, code } = run('postinst', 'configure 0.1');
    expect(code).toBe(0);
    expect(calls.filter((call) => touchesTheDaemon.test(call))).toEqual(['heartbeat -R']);
  });

  it("moves Pairbeat's units from the system's Node.js to the private one", () => {
    const lines = (node: string): string =>
      `A=${node} ${machine}/usr/lib/pairbeat/a.js\nB="${node}" "${machine}/usr/lib/pairbeat/b.js"\nC=${machine}/usr/bin/node app.js\n`;
    put('etc/systemd/system/compose-shop.service', lines(`${machine}/usr/bin/node`));
    expect(run('postinst', 'configure 0.1').code).toBe(0);
    expect(readFileSync(join(machine, 'etc/systemd/system/compose-shop.service'), 'utf8')).toBe(
      lines(`${machine}/usr/lib/pairbeat/runtime/libexec/node`),
    );
  });

  it('leaves a stopped daemon stopped', () => {
    const { calls } = run('postinst', 'configure 0.1', { 'heartbeat -s': 3 });
    expect(calls.filter((call) => touchesTheDaemon.test(call))).toEqual([]);
  });

  it('retries while the pair is busy, then keeps the old daemon and reports that', () => {
    const { calls, code, output } = run('postinst', 'configure 0.1', { 'heartbeat -R': 1 });
    expect(code).toBe(0);
    expect(calls.filter((call) => touchesTheDaemon.test(call))).toEqual([
      'heartbeat -R',
      'heartbeat -R',
      'heartbeat -R',
    ]);
    expect(output).toContain('the previous version and its resources keep running');
  });

  it('does not retry after a configuration error', () => {
    const { calls } = run('postinst', 'configure 0.1', { 'heartbeat -R': 6 });
    expect(calls.filter((call) => touchesTheDaemon.test(call))).toEqual(['heartbeat -R']);
  });
});

describe('an installation', () => {
  it('starts the daemon where there is a configuration', () => {
    put('run/pairbeat.installing', '');
    put('etc/ha.d/ha.cf', 'node node1 node2\n');
    const { calls } = run('postinst', 'configure', { 'heartbeat -s': 3 });
    expect(calls.filter((call) => touchesTheDaemon.test(call))).toEqual(['deb-systemd-invoke start heartbeat.service']);
    expect(existsSync(join(machine, 'run/pairbeat.installing'))).toBe(false);
  });

  it('neither starts nor enables the daemon beside another cluster manager', () => {
    put('run/pairbeat.installing', '');
    put('etc/ha.d/ha.cf', 'node a b');
    const { calls, output } = run('postinst', 'configure', { 'heartbeat -s': 3 }, 'active');
    expect(calls.filter((call) => touchesTheDaemon.test(call))).toEqual([
      'systemctl --quiet disable heartbeat.service',
    ]);
    expect(output).toContain('keepalived runs here');
  });

  it('starts nothing without a configuration, and points to the examples', () => {
    put('run/pairbeat.installing', '');
    const { calls, output } = run('postinst', 'configure', { 'heartbeat -s': 3 });
    expect(calls.filter((call) => touchesTheDaemon.test(call))).toEqual([]);
    expect(output).toContain('examples');
  });

  it('keeps the scripts of a removed Heartbeat, and puts them back after its purge', () => {
    put('etc/ha.d/resource.d/apache', '#!/bin/sh\n# changed here\n');
    put('etc/ha.d/ha.cf', 'node node1 node2\n');
    run('postinst', 'configure', {}, 'config-files');
    const kept = join(machine, 'var/lib/pairbeat/of-heartbeat');
    expect(run('postinst', 'triggered x', {}, 'config-files').output).toBe('');
    rmSync(join(machine, 'etc/ha.d/resource.d/apache'));
    expect(run('postinst', 'triggered x', {}, '').output).toContain('Pairbeat has restored them');
    expect(readFileSync(join(machine, 'etc/ha.d/resource.d/apache'), 'utf8')).toContain('changed here');
    expect(existsSync(kept)).toBe(false);
  });
});

describe('a removal', () => {
  it('hands over and waits before it stops the unit', () => {
    const { calls, output } = run('prerm', 'remove');
    expect(calls).toEqual([
      'systemctl stop pairbeat-serve.service pairbeat-web.service',
      'heartbeat -s',
      'heartbeat -k',
      'systemctl stop heartbeat.service',
      'systemctl daemon-reload',
    ]);
    expect(output).toContain('The resources move to the peer');
  });

  it('keeps a guarded unit from starting at boot beside the peer, and leaves its subunits alone', () => {
    for (const unit of ['shop.service', 'worker.service', 'shop-part.service'])
      put(`etc/systemd/system/${unit}.d/zz-only-the-cluster-starts-this-unit.conf`, '');
    for (const link of ['multi-user.target.wants/shop.service', 'multi-user.target.wants/ssh.service'])
      put(`etc/systemd/system/${link}`, '');
    put('etc/systemd/system/shop.service.wants/shop-part.service', '');
    put('etc/ha.d/ha.cf', '');
    const { calls, output } = run('prerm', 'remove');
    expect(calls.filter((call) => call.includes('disable'))).toEqual(['systemctl --quiet disable shop.service']);
    expect(output).toContain('systemctl enable shop.service');
  });

  it('does not take the programs away from a daemon that could not be stopped', () => {
    expect(run('prerm', 'remove', { 'heartbeat -k': 4 }).code).not.toBe(0);
  });
});

describe('a purge', () => {
  it('leaves the files of the administrator and removes the rest', () => {
    for (const path of ['etc/ha.d/ha.cf', 'var/lib/heartbeat/hb_uuid', 'var/log/ha-log', 'var/log/other'])
      put(path, 'x');
    run('postrm', 'purge', { [`dpkg-query -S ${machine}/var/lib/heartbeat/hb_uuid`]: 1 });
    const left = ['etc/ha.d/ha.cf', 'var/lib/heartbeat', 'var/log/ha-log', 'var/log/other'];
    expect(left.filter((path) => existsSync(join(machine, path)))).toEqual(['etc/ha.d/ha.cf', 'var/log/other']);
  });

  it('removes nothing of a reinstalled Heartbeat', () => {
    put('var/lib/heartbeat/hb_uuid', 'x');
    const { calls } = run('postrm', 'purge', {}, 'installed');
    expect(existsSync(join(machine, 'var/lib/heartbeat/hb_uuid'))).toBe(true);
    expect(calls).toContain('deb-systemd-helper enable heartbeat.service');
  });
});
