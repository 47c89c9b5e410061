import { Ajv } from 'ajv';
import standaloneCode from 'ajv/dist/standalone/index.js';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';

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
      const { [`${name.toUpperCase()}_SCHEMA`]: schema } = await import(pathToFileURL(join(resolveDir, schemaFile)));
      const { VALIDATOR_OPTIONS } = await import(pathToFileURL(path));
      const ajv = new Ajv({ ...VALIDATOR_OPTIONS, code: { source: true, esm: true } });
      const code = standaloneCode(ajv, ajv.compile(schema));
      return { contents: `${code}\nexport const ${name}Validator = () => validate;`, resolveDir };
    });
  },
};
