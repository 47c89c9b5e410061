parameters: { run: run }
instance: run
messages:
  "query(name, A)": { line: '/{run} query[A' }
  address from hosts file: { line: '/{run} /srv/app/hosts * is' }
  cached address: { line: '/{run} cached * is' }
  forward query(name): { line: '/{run} forwarded * to' }
  reply(address): { line: '/{run} reply' }
  store in cache: { unobservable: not logged }
  address: { unobservable: not logged }
