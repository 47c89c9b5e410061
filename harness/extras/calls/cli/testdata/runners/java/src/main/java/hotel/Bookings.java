package hotel;

class Bookings {
  void book(int nights) {
    new Rooms().hold();
    if (nights > 0) new Till().charge();
  }

  void cancel() {
    new Rooms().release();
    new Till().refund();
  }
}
