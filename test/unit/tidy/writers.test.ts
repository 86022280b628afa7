/** Files are changed only through the durable writers, unless there is a listed reason why a power cut does no harm. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../../..');
const sources = sourceFiles(root, ['src', 'resource-agents'])
  .filter((file) => !/^src\/(durable|demo|core|messages|web)\//.test(file))
  .map((file) => ({
    name: file.replace(/^src\/|\.ts$/g, ''),
    text: readFileSync(join(root, file), 'utf8').replace(/^\s*(\/\/|\/?\*).*$/gm, ''),
  }));
const matching = (rule: (text: string) => boolean): string[] =>
  sources.flatMap(({ name, text }) => (rule(text) ? [name] : [])).sort();

const changing =
  /\b(writeFile|appendFile|rename|unlink|rm|rmdir|mkdir|mkdtemp|copyFile|cp|symlink|link|[fl]?ch(mod|own)|f?truncate|createWriteStream)(Sync)?\b/;

function writesDirectly(text: string): boolean {
  if (/\b(replacePlainFile|appendingFlags)\b/.test(text)) return true;
  if (!/'(node:)?fs(\/promises)?'/.test(text)) return false;
  const named = [...text.matchAll(/import \{([^}]*)\} from '(?:node:)?fs(?:\/promises)?';/g)]
    .map(([, names]) => names)
    .join();
  const hasWholeModule = /(\w from |\()'(node:)?fs(\/promises)?'/.test(text) || named.includes('promises');
  return (
    changing.test(hasWholeModule ? text : named) || /O_(WRONLY|RDWR|CREAT)|\bopen(Sync)?\(.*, '(r\+|[wa])/.test(text)
  );
}

const direct: Readonly<Record<string, string>> = {
  'writes a block that nobody reads': 'io/health/direct-io io/health/disk-probe',
  'syncs by itself': `
    admin/procedures/settings/settings-files admin/procedures/volume/disks
    admin/procedures/init/set-aside admin/rewrite-file io/files/file-operations io/files/spare-files io/journal/export
    postgresql/rejoin/diverged-wal postgresql/rejoin/full-copy postgresql/rejoin/own-files postgresql/rejoin/storage
    postgresql/rejoin/rewind-directory postgresql/rejoin/tablespaces
    postgresql/server/root-directories postgresql/server/user-files
    io/files/timer-stamps io/kept-files/marks io/kept-files/write-tree admin/procedures/files/start-order
    postgresql/rejoin/failover-slots admin/procedures/runner/resume-unit`,
  'describes processes of this boot, mostly in /run': `
    io/files/command-lock admin/pid-file agent-host/inventory/call-store agent-host/lease/lease-record
    agent-host/main agent-host/respawn/respawn-record agent-host/sessions bin/contact-probe bin/postgresql-setup
    bin/procedure-step bin/service-survey daemon/requests/programs
    cli/common/pacemaker/fence-history cli/heartbeat/cl-respawn cli/pacemaker/crm-mon/crm-mon container/prepare
    readiness/sandbox/sandbox io/process/sandbox-permit admin/procedures/rehearsal/host-steps
    admin/procedures/patch/command-unit admin/procedures/compose/containers
    daemon/contact/run-probe daemon/control/control-server daemon/control/setup-steps daemon/crm/pair-facts
    daemon/node-interfaces daemon/pid-files daemon/reload/configuration-change daemon/state/records daemon/state/run-record
    io/agent-host/host-client io/agent-host/inventory-file io/agent-host/keepalive-timestamp
    io/agents/built-in/machine-tools io/agents/built-in/resident-tools io/agents/fallback-markers io/agents/unit-drop-in
    io/fencing/fence-run io/fencing/secret-arguments io/files/alert-receipt io/files/attribute-files io/files/pending-attributes io/files/plain-file
    io/planner/last-configured io/system/listen planner/cib-server planner/permanent-files planner/query-server
    postgresql/findings/serving/comparison
    postgresql/manager/cluster-link postgresql/manager/main bin/readiness-check daemon/readiness/node-readiness
    daemon/readiness/check-program
    agent-host/runners/running-units bin/unit-guard daemon/units/unit-programs io/agents/start-markers
    io/agents/given-back-units io/volume/esp`,
  'is repeated at each start':
    'daemon/startup/full-disk io/files/fifo io/files/private-directory io/files/trusted-path',
  'is temporary': `
    readiness/sandbox/root readiness/sandbox/contents readiness/sandbox/inside
    admin/procedures/files/parcels
    admin/local/report-archive admin/procedures/witness/server-access cli/crm/levels/configure-edit
    io/agent-kit/conformance-test io/fencing/stonith-plugin`,
  'is a log or a cache, for which nothing may wait': `
    agent-host/host-log cli/crm/context/completion-names cli/crm/interactive io/agents/built-in/program-log
    io/journal/history-store io/journal/journal io/journal/segment-writer io/journal/segments postgresql/server/server-log
    io/agent-host/host-files io/agent-host/host-launch io/log/log-file`,
  'goes to a device or the kernel': `
    admin/local/script-log io/netlink/address-lifetimes io/process/oom-score io/system/reboot io/system/start-priority
    io/system/watchdog-device io/serial/tty`,
};

const writesByProgram = (text: string): boolean =>
  /(?<!aliases: )\[\s*'(mv|cp|rm|dd|tee|ln|mkdir|install|sed)',|execa\w*\('(mv|cp|rm|dd|tee|ln|mkdir|install|scp|rsync)'|\bcat ?>|\b(mv|cp|rm|tee) (-\w+ )*"?\$/.test(
    text,
  );

const byProgram: Readonly<Record<string, string>> = {
  'syncs the file system afterwards':
    'admin/procedures/dissolve/host-steps admin/procedures/switch/machine admin/procedures/switch/steps io/witness/qnetd/enrolment-scripts',
  'is in /run, or temporary': 'admin/procedures/switch/prepare-switch admin/procedures/switch/services',
  'is synced by the reload that follows': 'admin/procedures/switch/witness',
};

describe.each([
  {
    way: 'with node:fs',
    rule: writesDirectly,
    reasons: direct,
    planted: [
      "import { readFileSync, rmSync as remove } from 'node:fs';",
      "import {\n  writeFile,\n} from 'node:fs/promises';",
      "import * as files from 'node:fs';\nfiles.mkdirSync(path);",
      "const { rename } = await import('fs/promises');",
      "import { openSync } from 'node:fs';\nopenSync(path, 'wx');",
      'replacePlainFile(path, text, mode);',
    ],
  },
  {
    way: 'by another program',
    rule: writesByProgram,
    reasons: byProgram,
    planted: [
      "ssh(target, 'cat > file')",
      "ssh(target, 'mv -f $new $old')",
      "run(['rm', path])",
      "execa('scp', words)",
    ],
  },
])('a write $way', ({ rule, reasons, planted }) => {
  it('uses src/durable, or has a reason in this test', () => {
    expect(matching(rule)).toEqual(Object.values(reasons).join(' ').trim().split(/\s+/).sort());
  });

  it.each(planted)('is noticed in: %s', (text) => {
    expect(rule(text)).toBe(true);
  });
});

it('os.networkInterfaces, which omits devices without a carrier, is only the fallback of assignedAddresses', () => {
  expect(matching((text) => text.includes('networkInterfaces'))).toEqual(['io/netlink/assigned-addresses']);
});
