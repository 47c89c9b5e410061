import { expect } from 'vitest';
import { toConformTo } from './matchers.js';

expect.extend({ toConformTo });
