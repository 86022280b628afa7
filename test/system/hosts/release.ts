/** Builds the packages of `npm run package` for a test. Call these before `enterHosts`. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';

export interface ReleaseFiles {
  readonly deb: string;
  readonly rpm: string;
  readonly tar: string;
}

/** Returns the packages of this checkout with the running Node.js, or those in the folder `PAIRBEAT_TEST_RELEASE`. */
export function releaseFiles(): ReleaseFiles {
  return releaseIn('PAIRBEAT_TEST_RELEASE', (folder) => ['--packed', packBuild(folder)]);
}

/**
 * Returns the packages in the folder that an environment variable names. If it is not set, they are built with the given
 * options, and the variable passes them to the test's process in the lab. Reading a format that was not built throws.
 */
export function releaseIn(variable: string, optionsFor: (folder: string) => readonly string[]): ReleaseFiles {
  const folder = resolve(process.env[variable] || build(optionsFor));
  process.env[variable] = folder;
  const fileOf = (ending: string): string => {
    const name = readdirSync(folder).find((file) => file.endsWith(ending));
    if (name === undefined) throw new Error(`${folder} has no file *${ending}.`);
    return join(folder, name);
  };
  return {
    get deb(): string {
      return fileOf('.deb');
    },
    get rpm(): string {
      return fileOf('.rpm');
    },
    get tar(): string {
      return fileOf('.tar.gz');
    },
  };
}

/** Packs the existing build. `npm pack` would replace `dist`, from which another suite may be running. */
export function packBuild(folder: string): string {
  const { files } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')) as { files: string[] };
  const names = ['package.json', 'README.md', 'LICENSE', ...files.filter((name) => !name.startsWith('!'))];
  const archive = join(folder, 'packed.tgz');
  execFileSync('tar', ['-czf', archive, '--exclude=*.map', '-C', projectRoot, ...names.map((name) => `./${name}`)]);
  return archive;
}

function build(optionsFor: (folder: string) => readonly string[]): string {
  const folder = mkdtempSync('/var/tmp/pairbeat-release-');
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  const argv = ['run', '--silent', 'package', '--', '--output', folder, ...optionsFor(folder)];
  execFileSync('npm', argv, { cwd: projectRoot, stdio: ['ignore', 2, 2] });
  return folder;
}
