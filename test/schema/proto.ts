/** Encodes and decodes messages with protobufjs and the .proto files, as a reference for our codec. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import protobuf from 'protobufjs';

const root = new protobuf.Root();
root.resolvePath = (_origin, target) => join('proto', target);
root.loadSync([
  ...readdirSync('proto/quorate/v1').map((name) => `quorate/v1/${name}`),
  'grpc/health/v1/health.proto',
  'grpc/reflection/v1/reflection.proto',
]);
root.resolveAll();

/** The type of a message, such as `quorate.v1.Error` or, for short, `Error`. */
export function protoType(name: string): protobuf.Type {
  return root.lookupType(name.includes('.') ? name : `quorate.v1.${name}`);
}

/** Bytes of a message; fields have the names of the .proto file in camel case. */
export function sent(name: string, fields: object = {}): Uint8Array {
  const type = protoType(name);
  return type.encode(type.fromObject(fields)).finish();
}

/** The fields of a message that are set; numbers of 64 bits as numbers. */
export function received(name: string, bytes: Uint8Array): ReturnType<typeof JSON.parse> {
  const type = protoType(name);
  return type.toObject(type.decode(bytes), { longs: Number });
}
