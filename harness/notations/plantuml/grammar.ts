import { EmbeddedActionsParser, type IToken, Lexer } from 'chevrotain';
import { type FragmentKind, isParticipantKind } from '../../core/diagram/index.ts';
import { TEXT_LENGTH_MAX } from './constants.ts';
import { plainText } from './plain-text.ts';
import type { Party, Statement } from './statements.ts';
import * as t from './tokens.ts';

const TEXT_STATEMENTS = [
  [t.Presentation, 'presentation'],
  [t.Title, 'title'],
  [t.Else, 'else'],
  [t.End, 'end'],
  [t.Return, 'return'],
  [t.AutoActivate, 'autoactivate'],
] as const;
const FRAGMENTS: readonly FragmentKind[] = ['alt', 'opt', 'loop', 'par', 'break', 'critical'];

/** The grammar of one line. Nesting is left to the builder, so that an error in one line leaves the others readable. */
class LineParser extends EmbeddedActionsParser {
  constructor() {
    super(t.TOKENS, { maxLookahead: 2 });
    this.performSelfAnalysis();
  }

  readonly statement = this.RULE('statement', (): Statement => {
    const isParallel = this.OPTION(() => this.CONSUME(t.Ampersand)) !== undefined;
    const statement = this.OR([
      ...TEXT_STATEMENTS.map(([type, kind]) => ({ ALT: () => ({ kind, text: textAfterKeyword(this.CONSUME(type)) }) })),
      { ALT: () => this.SUBRULE(this.open) },
      { ALT: () => this.SUBRULE(this.reference) },
      { ALT: () => this.SUBRULE(this.declaration) },
      { ALT: () => this.SUBRULE(this.lifecycle) },
      { ALT: () => this.SUBRULE(this.shortLifecycle) },
      { ALT: () => this.SUBRULE(this.message) },
    ]);
    return { ...statement, isParallel };
  });

  readonly open = this.RULE('open', (): Statement => {
    const token = this.CONSUME(t.Open);
    const word = /^[a-z]+/.exec(token.image.toLowerCase())?.[0];
    const text = textAfterKeyword(token);
    // PlantUML renders `group loop [each item]` exactly like `loop each item`.
    const [, title, guard = ''] = (word === 'group' ? /^(\w+)\s*(?:\[(.*)\])?$/.exec(text) : null) ?? [];
    const titled = FRAGMENTS.find((kind) => kind === title?.toLowerCase());
    if (titled !== undefined) return { kind: 'open', fragment: titled, text: guard };
    return { kind: 'open', fragment: FRAGMENTS.find((kind) => kind === word) ?? 'group', text };
  });

  readonly reference = this.RULE('reference', (): Statement => {
    this.CONSUME(t.Ref);
    this.AT_LEAST_ONE_SEP({ SEP: t.Comma, DEF: () => this.CONSUME(t.Name) });
    return { kind: 'ref', text: plainText(this.CONSUME(t.Label).image.slice(1)) };
  });

  readonly declaration = this.RULE('declaration', (): Statement => {
    const first = this.OR([{ ALT: () => this.CONSUME(t.Create) }, { ALT: () => this.CONSUME(t.Kind) }]);
    const second = this.OPTION(() => this.CONSUME2(t.Kind));
    const party = this.SUBRULE(this.party);
    return this.ACTION(() => {
      const word = (second ?? first).image.toLowerCase();
      return {
        kind: 'participant',
        party,
        shape: isParticipantKind(word) ? word : 'participant',
        isCreated: first.tokenType === t.Create,
      };
    });
  });

  readonly lifecycle = this.RULE('lifecycle', (): Statement => {
    const action = this.CONSUME(t.Lifecycle).image.toLowerCase();
    return { kind: 'lifecycle', action, party: this.OPTION(() => this.SUBRULE(this.party)) ?? null };
  });

  readonly shortLifecycle = this.RULE('shortLifecycle', (): Statement => {
    const party = partyOf(this.CONSUME(t.Name).image);
    return { kind: 'lifecycle', action: this.CONSUME(t.Shortcut).image, party };
  });

  readonly message = this.RULE('message', (): Statement => {
    const left = this.OPTION(() => this.SUBRULE(this.end)) ?? null;
    const arrow = this.CONSUME(t.Arrow).image;
    const right = this.OPTION2(() => this.SUBRULE2(this.end)) ?? null;
    const others: Party[] = [];
    this.MANY(() => {
      this.CONSUME(t.Ampersand);
      others.push(this.SUBRULE(this.party));
    });
    const shortcuts: string[] = [];
    this.MANY2(() => shortcuts.push(this.CONSUME(t.Shortcut).image));
    const text = this.OPTION3(() => plainText(this.CONSUME(t.Label).image.slice(1))) ?? '';
    return { kind: 'message', left, arrow, right, others, shortcuts, text };
  });

  readonly end = this.RULE('end', (): Party | null =>
    this.OR([{ ALT: () => this.SUBRULE(this.party) }, { ALT: () => (this.CONSUME(t.Edge), null) }]),
  );

  readonly party = this.RULE('party', (): Party => {
    const first = this.CONSUME(t.Name).image;
    const second = this.OPTION(() => {
      this.CONSUME(t.As);
      return this.CONSUME2(t.Name).image;
    });
    return this.ACTION(() => partyOf(first, second));
  });
}

const textAfterKeyword = ({ image }: IToken): string => plainText(image.replace(/^\w+(?:\s*#\w+){0,2}\s*:?/, ''));
const unquoted = (name: string): string => name.replace(/^["“”]|["“”]$/g, '');

/** In `X as Y`, the ID is `Y`, unless `Y` is quoted. */
function partyOf(first: string, second = first): Party {
  const [label, id] = unquoted(second) === second ? [first, second] : [second, first];
  return { id: unquoted(id), label: plainText(unquoted(label)).replaceAll('\n', ' ') || unquoted(id) };
}

let shared: { readonly lexer: Lexer; readonly parser: LineParser } | undefined;

/** Parses one line. For invalid syntax, returns the offset of the error. */
export function parseLine(text: string): Statement | number {
  if (text.length > TEXT_LENGTH_MAX)
    return /^(?:sprite|[hr]?note) [$\w]/i.test(text) ? { kind: 'presentation', text: '' } : TEXT_LENGTH_MAX;
  shared ??= {
    lexer: new Lexer(t.TOKENS, { positionTracking: 'onlyOffset', recoveryEnabled: false }),
    parser: new LineParser(),
  };
  const { lexer, parser } = shared;
  const { tokens, errors } = lexer.tokenize(text);
  if (errors[0] !== undefined) return errors[0].offset;
  parser.input = tokens;
  const statement = parser.statement();
  const offset = parser.errors[0]?.token.startOffset;
  if (offset !== undefined) return offset >= 0 ? offset : text.length;
  return statement.kind === 'message' && statement.left === null && statement.right === null ? 0 : statement;
}
