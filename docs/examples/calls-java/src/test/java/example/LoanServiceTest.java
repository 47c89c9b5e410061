package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import org.junit.jupiter.api.Test;

class LoanServiceTest {
  private final Catalog catalog = mock(Catalog.class);
  private final Mailer mailer = mock(Mailer.class);
  private final LoanService service = new LoanService(catalog, mailer);

  @Test
  void lendsAnAvailableBook() {
    when(catalog.isAvailable("0261103571")).thenReturn(true);
    assertEquals(21, service.lend("0261103571").days());
    verify(catalog).markLent("0261103571");
    verify(mailer).sendReceipt("0261103571");
  }

  @Test
  void refusesALentBook() {
    assertThrows(UnavailableException.class, () -> service.lend("0261103571"));
    verifyNoInteractions(mailer);
  }
}
