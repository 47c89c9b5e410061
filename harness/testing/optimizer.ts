// Test processes are tuned like the CLI (jest.config.ts).
import { delayOptimization } from '../cli/delay-optimization.ts';

delayOptimization();
