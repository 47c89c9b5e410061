import { expect, test } from '@jest/globals';
import { diagramOf, entriesOf, LATER, rule, traceOf, verdictOf } from './audit-logs.ts';

const NEW = 'u create Shop/a';
const logWith = (detail: string): string => `${NEW}; o create Deployment/d ^a ${detail}; o status Shop/a; ${LATER}`;
const flowWith = (label: string): string => `U: create Shop; O: ${label}; O: update status`;

for (const label of ['with 5 replicas', 'with five replicas', '(replicas=5)', '(5 replicas)', 'with replicas: 5'])
  rule(`a count of replicas is compared: ${label}`, flowWith(`create Deployment ${label}`), [
    ['violates', logWith('spec.replicas=3')],
    ['conforms', logWith('spec.replicas=5')],
  ]);

test.each([
  ['create Deployment with 3 replicas', 'spec.replicas=3', []],
  ['create Deployment (replicas=3)', 'spec.replicas=3', []],
  ['creates a new Deployment', 'spec.replicas=3', []],
  ['create Deployment with 5 replicas', 'bare', ['with 5 replicas']],
  ['create Deployment with 5 replicas', 'spec.size=3', ['with 5 replicas']],
  ['create Deployment (replicas=5)', 'bare', ['replicas=5']],
  ['create Deployment with at least 2 replicas', 'spec.replicas=3', ['with at least 2 replicas']],
  ['create Deployment with 1 replica per zone', 'spec.replicas=3', ['with 1 replica per zone']],
  ['create Deployment with 2 or 3 replicas', 'spec.replicas=2', ['with 2 or 3 replicas']],
  ['create Deployment with 3 replicas from the template', 'spec.replicas=3', ['from the template']],
  ['create Deployment with password: hunter2', 'spec.replicas=3', ['with password']],
])('"%s" passes with %s, and lists %j', (label, detail, listed) => {
  const { outcome, uncheckedTexts = [] } = verdictOf(diagramOf(flowWith(label)), traceOf(entriesOf(logWith(detail))));
  expect([outcome, uncheckedTexts.map(({ text }) => text)]).toEqual(['conforms', listed]);
});
