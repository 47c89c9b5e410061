// The first setup file of each test process (jest.config.ts).
import { register } from 'node:module';

register('./module-hooks.mjs', import.meta.url);
