messages:
  place order (orderId): { line: 'Order {orderId} came from *' }
  capture (orderId): { line: ['calling capture', 'capturing'] }
  ship (orderId): { line: 'calling ship' }
