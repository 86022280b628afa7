/**
 * An esbuild plugin for `bundle.mjs` that replaces `src/core/base/schema-compiler.ts` with validators that ajv generates at build
 * time, so that the installed programs never load ajv's compiler.
 *
 * It finds the schemas by loading every module that calls `jsonParser` or `jsonValidator` (`src/core/base/json.ts`). A schema
 * that is declared inside a function would be missed, so `test/tidy` requires these calls to be at the top level.
 */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Ajv } from 'ajv';
import standaloneCode from 'ajv/dist/standalone/index.js';
import { build } from 'esbuild';

const root = fileURLToPath(new URL('..', import.meta.url));

export async function precompiledSchemasPlugin() {
  const { declaredSchemas, ajvOptions } = await loadDeclaredSchemas();
  const contents = compilerModule(declaredSchemas, ajvOptions);
  return {
    name: 'precompiled-schemas',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\/core\/base\/schema-compiler\.ts$/ }, () => ({ contents, resolveDir: root })),
  };
}

async function loadDeclaredSchemas() {
  const modules = readdirSync(`${root}src`, { recursive: true })
    .filter((name) => name.endsWith('.ts') && !name.startsWith('bin/'))
    .filter((name) => /\bjson(?:Parser|Validator)\b/.test(readFileSync(`${root}src/${name}`, 'utf8')))
    .sort();
  const contents = [
    ...modules.map((name) => `import './src/${name}';`),
    "export { declaredSchemas } from './src/core/base/json.ts';",
    "export { ajvOptions } from './src/core/base/schema-compiler.ts';",
  ].join('\n');
  const outfile = `${root}dist/bin/declared-schemas.mjs`;
  await build({
    stdin: { contents, resolveDir: root },
    outfile,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    logLevel: 'warning',
  });
  try {
    return await import(pathToFileURL(outfile).href);
  } finally {
    rmSync(outfile);
  }
}

/** Returns the source of the replacement module. It looks a validator up by the JSON text of its schema. */
function compilerModule(schemas, ajvOptions) {
  const schemasByText = new Map(schemas.map((schema) => [JSON.stringify(schema), schema]));
  const cases = [...schemasByText].map(([text, schema]) => {
    const ajv = new Ajv({ ...ajvOptions, code: { source: true } });
    const code = standaloneCode(ajv, ajv.compile(schema));
    return `case ${JSON.stringify(text)}: return ((module) => { ${code}; return module.exports; })({});`;
  });
  return `export function compileSchema(schema) {
  switch (JSON.stringify(schema)) {
    ${cases.join('\n')}
    default: throw new Error('The build did not find this JSON schema: ' + JSON.stringify(schema));
  }
}`;
}
