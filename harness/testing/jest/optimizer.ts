// Test processes are tuned like the CLI (jest.config.ts).
import { delayOptimization } from '../../cli/lifecycle/delay-optimization.ts';

delayOptimization();
