import { Ajv } from 'ajv';
import standaloneCode from 'ajv/dist/standalone/index.js';
import { build } from 'esbuild';
import { basename, dirname } from 'node:path';

/**
 * Replaces the modules that compile the binding and config schemas at run time with Ajv's generated code.
 * @type {import('esbuild').Plugin}
 */
export const precompiledSchema = {
  name: 'precompiled-schema',
  setup(bundler) {
    bundler.onLoad({ filter: /(binding|config)[\\/]schema-validator\.ts$/ }, async ({ path }) => {
      const resolveDir = dirname(path);
      const name = basename(resolveDir);
      const schemaFile = name === 'config' ? 'schema.ts' : 'binding-schema.ts';
      const contents = `export * from './${schemaFile}'; export * from './schema-validator.ts';`;
      const { outputFiles } = await build({
        stdin: { contents, resolveDir },
        bundle: true,
        platform: 'node',
        format: 'esm',
        write: false,
      });
      const url = `data:text/javascript;base64,${Buffer.from(outputFiles[0].contents).toString('base64')}`;
      const { [`${name.toUpperCase()}_SCHEMA`]: schema, VALIDATOR_OPTIONS } = await import(url);
      const ajv = new Ajv({ ...VALIDATOR_OPTIONS, code: { source: true, esm: true } });
      const code = standaloneCode(ajv, ajv.compile(schema));
      return { contents: `${code}\nexport const ${name}Validator = () => validate;`, resolveDir };
    });
  },
};
