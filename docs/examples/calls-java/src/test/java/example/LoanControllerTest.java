package example;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;
import static org.springframework.test.web.servlet.setup.MockMvcBuilders.standaloneSetup;

import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.MockMvc;

class LoanControllerTest {
  private final LoanService service = mock(LoanService.class);
  private final MockMvc mvc = standaloneSetup(new LoanController(service)).build();

  @Test
  void createsALoan() throws Exception {
    when(service.lend("0261103571")).thenReturn(new Loan("0261103571", 21));
    mvc.perform(post("/loans/0261103571")).andExpect(status().isCreated());
  }

  @Test
  void reportsAConflict() throws Exception {
    when(service.lend("0261103571")).thenThrow(new UnavailableException());
    mvc.perform(post("/loans/0261103571")).andExpect(status().isConflict());
  }
}
