class Rooms {
  hold() {}
}
class Till {
  charge() {}
}
class Ledger {
  enter() {}
}
class Bookings {
  book(size) {
    new Rooms().hold(size);
    if (size > 0) new Till().charge(size);
    new Ledger().enter(size);
  }
}
module.exports = { Bookings };
