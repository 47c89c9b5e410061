package shop;

import java.util.concurrent.CompletableFuture;

public class Mailer {
  public static String format(String item) {
    return item;
  }

  public CompletableFuture<String> send(String item) {
    return CompletableFuture.supplyAsync(() -> item);
  }
}
