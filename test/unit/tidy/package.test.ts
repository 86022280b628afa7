/** Checks what `npm pack` would publish. The test reads `dist`, so run `npm run build` first. */

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { generatedPages } from '../../../packaging/manual/generated.ts';
import { benchmarks } from '../../benchmarks.ts';
import { builtCommand } from '../../runner/build.ts';
import { tools } from '../../runner/tool.ts';
import { suites } from '../../suites.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const root = join(import.meta.dirname, '../../..');
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  readonly bin: Readonly<Record<string, string>>;
  readonly scripts: Readonly<Record<string, string>>;
  readonly dependencies?: unknown;
};

describe('the published package', () => {
  const { stdout } = spawnSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: root,
    encoding: 'utf8',
  });
  const [{ files }] = JSON.parse(stdout) as [{ readonly files: readonly { readonly path: string }[] }];
  const paths = files.map(({ path }) => path);

  it('contains every command, the agent host, the built-in agents, the examples and the units', () => {
    const needed = [...Object.values(manifest.bin), 'dist/bin/agent-host.js', 'dist/bin/agent-face.js'];
    expect(needed.filter((path) => !paths.includes(path))).toEqual([]);
    for (const directory of ['ansible/', 'firewall/', 'ha.d/', 'systemd/', 'docs/'])
      expect(paths.some((path) => path.startsWith(directory))).toBe(true);
  });

  it('contains the pages that the build writes, although git ignores them', () => {
    const missing = Object.keys(generatedPages).filter((page) => !paths.includes(page));
    expect(missing, 'the build or "npm run manual" writes them').toEqual([]);
  });

  it('bundles its libraries, so that installing needs no registry, compiler or install script', () => {
    expect(manifest.dependencies).toBeUndefined();
    expect(paths).toContain('dist/native/execa.js');
    expect(paths).toContain('dist/native/execa.cjs');
    expect(paths).toContain('dist/native/koffi/src/koffi/index.cjs');
    expect(paths.some((path) => /^dist\/native\/@koromix\/.*\.node$/.test(path))).toBe(true);
  });

  it('contains no source maps, tests or compiler caches', () => {
    expect(paths.filter((path) => /\.map$|^dist\/test\/|tsbuildinfo/.test(path))).toEqual([]);
  });
});

it('the build does not depend on the folder of the checkout, which would change its build-id', () => {
  const files = globSync(join(root, 'dist/bin/*.{js,map}'));
  expect(files).not.toEqual([]);
  expect(files.filter((file) => readFileSync(file, 'utf8').includes(`"${join(root, 'src')}/`))).toEqual([]);
});

it('the build creates every program that a script in package.json starts', () => {
  const ofSuites = suites.flatMap(({ program }) => (program.kind === 'node' ? [program] : []));
  const started = [...ofSuites, ...benchmarks, ...Object.values(tools)].map(({ file }) => builtCommand(file, [])[1]!);
  expect(started.length).toBeGreaterThan(10);
  expect(started.filter((path) => !existsSync(path))).toEqual([]);
});

describe('npm pack', () => {
  it('builds from a clean state, so that outputs of deleted files are not published', () => {
    expect(manifest.scripts['prepare']).toBe('node scripts/prepare.mjs');
    const project = temporaryDirectory();
    try {
      const libraries = ['node_modules/typescript', 'node_modules/koffi'];
      for (const directory of ['dist/bin', 'dist/src/old', 'dist/test', ...libraries])
        mkdirSync(join(project, directory), { recursive: true });
      cpSync(join(root, 'scripts'), join(project, 'scripts'), { recursive: true });
      writeFileSync(join(project, 'node_modules/koffi/package.json'), '{"version":"0","optionalDependencies":{}}');
      const prepare = () =>
        spawnSync(process.execPath, ['scripts/prepare.mjs'], {
          cwd: project,
          env: { ...process.env, npm_command: 'pack' },
        });
      for (const stale of [
        'dist/bin/stale.bundle.cjs',
        'dist/src/old/stale.js',
        'dist/.tsbuildinfo',
        'dist/test/kept.js',
      ])
        writeFileSync(join(project, stale), '');
      writeFileSync(join(project, 'build.cjs'), "require('node:fs').writeFileSync('dist/built', '');");
      writeFileSync(join(project, 'package.json'), JSON.stringify({ scripts: { build: 'node build.cjs' } }));
      expect(prepare().status).toBe(0);
      const left = ['dist/bin', 'dist/src', 'dist/.tsbuildinfo', 'dist/test/kept.js', 'dist/built'];
      expect(left.filter((path) => existsSync(join(project, path)))).toEqual(['dist/test/kept.js', 'dist/built']);
      writeFileSync(join(project, 'build.cjs'), 'process.exit(3)');
      expect(prepare().status).not.toBe(0);
    } finally {
      rmSync(project, { recursive: true });
    }
  });
});
