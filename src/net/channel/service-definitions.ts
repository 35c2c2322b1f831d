/**
 * The methods of all services, each with the role that it requires. Messages pass through gRPC as bytes. Our own code
 * encodes and decodes them, so that bad bytes cause our typed errors, and stored batches are not copied through
 * objects.
 */
import type { MethodDefinition } from '@grpc/grpc-js';
import type { Role } from '../../base/roles.ts';
import { type BrokerKinds, COMMANDS, type Command } from '../../schema/commands/commands.ts';
import { asBuffer } from './stream-writer.ts';

/** `anyone`: no role is needed. Without a principal, a client gets only `Check` (`unauthenticated-calls.ts`). */
type RequiredRole = Role | 'anyone';

/** A method whose messages are bytes. */
export interface BytesMethod extends MethodDefinition<Buffer, Buffer> {
  readonly role: RequiredRole;
}

type Row = readonly [shape: 'unary' | 'serverStream' | 'duplex', role: RequiredRole];

function method(path: string, [shape, role]: Row): BytesMethod {
  return {
    path,
    role,
    requestStream: shape === 'duplex',
    responseStream: shape !== 'unary',
    requestSerialize: asBuffer,
    requestDeserialize: asBuffer,
    responseSerialize: asBuffer,
    responseDeserialize: asBuffer,
  };
}

function service<Name extends string>(name: string, rows: Record<Name, Row>): Readonly<Record<Name, BytesMethod>> {
  const entries = Object.entries<Row>(rows).map(([key, row]) => [key, method(`/${name}/${key}`, row)]);
  return Object.fromEntries(entries) as Record<Name, BytesMethod>;
}

/** Full names of the services that Quorate itself defines, for health checks. */
export const SERVICE_NAMES = {
  raft: 'quorate.v1.RaftService',
  broker: 'quorate.v1.BrokerService',
  admin: 'quorate.v1.AdminService',
} as const;

export const RAFT_SERVICE = service(SERVICE_NAMES.raft, {
  Fetch: ['duplex', 'controller'],
  Epoch: ['duplex', 'controller'],
});

/**
 * Each command is also a unary method, with the role in its declaration. A stream of commands requires the lowest of
 * their roles, and each command on it is checked again.
 */
function callsOf<Kind extends Command['kind']>(stream: 'commands' | 'session'): Record<Kind, Row> {
  const all = Object.values(COMMANDS).filter((declaration) => declaration.stream === stream);
  return Object.fromEntries(all.map(({ kind, role }): [string, Row] => [kind, ['unary', role]])) as Record<Kind, Row>;
}

export const BROKER_SERVICE = service(SERVICE_NAMES.broker, {
  ...callsOf<BrokerKinds>('session'),
  Session: ['duplex', 'broker'],
  // Tools follow the metadata too.
  Follow: ['serverStream', 'readOnly'],
});

export const ADMIN_SERVICE = service(SERVICE_NAMES.admin, {
  ...callsOf<Exclude<Command['kind'], BrokerKinds>>('commands'),
  DescribeQuorum: ['unary', 'readOnly'],
  DescribeCluster: ['unary', 'readOnly'],
  ChangeVoters: ['unary', 'admin'],
  TransferLeadership: ['unary', 'admin'],
  DescribeElectionHistory: ['unary', 'readOnly'],
  DescribeAuditLog: ['unary', 'admin'],
  DescribeNode: ['unary', 'admin'],
  PrepareHandBack: ['unary', 'admin'],
  Commands: ['duplex', 'readOnly'],
});

/** Probes of orchestrators and load balancers have no certificate, and only learn whether the node is serving. */
export const HEALTH_SERVICE = service('grpc.health.v1.Health', {
  Check: ['unary', 'anyone'],
  Watch: ['serverStream', 'anyone'],
});

const REFLECTION = { ServerReflectionInfo: ['duplex', 'readOnly'] } as const;
export const REFLECTION_SERVICE = service('grpc.reflection.v1.ServerReflection', REFLECTION);
/** The former name of the service, which many tools still use. The messages are the same. */
export const FIRST_REFLECTION_SERVICE = service('grpc.reflection.v1alpha.ServerReflection', REFLECTION);

/** The role for each path, such as `/quorate.v1.AdminService/ListTopics`, for the docs. */
export const METHOD_ROLES: ReadonlyMap<string, RequiredRole> = new Map(
  [RAFT_SERVICE, BROKER_SERVICE, ADMIN_SERVICE, HEALTH_SERVICE, REFLECTION_SERVICE, FIRST_REFLECTION_SERVICE]
    .flatMap((methods) => Object.values<BytesMethod>(methods))
    .map(({ path, role }) => [path, role]),
);
