parameters: { id: id }
instance: id
messages:
  SUB subject: { line: '<<- [SUB news.{id}' }
  "LS+ subject": { line: '->> [LS+ news.{id}' }
  PUB subject: { line: '<<- [PUB news.{id}' }
  LMSG subject: { line: '<<- [LMSG news.{id}' }
  MSG subject: { line: '->> [MSG news.{id}' }
