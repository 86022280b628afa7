/** The wrapper of docs/recipes/pgsql, around a stand-in for the stock agent. The lab tests run the real one. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const wrapper = join(import.meta.dirname, '../../../docs/recipes/pgsql/pgsql');
/** A sleep of this many seconds outlasts the test, unless the wrapper ends it. */
const forever = 100_000;

/** Runs the wrapper in a data directory with these files, and returns the output of the stand-in. */
function call(action: string, stock: string, files: readonly string[] = [], notification = '-'): string {
  const root = temporaryDirectory();
  try {
    mkdirSync(join(root, 'resource.d/heartbeat'), { recursive: true });
    writeFileSync(join(root, 'resource.d/heartbeat/pgsql'), `PIDFILE=postmaster.pid\n${stock}\n`);
    for (const name of files) writeFileSync(join(root, name), '');
    const [type, operation] = notification.split('-');
    const env = {
      PATH: process.env['PATH'],
      OCF_ROOT: root,
      OCF_RESKEY_pgdata: root,
      OCF_RESKEY_tmpdir: root,
      OCF_RESKEY_node_list: `${hostname()} The-Peer`,
      OCF_RESKEY_CRM_meta_notify_type: type,
      OCF_RESKEY_CRM_meta_notify_operation: operation,
    };
    const { status, stdout } = spawnSync('sh', [wrapper, action], {
      cwd: root,
      env,
      encoding: 'utf8',
      timeout: 200_000,
    });
    expect(status).toBe(0);
    return stdout.trim();
  } finally {
    rmSync(root, { recursive: true });
  }
}

it.each([
  ['pre-promote', ['standby.signal'], ''],
  ['post-demote', ['standby.signal'], ''],
  ['post-stop', ['standby.signal'], ''],
  ['post-stop', [], 'notify'],
  ['post-start', [], 'notify'],
  ['post-promote', ['standby.signal'], 'notify'],
])('passes on only the notifications that need an action: %s with %j', (notification, files, output) => {
  expect(call('notify', 'echo "$1"', files, notification)).toBe(output);
});

it('ends a sleep when the command has ended, and keeps its exit code', () => {
  const stock = `(command sleep 0.05; exit 3) & func_pid=$!; sleep ${forever}; wait $func_pid; echo $?`;
  expect(call('monitor', stock)).toBe('3');
});

it('ends a sleep when PostgreSQL is promoted, and not before', () => {
  const stock = `exec_sql() { cat state; }; echo t > state
    (rm standby.signal; command sleep 0.05; echo f > state) & sleep ${forever}; cat state`;
  expect(call('promote', stock, ['standby.signal'])).toBe('f');
});

it('shortens only one sleep when PostgreSQL has stopped', () => {
  const stock = `rm postmaster.pid & sleep ${forever}; began=$(date +%s%3N); sleep 0.2; echo $(($(date +%s%3N) - began))`;
  expect(Number(call('demote', stock, ['postmaster.pid']))).toBeGreaterThanOrEqual(200);
});

it('sleeps for the whole time while PostgreSQL runs, so that the stop is not escalated early', () => {
  const stock = 'began=$(date +%s%3N); sleep 0.2; echo $(($(date +%s%3N) - began))';
  expect(Number(call('stop', stock, ['postmaster.pid']))).toBeGreaterThanOrEqual(200);
});

it.each([
  ['online="false" unclean="false" expected_up="false"', '100', '', true],
  ['online="false" unclean="true" expected_up="true"', '-INFINITY', '', false],
  ['online="false" unclean="false" expected_up="true"', '-INFINITY', '', false],
  ['online="true" unclean="false" expected_up="true"', '-INFINITY', '', true],
  ['online="true" unclean="false" expected_up="true"', '100', '', false],
  ['online="true" unclean="false" expected_up="true"', '-INFINITY', 'warning', false],
])('ends synchronous replication only if the peer cannot take over: %s, score %s %s', (node, score, commit, ends) => {
  const stock = `crm_mon() {
      echo '<node name="former" online="false" unclean="false" expected_up="false"/>'
      echo '<node name="the-peer" ${node}/>'
    }
    crm_attribute() { case $* in *--query*) echo ${score} ;; *) echo ${commit} ;; esac; }
    run_if_safe true "synchronous_standby_names = ''" > /dev/null; echo $?`;
  expect(call('monitor', stock)).toBe(ends ? '0' : '1');
});

it('records before a promotion that the replica may lack writes', () => {
  expect(call('promote', 'ls catch-up')).toBe('catch-up');
});
