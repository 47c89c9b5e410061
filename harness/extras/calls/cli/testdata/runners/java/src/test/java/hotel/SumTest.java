package hotel;

import org.junit.jupiter.api.Test;

class SumTest {
  @Test
  void adds() {
    org.junit.jupiter.api.Assertions.assertEquals(2, 1 + 1);
  }
}
