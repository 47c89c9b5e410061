import { join } from 'node:path';
import { beginTranscript } from '../../testing/transcripts/checker-transcript.ts';
import { datadriven } from '../../testing/index.ts';

// oracle-transcript.slow.test.ts runs the others, which are slow.
datadriven(join(import.meta.dirname, 'testdata'), beginTranscript, (name) => !name.startsWith('oracle-'));
