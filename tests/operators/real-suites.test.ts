/** The rules that the test suites of real operators need: teardowns, undrawn writes, untested arrows and callers. */
import { rule, LATER } from './audit-logs.ts';

const NEW = 'u create Shop/a';
const MAP = 'o create ConfigMap/x1 ^a';
const JOB = 'o create Job/x2 ^a';
const READY = 'o status Shop/a phase=Ready';
const GONE = 'u delete Shop/a';
const ALL = `${NEW}; ${MAP}; ${JOB}; ${READY}`;
const [ADD, REMOVE, CLEAN] = ['o update Shop/a +F', 'o patch Shop/a -F', 'o delete Job/x2'];
const ofB = (requests: string): string => requests.replace(/\ba\b/g, 'b').replaceAll('/x', '/y');
const confirming = (caller: string): string => `{ vocabulary: kubernetes, participants: { Shop Operator: ${caller} } }`;
const FLOW = 'U: create Shop; O: create ConfigMap; O: create Job; O: update status to Ready';
const DELETION = 'U: delete Shop; O: delete Job; O: remove finalizer';
const LIVE = `${NEW}; ${ADD}; ${JOB}`;
const LIFE = `${LIVE}; ${GONE}; ${CLEAN}; ${REMOVE}`;

const [RED, BLUE] = ['u create Namespace/red', 'u create Namespace/blue'];
rule('an object belongs to the run of its Namespace', 'U: create Namespace; O: create Secret', [
  ['violates', `${RED}; ${BLUE}; o create Secret bare @blue`],
  ['violates', `${RED}; ${BLUE}; o create Secret/red bare @blue`],
  ['conforms', `${RED}; ${BLUE}; o create Secret bare @blue; o create Secret/blue bare @red`],
]);

const [SPACE, QUOTA] = ['o create Namespace/n1 #a', 'o create Secret/pull bare @n1'];
const ofSecond = (requests: string): string => ofB(requests).replaceAll('n1', 'n2');
rule('or to the run that created its Namespace', 'U: create Shop; O: create Namespace; O: create Secret', [
  ['violates', `${NEW}; ${ofB(NEW)}; ${SPACE}; ${ofSecond(SPACE)}; ${QUOTA}`],
  ['conforms', `${NEW}; ${ofB(NEW)}; ${SPACE}; ${ofSecond(SPACE)}; ${ofSecond(QUOTA)}; ${QUOTA}`],
]);

const CUSTOM = 'Job.example.com/a';
const [CHILD, DONE] = [`o create Job/a ^${CUSTOM}`, `o status ${CUSTOM} phase=Ready`];
rule('a kind is its API group and its name', 'U: create Job; O: create Job; O: update status to Ready', [
  ['violates', `u create ${CUSTOM}; ${DONE}; ${CHILD}`],
  ['conforms', `u create ${CUSTOM}; ${CHILD}; ${DONE}`],
]);

const BOTH = `${LIVE.replace(NEW, `${NEW} #one`)}; ${ofB(LIVE.replace(NEW, `${NEW} #two`))}`;
rule("the user's deletecollection deletes each object that it selects", DELETION, [
  ['violates', `${BOTH}; u deletecollection Shop; ${CLEAN}; ${REMOVE}`],
  ['violates', `${BOTH}; u deletecollection Shop ?shop=one; ${REMOVE}; ${CLEAN}`],
  ['violates', `${BOTH}; u deletecollection Shop ?shop+in+(one,two); ${CLEAN}; ${REMOVE}`],
  ['conforms', `${BOTH}; u deletecollection Shop; ${CLEAN}; ${ofB(CLEAN)}; ${REMOVE}; ${ofB(REMOVE)}`],
  ['conforms', `${BOTH}; u deletecollection Shop ?shop=one; ${CLEAN}; ${REMOVE}`],
  ['conforms', `${BOTH}; u deletecollection Shop ?shop!=two,!other; ${CLEAN}; ${REMOVE}`],
  ['conforms', `u deletecollection Shop; ${LIFE}; u deletecollection Shop; u deletecollection Shop @other; o get Job`],
]);

const SWEEP = 'o deletecollection Job ?shop=k7';
rule("so does the operator's", DELETION, [
  ['violates', `${LIVE} #k7; ${GONE}; ${REMOVE}; ${SWEEP}`],
  ['violates', `${LIVE} #k7; ${ofB(LIVE)} #k8; ${GONE}; ${ofB(GONE)}; ${SWEEP}; ${REMOVE}; ${ofB(REMOVE)}`],
  ['conforms', `${LIVE} #k7; ${GONE}; ${SWEEP}; ${SWEEP}; ${REMOVE}`],
  ['conforms', `${NEW}; ${ADD}; ${GONE}; o deletecollection Job ?shop=a; ${REMOVE}`],
  ['blocked', `${LIVE} #k7; ${GONE}; ${SWEEP}; ${REMOVE}; ${ofB(`${NEW}; ${ADD}; ${GONE}; ${SWEEP}0; ${REMOVE}`)}`],
]);

const [WIPE, BARE] = ['o deletecollection Job', ofB(`${NEW}; ${ADD}; ${GONE}`)];
rule('one without a selector may find nothing left', DELETION, [
  ['violates', `${LIVE}; ${GONE}; ${WIPE}; ${REMOVE}; ${BARE}; ${ofB(REMOVE)}; ${WIPE}`],
  ['blocked', `${LIVE}; ${GONE}; ${WIPE}; ${REMOVE}; ${BARE}; ${WIPE}; ${ofB(REMOVE)}`],
  ['conforms', `${ofB(LIFE)}; ${LIVE}; ${GONE}; ${WIPE}; ${WIPE}; ${REMOVE}`],
]);

rule('a log that ends before the operator answers is incomplete', DELETION, [
  ['violates', `${LIVE}; ${GONE}; o get Job/x2; ${LATER}`],
  ['violates', `${LIVE}; ${GONE}; ${ofB(LIVE)}`],
  ['incomplete.*no request after', `${LIVE}; ${GONE}`],
  ['incomplete.*no request after', `${LIVE}; ${GONE}; u delete Namespace/test`],
  ['incomplete.*no request after', `${ofB(LIFE)}; ${LIVE}; ${GONE}`],
  ['incomplete.*no request after', `${ofB(LIFE)}; ${LIVE}; ${GONE}; u get Job/x2`.replace(/\b[uo] /g, 'suite.test ')],
  ['inconclusive.*UserAgent', `${LIVE}; ${GONE}`.replace(/\b[uo] /g, 'suite.test ')],
]);

rule('so is a log without any request of the operator that the binding names', FLOW, [
  ['incomplete.*no request after', NEW, confirming('shop-operator')],
]);
rule("but not one of Kubernetes' own controllers", 'U: create Job; Controller: create Pod', [
  ['violates', 'u create Job/a; j create Pod/p ^Job/a; u create Job/b'],
]);

const READ = 'o get Shop/a';
const CALLED = `${NEW}; ${READ}; ${ADD}; ${JOB}`;
const FINALIZED = `${CALLED}; ${GONE}; ${READ}; ${CLEAN}; ${REMOVE}`;
rule('an operator that tests call answers only when it is called', DELETION, [
  ['violates', `${CALLED}; ${GONE}; ${READ}; ${ofB(FINALIZED)}`],
  ['violates', `o watch Shop; ${CALLED}; ${GONE}; ${ofB(FINALIZED)}`],
  ['incomplete.*no request after', `${CALLED}; ${GONE}; ${ofB(CALLED)}`],
  ['conforms.*no test called', `${CALLED}; ${GONE}; ${ofB(FINALIZED)}`],
]);

const EXTRA = 'o create Service/x3 ^a';
const RESIZED = 'u update Shop/a spec.size=3';
rule('a write that no arrow draws is named', FLOW, [
  ['blocked.*"create Service" \\(x3, audit.log:5\\)', `${ALL}; ${EXTRA}`],
  ['blocked.*"create services".*refused', `${ALL}; o create Service/a-web 403`],
  ['blocked.*"delete ConfigMap"', `${ALL}; o delete ConfigMap/x1`],
  ['blocked.*"update Job"', `${ALL}; o patch Job/x2 spec.v=2`],
  ['blocked.*"add finalizer to Shop"', `${NEW}; ${ADD}; ${MAP}; ${JOB}; ${READY}`],
  ['blocked.*"update status of Job"', `${ALL}; o status Job/x2 phase=Done`],
  ['blocked.*"create ClusterRole"', `${ALL}; o create ClusterRole/admin`],
  ['blocked.*"create Service"', `${ALL}; u status Job/x2 Complete=True; j create Pod/p ^Job/x2; ${EXTRA}`],
  ['blocked.*"create Service"', `${ALL}; ${ofB(ALL)}; ${EXTRA}`],
  ['violates.*"create Service"', `${NEW}; ${MAP}; ${EXTRA}; ${READY}`],
  ['conforms', `${ALL}; ${EXTRA}`, '{ vocabulary: kubernetes, closed: false }'],
  ['conforms', `${ALL}; o create Event/a.1; o update Lease/a; o create SubjectAccessReview`],
  ['conforms', `${ALL}; o update Job/x2; o update Shop/a 409; o delete Service/a 404; o status Shop/a phase=Idle`],
  ['conforms', `${ALL}; ${RESIZED}; ${EXTRA}`],
  ['conforms', `${ALL}; u update Shop/a #paused; ${CLEAN}`],
  ['conforms', `${ALL}; ${GONE}; ${CLEAN}; o delete ClusterRole/admin`],
  ['conforms', `o create ClusterRole/admin; ${ALL}; other create Service/x3 ^a`],
  ['conforms', `u create Till.example.com/a; ${ALL}; o status Till.example.com/a phase=Open`],
  ['conforms', `u create Till.example.com/a-1; ${ALL}; o create Service/z ^Till.example.com/a-1`],
]);
rule('so is an object with another name', 'U: create Shop; O: create migration Job', [
  ['blocked.*"create Job" \\(a-seed', `${NEW}; o create Job/a-migrate ^a; o create Job/a-seed ^a`],
]);

const TWO = `${NEW}; ${JOB}; o create Job/x3 ^a`;
rule('and a second child', 'U: create Shop; O: create Job', [['blocked.*draws one object.*x2, x3', TWO]]);
for (const arrows of [
  'O: create Jobs',
  'O: create 2 Jobs',
  'O: create a Job for each shard',
  'loop; O: create Job; end',
])
  rule(`unless several are drawn: ${arrows}`, `U: create Shop; ${arrows}`, [['conforms', TWO]]);

const PROGRESS =
  'o patch Shop/a {"status":{"kopf":{"progress":{}}},"metadata":{"annotations":{"kopf.zalando.org/fn":""}}}';
const RESULT = 'o patch Shop/a {"status":{"kopf":{"progress":{}},"fn":{"count":2}}}';
rule("a framework's progress record is no status", 'U: create Shop; O: create Job; O: update Shop status', [
  ['violates', `${NEW}; ${RESULT}; ${JOB}; ${PROGRESS}`],
  ['violates', `${NEW}; ${RESULT}; ${JOB}; ${PROGRESS.replace('patch', 'status')}`],
  ['conforms', `${NEW}; ${PROGRESS}; ${JOB}; ${RESULT}; ${PROGRESS}`],
]);

rule('a missing body is judged for each entry', `U: create Shop; O: add finalizer; ${FLOW.replace(/.*?; /, '')}`, [
  ['violates', `${NEW}; ${ADD}; ${JOB}; ${MAP}; ${READY} bare`],
  ['violates', `${NEW}; ${ADD}; ${MAP}; ${JOB}; ${READY} bare; ${ofB(`${NEW}; ${ADD}; ${READY}; ${MAP}; ${JOB}`)}`],
  ['inconclusive.*audit.log:5 has no body', `${NEW}; ${ADD}; ${MAP}; ${JOB}; ${READY} bare`],
  ['inconclusive.*audit.log:2 has no body', `${NEW}; ${ADD} bare; ${MAP}; ${JOB}; ${READY}`],
  ['inconclusive', `${NEW}; ${ADD}; ${READY} bare; ${MAP}; ${JOB}; ${READY}`],
  ['blocked', `${NEW}; ${ADD}; ${MAP} bare; ${JOB}; ${READY}; ${ofB(`${NEW}; ${ADD}; ${MAP}; ${JOB}; ${READY}`)}`],
]);

const CHOICE = 'U: create Shop; alt new; O: create Job; else; O: update Job; A-->>O: OK; end; O: mark Ready';
const WAIVED = '{ vocabulary: kubernetes, messages: { "update Job": { untested: no test has an old Job } } }';
rule('an arrow that no run takes is untested or a bug', CHOICE, [
  ['blocked(?!.*unobservable).*no test reaches it, or .* bug.*"update Job": { untested', `${NEW}; ${JOB}; ${READY}`],
  ['violates', `${NEW}; ${JOB}; ${READY}; ${ofB(`${NEW}; ${READY}`)}`, WAIVED],
  ['violates', `${NEW}; ${READY}; o patch Job/a spec.v=2`, WAIVED],
  ['conforms.*a bug that skips it would pass', `${NEW}; ${JOB}; ${READY}`, WAIVED],
]);
rule('one line confirms the caller, and another waives the arrow', CHOICE, [
  [
    'blocked.*participants: { "Shop Operator": \\["kopf"\\] }.*messages',
    `${NEW}; ${JOB}; ${READY}`.replaceAll('; o ', '; kopf '),
  ],
]);
rule('the note says what happened in its place', 'U: create Shop; loop; O: create Job; end; O: mark Ready', [
  ['blocked.*no run takes "create Job".*in its place.*"create Service"', `${NEW}; ${EXTRA}; ${READY}`],
  ['blocked.*no run takes "create Job".*no write of jobs in the log has succeeded', `${NEW}; ${JOB} 403; ${READY}`],
]);

rule('or the audit policy leaves out its kind', 'U: create Shop; O: create Job; opt; O: create Service; end', [
  ['inconclusive.*no test reaches line 5.*bug.*audit policy.*untested', `o watch Shop; ${NEW}; ${JOB}`],
  [
    'conforms.*would pass',
    `o watch Shop; ${NEW}; ${JOB}`,
    '{ vocabulary: kubernetes, messages: { line 5: { untested: no test } } }',
  ],
]);

const WAITING = 'U: create Shop; O: create Job; A-->>O: Job succeeded; O: mark Ready';
const NO_KUBELET =
  '{ vocabulary: kubernetes, messages: { Job succeeded: { untested: no test }, mark Ready: { untested: no test } } }';
rule('an operator may wait for a state that envtest never writes', WAITING, [
  ['violates', `${NEW}; ${JOB}; ${READY}`],
  ['violates', `${NEW}; ${JOB}; ${READY}`, NO_KUBELET],
  ['violates', `${NEW}; ${JOB}; u status Job/x2 Complete=True; ${LATER}`],
  ['violates', `${NEW}; o update Shop/a 409; ${ofB(`${NEW}; ${JOB}`)}`],
  ['incomplete.*nothing wrote the state.*untested', `${NEW}; ${JOB}`],
  ['conforms.*would pass', `${NEW}; ${JOB}`, NO_KUBELET],
  ['conforms', `${NEW}; ${JOB}; ${ofB(`${NEW}; ${JOB}; u status Job/x2 Complete=True; ${READY}`)}`],
]);

const LAST_WAIVED = '{ vocabulary: kubernetes, messages: { update status to Ready: { untested: no test } } }';
rule('a waiver covers only the end of a flow that no run reaches', FLOW, [
  ['violates.*either no test gets that far, or', `${NEW}; ${MAP}; ${JOB}; ${LATER}`],
  ['violates(?!.*gets that far)', `${NEW}; ${MAP}; ${JOB}; ${ofB(ALL)}`, LAST_WAIVED],
  [
    'violates(?!.*gets that far)',
    `${NEW}; ${MAP}; ${READY}`,
    LAST_WAIVED.replace('update status to Ready', 'create Job'),
  ],
  ['conforms.*would pass', `${NEW}; ${MAP}; ${JOB}`, LAST_WAIVED],
  ['conforms.*would pass', `${NEW}; ${MAP}; ${JOB}; ${GONE}`, LAST_WAIVED],
  ['incomplete(?!.*untested)', `o get Job/x2 404; ${NEW}`, confirming('shop-operator')],
]);

const inEnvtest = (requests: string, operator: string): string =>
  requests.replace(/\bu /g, 'suite.test ').replace(/\bo /g, `${operator} `);
const FIXTURES = 'u create ConfigMap/f; u create Job/f; u status Shop/f phase=Ready';
rule('the test is not taken for the operator', FLOW, [
  [
    'violates',
    inEnvtest(`${FIXTURES}; ${NEW}; ${MAP}; u create Job/x2 ^a; ${READY}`, 'manager'),
    confirming('manager'),
  ],
  ['unsure.*"Shop Operator": \\["manager"\\]', inEnvtest(`${FIXTURES}; ${ALL}`, 'manager')],
  ['conforms', inEnvtest(`${FIXTURES}; ${ALL}`, 'manager'), confirming('manager')],
  ['unsure(?!.*participants).*the test and "Shop Operator".*UserAgent', inEnvtest(ALL, 'suite.test')],
  ['conforms.*the test and "Shop Operator".*UserAgent', inEnvtest(ALL, 'suite.test'), confirming('suite.test')],
]);

rule("the API server's own objects name no test", 'U: create Job; O: create Secret', [
  [
    'unsure.*the caller "manager";',
    `api create Job/own; ${inEnvtest('u create Secret/f; u create Job/a; o create Secret/a', 'manager')}`,
  ],
]);

const TAINTS = 'U: delete Shop; loop each Node; O: patch Node; end; O: remove finalizer';
const [TAINT, OTHER] = ['o patch Node/n spec.v=1', 'o patch Node/n spec.v=2'];
const HELD = `${NEW} +F; ${GONE}`;
rule('a shared object goes with the call of Reconcile', TAINTS, [
  ['violates', `${HELD}; ${READ}; ${REMOVE}; ${TAINT}; ${ofB(`${HELD}; ${READ}; ${OTHER}; ${REMOVE}`)}`],
  ['conforms', `${HELD}; ${READ}; ${REMOVE}; ${ofB(`${HELD}; ${READ}; ${TAINT}; ${REMOVE}`)}`],
  ['conforms', `${HELD}; ${READ}; ${TAINT}; ${REMOVE}; u create Node/m; o patch Node/m spec.v=1`],
]);
rule("otherwise it may be another run's", TAINTS, [
  ['violates', `${HELD}; ${REMOVE}; ${TAINT}`],
  ['blocked.*line 4 \\(n\\) show neither', `${HELD}; ${REMOVE}; ${ofB(`${HELD}; ${TAINT}; ${REMOVE}`)}`],
]);

const COPYING =
  'U: create Job; O: create Job copy; opt; U: delete Job copy; O: create Job copy; end; U: delete original Job; O: delete Job copy';
const [ORIGINAL, COPY] = ['u create Job/j @from', 'o create Job/j @to'];
const [DROP, LOSS, PRUNE] = ['u delete Job/j @from', 'u delete Job/j @to', 'o delete Job/j @to'];
const COPIED = `${ORIGINAL}; ${COPY}; ${LOSS}; ${COPY}; ${DROP}; ${PRUNE}`;
const ELSEWHERE = COPIED.replaceAll('@from', '@other');
rule('a copy goes with the original of the same name', COPYING, [
  ['violates', `${ORIGINAL}; ${COPY}; ${DROP}; ${ELSEWHERE}`],
  ['violates', `${ORIGINAL}; ${COPY}; ${DROP}; ${PRUNE.replace('@to', '@from')}; ${LATER}`],
  ['violates', `${COPIED}; ${ORIGINAL}; o get Job/j @to`],
  ['conforms', COPIED],
  ['conforms', `${COPIED}; ${ELSEWHERE}`],
  ['conforms', `${COPIED}; ${ORIGINAL}; ${COPY}; ${DROP}; ${PRUNE}; ${LOSS}; o get Job/j @to`],
]);

const STALLING = 'U: create Shop; alt; O: update Shop status; else; O: update status (Stalled=True); end';
rule('a write counts for the arrow that names its state', STALLING, [
  ['blocked.*no run takes "update status', `${NEW}; ${READY}`],
  ['conforms', `${NEW}; ${READY}; ${ofB(`${NEW}; o status Shop/a Stalled=True`)}`],
]);
rule('a read need not be tested', 'U: create Shop; O: get Job; O: create Job; opt; O: get Job; end', [
  ['conforms', `${NEW}; o get Job/x2 404; ${JOB}`],
]);
rule('a status may be about a dry run', 'U: create Shop; O: create Job; O: update status (dry-run results)', [
  ['violates', `${NEW}; ${READY}; ${JOB}`],
  ['conforms', `${NEW}; ${JOB}; ${READY}`],
]);

rule('an object without its finalizer is gone at once', DELETION, [
  ['violates', `${ofB(LIVE)}; ${ofB(GONE)}; ${LIFE}`],
  ['violates', `${ofB(`${LIVE}; u update Shop/a -F; ${ADD}; ${GONE}`)}; ${LIFE}`],
  ['incomplete.*no finalizer', `${ofB(`${NEW}; ${JOB}; ${GONE}`)}; ${LIVE}; ${CLEAN}`],
  ['conforms.*no finalizer', `${ofB(`${NEW}; ${GONE}`)}; ${LIFE}`],
  ['conforms.*no finalizer', `${ofB(`${LIVE}; u update Shop/a -F; ${GONE}`)}; ${LIFE}`],
  ['conforms.*no finalizer', `${ofB(`${LIVE}; ${GONE}; u update Shop/a -F`)}; ${LIFE}`],
]);

const SCALING = 'U: create Shop; O: create Job; O: update Job; O: mark Ready';
const [SET, AGAIN] = ['o patch Job/x2 spec.v=2', 'o patch Job/x2 spec.v=3'];
const FIRST = `${NEW}; ${JOB}; ${SET}; ${READY}; ${GONE}`;
rule('in envtest, a child outlives its owner and serves the next of that name', SCALING, [
  ['violates', `${FIRST}; j delete Job/x2; ${NEW}; ${READY}`],
  ['violates', `${FIRST}; ${ofB(`${NEW}; ${READY}`)}`],
  ['violates', `${FIRST}; ${NEW}; ${READY}; ${AGAIN}`],
  ['conforms.*garbage collector', `${FIRST}; ${NEW}; ${AGAIN}; ${READY}`],
  [
    'conforms.*garbage collector',
    `${FIRST}; ${NEW}; ${JOB} 409; ${AGAIN}; ${READY}; ${GONE}; ${NEW}; ${SET}; ${READY}`,
  ],
]);

rule("a deletion of the user's objects is a write too", FLOW, [
  ['blocked.*"delete Shop"', `${ALL}; o delete Shop/a`],
  ['blocked.*"delete Till"', `u create Till.example.com/t; ${ALL}; o delete Till.example.com/t`],
  ['conforms', `${ALL.replace(NEW, `${NEW} ^Till.example.com/t`)}; o delete Shop/a`],
]);

rule(
  'an operator that was stopped while it reconciled is incomplete',
  'U: create Shop; O: create Job; O: update status to Ready',
  [
    ['incomplete.*within 5 seconds', 'u create Shop/a; o create Job/x ^a'],
    ['violates', `u create Shop/a; o create Job/x ^a; ${LATER}`],
    ['violates', 'u create Shop/a; o create Job/x ^a; u create Shop/b; o create Job/y ^b; o status Shop/b phase=Ready'],
    ['violates', 'u create Shop/a; o status Shop/a phase=Ready'],
  ],
);

rule("the deletion of another object's child is an undrawn write", 'U: delete Shop; O: delete Job', [
  [
    'blocked.*"delete Job"',
    'u create Shop/a +F; o create Job/x ^a; u create Shop/b +F; o create Job/y ^b; u delete Shop/a; o delete Job/x; o delete Job/y',
  ],
  [
    'conforms',
    'u create Shop/a +F; o create Job/x ^a; u create Shop/b +F; o create Job/y ^b; u delete Shop/a; o delete Job/x',
  ],
]);
