package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.requests.ApiError;

/**
 * Serves the calls of its parent, one line of JSON each: {id, service, method, args}. The methods "open" and "close"
 * begin and end a service, and "ping" needs none. A response is {id, result} or {id, thrown}.
 * The thread that reads the calls responds to pings itself, and runs no plug-in. So a slow plug-in delays no ping.
 *
 * An OutOfMemoryError ends the JVM, because it may have left a plug-in half changed. Only a service that knows better
 * catches it.
 *
 * Standard input is a socket, and carries the responses too, because plug-ins and agents print to standard output.
 * With the argument "once", all calls are ordered, and the responses go to standard output.
 */
public final class Host {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_CAUSES = 4;
  private static final int CLOSE_SECONDS = 2;
  /** As for Java's option ExitOnOutOfMemoryError. */
  private static final int OUT_OF_MEMORY = 3;
  private static OutputStream parent;

  private final ExecutorService inOrder = Executors.newSingleThreadExecutor();
  private final ExecutorService pool = Workers.create();
  private volatile Service service;

  public static void main(String[] args) {
    Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
      haltIfOutOfMemory(thrown);
      System.err.print("Exception in thread \"" + thread.getName() + "\" ");
      thrown.printStackTrace();
    });
    int exitCode = 0;
    try {
      serve(args.length > 0);
    } catch (Throwable thrown) {
      haltIfOutOfMemory(thrown);
      thrown.printStackTrace();
      exitCode = 1;
    }
    // A thread or a shutdown hook of a plug-in must not keep an orphan alive.
    Runtime.getRuntime().halt(exitCode);
  }

  private static void serve(boolean isOnce) throws IOException, InterruptedException {
    parent = new FileOutputStream(isOnce ? FileDescriptor.out : FileDescriptor.in);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    System.setIn(new ByteArrayInputStream(new byte[0]));
    System.setOut(System.err);
    Map<Long, Host> hosts = new HashMap<>();
    for (String line; (line = input.readLine()) != null; ) {
      JsonNode call = JSON.readTree(line);
      String method = call.get("method").asText();
      if (method.equals("ping")) {
        respond(call.get("id"), () -> null);
        continue;
      }
      hosts.values().removeIf(each -> each.inOrder.isTerminated());
      Host host = hosts.computeIfAbsent(call.get("service").asLong(), id -> new Host());
      Runnable work = () -> respond(call.get("id"), () -> host.execute(method, call.path("args")));
      if (isOnce) work.run();
      else host.submit(method, work);
    }
    for (Host host : hosts.values()) host.inOrder.shutdown();
    for (Host host : hosts.values()) host.inOrder.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
  }

  private void submit(String method, Runnable work) {
    inOrder.execute(() -> {
      if (service == null || method.equals("close") || service.isOrdered(method)) work.run();
      else pool.execute(work);
    });
    if (method.equals("close")) inOrder.shutdown();
  }

  private Object execute(String method, JsonNode args) throws Exception {
    switch (method) {
      case "open":
        Class<? extends Service> type = Class.forName(args.get("className").asText()).asSubclass(Service.class);
        service = type.getConstructor(JsonNode.class).newInstance(args.path("options"));
        return null;
      case "close":
        pool.shutdown();
        if (service != null) service.close();
        return null;
      default:
        if (service == null) throw new IllegalStateException("it has not started");
        return service.call(method, args);
    }
  }

  private static void respond(JsonNode id, Callable<Object> work) {
    String fields;
    try {
      try {
        fields = "\"result\":" + JSON.writeValueAsString(work.call());
      } catch (Throwable thrown) {
        haltIfOutOfMemory(thrown);
        fields = "\"thrown\":" + JSON.writeValueAsString(describe(thrown));
      }
      byte[] line = ("{\"id\":" + id.asLong() + "," + fields + "}\n").getBytes(StandardCharsets.UTF_8);
      synchronized (Host.class) {
        parent.write(line);
      }
    } catch (IOException parentIsGone) {
      Runtime.getRuntime().halt(1);
    }
  }

  private static void haltIfOutOfMemory(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
      if (!(cause instanceof OutOfMemoryError)) continue;
      try {
        System.err.println(cause);
      } finally {
        Runtime.getRuntime().halt(OUT_OF_MEMORY);
      }
    }
  }

  private static Map<String, Object> describe(Throwable thrown) {
    if (thrown instanceof InvocationTargetException) return describe(thrown.getCause());
    List<String> causes = new ArrayList<>();
    for (Throwable cause = thrown; cause != null && causes.size() < MAX_CAUSES; cause = cause.getCause()) causes.add(cause.toString());
    Map<String, Object> described = new HashMap<>();
    described.put("clientMessage", ApiError.fromThrowable(thrown).message());
    described.put("text", String.join(", caused by ", causes));
    return described;
  }
}
