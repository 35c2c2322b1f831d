import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.security.auth.login.Configuration;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.server.SharedServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;

/**
 * Both ends of a connection, set up by Kafka's classes from a controller's file. Each line of the input is a command
 * with tabs between its words, and gets one line as its result. A client sends a request, and gets its principal.
 * It also runs whole controllers of Kafka, one after the other.
 */
public final class KafkaEnds {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int TIMEOUT_MS = 60_000;
  private static final int BUFFER_BYTES = 1 << 16;
  /** Begins as a request of Kafka's protocol does. */
  private static final byte[] REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1};

  private static volatile SslFactory served;
  private static Controller controller;

  public static void main(String[] arguments) throws IOException {
    // Those of OpenJDK 25. Systems change them.
    Security.setProperty(
        "jdk.tls.disabledAlgorithms",
        "SSLv3, TLSv1, TLSv1.1, DTLSv1.0, RC4, DES, MD5withRSA, DH keySize < 1024, EC keySize < 224, 3DES_EDE_CBC, anon, NULL, ECDH, TLS_RSA_*, "
            + "rsa_pkcs1_sha1 usage HandshakeSignature, ecdsa_sha1 usage HandshakeSignature, dsa_sha1 usage HandshakeSignature");
    for (String part : new String[] {"keyPbe", "certPbe", "mac"}) System.setProperty("keystore.pkcs12." + part + "IterationCount", "8");
    // A controller that cannot start would end the JVM.
    Exit.setHaltProcedure((status, message) -> {});
    ServerSocket listener = new ServerSocket(0, 10, LOOPBACK);
    Thread server = new Thread(() -> serve(listener));
    server.setDaemon(true);
    server.start();
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    out.println(listener.getLocalPort());
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      try {
        out.println("ok " + execute(line.split("\t")));
      } catch (Exception failure) {
        out.println("no " + failure.toString().replaceAll("\\s+", " "));
      }
    }
    // A controller that has failed can leave threads behind.
    System.exit(0);
  }

  private static String execute(String[] words) throws Exception {
    switch (words[0]) {
      case "store" -> store(words);
      case "serve" -> served = factory(ConnectionMode.SERVER, words[1], words[2]);
      case "connect" -> {
        SslFactory factory = factory(ConnectionMode.CLIENT, words[1], words[2]);
        InetAddress host = InetAddress.getByAddress(words[3], LOOPBACK.getAddress());
        try (Socket socket = new Socket(host, Integer.parseInt(words[4]))) {
          Connection connection = new Connection(socket, factory.createSslEngine(socket));
          connection.write(REQUEST);
          return new String(connection.read(), StandardCharsets.UTF_8);
        }
      }
      case "format" -> {
        if (StorageTool.execute(words, new PrintStream(OutputStream.nullOutputStream())) != 0) throw new IOException("not formatted");
      }
      case "start" -> {
        controller = new Controller(words[1], words[2]);
        controller.start();
      }
      case "catch up" -> controller.catchUp();
      case "stop" -> {
        if (controller != null) controller.stop();
        controller = null;
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
    return "";
  }

  /** Type, file and password, and then for each entry: alias, file of certificates, algorithm and file of the key. */
  private static void store(String[] words) throws Exception {
    KeyStore store = KeyStore.getInstance(words[1]);
    char[] password = words[3].toCharArray();
    store.load(null, null);
    for (int at = 4; at < words.length; at += 4) {
      Certificate[] chain;
      try (InputStream file = Files.newInputStream(Path.of(words[at + 1]))) {
        chain = CertificateFactory.getInstance("X.509").generateCertificates(file).toArray(new Certificate[0]);
      }
      if (words[at + 2].equals("-")) store.setCertificateEntry(words[at], chain[0]);
      else {
        PKCS8EncodedKeySpec key = new PKCS8EncodedKeySpec(Files.readAllBytes(Path.of(words[at + 3])));
        store.setKeyEntry(words[at], KeyFactory.getInstance(words[at + 2]).generatePrivate(key), password, chain);
      }
    }
    try (OutputStream file = Files.newOutputStream(Path.of(words[2]))) {
      store.store(file, password);
    }
  }

  private static SslFactory factory(ConnectionMode mode, String file, String defaultTrustStore) throws IOException {
    System.setProperty("javax.net.ssl.trustStore", defaultTrustStore);
    SslFactory factory = new SslFactory(mode);
    factory.configure(configIn(file).valuesWithPrefixOverride("listener.name.controller."));
    return factory;
  }

  private static KafkaConfig configIn(String file) throws IOException {
    Properties properties = new Properties();
    try (InputStream text = Files.newInputStream(Path.of(file))) {
      properties.load(text);
    }
    return KafkaConfig.fromProps(properties, false);
  }

  private static void serve(ServerSocket listener) {
    while (true) {
      try (Socket socket = listener.accept()) {
        SSLEngine engine = served.createSslEngine(socket);
        Connection connection = new Connection(socket, engine);
        connection.read();
        var builder = new DefaultKafkaPrincipalBuilder(null, SslPrincipalMapper.fromRules("DEFAULT"));
        var principal = builder.build(new SslAuthenticationContext(engine.getSession(), LOOPBACK, "CONTROLLER"));
        connection.write(principal.toString().getBytes(StandardCharsets.UTF_8));
      } catch (IOException | RuntimeException refused) {
        // The client reports it: it gets an alert, or no response.
      }
    }
  }

  /** Kafka's own server. As its last publisher, this learns of each change after the parts that apply it. */
  private static final class Controller implements MetadataPublisher {
    private static final String JAAS_FILE = "java.security.auth.login.config";

    private final KafkaRaftServer server;
    private SharedServer shared;
    private long appliedOffset = -1;

    /** A JAAS file of "-" is none. */
    Controller(String file, String jaasFile) throws IOException {
      if (jaasFile.equals("-")) System.clearProperty(JAAS_FILE);
      else System.setProperty(JAAS_FILE, jaasFile);
      Configuration.setConfiguration(null);
      server = new KafkaRaftServer(configIn(file), Time.SYSTEM);
    }

    void start() throws Exception {
      server.startup();
      Field field = KafkaRaftServer.class.getDeclaredField("sharedServer");
      field.setAccessible(true);
      shared = (SharedServer) field.get(server);
      shared.loader().installPublishers(List.of(this)).get();
      catchUp();
    }

    synchronized void catchUp() throws InterruptedException, TimeoutException {
      long lastOffset = Math.max(0, shared.raftManager().client().logEndOffset() - 1);
      long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
      while (appliedOffset < lastOffset) {
        if (System.nanoTime() > deadline) throw new TimeoutException("the offset " + lastOffset + " is not applied");
        wait(TIMEOUT_MS);
      }
    }

    void stop() {
      server.shutdown();
      server.awaitShutdown();
      LoginManager.closeAll();
    }

    @Override
    public String name() {
      return "set-ups";
    }

    @Override
    public synchronized void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
      appliedOffset = image.offset();
      notifyAll();
    }
  }

  /** Drives an engine over a blocking socket. The handshake happens on the way. */
  private static final class Connection {
    private final Socket socket;
    private final SSLEngine engine;
    private final ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final ByteBuffer plain = ByteBuffer.allocate(BUFFER_BYTES);

    Connection(Socket socket, SSLEngine engine) throws IOException {
      this.socket = socket;
      this.engine = engine;
      socket.setSoTimeout(TIMEOUT_MS);
      socket.setTcpNoDelay(true);
      engine.beginHandshake();
    }

    void write(byte[] bytes) throws IOException {
      while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) step();
      wrap(ByteBuffer.wrap(bytes));
    }

    byte[] read() throws IOException {
      while (plain.position() == 0) step();
      byte[] bytes = new byte[plain.flip().remaining()];
      plain.get(bytes).clear();
      return bytes;
    }

    private void step() throws IOException {
      try {
        switch (engine.getHandshakeStatus()) {
          case NEED_TASK -> engine.getDelegatedTask().run();
          case NEED_WRAP -> wrap(ByteBuffer.allocate(0));
          default -> unwrap();
        }
      } catch (SSLException failure) {
        // Sends the alert, as Kafka does.
        if (!engine.isOutboundDone()) wrap(ByteBuffer.allocate(0));
        throw failure;
      }
    }

    private void wrap(ByteBuffer bytes) throws IOException {
      ByteBuffer packet = ByteBuffer.allocate(BUFFER_BYTES);
      engine.wrap(bytes, packet);
      socket.getOutputStream().write(packet.array(), 0, packet.position());
    }

    private void unwrap() throws IOException {
      SSLEngineResult.Status status = engine.unwrap(received, plain).getStatus();
      if (status == SSLEngineResult.Status.CLOSED) throw new EOFException("the other side has closed the connection");
      if (status != SSLEngineResult.Status.BUFFER_UNDERFLOW) return;
      received.compact();
      int count = socket.getInputStream().read(received.array(), received.position(), received.remaining());
      if (count < 0) throw new EOFException("the other side has closed the connection");
      received.position(received.position() + count).flip();
    }
  }
}
