/** gRPC's standard server reflection, from the descriptors that were generated together with the code. */
import { type ServerDuplexStream, status as Status } from '@grpc/grpc-js';
import { failedCall } from '../../net/channel/status.ts';
import { asBuffer } from '../../net/channel/stream-writer.ts';
import { bytesView, int32, optional, repeated, repeatedMessage, string, wrapped } from '../../schema/fields.ts';
import { message } from '../../schema/message.ts';
import { oneofKind } from '../../schema/oneof.ts';
import { failureOf, refuse } from '../../schema/refuse.ts';

/** A request has one name, and the response repeats it. */
const MAX_REQUEST_BYTES = 4096;

/** One of the fields after `host` is set. */
interface Request {
  readonly host: string;
  readonly fileByFilename: string | null;
  readonly fileContainingSymbol: string | null;
  readonly fileContainingExtension: Uint8Array | null;
  readonly extensionNumbersOfType: string | null;
  readonly listServices: string | null;
}

const request = message<Request>({
  host: [1, string],
  fileByFilename: [3, optional(string)],
  fileContainingSymbol: [4, optional(string)],
  fileContainingExtension: [5, optional(bytesView)],
  extensionNumbersOfType: [6, optional(string)],
  listServices: [7, optional(string)],
});

type ReflectionResult =
  | { readonly kind: 'files'; readonly descriptors: readonly Uint8Array[] }
  | { readonly kind: 'services'; readonly names: readonly string[] }
  | { readonly kind: 'error'; readonly code: number; readonly message: string };

interface Response {
  readonly validHost: string;
  /** The unchanged bytes of the request. */
  readonly originalRequest: Uint8Array;
  readonly response: ReflectionResult;
}

const response = message<Response>({
  validHost: [1, string],
  originalRequest: [2, bytesView],
  response: oneofKind<ReflectionResult>({
    files: [4, message<{ readonly descriptors: readonly Uint8Array[] }>({ descriptors: [1, repeated(bytesView)] })],
    services: [6, message<{ readonly names: readonly string[] }>({ names: [1, repeated(wrapped(string))] })],
    error: [
      7,
      message<{ readonly code: number; readonly message: string }>({ code: [1, int32], message: [2, string] }),
    ],
  }),
});

interface DescribedFile {
  readonly name: string;
  readonly dependencies: readonly string[];
  readonly services: readonly string[];
  /** Full names of all declarations in the file. */
  readonly symbols: readonly string[];
  readonly bytes: Uint8Array;
}

/**
 * Returns the handler of calls. `descriptors` returns an encoded FileDescriptorSet; it is called with the first
 * request.
 */
export function reflection(descriptors: () => Uint8Array): (call: ServerDuplexStream<Buffer, Buffer>) => void {
  let files: readonly DescribedFile[] | null = null;
  return (call) => {
    call.on('data', (bytes: Buffer) => {
      try {
        if (bytes.length > MAX_REQUEST_BYTES)
          refuse(`a reflection request has ${bytes.length} bytes, at most ${MAX_REQUEST_BYTES} are allowed`);
        files ??= fileSet.decode(descriptors()).files.map(describedFile);
        const decoded = request.decode(bytes);
        const result = { validHost: decoded.host, originalRequest: bytes, response: responseTo(decoded, files) };
        if (!call.write(asBuffer(response.encode(result)))) call.pause();
      } catch (error) {
        call.emit('error', failedCall(failureOf(error)));
      }
    });
    call.on('drain', () => call.resume());
    call.on('end', () => call.end());
  };
}

function responseTo(request: Request, files: readonly DescribedFile[]): ReflectionResult {
  const { fileByFilename: fileName, fileContainingSymbol: symbol } = request;
  if (request.listServices !== null)
    return { kind: 'services', names: files.flatMap(({ services }) => services).sort() };
  if (request.fileContainingExtension !== null || request.extensionNumbersOfType !== null)
    return notFound('this schema has no extensions');
  if (fileName === null && symbol === null)
    return { kind: 'error', code: Status.INVALID_ARGUMENT, message: 'the reflection request is empty' };
  const file = files.find(({ name, symbols }) => (symbol === null ? name === fileName : symbols.includes(symbol)));
  if (file === undefined)
    return notFound(`${symbol === null ? `file '${fileName}'` : `symbol '${symbol}'`} is not known`);
  // The loop also visits the files that it adds.
  const needed = new Set([file]);
  for (const { dependencies } of needed)
    for (const other of files) if (dependencies.includes(other.name)) needed.add(other);
  return { kind: 'files', descriptors: [...needed].map(({ bytes }) => bytes) };
}

function notFound(message: string): ReflectionResult {
  return { kind: 'error', code: Status.NOT_FOUND, message };
}

/** The descriptors of all files in a FileDescriptorSet. */
const fileSet = message<{ readonly files: readonly Uint8Array[] }>({ files: [1, repeated(bytesView)] });

// The parts of descriptor.proto that have names. Messages can be nested, so they are decoded one level at a time.
const declaredNames = repeated(wrapped(string));
const fileDescriptor = message({
  name: [1, string],
  scope: [2, string],
  dependencies: [3, repeated(string)],
  messages: [4, repeated(bytesView)],
  enums: [5, declaredNames],
  services: [6, repeatedMessage({ name: [1, string], methods: [2, declaredNames] })],
});
const messageDescriptor = message({
  name: [1, string],
  fields: [2, declaredNames],
  messages: [3, repeated(bytesView)],
  enums: [4, declaredNames],
});

function describedFile(bytes: Uint8Array): DescribedFile {
  const { name, scope, dependencies, messages, enums, services } = fileDescriptor.decode(bytes);
  const serviceNames = services.map((service) => service.name);
  const methods = services.flatMap((service) => within(service.name, service.methods));
  const symbols = within(scope, [...messages.flatMap(symbolsOf), ...enums, ...serviceNames, ...methods]);
  return { name, dependencies, services: within(scope, serviceNames), symbols, bytes };
}

/** The names of a message and of all declarations in it. */
function symbolsOf(bytes: Uint8Array): readonly string[] {
  const { name, fields, messages, enums } = messageDescriptor.decode(bytes);
  return [name, ...within(name, [...fields, ...messages.flatMap(symbolsOf), ...enums])];
}

function within(scope: string, names: readonly string[]): readonly string[] {
  return names.map((name) => `${scope}.${name}`);
}
