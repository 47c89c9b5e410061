package example;

public class Mailer {
  public void sendReceipt(String isbn) {
    System.out.println("You have borrowed " + isbn);
  }
}
