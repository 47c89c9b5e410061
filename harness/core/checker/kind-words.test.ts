import { table } from '../../testing/transcripts/log-tables.ts';

table('message types that are also kinds', 'C-)S: REQUEST; S-)R: PREPARE; R-)C: REPLY', [
  ['conforms', 'they are texts', 'C>S REQUEST; S>R PREPARE; R>C REPLY'],
  ['violates', 'one comes early', 'C>S REQUEST; R>C REPLY; S>R PREPARE'],
]);

table('a reply of the type "response"', 'C->>S: get; S-->>C: response(status); opt status >= 500; C-)D: alarm; end', [
  ['conforms', 'its field decides', 'C>S get; S>C response status=200'],
  ['violates', 'the branch is skipped', 'C>S get; S>C response status=500'],
]);

table('a log that marks only its replies', 'C->>S: get; S-->>C: value; C-)D: log', [
  ['conforms', 'by their type', 'C>S get; S>C reply; C>D log'],
  ['conforms', 'with the ends of their calls', 'C>S get; C>S value kind=response; C>D log'],
  ['conforms', 'with a flag', 'C>S get; C>S value isReply=true; C>D log'],
  ['violates', 'one comes late', 'C>S get; C>D log; C>S value kind=response'],
  ['violates', 'one has no mark', 'C>S get; C>S value; C>D log'],
]);
