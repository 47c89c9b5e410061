import { Ajv, type Options, type ValidateFunction } from 'ajv';
import { CONFIG_SCHEMA, type Config } from './schema.ts';

/** @public The Ajv options that the config diagnostics rely on. The build reads them too. */
export const VALIDATOR_OPTIONS: Options = { allErrors: true, verbose: true, allowUnionTypes: true };

let validator: ValidateFunction<Config> | undefined;

/** Compiles the config schema on first use. The CLI bundle replaces this module with precompiled code. */
export const configValidator = (): ValidateFunction<Config> =>
  (validator ??= new Ajv(VALIDATOR_OPTIONS).compile<Config>(CONFIG_SCHEMA));
