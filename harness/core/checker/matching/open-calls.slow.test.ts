import { table } from '../../../testing/transcripts/log-tables.ts';

const nested = (call: string): string => `A->>B: ${call}; B->>D: get_${call}; D-->>B: row_${call}; B-->>A: OK`;
const START = 'begin; A>B ping; A>B pack; B>A OK; B>D get_pack; A>B sign; B>D get_sign';

table("a heartbeat's OK while one call of a par is open", `par; ${nested('sign')}; and; ${nested('pack')}; end`, [
  ['conforms', 'each call is answered after its row', `${START}; D>B row_pack; B>A OK; D>B row_sign; B>A OK`],
  ['violates', 'both are answered after one row', `${START}; D>B row_pack; B>A OK; B>A OK; D>B row_sign`],
  ['violates', 'one is answered before any row', `${START}; B>A OK; D>B row_pack; D>B row_sign; B>A OK`],
]);
