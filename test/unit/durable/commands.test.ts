/** Every command that writes without a daemon has synced all of it when it ends. test/system/durable has the others. */
import { realpathSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { write } from '../../../packaging/tools.ts';
import { needs } from '../../support/needs.ts';
import { projectRoot } from '../../support/project-root.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { strace, type Traced, trace } from './unsynced.ts';

needs(strace);

const node: string = hostname().toLowerCase();
const haCf: string = `node ${node} peer\nucast lo 127.0.0.2\nauto_failback off\n`;
const cib: string = `<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.9"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="${node}"/><node id="2" uname="peer"/></nodes><resources/><constraints/></configuration><status/></cib>`;
const files: Readonly<Record<string, string>> = {
  'ha.d/ha.cf': haCf,
  'ha.d/authkeys': `auth 1\n1 sha256 ${'0123456789abcdef'.repeat(4)}\n`,
  'ha.d/haresources': `${node} 127.0.0.9/8/lo 127.0.0.10/8/lo\n`,
  'peer/ha.cf': `${haCf}deadtime 9\n`,
  'peer/authkeys': 'auth 1\n1 sha256 other\n',
  'cib.xml': cib,
  'shadows/old.xml': cib,
  'keepalived.conf': 'vrrp_instance V {\ninterface eth0\nvirtual_ipaddress {\n192.0.2.9\n}\n}\n',
};

let root: string;
beforeEach(() => {
  root = realpathSync(temporaryDirectory());
  for (const [path, text] of Object.entries(files)) write(join(root, path), text, 0o600);
  const script = (path: string, text: string): void => write(join(root, path), `#!/bin/sh\n${text}\n`, 0o755);
  for (const name of [
    'pairbeat',
    'crm',
    'cibadmin',
    'crm_shadow',
    'crm_simulate',
    'crm_verify',
    'crm_mon',
    'crm_resource',
  ])
    script(`bin/${name}`, `exec '${process.execPath}' '${projectRoot}/dist/bin/${name}.js' "$@"`);
  // The folder `peer` is the peer's /etc/ha.d.
  const onPeer = `sed 's,${root}/ha.d,${root}/peer,g; s,/etc/ha.d,${root}/peer,g'`;
  script(
    'bin/ssh',
    `for command; do :; done; PATH=${root}/peer-bin:$PATH exec sh -c "$(printf %s "$command" | ${onPeer})"`,
  );
  script('peer-bin/pairbeat', 'exit 0');
  script('peer-bin/heartbeat', '[ -z "$RELOAD_FAILS" ]');
});

const run = (command: string): Traced =>
  trace(command, root, {
    PATH: `${root}/bin:${process.env['PATH']}`,
    HOME: `${root}/home`,
    PAIRBEAT_HA_DIR: `${root}/ha.d`,
    PAIRBEAT_STATE_DIR: `${root}/lib/state`,
    CIB_shadow_dir: `${root}/shadows`,
  });

it.each([
  ['echo "deadtime 7" >>ha.d/ha.cf; pairbeat push-config peer --yes', 'peer/ha.cf.before'],
  ['! RELOAD_FAILS=1 pairbeat push-config peer --yes', 'peer/haresources'],
  ['pairbeat keygen --write --ha-dir shadows', 'shadows/authkeys'],
  ['pairbeat add-address 127.0.0.11/8/lo', 'ha.d/haresources.before'],
  ['pairbeat remove-address 127.0.0.10', 'ha.d/haresources'],
  ['echo a-long-password | pairbeat web-user add alice', 'ha.d/web-users'],
  ['pairbeat import keepalived keepalived.conf --nodes a,b --output new/deep', 'new/deep/ha.cf'],
  ['pairbeat import haresources', 'lib/state/crm/cib.xml'],
  ['pairbeat import haresources --output new.xml', 'new.xml'],
  ['pairbeat ra new Mine', 'Mine'],
  ['pairbeat report --output report.tar.gz', 'report.tar.gz'],
  ['crm cluster copy ha.d/haresources', 'peer/haresources'],
  ['PAIRBEAT_HA_DIR=etc/new crm cluster init -N peer -i lo --name web', 'etc/new/authkeys'],
  ['crm cluster join -c peer --force', 'ha.d/authkeys.before'],
  ['crm configure property maintenance-mode=true', 'lib/state/crm/cib.xml'],
  ['export CIB_file=cib.xml; crm node standby peer; crm undo', 'cib.xml'],
  ['CIB_file=cib.xml crm configure save saved', 'saved'],
  ['CIB_shadow_dir=new/deep crm cib new test empty', 'new/deep/test.xml'],
  ['crm cib delete old', 'shadows/old.xml'],
  ['crm options save', 'home/.config'],
  ['CIB_shadow_dir=new/deep crm_shadow --batch --create-empty test', 'new/deep/test.xml'],
  ['crm_shadow --force --delete old', 'shadows/old.xml'],
  ['CIB_file=cib.xml cibadmin --bump', 'cib.xml'],
  ['crm_simulate -x cib.xml -S -O after.xml', 'after.xml'],
  ['crm_verify -x cib.xml --save-xml copy.xml', 'copy.xml'],
  ['CIB_file=cib.xml crm_mon -1 --output-to status', 'status'],
  ['crm_verify -x cib.xml --output-as xml --output-to result', 'result'],
])('%s', (command, file) => {
  const { code, output, changed, unsynced } = run(command);
  expect(code, output).toBe(0);
  expect(changed, output).toContain(file);
  // The names for shell completion are a cache.
  expect(unsynced.filter((finding) => !finding.endsWith('/crm-names'))).toEqual([]);
});

describe('the check', () => {
  it.each([
    ['echo a >f; sync .', 'content of f'],
    ['echo a >f; sync f', 'name of f'],
    ['cp cib.xml f; mv f g; sync g .', 'content before the rename to g'],
    ['mv cib.xml peer/; sync peer', 'name of cib.xml'],
    ['mkdir a a/b; sync .', 'name of a/b'],
    ['rm -r peer', 'name of peer'],
    ['chmod 644 cib.xml', 'content of cib.xml'],
  ])('finds the missing sync in: %s', (command, finding) => {
    expect(run(command).unsynced).toEqual([finding]);
  });

  it('sees each call while other processes receive signals', () => {
    const signals = 'trap : USR1; for i in $(seq 2000); do kill -USR1 $$; done';
    expect(run(`sh -c '${signals}' & for i in $(seq 1000); do : >$i; done; wait`).changed).toHaveLength(1000);
  });
});
