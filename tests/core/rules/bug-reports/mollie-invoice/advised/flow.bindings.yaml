# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
# REVIEW: each value of uid is one run, such as uid=a31f000.
parameters: { uid: uid }
instance: uid

messages:
  # 6 lines such as good.log:1: Mollie.INFO: webhook received {"order_id":"000001041"} {"uid":"a31f000"}
  webhook received: { line: 'Mollie.INFO: webhook received' }

  # 6 lines such as good.log:2: Mollie.INFO: get payment {"order_id":"000001041"} {"uid":"a31f000"}
  get payment: { line: 'Mollie.INFO: get payment' }

  # 6 lines such as good.log:5: Mollie.INFO: payment status {"order_id":"000001041","status":"paid"} {"uid":"a31f000"}
  payment status: { line: 'Mollie.INFO: payment status' }

  # 5 lines such as good.log:8: Mollie.INFO: create invoice {"order_id":"000001041","invoice_id":900} {"uid":"a31f000"}
  create invoice: { line: 'Mollie.INFO: create invoice' }

  # 1 line, good.log:23: Mollie.INFO: skip invoice {"order_id":"000001041"} {"uid":"a322009"}
  skip invoice: { line: 'Mollie.INFO: skip invoice' }

  # 6 lines such as good.log:10: Mollie.INFO: webhook done {"order_id":"000001041","code":200} {"uid":"a31f000"}
  webhook done: { line: 'Mollie.INFO: webhook done' }
