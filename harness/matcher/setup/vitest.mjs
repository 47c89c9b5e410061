import { expect } from 'vitest';
import { toConformTo } from '../harness/matcher/index.js';

expect.extend({ toConformTo });
