import { expect, test } from '@jest/globals';
import { compileContract, readDocument } from '../../../index.ts';

/** What the labels of a vote say: the lifeline, and each count with the messages that it counts. */
function readingOf(loop: string, branch = 'it suits', answers = ['Vote yes', 'Vote no']) {
  const replies = answers.flatMap((text, at) => [at === 0 ? 'alt' : 'else', `N-->>Leader: ${text}`]);
  const lines = [
    'participant N as Storage Node',
    `loop ${loop}`,
    'Leader->>N: Vote',
    ...replies,
    'end',
    'end',
    `opt ${branch}`,
    'Leader-)Log: Commit',
    'end',
  ];
  const {
    fanOuts = [],
    unreadTexts = [],
    drawn,
  } = compileContract(readDocument(['sequenceDiagram', ...lines].join('\n'), 'a.mmd').value[0]!, []).value;
  const counts = fanOuts
    .flatMap((fanOut) => fanOut.counts)
    .map(({ needed, includesSelf, messages }) =>
      [
        needed,
        ...(includesSelf === undefined ? [] : [`self: ${includesSelf}`]),
        ...messages.map((one) => drawn[one]!.text),
      ].join(', '),
    );
  return [
    ...fanOuts.map(({ isInTurn }) => (isInTurn ? 'in turn' : 'fan-out')),
    ...counts,
    ...unreadTexts.map(({ kind }) => `unread ${kind}`),
  ];
}

test.each([
  ['for each storage node', ['fan-out']],
  ['For every node', ['fan-out']],
  ['to all of the nodes', ['fan-out']],
  ['for node in nodes', ['fan-out']],
  ['each replica', ['fan-out']],
  ['for each node, one at a time', ['in turn']],
  ['for each node in turn', ['in turn']],
  ['for each key on a node', []],
  ['every 5 seconds, ask a node', []],
  ['until the node answers', []],
  ['for all keys', ['unread fan-out']],
  ['until a quorum is reached', ['unread fan-out']],
  ['for each node, until a majority', ['fan-out', 'majority, Vote yes, Vote no']],
  ['for each node (quorum)', ['fan-out', 'majority, Vote yes, Vote no']],
  ['for each node, wait for N/2+1', ['fan-out', 'majority, Vote yes, Vote no']],
  ['for each node, until a majority including the leader', ['fan-out', 'majority, self: true, Vote yes, Vote no']],
  ['for each node, until a majority, not counting the leader', ['fan-out', 'majority, self: false, Vote yes, Vote no']],
  ['for each node, until a majority voted yes', ['fan-out', 'majority, Vote yes']],
  ['for each node, until two', ['fan-out', '2, Vote yes, Vote no']],
  ['for each node, until the first answer', ['fan-out', '1, Vote yes, Vote no']],
  ['for each node, until more than 2', ['fan-out', '3, Vote yes, Vote no']],
  ['for each node, until more than N/2', ['fan-out', 'majority, Vote yes, Vote no']],
  ['for each node, until most nodes answer', ['fan-out', 'majority, Vote yes, Vote no']],
  ['for each node, until N/2', ['fan-out', 'unread count']],
  ['for each node, until 2N/2+1', ['fan-out', 'unread count']],
  ['for each node, until more than N/3', ['fan-out', 'unread count']],
  ['for each node, until N - 1', ['fan-out', 'unread count']],
  ['for each node, until at most 2', ['fan-out', 'unread count']],
  ['for each node, until 2f+1', ['fan-out', 'unread count']],
  ['for each node, until a two thirds majority', ['fan-out', 'unread count']],
  ['for each node, until a quorum of 2', ['fan-out', 'unread count']],
  ['for each node, until all but one', ['fan-out', 'unread count']],
  ['for each node, until 5 seconds pass', ['fan-out', 'unread count']],
])('the loop "%s" is read as %j', (label, reading) => {
  expect(readingOf(label)).toEqual(reading);
});

test.each([
  ['all sent Vote yes', ['all, Vote yes']],
  ['All nodes voted YES', ['all, Vote yes']],
  ['any sent Vote no', ['1, Vote no']],
  ['at least one no', ['1, Vote no']],
  ['a majority said yes', ['majority, Vote yes']],
  ['no majority', ['unread count']],
  ['not all voted yes', []],
  ['all items are in stock', []],
  ['a majority agrees', ['unread count']],
])('the branch "%s" is read as %j', (label, reading) => {
  expect(readingOf('for each node', label).slice(1)).toEqual(reading);
});

test.each([
  ['majority reached', ['majority, Stored']],
  ['all acknowledged', ['all, Stored']],
  ['acks > N/2', ['majority, Stored']],
  ['more than half of the nodes', ['majority, Stored']],
  ['acks from most nodes', ['majority, Stored']],
  ['acks >= 2', ['2, Stored']],
  ['acks >= N/2', ['unread count']],
  ['acks >= W', ['unread count']],
  ['enough acks', ['unread count']],
  ['enough money', []],
  ['in most cases', []],
  ['all items are in stock', []],
  ['any node failed', []],
])('with one answer, the branch "%s" is read as %j', (label, reading) => {
  expect(readingOf('for each node', label, ['Stored']).slice(1)).toEqual(reading);
});

test.each([
  ['all sent Ballot(yes)', ['Ballot(yes)', 'Ballot(no)'], 'all, Ballot(yes)'],
  ['any sent Ballot(no)', ['Ballot(yes)', 'Ballot(no)'], '1, Ballot(no)'],
  ['all voted yes', ['Ballot(yes)', 'Ballot(no)'], 'all, Ballot(yes)'],
  ['all sent Ballot', ['Ballot(yes)', 'Ballot(no)'], 'all, Ballot(yes), Ballot(no)'],
  ['a majority sent Vote(ok=true)', ['Vote(term, ok=true)', 'Vote(term, ok=false)'], 'majority, Vote(term, ok=true)'],
  ['2 sent Vote(1)', ['Vote(1)', 'Vote(0)'], '2, Vote(1)'],
  ['1 sent Vote', ['Vote(1)', 'Vote(0)'], '1, Vote(1), Vote(0)'],
])('the branch "%s" tells %j apart by their arguments', (label, answers, reading) => {
  expect(readingOf('for each node', label, answers).slice(1)).toEqual([reading]);
});

test.each([
  ['a majority sent VoteGranted', ['VoteGranted', 'VoteDenied'], ['majority, VoteGranted']],
  ['a majority sent "PrepareOk"', ['PrepareOk', 'PrepareReject'], ['majority, PrepareOk']],
  ['2 sent AcceptOk', ['AcceptOk', 'Nack'], ['2, AcceptOk']],
  ['a majority sent Vote(isGranted)', ['Vote(isGranted)', 'Vote(isDenied)'], ['majority, Vote(isGranted)']],
  ['a majority answered', ['Promise', 'Nack'], ['majority, Promise, Nack']],
  ['a majority sent an answer', ['Promise', 'Nack'], ['majority, Promise, Nack']],
  ['a majority accepts', ['Promise', 'Nack'], ['majority, Promise, Nack', 'unread answer']],
  ['a majority sent Promice', ['Promise', 'Nack'], ['majority, Promise, Nack', 'unread answer']],
  ['a majority accepts', ['Stored'], ['majority, Stored']],
])('"until %s" with the answers %j is read as %j', (clause, answers, reading) => {
  expect(readingOf(`for each node, until ${clause}`, 'it suits', answers).slice(1)).toEqual(reading);
});

test('a branch may count an answer that is drawn twice with one text', () => {
  expect(readingOf('for each node', 'all nodes answered', ['hits', 'hits']).slice(1)).toEqual(['all, hits, hits']);
});
