/** Planted bugs of the informer, which the fuzzer must catch. One row per mutant. */
export const CLIENT_MUTANTS = [
  { name: 'relist-keeps-deleted', does: 'keeps objects in the cache that a new list no longer contains' },
  { name: 'no-relist-after-expiry', does: 'retries an expired watch instead of listing again' },
  { name: 'recreate-seen-as-update', does: 'reports a new object with an old name as an update, after a list' },
] as const;
