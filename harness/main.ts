/** The entry point of the CLI. */
import { start } from './cli/process.ts';
import { controlPlane } from './control-plane/cli/index.ts';

start(controlPlane);
