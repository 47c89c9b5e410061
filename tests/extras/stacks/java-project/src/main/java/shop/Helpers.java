package shop;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** Code that runs other code, and that no diagram draws. */
public class Helpers {
  private static final BlockingQueue<Runnable> JOBS = new LinkedBlockingQueue<>();

  static {
    Thread worker = new Thread(() -> {
      try {
        while (true) JOBS.take().run();
      } catch (InterruptedException error) {
        Thread.currentThread().interrupt();
      }
    });
    worker.setDaemon(true);
    worker.start();
  }

  static <T> T inTurn(Callable<T> job) throws Exception {
    var task = new FutureTask<>(job);
    JOBS.put(task);
    return task.get();
  }

  static void twice(Consumer<String> action, String item) {
    try {
      action.accept(item);
    } catch (IllegalStateException error) {
      action.accept(item);
    }
  }
}
