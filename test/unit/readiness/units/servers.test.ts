import { chmodSync, existsSync, mkdirSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import type { CheckContext } from '../../../../src/readiness/check.ts';
import { serversCheck } from '../../../../src/readiness/servers/check.ts';
import { errorIn } from '../../../../src/readiness/servers/configuration-test.ts';
import { confinedCommand, isConfined } from '../../../../src/readiness/servers/confinement.ts';
import { root } from '../../../../src/readiness/units/account.ts';
import { unitOf } from '../../../../src/readiness/units/unit.ts';
import { otherUsers, rootOverlay } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { contextOf, put, said } from './fixture.ts';

let folder: string;
beforeEach(() => {
  folder = temporaryDirectory(0o755);
});

const install = (script: string): string => put(`${folder}/apachectl`, `#!/bin/sh\n${script}\n`, 0o755);
const check = async (lines: string[] = [], more: Partial<CheckContext> = {}) =>
  serversCheck.run(
    contextOf([`ExecStart=${folder}/apachectl -f ${folder}/main.conf -k start`, ...lines], {
      directories: { haDir: '/absent/ha.d', stateDir: '/absent/state', runDir: temporaryDirectory() },
      ...more,
    }),
  );

describe("a server's configuration test", () => {
  needs(rootOverlay);

  it('gets the arguments, the environment, the user and the groups of the unit', async () => {
    needs(otherUsers);
    install('echo "$* $SITE" $(grep ^Uid /proc/$$/status) $(id -G); exit 1');
    expect(said(await check(['User=nobody', 'SupplementaryGroups=1', 'Environment=SITE=shop']))).toMatch(
      /^blocker.*main.conf -t shop Uid:( 65534){5} 1\./,
    );
  });

  it.each([
    ['bind() to 192.0.2.120:80 failed (99: Cannot assign requested address)', 0],
    ['bind() to 192.0.2.12:80 failed (99: Cannot assign requested address)', 1],
    ['open() "/cluster/log" failed', 0],
    ['open() "/run/absent/pid" failed', 0],
    ['open() "/run/absent2/pid" failed', 1],
  ])('on a passive node, the error %s gives %i findings', async (error, count) => {
    install(`echo '${error}' >&2; exit 1`);
    expect((await check(['RuntimeDirectory=absent'])).findings).toHaveLength(count);
  });

  it('has its output in a field of its own', async () => {
    install('echo marker; exit 1');
    expect((await check()).findings).toMatchObject([
      { output: 'marker', summary: 'shop.service cannot start, because "apachectl -t" fails.' },
    ]);
  });

  it('runs again only on request, or after a change of a file that an included file names', async () => {
    install(`test ! -e ${folder}/unnamed`);
    put(`${folder}/main.conf`, 'Include sites/*.conf\n');
    put(`${folder}/sites/a.conf`, `SSLCertificateFile ${put(`${folder}/tls/a.pem`, 'A')}\n`);
    const { memory } = await check();
    put(`${folder}/unnamed`, '');
    expect((await check([], { memory })).findings).toHaveLength(0);
    expect((await check([], { memory, isRequested: true })).findings).toHaveLength(1);
    rmSync(`${folder}/tls/a.pem`);
    expect((await check([], { memory })).findings).toHaveLength(1);
  });

  it('does not run as root on a file that another user can change', async () => {
    needs(otherUsers);
    install('exit 1');
    put(`${folder}/main.conf`, `Include ${put(`${folder}/site.conf`, '')}\n`);
    expect((await check()).findings).toHaveLength(1);
    chmodSync(`${folder}/site.conf`, 0o666);
    expect(await check()).toMatchObject({ findings: [], checked: [{ what: 'apachectl -t (incomplete)' }] });
  });

  it.each([
    ['module', 'LoadModule a ~/open/a', ''],
    ['script', 'PerlRequire ~/open/a', ''],
    ['library', '', 'Environment=LD_PRELOAD=~/open/a'],
    ['drop-in', '', 'DropInPaths=~/open/a'],
    ['working directory', '', 'WorkingDirectory=~/open'],
    ['file, also for another user than root', 'Include ~/open/a', 'User=nobody'],
  ])('does not run if another user can replace its %s', async (_name, text, line) => {
    needs(otherUsers);
    install('exit 1');
    put(`${folder}/main.conf`, text.replace('~', folder));
    put(`${folder}/open/a`, '');
    expect((await check([line.replace('~', folder)])).findings).toHaveLength(1);
    chmodSync(`${folder}/open`, 0o777);
    expect((await check([line.replace('~', folder)])).findings).toHaveLength(0);
  });

  it('examines the writers of every included file, and does not run as root if there are too many', async () => {
    needs(otherUsers);
    install('exit 1');
    put(`${folder}/main.conf`, 'Include sites/*\n');
    for (let at = 1000; at < 1600; at += 1) put(`${folder}/sites/${at}`, '');
    expect((await check()).findings).toHaveLength(1);
    chmodSync(`${folder}/sites/1599`, 0o666);
    expect((await check()).findings).toHaveLength(0);
    put(`${folder}/main.conf`, Array.from({ length: 5000 }, (_, at) => `Include absent/${at}\n`).join(''));
    expect((await check()).findings).toHaveLength(0);
  });

  it('leaves no file behind, and gives no folder to another user through a link', async () => {
    mkdirSync(`${folder}/private`);
    symlinkSync(`${folder}/private`, `${folder}/cache`);
    install(`touch ${folder}/pid && chown 65534 ${folder}/cache && echo changed && exit 1`);
    expect(said(await check())).toContain('fails');
    expect([existsSync(`${folder}/pid`), statSync(`${folder}/private`).uid]).toEqual([false, 0]);
  });

  it('has no result if its configuration is on a file system of the cluster, which the sandbox lacks', async () => {
    install('exit 1');
    put(`${folder}/main.conf`, 'Include /cluster/site.conf\n');
    expect(await check(['ActiveState=active'])).toMatchObject({
      findings: [],
      checked: [{ what: 'apachectl -t (incomplete)' }],
    });
  });

  it('does not run a script that only has the name of a server', async () => {
    const wrapper = put(`${folder}/nginx`, '#!/bin/sh\nexit 1\n', 0o755);
    expect(await serversCheck.run(contextOf([`ExecStart=${wrapper}`]))).toMatchObject({ checked: [], findings: [] });
  });

  it("has the unit's confinement, but does not own its runtime folder", async () => {
    const context = contextOf(['ProtectSystem=strict', 'RuntimeDirectory=shop', 'ExecStartPre=/prepare']);
    const unit = await unitOf(context.services[0]!, context);
    const args = confinedCommand(unit, root, ['/server', '$a'])?.join(' ');
    expect(isConfined(unit)).toBe(true);
    expect(args).toMatch(/ProtectSystem=strict .*ReadWritePaths=-\/run\/shop .* -- \/server \$\$a$/);
    expect(args).not.toMatch(/RuntimeDirectory|prepare/);
  });

  it.each([
    ['nginx: [warn] old\n2027/01/01 05:11:36 [emerg] 14#14: unknown directive', '[emerg] unknown directive'],
    ['[NOTICE]   (71) : version\n[ALERT]    (71) : config : unknown keyword', '[ALERT] config : unknown keyword'],
    ['[1798780296] unbound-checkconf[12:0] fatal error: no user', 'unbound-checkconf fatal error: no user'],
    [
      "Action '-t' failed.\nSyntax error on line 1 of /a:\nInvalid command",
      'Syntax error on line 1 of /a: Invalid command',
    ],
  ])('is quoted without times and process IDs: %j', (output, expected) => expect(errorIn(output)).toBe(expected));
});
