/** Reads an audit log that a cloud or a log collector has exported, or says why it cannot be read. */
import type { Document, Wrapping } from '../../span-files/index.ts';
import { isInsightsRow, missingRows } from './export-losses.ts';
import { findEntries } from './wrapped-entries.ts';

/** Each export has all the words of one row, in any notation, so that CSV and YAML are recognized too. */
const ENTRY_WORDS = [
  [/\bauditID\b/, /\brequestReceivedTimestamp\b|\baudit\.k8s\.io\\*\/v1/],
  [/\bAuditId\b/, /\b(?:Request|Stage)ReceivedTime\b/],
];
const GKE_WORDS = [/\bprotoPayload\b/, /\bk8s_cluster\b|\bserviceName\W+k8s\.io\b/];

/** The records of CloudWatch and AKS, and the lines of EKS's authenticator and of Kubernetes' own components. */
const OTHER_STREAMS = /logStream|@message|ingestionTime|managedClusters|"category"|arn:aws|\b[IWE]\d{4} \d\d:/i;

const UNREADABLE = {
  reason: 'this looks like a Kubernetes audit log, but no entry in it can be read',
  hint: 'export the audit log as JSON with whole entries, or with one entry on each line; see docs/kubernetes/checking.md#exports-of-eks-aks-and-gke',
};

/** With one time for each request, concurrent requests would seem ordered, and a correct operator could violate. */
const GKE = {
  reason: "GKE's audit logs cannot be read: they give a request only one time, and no HTTP status",
  hint: "run the same tests on envtest or kind, and check the API server's own audit log; see docs/kubernetes/operators.md#2-record-your-tests",
};

/** The exports of EKS and AKS, and any other file with audit entries in its records or lines. */
export const auditExports: Wrapping = {
  mayStartLate: (head) => OTHER_STREAMS.test(head),
  detect: (head) => [...ENTRY_WORDS, GKE_WORDS].some((words) => hasAll(head, words)),
  unwrap: (records, head) => entriesOfExport(records, hasAll(head, GKE_WORDS) ? GKE : UNREADABLE),
  hint: UNREADABLE.hint,
};

const hasAll = (text: string, words: readonly RegExp[]): boolean => words.every((word) => word.test(text));

/** Losses come last, each at its first line, because in a file without any entry they would only hide the refusal. */
async function* entriesOfExport(records: AsyncIterable<Document>, refusal: typeof GKE): AsyncGenerator<Document> {
  const losses = new Map<string, Document>();
  let isRefused = true;
  let rows = 0;
  for await (const record of records) {
    const { line } = record;
    if (record.kind !== 'parsed') {
      isRefused = false;
      yield record.kind === 'malformed' ? { ...record, hint: refusal.hint } : record;
      continue;
    }
    rows += [record.value].flat().filter(isInsightsRow).length;
    for (const found of findEntries(record.value))
      if (found.kind === 'parsed') {
        isRefused = false;
        yield { ...found, line };
      } else losses.set(found.reason, losses.get(found.reason) ?? { ...found, line });
  }
  const cut = missingRows(rows).map((loss) => ({ ...loss, line: 1 }));
  yield* isRefused ? [{ kind: 'malformed', line: 1, ...refusal } as const] : [...losses.values(), ...cut];
}
