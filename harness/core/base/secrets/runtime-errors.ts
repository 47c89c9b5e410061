/** The parts of an error from the system, a shell or a runtime that are never data. They say why a program did not start. */

/** A program, a module or a file of code. `@` begins only the scope of a package, so this is no e-mail address. */
const CODE_NAME = String.raw`(?:[\w.:/\\-]|(?<!\w)@){1,200}(?![\w@.:/\\-])`;

/** The texts of `strerror`, and their codes. */
const SYSTEM_TEXTS = [
  ...['address (?:already )?in use', 'cannot assign requested address', 'connection refused', 'exec format error'],
  ...['no such file or directory', 'permission denied', 'operation not permitted', 'read-only file system'],
  ...['(?:is|not) a directory', 'no space left on device', 'too many open files', 'cannot allocate memory'],
  ...['command not found', 'cannot open shared object file', "can't open file", 'segmentation fault'],
].map((text) => text.replace(/^[a-z]/, (first) => `[${first}${first.toUpperCase()}]`));
const SYSTEM_CODES = String.raw`E(?:ACCES|ADDRINUSE|ADDRNOTAVAIL|CONNREFUSED|EXIST|ISDIR|MFILE|NOENT|NOSPC|NOTDIR|PERM|ROFS)|ERR_[A-Z_]{1,60}|MODULE_NOT_FOUND`;

const SYSTEM_ERROR = String.raw`(?:\b(?:${SYSTEM_TEXTS.join('|')}|${SYSTEM_CODES})\b|\[Errno -?\d{1,3}\])`;
const AT_SYSTEM_ERROR = new RegExp(`^${SYSTEM_ERROR}`);

/** Whether a text begins with an error of the system. It is then no value of the name before it, as in `bind: address in use`. */
export const startsWithSystemError = (text: string): boolean => AT_SYSTEM_ERROR.test(text);

/** Each `NAME` is a name in the code. */
const MESSAGES = [
  // Shells, and the dynamic linker
  String.raw`^(?:/[\w/]{1,20}/)?(?:ba|da|z)?sh: (?:(?:line )?\d{1,4}: )?(?:exec: )?[\w./-]{1,200}: (?:not found|${SYSTEM_ERROR})`,
  String.raw`^'NAME' is not recognized as an internal or external command`,
  String.raw`error while loading shared libraries: NAME`,
  // Any program
  String.raw`\b(?:[Bb]ad|[Uu]nknown|[Uu]nrecognized|[Ii]nvalid) (?:option|flag|argument)s?:? '?--?[A-Za-z][\w-]{0,40}`,
  // Node.js
  String.raw`Cannot find (?:module|package) 'NAME'(?: imported from NAME)?`,
  String.raw`The requested module 'NAME' does not provide an export named 'NAME'`,
  String.raw`\b(?:Reference|Type)Error: NAME is not (?:defined|a function|a constructor)`,
  String.raw`\(?\bnode:[a-z_/]{1,80}(?::\d{1,5}){1,2}`,
  // Python. A key in capitals with an underscore is a variable of the environment.
  String.raw`No module named '?NAME`,
  String.raw`cannot import name 'NAME' from 'NAME'`,
  String.raw`NameError: name 'NAME'`,
  String.raw`can't open file 'NAME'`,
  String.raw`KeyError: '[A-Z]{1,20}(?:_[A-Z]{1,20}){1,6}'`,
  // Java
  String.raw`(?:Unable to access jarfile|Could not find or load main class|(?:ClassNotFoundException|NoClassDefFoundError):) NAME`,
  String.raw`\bjavax?(?:\.[a-z]{1,20}){1,4}\.(?=[A-Z]\w{1,60}(?:Exception|Error)\b)`,
];

/** Matches those parts. */
export const RUNTIME_ERROR = new RegExp(
  [...MESSAGES.map((message) => message.replaceAll('NAME', () => CODE_NAME)), SYSTEM_ERROR].join('|'),
  'u',
);
