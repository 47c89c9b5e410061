/** MongoDB's spans name the wire command, while people and object mappers name the driver's method. */

const METHODS = new Map<string, readonly string[]>([
  ['find', ['findOne', 'findById']],
  ['insert', ['insertOne', 'insertMany', 'create']],
  ['update', ['updateOne', 'updateMany', 'replaceOne']],
  ['delete', ['deleteOne', 'deleteMany']],
  ['findAndModify', ['findOneAndUpdate', 'findOneAndReplace', 'findOneAndDelete', 'findByIdAndUpdate']],
  ['aggregate', ['countDocuments']],
]);

/** The command that a method sends. Undefined if it depends on the data, as with `save`. */
export const commandOfMethod = (method: string): string | undefined =>
  [...METHODS].find(([command, methods]) => command === method || methods.includes(method))?.[0];

/** The other names of a command or method: a command may come from any of its methods. */
export function otherNamesOf(operation: string): readonly string[] {
  const command = commandOfMethod(operation);
  return METHODS.get(operation) ?? (command === undefined ? [] : [command]);
}
