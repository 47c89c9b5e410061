/** What a kind has in common with its plural: `NetworkPolicy` and `networkpolicies` give `networkpolic`. */
export const stemOf = (kind: string): string => kind.toLowerCase().replace(/(?<=...)(ies|y|e?s?s?(es)?)$/, '');
