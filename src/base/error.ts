/**
 * The errors that users, operators and clients can act on. The list of codes is closed. Codes have Kafka's names and
 * numbers where Kafka has them; Quorate's own begin at 1000. Bugs are not here: they are {@link InvariantError}.
 *
 * The comment above each code becomes its row in docs/errors.md (`npm run generate`): the cause, then what to do.
 */
export const ERROR_NUMBERS = {
  /** A bug in the controller, or an error code of a later release. To do: see the controller's log, and report it. */
  UNKNOWN_SERVER_ERROR: -1,
  /** No error. Used only in messages between programs. */
  NONE: 0,
  /** The topic or partition does not exist. To do: see `quorate topics list`; the topic may have been deleted. */
  UNKNOWN_TOPIC_OR_PARTITION: 3,
  /**
   * The broker does not lead this partition, or no longer does. To do: try again when newer metadata names the leader.
   */
  NOT_LEADER_OR_FOLLOWER: 6,
  /**
   * No response arrived in time, and the command had no effect. To do: try again; if it keeps failing, see `quorate
   * cluster health`.
   */
  REQUEST_TIMED_OUT: 7,
  /** No broker is available. Controllers never send this code. To do: start a broker. */
  BROKER_NOT_AVAILABLE: 8,
  /**
   * The topic name is not allowed: it is too long, has characters other than letters, digits, `.`, `_` and `-`, or
   * clashes with another topic in the names of metrics. To do: choose another name.
   */
  INVALID_TOPIC_EXCEPTION: 17,
  /** No ACL allows the client to do this to the topic. To do: see `quorate acls list`. */
  TOPIC_AUTHORIZATION_FAILED: 29,
  /** No ACL allows the client to do this to the group. To do: see `quorate acls list`. */
  GROUP_AUTHORIZATION_FAILED: 30,
  /**
   * The client has no valid certificate or password, or no role or ACL allows the request. To do: follow the message;
   * see docs/security.md.
   */
  CLUSTER_AUTHORIZATION_FAILED: 31,
  /**
   * The client or the controller is too old for this request, or the cluster's feature level is too low. To do: upgrade
   * the older side, or raise the level.
   */
  UNSUPPORTED_VERSION: 35,
  /** A topic with this name exists. To do: choose another name, or use `--if-not-exists`. */
  TOPIC_ALREADY_EXISTS: 36,
  /** The number of partitions is not positive, or not larger than the topic already has. To do: give the new total. */
  INVALID_PARTITIONS: 37,
  /**
   * There are fewer registered brokers than replicas, or all brokers are fenced. To do: start brokers, or ask for fewer
   * replicas.
   */
  INVALID_REPLICATION_FACTOR: 38,
  /**
   * The brokers of a partition include one that is not registered, or the same one twice. To do: correct the list; see
   * `quorate brokers list`.
   */
  INVALID_REPLICA_ASSIGNMENT: 39,
  /** The config is unknown, or its value is not allowed. To do: see the message, and docs/topic-settings.md. */
  INVALID_CONFIG: 40,
  /**
   * This controller is not the active one, and the command had no effect. To do: connect to the active controller,
   * which the response names. Quorate's clients do so by themselves.
   */
  NOT_CONTROLLER: 41,
  /** The request contradicts itself, or the state of the cluster. To do: correct it as the message says. */
  INVALID_REQUEST: 42,
  /**
   * The request breaks a rule in `policies` of the controllers' configuration, creates too many partitions at once, or
   * would harm the cluster. To do: follow the rule in the message, or use the override that it names.
   */
  POLICY_VIOLATION: 44,
  /**
   * A newer ISR change replaced this one, or the partition has used up its epochs. To do: nothing, or move the data to
   * a new topic, as the message says.
   */
  OPERATION_NOT_ATTEMPTED: 55,
  /** A file could not be read or written. To do: check the disk and the system's log; the message names the file. */
  KAFKA_STORAGE_ERROR: 56,
  /** The controllers have no `delegation.token.secret.key`. To do: set the same key on all controllers and brokers. */
  DELEGATION_TOKEN_AUTH_DISABLED: 61,
  /** The delegation token does not exist, or was removed. To do: see `quorate tokens list`. */
  DELEGATION_TOKEN_NOT_FOUND: 62,
  /** The client is neither the owner nor a renewer of the delegation token. To do: authenticate as one of them. */
  DELEGATION_TOKEN_OWNER_MISMATCH: 63,
  /**
   * The client is not authenticated, or has authenticated with a delegation token. To do: authenticate with a
   * password or a certificate.
   */
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: 64,
  /**
   * The client may not create delegation tokens for this owner. To do: add an ACL that allows the client CreateTokens
   * on the owner.
   */
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: 65,
  /** The delegation token has expired. To do: create a new one. */
  DELEGATION_TOKEN_EXPIRED: 66,
  /** The owner or a renewer of a delegation token is not a user. To do: write `User:name`. */
  INVALID_PRINCIPAL_TYPE: 67,
  /** Another move job is still running. To do: wait until it ends, or cancel it. */
  REASSIGNMENT_IN_PROGRESS: 60,
  /** `delete.topic.enable` is false. To do: set it to true on all controllers. */
  TOPIC_DELETION_DISABLED: 73,
  /** The sender's leader epoch is older than the current one. To do: wait for newer metadata. */
  FENCED_LEADER_EPOCH: 74,
  /** The sender's leader epoch is newer than the receiver's. To do: try again in a moment. */
  UNKNOWN_LEADER_EPOCH: 75,
  /**
   * The broker was unregistered, or another process uses its id. To do: stop this process, and restart it if it is the
   * right one.
   */
  STALE_BROKER_EPOCH: 77,
  /**
   * The partition's first replica is not active, or not in sync. To do: start that broker, or wait until it has caught
   * up.
   */
  PREFERRED_LEADER_NOT_AVAILABLE: 80,
  /** No replica of the partition is on an unfenced broker. To do: start one of its brokers. */
  ELIGIBLE_LEADERS_NOT_AVAILABLE: 83,
  /** The partition already has this leader. To do: nothing. */
  ELECTION_NOT_NEEDED: 84,
  /** The partition is not being moved. To do: nothing. */
  NO_REASSIGNMENT_IN_PROGRESS: 85,
  /**
   * The client creates or deletes partitions faster than its quota allows (`controller_mutation_rate`). To do: wait as
   * long as the message says; see `quorate quotas describe`.
   */
  THROTTLING_QUOTA_EXCEEDED: 89,
  /** The user does not exist. To do: see `quorate users list`. */
  RESOURCE_NOT_FOUND: 91,
  /** The request names something twice. To do: name it once. */
  DUPLICATE_RESOURCE: 92,
  /** The password, or its mechanism or number of iterations, is not allowed. To do: follow the message. */
  UNACCEPTABLE_CREDENTIAL: 93,
  /**
   * The partition has changed in the meantime, or the feature cannot have this level. To do: try again with newer
   * metadata, or with a level that the message allows.
   */
  INVALID_UPDATE_VERSION: 95,
  /** The snapshot does not exist, or was removed. To do: nothing; controllers then ask for the newest one. */
  SNAPSHOT_NOT_FOUND: 98,
  /** The log does not have this position. To do: follow the metadata from the beginning. */
  POSITION_OUT_OF_RANGE: 99,
  /** No topic has this id. To do: look the topic up by its name. */
  UNKNOWN_TOPIC_ID: 100,
  /**
   * Another process has registered with this broker id, and its session has not ended. To do: wait until it ends
   * (`broker.session.timeout.ms`), or use another id.
   */
  DUPLICATE_BROKER_REGISTRATION: 101,
  /** No broker has this id. To do: see `quorate brokers list`. */
  BROKER_ID_NOT_REGISTERED: 102,
  /**
   * The other side, or the directory, belongs to another cluster. To do: correct the address, the configuration or the
   * directory; the message shows both ids.
   */
  INCONSISTENT_CLUSTER_ID: 104,
  /**
   * A broker cannot join the ISR because it is fenced, stopping or was restarted; or a controller cannot lead because
   * it is behind. To do: wait until it has caught up.
   */
  INELIGIBLE_REPLICA: 107,
  /** The ISR was changed, and so was the leader. To do: wait for newer metadata. */
  NEW_LEADER_ELECTED: 108,
  /**
   * The broker's registration is not valid. To do: correct its listeners, directories or features, as the message says.
   */
  INVALID_REGISTRATION: 119,
  /** Between controllers: the voter now has another directory. To do: see docs/change-the-quorum.md, "A lost disk". */
  INVALID_VOTER_KEY: 125,
  /**
   * The controller already is a voter. To do: nothing; for a new directory, use `quorate quorum replace-controller`.
   */
  DUPLICATE_VOTER: 126,
  /** No voter has this id or directory, or it is the only voter. To do: see `quorate quorum describe --status`. */
  VOTER_NOT_FOUND: 127,
  /**
   * Controllers do not register, so they cannot be unregistered. To do: use `quorate quorum remove-controller` to
   * remove a voter.
   */
  CONTROLLER_ID_NOT_REGISTERED: 136,
  /**
   * The leader changed, or time ran out, after the command was accepted. It may have been applied, or may still be. To
   * do: check before you repeat it.
   */
  OUTCOME_UNKNOWN: 1000,
  /** A queue is full. To do: try again later; `quorate cluster health` names the queue. */
  OVERLOADED: 1001,
  /** A single change is larger than a batch may be. To do: ask for less at a time. */
  RECORD_TOO_LARGE: 1002,
  /** The quorum commits changes more slowly than they arrive. To do: try again later; see `quorate cluster health`. */
  UNCOMMITTED_TAIL_FULL: 1003,
  /** The controller is stopping. To do: ask another controller. */
  SHUTTING_DOWN: 1004,
  /** A file, option or value is not valid. To do: correct it as the message says. */
  INVALID_ARGUMENT: 1005,
  /**
   * The directory is not formatted, belongs to another node, or is in use. To do: follow the message; `quorate storage
   * info` shows what the directory holds.
   */
  STORAGE_STATE: 1006,
  /** A file on disk is damaged. To do: keep the directory, and see docs/disaster.md, "One directory is damaged". */
  CORRUPT: 1007,
  /** The disk is full. To do: free some space; a running controller then continues by itself. */
  NO_SPACE: 1008,
  /**
   * No controller answers at the given addresses. To do: check that the controllers run, and at which addresses:
   * `quorate doctor`.
   */
  UNREACHABLE: 1009,
  /** A message could not be decoded. To do: check that both sides use the same protocol, and adjacent releases. */
  MALFORMED_MESSAGE: 1010,
  /**
   * The cluster has Kafka's brokers and this one is native, or the other way round. To do: use a separate cluster for
   * each kind.
   */
  WRONG_BROKER_KIND: 1011,
  /** A request or a response is larger than allowed. To do: ask for less at a time. */
  MESSAGE_TOO_LARGE: 1012,
  /**
   * After this change, too few voters would be running to commit anything. To do: start voters first; the message has
   * the numbers.
   */
  UNSAFE_VOTER_CHANGE: 1013,
  /**
   * Between controllers: another process runs as this controller, with a copy of its directory. The refused one stops
   * with STORAGE_STATE. To do: see docs/change-the-quorum.md, "A copied directory".
   */
  DUPLICATE_INCARNATION: 1014,
  /**
   * Kafka's controllers lead this cluster, and a shadow or a stand-in only shows its current metadata. To do: use
   * Kafka's tools until Quorate has taken over.
   */
  READ_ONLY: 1015,
} as const;

/** The name of an error. {@link ERROR_NUMBERS} lists and explains them. */
export type ErrorCode = keyof typeof ERROR_NUMBERS;

/** The reply of a failed command: a value, not an exception. */
export interface Failure {
  readonly code: ErrorCode;
  /** What went wrong, where, and what to do about it. */
  readonly message: string;
}

/** A failure to throw at an edge (CLI, client library, storage). */
export class QuorateError extends Error {
  override readonly name = 'QuorateError';
  readonly code: ErrorCode;

  constructor(code: ErrorCode, message: string, options?: { readonly cause?: unknown }) {
    super(message, options);
    this.code = code;
  }
}

export function failure(code: ErrorCode, message: string): Failure {
  return { code, message };
}

/** Whether a result is a failure. A successful result must therefore never have a field named `code`. */
export function isFailure(result: object): result is Failure {
  return 'code' in result;
}

/** The failure as an error to throw. */
export function errorOf({ code, message }: Failure): QuorateError {
  return new QuorateError(code, message);
}

/** Returns a result, or throws its failure. */
export function succeeded<T extends object>(result: T): Exclude<T, Failure> {
  if (isFailure(result)) throw errorOf(result);
  return result as Exclude<T, Failure>;
}

/** Throws if there is a failure. */
export function throwFailure(failure: Failure | null | undefined): void {
  if (failure) throw errorOf(failure);
}

const CODES_BY_NUMBER: ReadonlyMap<number, ErrorCode> = new Map(
  (Object.entries(ERROR_NUMBERS) as [ErrorCode, number][]).map(([code, number]) => [number, code]),
);

/** The code for a number from the wire. A number of a later release becomes UNKNOWN_SERVER_ERROR. */
export function errorCodeOf(number: number): ErrorCode {
  return CODES_BY_NUMBER.get(number) ?? 'UNKNOWN_SERVER_ERROR';
}

/** The message of any thrown value. */
export function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}

/** The code of an error from Node or the system, such as ENOENT; null: it has none. */
export function systemCodeOf(thrown: unknown): string | null {
  return thrown instanceof Error && 'code' in thrown ? String(thrown.code) : null;
}

/** Returns the result of `work`, or the QuorateError that it throws. Other errors are bugs, and are thrown on. */
export function caught<T>(work: () => T): T | QuorateError {
  try {
    return work();
  } catch (thrown) {
    if (thrown instanceof QuorateError) return thrown;
    throw thrown;
  }
}
