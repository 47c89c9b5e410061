/** The fragment of a URL for these parameters, without the `#`. Paths stay readable, and empty values are left out. */
export const fragmentOf = (parameters: Readonly<Record<string, string>>): string =>
  new URLSearchParams(Object.entries(parameters).filter(([, value]) => value !== ''))
    .toString()
    .replace(/%2F|%3A/g, decodeURIComponent);

/** The link to a diagram or to a square of its grid, or to the index if the address is empty. */
export const hrefOf = (address: string, scenario = ''): string => `#${fragmentOf({ spec: address, scenario })}`;
