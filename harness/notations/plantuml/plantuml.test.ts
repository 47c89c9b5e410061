import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../sources/index.ts';
import { type Diagram, type Item, wholeFile } from '../../core/diagram/index.ts';
import { caseCount } from '../../testing/jest/case-count.ts';
import { readPlantUml } from './index.ts';

const FILES: Record<string, string> = {
  'part.iuml': 'B -> C: included',
  'two.puml':
    '@startuml\nA -> B: first\n@enduml\n@startuml(id=SECOND)\n!startsub S\nA -> B: sub\n!endsub\nA -> B: second\n@enduml',
  'self.iuml': '!include_many self.iuml\n!include_many self.iuml',
};

/** ` ; ` separates lines. */
const read = (source: string) =>
  readPlantUml(source.replaceAll(' ; ', '\n'), wholeFile('d.puml', 'd'), (file) => {
    expect(file).not.toContain('://');
    const text = FILES[file];
    return text === undefined ? { error: 'missing' } : { file, text };
  });

function outline(diagram: Diagram, items: readonly Item[] = diagram.items): string {
  const name = (id: string | null) => diagram.participants.find((one) => one.id === id)?.label ?? '*';
  const texts = items.map((item) => {
    if ('fragment' in item) {
      const { kind, operands } = diagram.fragments[item.fragment]!;
      return kind + operands.map(({ guard, items: inner }) => `[${guard}](${outline(diagram, inner)})`).join('');
    }
    const { from, to, line, head, text } = diagram.messages[item.message]!;
    return `${name(from)}${line === 'solid' ? '>' : '~'}${name(to)}${head === 'arrow' ? '' : `/${head}`} ${text}`.trim();
  });
  return texts.join(', ');
}

const VALID = [
  ['group loop [each] ; A -> B ; end ; group opt in ; A -> C ; end', 'loop[each](A>B), group[opt in](A>C)'],
  ['A->B:x ; A<--B ; A ->x B ; A x<- B ; A o->o B ; A -\\ B', 'A>B x, B~A, A>B/cross, B>A/cross, A>B, A>B/half-top'],
  ['A -[#red]> B ; A -[#00f]-> B ; A -[dashed]> B ; A -[hidden]> B ; A ->(10) B', 'A>B, A~B, A~B, A>B'],
  ['A ->> B: ask ; A <<-- B: ok ; A -> B ; A ->> B: tell ; B --> A', 'A>B ask, B~A ok, A>B, A>B/open tell, B~A'],
  ['[-> A ; [o<- A ; A ->x] ; ?-> A ; A -> : out ; -> A', '*>A, A>*, A>*/cross, *>A, A>* out, *>A'],
  ['x->o : a ; o->xB ; A->order ; database -> queue ; note -> end', 'x>o a, o>xB, A>order, database>queue, note>end'],
  ['A <-> B: x ; A <-> A ; A -> B & C', 'par[](A>B x)[](B>A x), A>A, par[](A>B)[](A>C)'],
  ['A -> B ; & A -> C ; & opt ; A -> D ; end', 'par[](A>B)[](A>C)[](opt[](A>D))'],
  [
    'Actor "<$icon>\\nThe\\nuser" as U <<person>> order 1 #red/blue ; box "b" ; participant U ; end box ; U -> 注文.api',
    'The user>注文.api',
  ],
  [
    'participant D as "a: b" [[https://example.com]] ; participant Long as L ; D -> L ; L -> "New one" as N: x',
    'a: b>Long, Long>New one x',
  ],
  ['participant P [ ; =Title ; ---- ; ] ; P -> B', 'P>B'],
  ['A -> B: **GET** /a/<i><ID></i>\\n <color #red>//or// ""x""</color>', 'A>B GET /a/<ID>\nor x'],
  [
    'A -> B: GET https://h/a//b?u=http://c ~__init__ <size> --a --b [[https://h docs]]',
    'A>B GET https://h/a//b?u=http://c __init__ <size> --a --b docs',
  ],
  ['A -> B ++ #gold: a ; B -> C: b ; activate C #red ; return c ; return d', 'A>B a, B>C b, C~B c, B~A d'],
  ['autoactivate on ; A -> B ; B -> C ; C --> B ; return r', 'A>B, B>C, C~B, B~A r'],
  ['A -> B ; B ++ ; B -> C --++ ; return r ; deactivate A', 'A>B, B>C, C~B r'],
  [
    'alt#gold #blue a -> b ; A -> B ; else #pink no ; loop 3 times ; B -> A ; end loop ; end alt',
    'alt[a -> b](A>B)[no](loop[3 times](B>A))',
  ],
  ['ref over A, B: login ; ref over A ; sign ; ||| ; end ref ; A -> B', 'ref[login](), ref[sign](), A>B'],
  ['note over "a:b" #red ; X -> Y ; end ; !important ; end note ; / hnote right A: X -> Y ; A -> B', 'A>B'],
  ["/' a ; X -> Y ; '/ ; ' X -> Y ; A -> B: it's \\ ; long /' c '/", "A>B it's long"],
  ['skinparam a { ; b { ; c d ; } ; } ; <style> ; x { ; </style> ; sprite $s [1x1/16] { ; 0F ; } ; A -> B', 'A>B'],
  ['skinparam sequence ; { ; ArrowColor red ; } ; A -> B', 'A>B'],
  [
    'title ; T ; end title ; legend right ; X -> Y ; endlegend ; == a == ; ...later... ; ||9|| ; footer %date() ; A -> B',
    'A>B',
  ],
  [
    '!theme plain ; !include <office/Servers/web> ; !define API Api ; !$v = "/v" + 1 ; !$v ?= "x" ; A -> API: a\\n$v/b $5',
    'A>Api a\n/v1/b $5',
  ],
  ['!$s = false ; !if ($s != true && 1 < 2) ; A -> B ; !if 0 ; X -> Y ; !endif ; !else ; X -> Y ; !endif', 'A>B'],
  ['!ifndef G ; !define G ; A -> B ; !endif ; !ifdef DARK ; skinparam a b ; !endif', 'A>B'],
  ['!procedure $style() ; hide footbox ; !endprocedure ; $style() ; !$j = { ; "a": 1 ; } ; A -> B', 'A>B'],
  ['!$c = %lighten("red", 20) ; participant A #$c ; A -> B', 'A>B'],
  ['!include part.iuml ; !include part.iuml ; !include_many part.iuml', 'B>C included, B>C included'],
  ['!include two.puml ; !includesub two.puml!S ; !include two.puml!SECOND', 'A>B first, A>B sub, A>B sub, A>B second'],
] as const;

test.each(VALID)('%s reads as %s', (source, expected) => {
  expect(read(source).map(({ value, diagnostics }) => [outline(value), diagnostics])).toEqual([[expected, []]]);
});

test.each([
  ['my-service -> B: x', '1:3 PUM101'],
  ['A -> B ; B => A: x', '2:3 PUM101'],
  ['A -> B ; B -- A: x ; activate B', '2:6 PUM101'],
  ['A -> B ; end', '2:1 PUM102'],
  ['note over A ; A -> B', '1:1 PUM102'],
  ["A -> B ; /' ; B -> A", '2:1 PUM102'],
  ['A -> B ; !if 0 ; B -> A', '2:1 PUM111'],
  ['A -> B ; !while 0', '2:1 PUM102'],
  ['!ifdef FULL ; A -> B ; !else ; A -> C ; !endif', '1:1 PUM103'],
  ['!if %getenv("X") == "1" ; !$to = "B" ; !endif ; A -> $to', '4:1 PUM103'],
  ['!procedure $call($a) ; A -> $a ; !endprocedure ; $call(B)', '4:1 PUM103'],
  ['!define CALL(a) A -> a ; CALL(B)', '2:1 PUM103'],
  ['!foreach $i in [1, 2] ; A -> B ; !endfor', '1:1 PUM103'],
  ['A -> B: %upper("x")', '1:1 PUM103'],
  ['!include <C4/C4_Sequence> ; Rel(a, b, "x")', '2:1 PUM103'],
  ['!include https://example.com/a.puml ; A -> B', '1:1 PUM104'],
  ['!include two.puml!7', '1:1 PUM104'],
  ['!include self.iuml', '1:1 PUM105'],
  ['return x ; A -> B', '1:1 PUM106'],
  ['opt ; A -> B', '1:1 PUM107'],
  ['par ; A -> B ; A -> C ; end', '1:1 PUM109'],
  ['A -> B ++ ; alt ; return a ; else ; return b ; end', '5:1 PUM110'],
])('%s gives %s', (source, expected) => {
  expect(
    read(source).flatMap(({ diagnostics }) => diagnostics.map(({ line, column, code }) => `${line}:${column} ${code}`)),
  ).toEqual([expected]);
});

test('else in a fragment with one operand loses no message', () => {
  const { value, diagnostics } = read('opt a ; A -> B ; else b ; A -> C ; end')[0]!;
  expect(outline(value)).toBe('opt[a](alt[a](A>B)[b](A>C))');
  expect(diagnostics).toMatchObject([{ code: 'PUM108', severity: 'warning' }]);
});

test('a lifetime is kept only if it encloses all messages of its participant', () => {
  const [, b, c, d] = read(
    'participant A ; create control B ; A -> B ; A -> C ** ; A -> C !! ; A -> D ; destroy D ; A -> D',
  )[0]!.value.participants;
  expect([b, c]).toMatchObject([
    { kind: 'control', createdBy: 0 },
    { createdBy: 1, destroyedBy: 2 },
  ]);
  expect(d).not.toHaveProperty('destroyedBy');
});

test.each([
  'class A ; A --> B',
  'A <|-- B ; A --> C',
  'entity A { ; id ; } ; A ||--o{ B',
  'start ; :work; ; -> next; ; stop',
  '[*] --> Idle ; Idle --> Busy',
  'Idle --> Busy ; Idle : waiting',
  'actor U ; U --> (Log in)',
  '[Web] --> [Db]',
  '!include https://example.com/C4.puml ; Person(a, "A") ; Rel(a, b, "a -> b")',
  '@startmindmap ; A -> B ; @endmindmap',
  'skinparam monochrome true ; participant A',
])('%s is not a sequence diagram, and no error', (source) => {
  expect(read(source)).toEqual([]);
});

test('each section of a file is a diagram', () => {
  expect(read(FILES['two.puml']!).map(({ value }) => value.name)).toEqual(['d', 'SECOND']);
});

test('any mixture of lines is read and compiled without an exception, and no message is dropped', async () => {
  const line = fc.oneof(
    { weight: 9, arbitrary: fc.constantFrom(...VALID.flatMap(([source]) => source.split(' ; '))) },
    fc.string(),
  );
  await fc.assert(
    fc.property(fc.array(line), (lines) => {
      for (const { value } of read(lines.join('\n'))) {
        const items = [
          ...value.items,
          ...value.fragments.flatMap(({ operands }) => operands.flatMap((one) => one.items)),
        ];
        expect(items.filter((item) => 'message' in item)).toHaveLength(value.messages.length);
        compileContract(value, []);
      }
    }),
    { numRuns: caseCount(200, 10_000) },
  );
});
