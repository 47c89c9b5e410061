import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { maskData } from '../../../harness/core/base/secrets/index.ts';
import { MATCHED_ATTRIBUTES } from '../../../harness/core/checker/matching/content.ts';
import { HISTORY_ATTRIBUTES } from '../../../harness/sources/kubernetes/objects/index.ts';
import { OBJECT_ATTRIBUTES } from '../../../harness/sources/kubernetes/owners/index.ts';

const FOLDER = 'harness/extras/spans/conventions';
/** The names of systems and libraries, and texts with the application's data, from which only a label is taken. */
const NO_FIELDS = [
  ...['aws.dynamodb', 'aws.sns', 'aws.sqs', 'microsoft.sql_server', 'oracle.db'],
  ...['graphql.document', 'graphql.source', 'http.request.body', 'http.response.body', 'stream.text'],
  ...['k8s.object.label_values', 'k8s.object.labels'],
];

test('a report has the value of each attribute that the checker or a convention reads', () => {
  const named = readdirSync(FOLDER)
    .filter((name) => /(?<!\.test)\.ts$/.test(name))
    .flatMap((name) => readFileSync(join(FOLDER, name), 'utf8').match(/(?<=')[a-z_]+(?:\.[a-z_\d]+)+(?=')/g) ?? []);
  const names = [...named, ...MATCHED_ATTRIBUTES, ...HISTORY_ATTRIBUTES, ...OBJECT_ATTRIBUTES];
  const { attributes } = maskData({ attributes: Object.fromEntries(names.map((name) => [name, 'x'])) }, { used: [] });
  expect([...new Set(names)].filter((name) => attributes[name] !== 'x').sort()).toEqual(NO_FIELDS.toSorted());
});
