/** The environment variables and the options of Java that are known to hold no secret. */

/** Their values are lists of options, each of which is checked alone. */
export const OPTION_VARIABLES: ReadonlySet<string> = new Set(
  `EXTRA_ARGS JAVA_DEBUG_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS KAFKA_GC_LOG_OPTS KAFKA_HEAP_OPTS KAFKA_JMX_OPTS
  KAFKA_JVM_PERFORMANCE_OPTS KAFKA_LOG4J_OPTS KAFKA_OPTS MAVEN_OPTS _JAVA_OPTIONS`.split(/\s+/),
);

export const HARMLESS_VARIABLES: ReadonlySet<string> = new Set(
  `CLASSPATH CLUSTER_ID HOME HOSTNAME JAVA_DEBUG_PORT JAVA_HOME JMX_PORT KAFKA_DEBUG KAFKA_HOME KAFKA_JMX_HOSTNAME
  KAFKA_JMX_PORT KAFKA_LOG4J_ROOT_LOGLEVEL LANG LC_ALL LOGNAME LOG_DIR NODE_NAME OLDPWD PATH POD_IP POD_NAME POD_NAMESPACE
  PWD QUORATE_CLUSTER_ID QUORATE_CONFIRM QUORATE_ENVIRONMENT_FILE QUORATE_KAFKA_CACHE QUORATE_LOG_LEVEL QUORATE_NODE_ID
  QUORATE_SIGHUP SERVER_ARGS SHELL SYSTEMD_EXEC_PID TERM TMPDIR TZ USER WATCHDOG_PID WATCHDOG_USEC
  CONTROLLER_LOG_FILES`.split(/\s+/),
);

const JAVA_PROPERTIES: ReadonlySet<string> = new Set(
  `com.sun.management.jmxremote com.sun.management.jmxremote.authenticate com.sun.management.jmxremote.host
  com.sun.management.jmxremote.local.only com.sun.management.jmxremote.port com.sun.management.jmxremote.rmi.port
  com.sun.management.jmxremote.ssl file.encoding java.awt.headless java.io.tmpdir java.net.preferIPv4Stack
  java.rmi.server.hostname java.security.auth.login.config java.security.krb5.conf javax.net.ssl.keyStore
  javax.net.ssl.trustStore kafka.logs.dir log4j.configuration log4j2.configurationFile user.home user.timezone`.split(
    /\s+/,
  ),
);

/** Sizes, switches, and an agent without arguments. */
const JAVA_FLAG =
  /^-(server|loggc|X(m[nsx]|ss)[\d.]+[a-zA-Z]{0,3}|XX:([+-]\w+|\w+=[\d.]+[a-zA-Z]?)|javaagent:[^=]+\.jar)$/;

/** `option`: one word, such as `-Xmx4g`, `-Duser.home` or `-Duser.home=/root`. */
export function isKnownJavaOption(option: string): boolean {
  return JAVA_FLAG.test(option) || JAVA_PROPERTIES.has(/^-D([^=]+)(=[^=@?]*)?$/.exec(option)?.[1] ?? '');
}
