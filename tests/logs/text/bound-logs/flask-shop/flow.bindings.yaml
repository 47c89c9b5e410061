parameters: { orderId: orderId }
instance: orderId
messages:
  "POST /orders/{orderId}/checkout": { unobservable: the log has this request only when it is answered }
  "reserve(sku, qty)": { line: 'Reserved * x * for order {orderId}' }
  charge(orderId): { line: 'Charging * EUR for order {orderId}' }
  paymentId: { line: 'Payment * approved for order {orderId}' }
  sendConfirmation(orderId): { line: 'Confirmation for order {orderId} sent to' }
  "201 Created": { line: 'POST /orders/{orderId}/checkout *" {status}' }
  declined: { line: 'Card declined for order {orderId}' }
  release(orderId): { line: 'Released stock held for order {orderId}' }
  "402 Payment Required": { line: 'POST /orders/{orderId}/checkout *" {status}' }
unordered: [[sendConfirmation, 201 Created]]
