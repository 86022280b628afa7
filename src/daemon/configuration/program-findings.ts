/** Warns about the configured programs through which another user could gain rights or secrets on this machine. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { holdsSecret } from '../../core/base/secret.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { createReporter, type Finding, wholeFile } from '../../core/config/findings.ts';
import type { Program } from '../../core/config/runtime/checks.ts';
import { alertUserOf } from '../alerts/agent-call.ts';
import { verdictOn } from '../checks/program-call.ts';
import { hookCandidates } from '../hooks/hook-list.ts';

export function programFindings(configuration: Configuration): readonly Finding[] {
  const { tracking, alerting, directory, environment } = configuration;
  const tracked: Program[] = [
    ...(tracking?.checks.flatMap(({ subject }) => ('file' in subject ? [subject] : [])) ?? []),
    ...(tracking?.notifications.map(({ program }) => program) ?? []),
  ];
  const agents: Program[] = alerting.targets.flatMap((target) =>
    target.kind === 'agent' ? [{ file: target.file, args: [], user: alertUserOf(target, alerting) }] : [],
  );
  const hooks: Program[] = [
    ...hookCandidates(directory).map(({ file }) => file),
    join(directory, 'resource.d', 'startstop'),
  ].map((file) => ({ file, args: [] }));
  const reporter = createReporter();
  for (const program of [...tracked, ...agents, ...hooks]) {
    const { file, user = 'root' } = program;
    const place = wholeFile(hooks.includes(program) ? 'ha.cf' : 'pairbeat.conf');
    const verdict = verdictOn(program);
    if (verdict.kind === 'approved' && verdict.risk !== undefined)
      reporter.report('program-exposed', place, { file, user, reason: verdict.risk });
    // The parser reports a refused check or notify script with its line.
    else if (verdict.kind === 'refused' && !tracked.includes(program))
      reporter.report('program-refused', place, { file, user, reason: verdict.reason });
  }
  const secrets = Object.entries(environment).filter(([name, value]) => holdsSecret(name, value));
  const users = new Set([...tracked, ...agents].flatMap(({ user = 'root' }) => (user === 'root' ? [] : [user])));
  if (secrets.length > 0 && users.size > 0 && !isPublic(join(directory, 'ha.cf'))) {
    const fields = { names: secrets.map(([name]) => name).join(', '), users: [...users].join(', ') };
    reporter.report('env-reaches-user', wholeFile('ha.cf'), fields);
  }
  // Several lines often name the same script.
  return [...new Map(reporter.findings.map((finding) => [JSON.stringify(finding), finding])).values()];
}

const isPublic = (file: string): boolean => ((statSync(file, { throwIfNoEntry: false })?.mode ?? 0) & 0o004) !== 0;
