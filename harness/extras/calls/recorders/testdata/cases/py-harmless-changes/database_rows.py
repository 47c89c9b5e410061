def note(db, price):
    db.execute('INSERT INTO sales VALUES (?)', (price,))
