/**
 * An esbuild plugin for `bundle.mjs` that compiles all JSON schemas with ajv at build time, so that the installed programs never
 * load ajv's compiler.
 *
 * It finds the schemas by loading every module that calls `jsonParser` or `jsonValidator` (`src/core/base/json.ts`). A schema
 * that is declared inside a function would be missed, so `test/unit/tidy` requires these calls to run when the module loads.
 *
 * Each such module then carries the generated code of its own validators, so a program contains only those that it can use. The
 * code is a minified string that is evaluated on first use, because V8 skips over a string much faster than over code.
 */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Ajv } from 'ajv';
import standaloneCode from 'ajv/dist/standalone/index.js';
import { build, transformSync } from 'esbuild';

const root = fileURLToPath(new URL('..', import.meta.url));
const jsonModule = `${root}src/core/base/json.ts`;
const compilerModule = `${root}src/core/base/schema-compiler.ts`;

/** Replaces `schema-compiler.ts`. It looks a validator up by the JSON text of its schema. */
const compilerReplacement = `
import equal from 'ajv/dist/runtime/equal.js';
import ucs2length from 'ajv/dist/runtime/ucs2length.js';
const helpers = { 'ajv/dist/runtime/equal': equal, 'ajv/dist/runtime/ucs2length': ucs2length };
const sources = new Map();
export function addPrecompiled(entries) {
  for (const [schemaText, source] of entries) sources.set(schemaText, source);
}
export function compileSchema(schema) {
  const source = sources.get(JSON.stringify(schema));
  if (source === undefined) throw new Error('The build did not find this JSON schema: ' + JSON.stringify(schema));
  const generated = {};
  new Function('module', 'require', source)(generated, (name) => ({ default: helpers[name].default ?? helpers[name] }));
  return generated.exports;
}`;

export async function precompiledSchemasPlugin() {
  const { schemasByModule, ajvOptions } = await loadDeclaredSchemas();
  const prefixes = new Map();
  for (const [path, schemas] of schemasByModule) {
    const entries = schemas.map((schema) => [JSON.stringify(schema), validatorSource(schema, ajvOptions)]);
    // An absolute path would make the names of the chunks, and so the `build-id`, depend on the checkout.
    const compiler = `./${relative(dirname(path), compilerModule)}`;
    // The prefix has no line break, so that line numbers stay as they are in the source.
    prefixes.set(
      path,
      `import { addPrecompiled } from ${JSON.stringify(compiler)}; addPrecompiled(${JSON.stringify(entries)});`,
    );
  }
  return {
    name: 'precompiled-schemas',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\/src\/.*\.ts$/ }, ({ path }) => {
        if (path === compilerModule) return { contents: compilerReplacement };
        if (!prefixes.has(path)) return undefined;
        return { contents: prefixes.get(path) + readFileSync(path, 'utf8'), loader: 'ts' };
      }),
  };
}

function validatorSource(schema, ajvOptions) {
  const ajv = new Ajv({ ...ajvOptions, code: { source: true } });
  const code = standaloneCode(ajv, ajv.compile(schema));
  const unknownHelper = /require\("(?!ajv\/dist\/runtime\/(?:equal|ucs2length)")[^"]*"\)/.exec(code);
  if (unknownHelper !== null) throw new Error(`A validator needs ${unknownHelper[0]}, which is not bundled`);
  return transformSync(code, { minify: true }).code;
}

/** Loads the modules that declare schemas. A line added to the end of each one collects the schemas that it has declared. */
async function loadDeclaredSchemas() {
  const modules = readdirSync(`${root}src`, { recursive: true })
    .filter((name) => name.endsWith('.ts') && !name.startsWith('bin/'))
    .map((name) => `${root}src/${name}`)
    .filter((path) => path !== jsonModule && /\bjson(?:Parser|Validator)\b/.test(readFileSync(path, 'utf8')))
    .sort();
  const collectingLines = `
    import { declaredSchemas } from ${JSON.stringify(jsonModule)};
    export const schemasOfThisModule = declaredSchemas.splice(0);`;
  const contents = [
    ...modules.map((path, index) => `import { schemasOfThisModule as schemas${index} } from ${JSON.stringify(path)};`),
    `export const schemaLists = [${modules.map((_, index) => `schemas${index}`).join(', ')}];`,
    `export { ajvOptions } from ${JSON.stringify(compilerModule)};`,
  ].join('\n');
  const collector = {
    name: 'collect-schemas',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\.ts$/ }, ({ path }) =>
        modules.includes(path) ? { contents: readFileSync(path, 'utf8') + collectingLines, loader: 'ts' } : undefined,
      ),
  };
  const outfile = `${root}dist/bin/declared-schemas.mjs`;
  await build({
    stdin: { contents, resolveDir: root },
    outfile,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    logLevel: 'warning',
    plugins: [collector],
  });
  try {
    const { schemaLists, ajvOptions } = await import(pathToFileURL(outfile).href);
    return { schemasByModule: new Map(modules.map((path, index) => [path, schemaLists[index]])), ajvOptions };
  } finally {
    rmSync(outfile);
  }
}
