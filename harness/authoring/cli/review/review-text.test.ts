import { describe, expect, test } from '@jest/globals';
import type { Candidate, DiagramReview, Review, ReviewedArrow } from '../../review/index.ts';
import { readAnswer } from './given-answers.ts';
import { answerCommand } from './how-to-answer.ts';
import { questionsOf } from './questions.ts';
import { reviewText } from './review-text.ts';

const candidate = (value: string): Candidate => ({
  value,
  call: value,
  receiver: '',
  line: '',
  tests: [],
  testCount: 1,
});

/** The first arrow of a diagram is outermost, and the others alternate between two deeper levels. */
function diagramOf(file: string, arrowCount: number): DiagramReview {
  const arrows = Array.from({ length: arrowCount }, (_, index): ReviewedArrow => {
    const text = `step ${index}`;
    const candidates = ['a', 'b', 'c', 'd', 'e'].map((name) => candidate(`${name}${index}`));
    const depth = index === 0 ? 0 : 1 + (index % 2);
    return {
      index,
      line: index + 2,
      from: 'A',
      to: 'B',
      text,
      key: text,
      depth,
      state: 'guessed',
      candidates,
      isGoodGuess: false,
    };
  });
  const tree = { ...candidate('entry'), times: 1, children: [] };
  const calls = { checked: 0, drawn: arrowCount };
  const paths = [{ tree, tests: [], count: 1 }];
  return { file, name: 'flow', binding: '', result: 'inconclusive', details: [], calls, strength: '', arrows, paths };
}

const reviewOf = (diagramCount: number, arrowCount: number): Review => ({
  v: 1,
  exitCode: 3,
  warnings: [],
  diagrams: Array.from({ length: diagramCount }, (_, at) => diagramOf(`${at}.mmd`, arrowCount)),
});

describe('the text', () => {
  test.each([
    [1, 40],
    [5, 10],
    [80, 3],
  ])('of %i diagrams with %i arrows fits, has the outer arrows, and counts the others', (diagramCount, arrowCount) => {
    const review = reviewOf(diagramCount, arrowCount);
    const { lines, asked } = reviewText(review, 50);
    expect(lines.length).toBeLessThanOrEqual(50);
    expect(lines.length).toBeGreaterThan(45);
    const shown = asked.map(([{ arrow }]) => arrow);
    const hidden = review.diagrams.flatMap(({ arrows }) => arrows).filter((one) => !shown.includes(one));
    expect(Math.max(...shown.map(({ depth }) => depth))).toBeLessThanOrEqual(
      Math.min(...hidden.map(({ depth }) => depth)),
    );
    expect(lines.filter((line) => /^ {4}\d\. /u.test(line))).toHaveLength(3 * shown.length);
    expect(lines.at(-1)).toContain(`${hidden.length} more arrows`);
  });

  test('has the recorded calls if there is room, and everything without a limit', () => {
    expect(reviewText(reviewOf(1, 2), 50).lines).toContain('  Recorded calls: 1 run');
    const all = reviewText(reviewOf(20, 10)).lines;
    expect(all.filter((line) => line.startsWith('    5. '))).toHaveLength(200);
    expect(all.join()).not.toContain('Not shown');
  });
});

describe('an answer', () => {
  test.each([
    ['1.mmd:3=2', 'b1'],
    ['./1.mmd:3=0', 'not a call'],
    ['1.mmd:3=GET /a?b=c:1=2', 'GET /a?b=c:1=2'],
    ['1.mmd:3=404', '404'],
  ])('%s means %s', (text, value) => {
    expect(readAnswer(reviewOf(2, 3), text)).toMatchObject({ answers: [{ diagram: 1, arrow: 1, value }] });
  });

  test.each([
    ['save', 'is not an answer'],
    ['0.mmd:3=', 'is not an answer'],
    ['0.mmd:3=a\nb', 'is not an answer'],
    ['3=1', 'several files'],
    ['0.mmd:9=1', 'no call is drawn on line 9'],
    ['0.mmd:3=6', 'has 5 candidates'],
    ['0.mmd:3=N', 'replace the N'],
  ])('%j is refused: %s', (text, message) => {
    expect(readAnswer(reviewOf(2, 3), text)).toMatchObject({ problem: { message: expect.stringContaining(message) } });
  });
});

test('if every arrow is known, the next step is never a review that shows the same again', () => {
  const diagram = diagramOf('0.mmd', 2);
  const arrows = diagram.arrows.map((arrow): ReviewedArrow => ({ ...arrow, state: 'known' }));
  const review = { ...reviewOf(0, 0), diagrams: [{ ...diagram, arrows }] };
  expect(answerCommand('review', review, questionsOf(review))).toBe('review --answer 2=N 3=N');
  expect(answerCommand('review', review, [])).toBe('review --all');
  expect(answerCommand('review', reviewOf(1, 0), [])).toMatch(/^add a test/u);
});
