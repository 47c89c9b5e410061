package example;

public class LoanService {
  private static final boolean MAILS_EARLY = "early-receipt".equals(System.getenv("BUG"));

  private final Catalog catalog;
  private final Mailer mailer;

  public LoanService(Catalog catalog, Mailer mailer) {
    this.catalog = catalog;
    this.mailer = mailer;
  }

  public Loan lend(String isbn) {
    if (!catalog.isAvailable(isbn)) throw new UnavailableException();
    if (MAILS_EARLY) mailer.sendReceipt(isbn);
    catalog.markLent(isbn);
    if (!MAILS_EARLY) mailer.sendReceipt(isbn);
    return new Loan(isbn, 21);
  }
}
