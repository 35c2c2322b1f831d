import java.util.Scanner;
import java.util.concurrent.Semaphore;

/** A JVM whose shutdown hook lasts until its input ends. */
public class SlowStop {
  public static void main(String[] args) throws Exception {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      System.out.println("stopping");
      new Scanner(System.in).hasNext();
    }));
    System.out.println("started");
    new Semaphore(0).acquire();
  }
}
