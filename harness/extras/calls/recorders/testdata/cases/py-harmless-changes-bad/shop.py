def note(db, price):
    db.execute('INSERT INTO sales VALUES (?)', (price,))


def buy(till, ledger, db, price):
    if price > 0:
        till.charge(price)
    note(db, price)
    totals = ledger.retally()
    return totals
