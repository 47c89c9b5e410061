parameters: { run: run }
instance: run
messages:
  "connect(user, database)": { line: 'UTC [{run}] * connection received' }
  connection authorized: { line: 'UTC [{run}] * LOG: connection authorized' }
  BEGIN: { line: 'UTC [{run}] * statement: BEGIN' }
  SELECT balance FOR UPDATE (fromAccount): { line: 'UTC [{run}] * SELECT balance FROM accounts WHERE id' }
  balance: { unobservable: not logged }
  "UPDATE accounts (accountId, amount)": { line: 'UTC [{run}] * statement: UPDATE accounts SET' }
  INSERT INTO transfers: { line: 'UTC [{run}] * statement: INSERT INTO transfers (src' }
  COMMIT: { line: 'UTC [{run}] * statement: COMMIT' }
  ROLLBACK: { line: 'UTC [{run}] * statement: ROLLBACK' }
  disconnect: { line: 'UTC [{run}] * disconnection: session' }
