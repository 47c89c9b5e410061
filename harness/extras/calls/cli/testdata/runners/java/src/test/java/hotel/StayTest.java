package hotel;

import org.junit.jupiter.api.Test;

class StayTest {
  @Test
  void books() {
    new Bookings().book(2);
  }
}
