parameters: { req: req }
instance: req
messages:
  search: { line: search received }
  query: { line: query received }
  hits: { line: sending hits }
  merge: { line: merged }
  results: { line: sending results }
