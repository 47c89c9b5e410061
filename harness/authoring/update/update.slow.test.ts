// A stanza's input is a document, then `== binding` if it has one, then `== trace`. In the trace, `;` separates events, and
// each line is one request with its own trace ID. The file name is the `file` argument.
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { readDocument } from '../../notations/index.ts';
import { datadriven, readShorthand } from '../../testing/index.ts';
import { draftOf, editLines, unifiedDiff, updateDiagram } from './index.ts';

const requestsOf = (text: string) =>
  readShorthand(
    [
      'begin',
      ...text
        .split('\n')
        .flatMap((request, at) =>
          request.split(';').map((event) => `${event.replace(/\b(call|reply|parent)=/g, `$1=t${at}-`)} trace=t${at}`),
        ),
      'end',
    ].join('\n'),
  );

datadriven(join(import.meta.dirname, 'testdata'), () => ({ input, args }) => {
  const [, document = '', binding = null, events = ''] = /^(.*?\n)(?:== binding\n(.*?))?== trace\n(.*)$/s.exec(input)!;
  const file = args.get('file') ?? 'flow.mmd';
  const include = () => ({ file: 'part.iuml', text: 'Shop -> Stock: reserve\n' });
  const subject = {
    file,
    name: readDocument(document, file, { include }).value[0]!.name,
    bindingFile: 'flow.bindings.yaml',
    include,
  };
  const trace = requestsOf(events);
  const options = { writes: !args.has('no-writes'), candidatesMax: Number(args.get('max') ?? 2000) };
  const update = updateDiagram(subject, { document, binding }, trace, options);
  if (update.kind === 'current') return 'up to date';
  if (update.kind === 'refused') return `${update.refusal.kind}: ${update.refusal.reason}`;
  expect(check(draftOf(subject, update.texts)!.contract, trace).outcome).toBe('conforms');
  expect(updateDiagram(subject, update.texts, trace, options).kind).toBe('current');
  const diff = unifiedDiff(file, document, update.texts.document) + unifiedDiff(file, binding, update.texts.binding);
  return [...diff.split('\n').filter((line) => !/^(?:[-+]{3} |@@| ?$)/.test(line)), ...editLines(update.edits)].join(
    '\n',
  );
});
