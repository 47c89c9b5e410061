package hotel;

import org.junit.jupiter.api.Test;

class CancelTest {
  @Test
  void cancels() {
    new Bookings().cancel();
  }
}
