import { expect, test } from '@jest/globals';
import { analyzeSql, drawnJoins } from './sql-summary.ts';

test.each<[string, string[] | null]>([
  ['SELECT a, b FROM posts WHERE id IN (1, 2) ORDER BY a, b', []],
  ["SELECT * FROM posts WHERE title = 'JOIN comments' -- JOIN users", []],
  ['SELECT * FROM "posts" p LEFT OUTER JOIN "blog"."comments" c ON c.post = p.id', ['blog.comments']],
  ['select * from posts p, comments c where c.post = p.id', ['comments']],
  ['SELECT * FROM posts LEFT JOIN LATERAL (SELECT a, b FROM comments) c ON true', ['comments']],
  ['SELECT * FROM (SELECT a, b FROM posts LIMIT 5) p JOIN comments ON true', ['comments']],
  ['SELECT * FROM staff a JOIN staff b ON a.boss = b.id', ['staff']],
  ['UPDATE posts SET a = 1, b = 2 FROM comments WHERE true', ['comments']],
  ['SELECT * FROM posts p LEFT JO...', null],
])('%s also reads %j', (statement, tables) => {
  expect(analyzeSql(statement).joins).toEqual(tables);
});

test.each<[string, string[]]>([
  ['SELECT posts JOIN comments LEFT JOIN users', ['comments', 'users']],
  ['SELECT posts (JOIN with comments)', ['comments']],
  ['select * from posts p join comments c on c.post = p.id', ['comments']],
  ['SELECT users by join date', []],
  ['SELECT * FROM posts JOIN unnest(tags) t JOIN LATERAL (...)', []],
])('the arrow %s requires %j', (label, tables) => {
  expect(drawnJoins(label)).toEqual(tables);
});
