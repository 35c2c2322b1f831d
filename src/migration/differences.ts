/** What the tools around a cluster find different after a migration. `shadow` and `adopt` print this list. */
import { openingText } from '../base/brokers/gate-texts.ts';

export interface NodeFacts {
  readonly hasBroker: boolean;
  readonly hasAuthorizer: boolean;
  /** The controller needs Java, for plug-ins or for logins. */
  readonly hasPlugins: boolean;
  /** The controller writes `controller.log` and `kafka-authorizer.log`. */
  readonly writesLogFiles: boolean;
}

interface Difference {
  /** The nodes that it concerns. Left out: all. */
  readonly only?: Partial<NodeFacts>;
  /** What differs, and what to do. It must also be true for a reader who has other nodes. */
  readonly text: string;
}

const DIFFERENCES: readonly Difference[] = [
  {
    text: "JMX has no ControllerServer MBeans, and no request or socket metrics of the controller's listener. Use /metrics (docs/metrics.md).",
  },
  {
    only: { hasBroker: false },
    text: "On a node without a broker, the heap and GC in JMX are not the controller's. Use /metrics.",
  },
  {
    text: "Standard output is JSON, and the controller logs Quorate's events. Adapt alerts on log texts (docs/log-events.md).",
  },
  {
    text: 'The controller ignores your Log4j file, and writes nothing to server.log or kafka-request.log. Set quorate.log.level.',
  },
  {
    only: { writesLogFiles: false },
    text: 'To get controller.log and kafka-authorizer.log from the controller, set LOG_DIR, and unset CONTROLLER_LOG_FILES.',
  },
  {
    only: { hasAuthorizer: true },
    text: 'kafka-authorizer.log gets only the denials of the controller. For the changes that it has allowed, use `quorate audit`.',
  },
  {
    only: { hasBroker: true },
    text: 'A log level that is set at a broker does not reach the controller beside it. Use kafka-configs --bootstrap-controller.',
  },
  {
    only: { hasBroker: true },
    text: 'A combined node has the role broker for kafka-configs and kafka-server-stop.sh. Select it with --node-id.',
  },
  {
    only: { hasBroker: true },
    text: 'kafka-metadata-quorum lists a combined node twice. The voter is its controller, and the observer is its broker.',
  },
  {
    text: "kafka-dump-log and kafka-metadata-shell cannot read the controller's files. Use `quorate log dump` and `quorate metadata shell`.",
  },
  {
    only: { hasPlugins: true },
    text: "The controller's plug-ins run in a JVM of their own, and their log lines appear as the event plugin-output (docs/plugins.md).",
  },
  {
    text: 'The files of a deleted topic stay on the disks for up to six hours, so that you can restore it. To remove them at once, run `quorate topics purge` (docs/deleted-topics.md).',
  },
  {
    text: 'A broker that has crashed, hangs or is unreachable can be fenced before its session ends, and its clients can be disconnected. To always wait for the session, set quorate.timers.fastFencing=false (docs/failure-rules.md).',
  },
  {
    text: `A broker that hangs fails over early, within seconds, unless producers without idempotence write to it (docs/doctor.md). ${openingText({ closer: 'NOT_IDEMPOTENT' })}`,
  },
];

/** `node` null: its file is not known, so all differences are listed. */
export function differencesAround(node: NodeFacts | null): readonly string[] {
  const concerns = ({ only = {} }: Difference): boolean =>
    node === null || Object.entries(only).every(([fact, value]) => node[fact as keyof NodeFacts] === value);
  return DIFFERENCES.filter(concerns).map(({ text }) => text);
}
