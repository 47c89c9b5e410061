import { Ajv, type Options, type ValidateFunction } from 'ajv';
import { BINDING_SCHEMA } from './binding-schema.ts';
import type { BindingContent } from './binding.ts';

/** @public The Ajv options that the binding diagnostics rely on. The build reads them too. */
export const VALIDATOR_OPTIONS: Options = { allErrors: true, verbose: true, allowUnionTypes: true };

let validator: ValidateFunction<BindingContent> | undefined;

/** Compiles the binding schema on first use. The CLI bundle replaces this module with precompiled code. */
export const bindingValidator = (): ValidateFunction<BindingContent> =>
  (validator ??= new Ajv(VALIDATOR_OPTIONS).compile<BindingContent>(BINDING_SCHEMA));
