package quorate;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of one service. A thread is added only when all others are busy, and ends after an idle minute. */
final class Workers {
  /** More than the parent gives to all users and logins together (call-queue.ts), so that its own calls find a thread too. */
  private static final int MAX_THREADS = 256;

  private Workers() {}

  static ExecutorService create() {
    HandOver queue = new HandOver();
    return new ThreadPoolExecutor(1, MAX_THREADS, 1, TimeUnit.MINUTES, queue, (work, pool) -> queue.put(work));
  }

  /** A pool grows only when its queue rejects work. This one does so unless a thread is idle. */
  private static final class HandOver extends LinkedTransferQueue<Runnable> {
    private static final long serialVersionUID = 1;

    @Override
    public boolean offer(Runnable work) {
      return tryTransfer(work);
    }
  }
}
