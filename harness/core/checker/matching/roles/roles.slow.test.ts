import { expect, test } from '@jest/globals';
import { resultOf, table, verdictOf } from '../../../../testing/transcripts/log-tables.ts';
import { familyOf } from './node-names.ts';
import { remarksOf } from '../../../verdict/index.ts';
import { withRemarks } from '../../../../testing/transcripts/verdict-remarks.ts';

const QUORUM =
  'Clerk->>Desk: file(doc); loop for each vault, until a majority including the desk; Desk->>Vault: copy(doc); Vault-->>Desk: copied(doc); end; Desk-->>Clerk: filed(doc)';

/** The names are the clerk, the desk and the vaults. */
function filing(names: string, answers: number, doc = 'a'): string {
  const [clerk, desk, ...vaults] = names.split(' ');
  const copies = vaults.map((one) => `${desk}>${one} copy`);
  const acks = vaults.slice(0, answers).map((one) => `${one}>${desk} copied`);
  return [`${clerk}>${desk} file`, ...copies, ...acks, `${desk}>${clerk} filed`]
    .map((one) => `${one} doc=${doc}`)
    .join('; ');
}

const NAMINGS = [
  'clerk desk vault-a vault-b vault-c',
  'clerk front-desk EastVault WestVault NorthVault',
  'clerk node1 node2 node3 node4',
  'node5 node1 node2 node3 node4',
  'c1 n1 n2 n3 n4',
  'clerk zk-0.zk.svc:2888 zk-1.zk.svc:2888 zk-2.zk.svc:2888 zk-3.zk.svc:2888',
  '127.0.0.1:51234 127.0.0.1:5300 127.0.0.1:5301 127.0.0.1:5302 127.0.0.1:5303',
  '10.0.0.9 10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4',
  'clerk 8e9e05c5 91bc3c39 fd422379 a8266ecf',
];

test.each(NAMINGS)('a majority is counted among %s, and the printed binding keeps it', async (names) => {
  const verdict = await verdictOf(QUORUM, filing(names, 2));
  const note = remarksOf(verdict).find((one) => one.startsWith('assumed')) ?? '';
  const binding = [...note.matchAll(/`(.*?)`/g)].map(([, line]) => line).join('\n');
  const others = [
    await verdictOf(QUORUM, filing(names, 1)),
    await verdictOf(QUORUM, filing(names, 2), { binding }),
    await verdictOf(QUORUM, filing(names, 1), { binding }),
  ];
  expect([verdict, ...others].map(resultOf)).toEqual(['noted', 'violates', 'conforms', 'violates']);
});

table('a group has its whole family', QUORUM, [
  ['violates', 'a node is never asked', `node4>node1 hello; ${filing('clerk node1 node2 node3', 2)}`],
  ['violates', 'nor is an address', `:7004>:7001 hello; ${filing('clerk :7001 :7002 :7003', 2)}`],
  ['inconclusive', 'no node is asked', `n1>n2 beat; n1>n3 beat; ${filing('clerk n1', 0)}`],
  ['noted', 'a distant port is no member', `:7001>:53 query; ${filing('clerk :7001 :7002 :7003', 2)}`],
  ['inconclusive', 'a host may be one', `10.0.0.4>desk hello; ${filing('clerk desk 10.0.0.2 10.0.0.3', 2)}`],
  ['noted', 'a monitor is none', `vault-monitor>desk hello; ${filing('clerk desk vault-a vault-b', 2)}`],
  ['inconclusive', 'another name has its messages', filing('clerk desk vault-a vault-b archive', 2)],
  ['noted', 'the desk changes', `${filing('clerk n1 n2 n3', 1)}; ${filing('clerk n2 n1 n3', 1, 'b')}`],
  ['violates', 'the new desk does not wait', `${filing('clerk n1 n2 n3', 1)}; ${filing('clerk n2 n1 n3', 0, 'b')}`],
]);

for (const binding of ['participants: { Vault: vault-a }', 'participants: { Vault: [vault-a] }'])
  table(
    binding,
    QUORUM,
    [['inconclusive', 'the others count', filing('clerk desk vault-a vault-b vault-c', 1)]],
    binding,
  );

const SHOP =
  'Buyer->>Shop: order; Shop->>Bank: charge; Bank-->>Shop: ok; Shop-)Mail Service: send; Shop-->>Buyer: done';

function order(names: string): string {
  const [buyer, shop, bank, mail] = names.split(' ');
  return `${buyer}>${shop} order; ${shop}>${bank} charge; ${bank}>${shop} ok; ${shop}>${mail} send; ${shop}>${buyer} done`;
}

table('single nodes', SHOP, [
  ['violates', 'a name of its own', order('buyer shop ledger mail-service')],
  ['violates', 'the same with a number', order('buyer shop ledger-1 mail-service')],
  ['violates', 'another service', order('buyer shop bank sms-service')],
  ['violates', "another participant's node", order('buyer shop mail-a mail-a')],
  ['inconclusive', "another participant's address", order('n1 n2 n4 n4')],
  ['inconclusive', 'the same in one run of two', `${order('n1 n2 n3 n4')}; ${order('n1 n2 n4 n4')}`],
  ['inconclusive', 'a name of its own among addresses', order('n1 n2 stripe n4')],
  ['violates', 'the bank is skipped', 'n1>n2 order; n2>n4 send; n2>n1 done'],
  ['violates', 'the reply goes to the bank', order('n1 n2 n3 n4').replace('n2>n1', 'n2>n3')],
  ['noted', 'addresses', order('10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4')],
  ['noted', 'pods', order('buyer shop-7f9c6-xkcdz EuropeanBank mail-svc')],
  ['noted', 'two buyers', `${order('n1 n2 n3 n4')}; ${order('n5 n2 n3 n4')}`],
  ['noted', 'an undrawn call gets a drawn reply', `n2>n9 flush; n9>n2 ok; ${order('n1 n2 n3 n4')}`],
  [
    'noted',
    'the shop sends from other ports',
    ':40001>:80 order; :40002>:81 charge; :81>:40002 ok; :40003>:25 send; :80>:40001 done',
  ],
]);

table(
  'a proxy repeats its texts',
  'Caller->>Proxy: invite; Proxy->>Callee: invite; Callee->>Proxy: ring; Proxy->>Caller: ring',
  [
    ['violates', 'it answers first', 'n1>n2 invite; n2>n1 ring; n2>n3 invite; n3>n2 ring'],
    ['noted', 'it forwards', 'n1>n2 invite; n2>n3 invite; n3>n2 ring; n2>n1 ring'],
  ],
);

table('two participants have the same messages', 'Boss-)Left: stop; Boss-)Right: stop; Boss-)Log: stopped', [
  ['inconclusive', 'one node gets both', 'boss>n1 stop; boss>n1 stop; boss>log stopped'],
  [
    'inconclusive',
    'the order changes',
    'boss>n1 stop; boss>n2 stop; boss>log stopped; boss>n2 stop; boss>n1 stop; boss>log stopped',
  ],
  ['noted', 'each gets one', 'boss>n2 stop; boss>n1 stop; boss>log stopped'],
]);

table('participants are drawn with numbers', 'Node1-)Node2: hello', [
  ['vacuous', 'the trace uses the same numbering', 'node1>node3 hello'],
  ['noted', 'it uses another', 'node-a>node-b hello'],
]);

table('peers take turns', 'Prober->>Target: ping; Target-->>Prober: pong', [
  ['violates', 'another node answers', 'begin; n1>n2 ping; n2>n1 pong; n2>n3 ping; n1>n2 pong'],
  ['noted', 'each answers', 'n1>n2 ping; n2>n1 pong; n2>n3 ping; n3>n2 pong'],
]);

const LEASE = '0.0.0.0>255.255.255.255 discover; 10.0.0.1>10.0.0.7 offer';
table('broadcasts', 'Client->>Server: discover; Server-->>Client: offer; Client->>Server: request', [
  ['violates', 'no request follows', LEASE],
  ['noted', 'the answer comes from another address', `${LEASE}; 0.0.0.0>255.255.255.255 request`],
]);

const SET = 'client>n1 set key=k; n1>n2 store key=k rid=1; n2>n1 stored rid=1; n1>client done key=k';
table(
  'a key is stored again after its run',
  'Client->>Owner: set(key); loop for each peer; Owner->>Peer: store(key, rid={put}); Peer-->>Owner: stored(rid={put}); end; Owner-->>Client: done(key)',
  [
    ['violates', 'by its owner', `${SET}; n1>n2 store key=k rid=2; n2>n1 stored rid=2`],
    ['blocked', 'during a read', `${SET}; client>n1 get key=k; n1>n2 store key=k rid=2; n2>n1 stored rid=2`],
    ['violates', 'during a read of another key', `${SET}; client>n1 get key=z; n1>n2 store key=k rid=2`],
    ['blocked', 'by another node', `${SET}; n2>n1 store key=k rid=2; n1>n2 stored rid=2`],
    ['blocked', 'an unknown key is answered', `${SET}; n2>n1 store key=z rid=2; n1>n2 stored rid=2`],
    ['blocked', 'an undrawn request is answered', `${SET}; n2>n1 ping rid=2; n1>n2 stored rid=2`],
    ['inconclusive', 'an answer has no request', `${SET}; n1>n2 stored rid=2`],
  ],
);

test.each([
  ['nodeA', 'nodeB', 'noted'],
  ['rabbit@host1', 'rabbit@host2', 'rabbit@db'],
  ['pg-7f9c6-xkcdz', 'pg-7f9c6-a8s2d', 'pgpool-7f9c6-xkcdz'],
  ['[::1]:7001', '[::1]:7002', '[::1]:53'],
  ['tcp://10.1.0.5:7000', 'tcp://10.2.0.9:7000', 'tcp://10.1.0.5:80'],
])('%s and %s are a family without %s', (one, other, stranger) => {
  expect([other, stranger].map((name) => familyOf(name) === familyOf(one))).toEqual([true, false]);
});

table(
  'the drawn type of a reply is a word for its kind',
  'Owner->>Peer: store(rid={id}); Peer-->>Owner: response(rid={id})',
  [
    ['violates', 'it has another ID', 'begin; n1>n2 store rid=1; n2>n1 response rid=2 result=true'],
    ['noted', 'it has the same', 'begin; n1>n2 store rid=1; n2>n1 response rid=1 result=true'],
  ],
);

table(
  'a request and its reply have one text',
  'Primary->>Backup: prepare; Primary->>Backup: commit; Backup-->>Primary: commit',
  [
    ['violates', 'the reply is missing', 'n1>n2 prepare; n1>n2 commit'],
    ['noted', 'it comes', 'n1>n2 prepare; n1>n2 commit; n2>n1 commit'],
  ],
);

const TWO_COPIES = 'client>n1 put; n1>n2 copy; n1>n3 copy';
table('a singular', 'Client-)Primary: put; Primary-)Backup: copy', [['violates', 'is one node', TWO_COPIES]]);
table('a plural', 'Client-)Primary: put; Primary-)Backups: copy', [['inconclusive', 'may be all', TWO_COPIES]]);

test('the confirming line for a pod holds after a restart', async () => {
  const { remarks } = withRemarks(await verdictOf(SHOP, order('buyer web-shop-7f9c6-xkcdz web-bank mail')));
  expect(remarks.join()).toContain('Shop: "web-shop-*"');
});

table(
  'a request and its response have one text in the log',
  'Meter->>Hub: Start.req; Hub-->>Meter: Start.conf(jobId); Meter-)Hub: Stop(jobId)',
  [
    ['violates', 'another ID', 'n1>n2 Start; n2>n1 Start jobId=1; n1>n2 Stop jobId=2'],
    ['noted', 'the same ID', 'n1>n2 Start; n2>n1 Start jobId=1; n1>n2 Stop jobId=1'],
  ],
);
