package example;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class LoanController {
  private final LoanService service;

  public LoanController(LoanService service) {
    this.service = service;
  }

  @PostMapping("/loans/{isbn}")
  @ResponseStatus(HttpStatus.CREATED)
  public Loan create(@PathVariable("isbn") String isbn) {
    return service.lend(isbn);
  }
}
