/** Describes the methods and constructors of Java. */
import type { FunctionOutline } from '../../../../core/trace/index.ts';
import { shapeOf, type Token } from './java-syntax.ts';

const HEAD = /(?:^| )(?<!(?:@|\brecord) )(?!synchronized )([\p{L}\p{N}_$]+) \((?: throws .*)?$/u;
/** The annotations of Spring, Jakarta REST and Micronaut. */
const ROUTE = /@ (?:RequestMapping|(?:Get|Post|Put|Patch|Delete)(?:Mapping)?) /i;
const FIELD = String.raw`(?:this\.)?[\w$]+`;
const COPY = String.raw`${FIELD}=(?:-?[\w$]+|\d[\w.]*);`;
const ACCESSOR = new RegExp(
  String.raw`^(?:return (?!(?:this|true|false|null|\d\w*);)${FIELD};|(?:${COPY})+(?:return this;)?)$`,
);
const ACCESSOR_TOKENS_MAX = 1000;

/** Returns `undefined` if the tokens before the braces begin a class or a block. */
export function describeMethod(
  head: readonly Token[],
  body: Token,
  lineOf: (offset: number) => number,
): FunctionOutline | undefined {
  const shape = shapeOf(head);
  const name = HEAD.exec(shape)?.[1];
  if (name === undefined) return undefined;
  return {
    name,
    line: lineOf((head[0] ?? body).from),
    endLine: lineOf(body.to - 1),
    isAsync: false,
    isAccessor: isAccessor(body.children),
    ...(` ${shape}`.includes(` void ${name} (`) && { isVoid: true }),
    ...(ROUTE.test(shape) && { isHandler: true }),
  };
}

function isAccessor(body: readonly Token[]): boolean {
  const words = body.map(({ text }) => (/^["']/.test(text) ? '0' : text));
  return words.length <= ACCESSOR_TOKENS_MAX && ACCESSOR.test(words.join(' ').replace(/ ?([-=;.]) ?/g, '$1'));
}
