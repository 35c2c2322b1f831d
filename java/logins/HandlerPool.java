package quorate;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;

/**
 * Lets logins use a user's handler at the same time. Kafka gives each of its threads an own handler, so a handler need
 * not be thread-safe. Here each login borrows one, and a further one is made when all of them stay busy.
 */
final class HandlerPool implements AuthenticateCallbackHandler {
  /** A handler may be expensive to make, so a short wait is the better choice. */
  private static final int WAIT_MS = 50;
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Callable<AuthenticateCallbackHandler> factory;
  private final List<AuthenticateCallbackHandler> all = new CopyOnWriteArrayList<>();
  private final BlockingDeque<AuthenticateCallbackHandler> idle = new LinkedBlockingDeque<>();
  /** As in Kafka, handlers are configured one after the other. It also guards `retryAtNanos`. */
  private final Lock making = new ReentrantLock();
  private long retryAtNanos = System.nanoTime();

  /** `factory` makes a configured handler. */
  HandlerPool(Callable<AuthenticateCallbackHandler> factory) throws Exception {
    this.factory = factory;
    idle.add(make());
  }

  @Override
  public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> modules) {
    throw new UnsupportedOperationException("the factory configures the handlers");
  }

  @Override
  public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
    AuthenticateCallbackHandler handler = borrow();
    try {
      handler.handle(callbacks);
    } finally {
      idle.addFirst(handler);
    }
  }

  /** No handler is closed earlier, because those of one class may share what `close` ends, as Strimzi's do. */
  @Override
  public void close() {
    for (AuthenticateCallbackHandler handler : all) handler.close();
  }

  private AuthenticateCallbackHandler borrow() throws InterruptedIOException {
    try {
      for (;;) {
        AuthenticateCallbackHandler handler = idle.pollFirst(WAIT_MS, TimeUnit.MILLISECONDS);
        if (handler == null) handler = tryMake();
        if (handler != null) return handler;
      }
    } catch (InterruptedException interrupted) {
      throw new InterruptedIOException("no handler became free");
    }
  }

  /** null: there is no new handler now, so the login must wait for a busy one. */
  private AuthenticateCallbackHandler tryMake() throws InterruptedException {
    if (!making.tryLock(WAIT_MS, TimeUnit.MILLISECONDS)) return null;
    try {
      return System.nanoTime() - retryAtNanos < 0 ? null : make();
    } catch (Exception thrown) {
      retryAtNanos = System.nanoTime() + RETRY_NANOS;
      System.err.println("Logins wait for a busy handler, because a further one does not start: " + thrown);
      return null;
    } finally {
      making.unlock();
    }
  }

  private AuthenticateCallbackHandler make() throws Exception {
    AuthenticateCallbackHandler handler = factory.call();
    all.add(handler);
    return handler;
  }
}
