messages:
  PUB: { line: '<<- [PUB orders.{id} ' }
  RMSG: { line: '<<- [RMSG $G orders.{id} ' }
  MSG: { line: '->> [MSG orders.{id} ' }
