import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.Map;
import java.util.Set;

/**
 * Shuts down the sockets of its own JVM when the supervisor sends a byte, and responds with a line. It changes no class.
 * After a change of this file, run `npm run generate -- agent`.
 */
public final class SocketAgent extends Thread {
  /** The connection to the supervisor. It and the standard streams below it stay open. */
  private static final int SUPERVISOR = 3;
  private static final int SHUT_RDWR = 2;
  /** The first pass ends the listeners. The second finds the connections that they accepted meanwhile. */
  private static final int PASSES = 2;

  private final Field number = FileDescriptor.class.getDeclaredField("fd");
  private final Method shutdown =
      Class.forName("sun.nio.ch.Net").getDeclaredMethod("shutdown", FileDescriptor.class, int.class);

  /** With an argument, only checks that the agent can work in this JVM. */
  public static void premain(String argument, Instrumentation instrumentation) throws Exception {
    Set<Module> own = Set.of(SocketAgent.class.getModule());
    Map<String, Set<Module>> opens = Map.of("java.io", own, "sun.nio.ch", own);
    instrumentation.redefineModule(Object.class.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of());
    SocketAgent agent = new SocketAgent();
    // Loads the classes now. Later, the disk that has them may hang.
    agent.visitSockets(false);
    if (argument == null) agent.start();
  }

  private SocketAgent() throws ReflectiveOperationException {
    super("quorate-socket-agent");
    setDaemon(true);
    number.setAccessible(true);
    shutdown.setAccessible(true);
  }

  @Override
  public void run() {
    try {
      FileDescriptor supervisor = descriptor(SUPERVISOR);
      if (new FileInputStream(supervisor).read() < 0) return;
      for (int pass = 0; pass < PASSES; pass++) visitSockets(true);
      new FileOutputStream(supervisor).write('\n');
    } catch (IOException | ReflectiveOperationException thrown) {
      thrown.printStackTrace();
    }
  }

  private void visitSockets(boolean shutsDown) throws ReflectiveOperationException {
    for (File entry : new File("/proc/self/fd").listFiles()) {
      int fd = Integer.parseInt(entry.getName());
      try {
        boolean isSocket = Files.readSymbolicLink(entry.toPath()).toString().startsWith("socket:");
        if (isSocket && fd > SUPERVISOR && shutsDown) shutdown.invoke(null, descriptor(fd), SHUT_RDWR);
      } catch (IOException | InvocationTargetException closedMeanwhile) {
        // No client waits for a closed socket.
      }
    }
  }

  private FileDescriptor descriptor(int fd) throws IllegalAccessException {
    FileDescriptor descriptor = new FileDescriptor();
    number.setInt(descriptor, fd);
    return descriptor;
  }
}
