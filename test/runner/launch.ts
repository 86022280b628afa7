/** Prepares the machine for a run, and gives each suite its command line and environment. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fixedVariables, removeInheritedVariables } from '../support/environment.ts';
import { projectRoot } from '../support/project-root.ts';
import { currentPackage, packageVariable } from '../system/hosts/packages.ts';
import { builtCommand, ensureBuild } from './build.ts';
import { builtVariable } from './built-modules.ts';
import { withHeartbeat3 } from './heartbeat3.ts';
import { installRequirements, type RequirementName, requirementsOfOptions, whyUnmet } from './requirements.ts';
import type { Launch } from './run-job.ts';
import { type Job, namedFiles, withParts } from './selection.ts';
import type { Tier } from './suite.ts';

/** Installs the packages and builds. Returns false if the build fails. */
export async function prepare(planned: readonly Job[], tier: Tier): Promise<boolean> {
  const jobs = withParts(planned);
  if (tier !== 'quick') await installRequirements(jobs.flatMap(requirementsOf));
  // Packaging builds dist anew, so it needs no other build, and must not happen while a suite runs.
  const needsPackage = jobs.length > 1 && jobs.flatMap(requirementsOf).includes('hosts');
  try {
    if (needsPackage && whyUnmet(['hosts']) === undefined) {
      const builds = !process.env[packageVariable];
      process.env[packageVariable] = currentPackage();
      if (builds) return true;
    }
    return jobs.every(({ suite }) => suite.program.kind === 'script') || ensureBuild();
  } catch (error) {
    console.error((error as Error).message);
    return false;
  }
}

/** Runs a suite's program for its `--help` or `--list`, without installing packages or replacing its stored run. */
export function askProgram(job: Job): number {
  if (!ensureBuild()) return 1;
  const [command, ...args] = commandOf(job);
  return spawnSync(command!, args, { cwd: projectRoot, stdio: 'inherit' }).status ?? 1;
}

export function launchOf(job: Job): Launch {
  const skipReason = whyUnmet(job.suite.needs ?? []);
  if (skipReason !== undefined) return { skipReason };
  const argv = commandOf(job);
  const env = environmentOf(job);
  return { argv: requirementsOf(job).includes('heartbeat') ? withHeartbeat3(argv) : argv, env };
}

function environmentOf({ suite, args }: Job): NodeJS.ProcessEnv {
  const env = { ...process.env, ...fixedVariables };
  // Coverage is measured on the sources, and a watching vitest must see their changes.
  const built = args.some((arg) => /^--(coverage|watch)/.test(arg)) ? '' : '1';
  // Vitest's workers remove the inherited variables themselves. Colours would clutter the log files.
  if (suite.program.kind !== 'node') return { ...env, [builtVariable]: built, NO_COLOR: '1' };
  removeInheritedVariables(env);
  return { ...env, PAIRBEAT_LAB_USE: process.env['PAIRBEAT_LAB_USE'] };
}

function requirementsOf({ suite, args }: Job): RequirementName[] {
  return [...(suite.needs ?? []), ...(suite.someNeed ?? []), ...requirementsOfOptions(args)];
}

function commandOf({ suite, args }: Job): string[] {
  const { program } = suite;
  switch (program.kind) {
    case 'parts':
      throw new Error(`Only a part of ${suite.name} has a command.`);
    case 'script':
      return ['npm', 'run', '--silent', program.name, '--', ...args];
    case 'node':
      return builtCommand(program.file, [...(program.args ?? []), ...args]);
    case 'vitest': {
      const vitest = join(projectRoot, 'node_modules/vitest/vitest.mjs');
      const projects = suite === namedFiles ? [] : [`--project=${suite.name}:*`];
      const reporters = ['--reporter=default', '--reporter=./test/runner/vitest-reporter.ts'];
      return [process.execPath, vitest, 'run', ...projects, ...reporters, ...args];
    }
  }
}
