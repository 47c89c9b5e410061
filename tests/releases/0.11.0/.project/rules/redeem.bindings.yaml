since: { line: listening on port }
forbid:
  no override: { line: coupon overridden }
accept: { unread-rule: [only one clerk may override it] }
messages:
  redeem (requestId, coupon): { line: calling redeem }
  discount (requestId): { line: calling discount }
