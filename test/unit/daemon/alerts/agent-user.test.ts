/** Tests under which user alert agents run. It needs root, the user hacluster and the built programs. */

import { chmodSync, chownSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createHookRunner } from '../../../../src/agent-host/runners/hook-runner.ts';
import type { Problem } from '../../../../src/core/base/result.ts';
import type { AlertAgent } from '../../../../src/core/config/configuration.ts';
import { agentCall } from '../../../../src/daemon/alerts/agent-call.ts';
import { findLocalUser } from '../../../../src/io/system/users.ts';
import type { HookCall } from '../../../../src/ports/agents.ts';
import { ability, otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { parse } from '../../core/config/parsing.ts';
import { configurationWith } from './alerts-fixture.ts';

const hacluster = findLocalUser('hacluster');

function agentWith(body: string, settings: Partial<AlertAgent>, lines = '') {
  const directory = temporaryDirectory();
  chmodSync(directory, 0o777);
  const [file, out] = [join(directory, 'agent.sh'), join(directory, 'out')];
  writeFileSync(file, `#!/bin/sh\nexec > ${out}\n${body}\n`, { mode: 0o755 });
  const logged: Problem[] = [];
  const write = (_level: string, problem: Problem): void => void logged.push(problem);
  const alert = { kind: 'node', node: 'node2', state: 'lost', text: '' } as const;
  const context = { alert, sequence: 1, wallMs: 0, nodes: [] };
  const { alerting } = configurationWith(`alert_timeout 120\n${lines.replaceAll('FILE', file)}\n`);
  const call = (): HookCall => {
    const made = agentCall({ kind: 'agent', file, parameters: {}, ...settings }, context, alerting);
    if (!made.ok) throw new Error(made.problem.code);
    return made.value;
  };
  const runner = createHookRunner(() => ({ haDir: '', agentStateDir: '', environment: {} }) as never, write);
  const run = (hook: HookCall = call()) => new Promise<void>((resolve) => runner.submit(hook, () => resolve()));
  return { file, out, call, run, logged };
}

describe('an alert agent', () => {
  needs(
    otherUsers,
    ability('the user hacluster (Debian package cluster-glue)', () => hacluster !== undefined),
  );
  it('of the CIB runs as hacluster, and no process of root gets its variables', async () => {
    const settings = { isOfCluster: true, recipient: 'T0KEN', parameters: { NODE_OPTIONS: '--unknown' } } as const;
    const { out, call, run } = agentWith('id -u; id -G; echo $CRM_alert_recipient $NODE_OPTIONS', settings);
    await run();
    expect(readFileSync(out, 'utf8')).toBe(`${hacluster!.uid}\n${hacluster!.groups.join(' ')}\nT0KEN --unknown\n`);
    expect(`${call().args} ${call().name}`).not.toContain('T0KEN');
  });

  it('of the CIB may belong to hacluster, and its failure is logged', async () => {
    const { file, run, logged } = agentWith('echo broken >&2; exit 3', { isOfCluster: true });
    chownSync(file, hacluster!.uid, hacluster!.gid);
    await run();
    expect(logged).toMatchObject([{ code: 'hook-failed', fields: { how: 'exit code 3', said: 'broken' } }]);
  });

  it('of the CIB cannot bring its secrets into the log', async () => {
    const parameters = { password: 'first-planted', key: 'second-planted', pwd: 'third-planted' };
    const settings = { isOfCluster: true, recipient: 'fourth-planted', parameters } as const;
    const { run, logged } = agentWith('echo got $password $key $pwd $CRM_alert_recipient >&2; exit 1', settings);
    await run();
    expect(JSON.stringify(logged)).toContain('got ');
    expect(JSON.stringify(logged)).not.toContain('planted');
  });

  it('of the CIB is not run if the user is missing', async () => {
    const { out, call, run, logged } = agentWith('true', { isOfCluster: true });
    await run({ ...call(), args: call().args.map((word) => (word === 'hacluster' ? 'no-such-user' : word)) });
    expect(existsSync(out)).toBe(false);
    expect(logged).toMatchObject([{ fields: { said: expect.stringContaining('no-such-user does not exist') } }]);
  });

  it('of pairbeat.conf runs as root, and so may not belong to hacluster', async () => {
    const { file, out, call, run } = agentWith('id -u', {});
    await run();
    expect(readFileSync(out, 'utf8')).toBe('0\n');
    chownSync(file, hacluster!.uid, hacluster!.gid);
    expect(call).toThrow('hook-unsafe');
  });

  it.each([
    ['alert_agent_user root', { isOfCluster: true }, 'root'],
    ['alert_agent_user root /bin/true FILE', { isOfCluster: true }, 'root'],
    ['alert_agent_user root /bin/true', { isOfCluster: true }, 'hacluster'],
    ['alert_agent_user root\nalert_agent_user hacluster FILE', { isOfCluster: true }, 'hacluster'],
    ['alert_agent_user hacluster', {}, 'hacluster'],
  ] as const)('with %j and %j runs as %s', async (lines, settings, user) => {
    const { out, run } = agentWith('id -un', settings, lines);
    await run();
    expect(readFileSync(out, 'utf8')).toBe(`${user}\n`);
  });

  it('of the CIB that runs as root may not belong to hacluster', () => {
    const { file, call } = agentWith('true', { isOfCluster: true }, 'alert_agent_user root');
    chownSync(file, hacluster!.uid, hacluster!.gid);
    expect(call).toThrow('hook-unsafe');
  });

  it('does not fall back to root if its user is missing', async () => {
    const { out, run } = agentWith('true', {}, 'alert_agent_user no-such-user');
    await run();
    expect(existsSync(out)).toBe(false);
  });
});

it.each([
  ['alert_agent_user', 'arguments-missing'],
  ['alert_agent_user no-such-user', 'alert-user-missing'],
  ['alert_agent_user /bin/true root', 'alert-user-file'],
  ['alert_agent_user root\nalert_agent_user hacluster', 'alert-user-conflict'],
  ['alert_agent_user root /bin/true\nalert_agent_user hacluster /bin/true', 'alert-user-conflict'],
])('%j is reported as %s', (lines, code) => {
  expect(parse({ pairbeatConf: `${lines}\n` }).findings.map((finding) => finding.code)).toContain(code);
});
