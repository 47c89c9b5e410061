package shop;

import java.util.concurrent.CompletableFuture;

public class Mailer {
  public static String format(String item) {
    return item;
  }

  public CompletableFuture<String> send(String item) {
    return CompletableFuture.supplyAsync(() -> item);
  }

  public static void filter(Store store, boolean isKept) {
    if (isKept) store.save("tea");
  }
}
