# The spans have the arguments and results of a tool only as text, in one attribute each.
accept: { unread-value: [order_id, units > 0] }
