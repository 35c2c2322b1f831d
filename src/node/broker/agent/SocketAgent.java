import java.io.BufferedReader;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Shuts down sockets of its own JVM when the supervisor sends a line, and responds with a line. It changes no class.
 * The line is "all", or the ports whose connections must end.
 * After a change of this file, run `npm run generate -- agent`.
 */
public final class SocketAgent extends Thread {
  /** The connection to the supervisor. It and the standard streams below it stay open. */
  private static final int SUPERVISOR = 3;
  private static final String ALL = "all";
  private static final int SHUT_RDWR = 2;
  /** The first pass ends the listeners. The second finds the connections that they accepted meanwhile. */
  private static final int PASSES = 2;

  private final Field number = FileDescriptor.class.getDeclaredField("fd");
  private final Class<?> net = Class.forName("sun.nio.ch.Net");
  private final Method shutdown = net.getDeclaredMethod("shutdown", FileDescriptor.class, int.class);
  private final Method localPort = net.getDeclaredMethod("localPort", FileDescriptor.class);
  private final Method remotePort = net.getDeclaredMethod("remotePort", FileDescriptor.class);

  /** With an argument, only checks that the agent can work in this JVM. */
  public static void premain(String argument, Instrumentation instrumentation) throws Exception {
    Set<Module> own = Set.of(SocketAgent.class.getModule());
    Map<String, Set<Module>> opens = Map.of("java.io", own, "sun.nio.ch", own);
    instrumentation.redefineModule(Object.class.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of());
    SocketAgent agent = new SocketAgent();
    // Loads the classes now. Later, the disk that has them may hang.
    agent.shutDownSockets("");
    if (argument == null) agent.start();
  }

  private SocketAgent() throws ReflectiveOperationException {
    super("quorate-socket-agent");
    setDaemon(true);
    number.setAccessible(true);
    for (Method method : List.of(shutdown, localPort, remotePort)) method.setAccessible(true);
  }

  @Override
  public void run() {
    try {
      FileDescriptor supervisor = descriptor(SUPERVISOR);
      BufferedReader requests = new BufferedReader(new FileReader(supervisor));
      FileOutputStream responses = new FileOutputStream(supervisor);
      for (String line; (line = requests.readLine()) != null; responses.write('\n')) {
        for (int pass = line.equals(ALL) ? PASSES : 1; pass > 0; pass--) shutDownSockets(line);
      }
    } catch (IOException | ReflectiveOperationException thrown) {
      thrown.printStackTrace();
    }
  }

  private void shutDownSockets(String line) throws ReflectiveOperationException {
    List<String> ports = List.of(line.split(","));
    for (File entry : new File("/proc/self/fd").listFiles()) {
      int fd = Integer.parseInt(entry.getName());
      try {
        boolean isSocket = Files.readSymbolicLink(entry.toPath()).toString().startsWith("socket:");
        if (!isSocket || fd <= SUPERVISOR) continue;
        FileDescriptor socket = descriptor(fd);
        if (line.equals(ALL) || isAcceptedAt(socket, ports)) shutdown.invoke(null, socket, SHUT_RDWR);
      } catch (IOException | InvocationTargetException notConnected) {
        // No client waits for a socket without a connection.
      }
    }
  }

  /** Throws for a listener at one of the ports, which has no other end. */
  private boolean isAcceptedAt(FileDescriptor socket, List<String> ports) throws ReflectiveOperationException {
    return ports.contains(localPort.invoke(null, socket).toString()) && (int) remotePort.invoke(null, socket) > 0;
  }

  private FileDescriptor descriptor(int fd) throws IllegalAccessException {
    FileDescriptor descriptor = new FileDescriptor();
    number.setInt(descriptor, fd);
    return descriptor;
  }
}
