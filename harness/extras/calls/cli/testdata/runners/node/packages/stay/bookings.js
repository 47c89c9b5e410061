class Rooms {
  hold() {}
  release() {}
}

class Till {
  charge() {}
  refund() {}
}

class Bookings {
  book(nights) {
    new Rooms().hold();
    if (nights > 0) new Till().charge();
  }

  cancel() {
    new Rooms().release();
    new Till().refund();
  }
}

module.exports = { Bookings };
