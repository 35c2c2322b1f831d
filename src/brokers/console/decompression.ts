/**
 * Adds what the client library lacks for decompressing messages. The library takes its algorithms from a table, which
 * is changed here.
 *
 * 1. A megabyte of gzip or zstd can contain a gigabyte, so the size of the result is limited. LZ4 and Snappy grow to
 *    255 times their size at most.
 * 2. Java's clients write Snappy in blocks with a header, which the library does not know.
 */
import zlib from 'node:zlib';
import { compressionsAlgorithms } from '@platformatic/kafka';
import { QuorateError } from '../../base/error.ts';

const MAX_BYTES = 64 * 1024 * 1024;
const JAVA_SNAPPY = Buffer.from('\x82SNAPPY\0', 'latin1');
/** The name and two version numbers. */
const JAVA_SNAPPY_HEADER_BYTES = 16;
const LENGTH_BYTES = 4;

type Decompress = (data: Buffer, options: { readonly maxOutputLength: number }) => Buffer;

export function improveDecompression(): void {
  const { gzip, zstd, snappy } = compressionsAlgorithms;
  Object.assign(gzip, { decompressSync: bounded(zlib.gunzipSync) });
  // Node 20 has no zstd. Then the library fails with a message that says so.
  const { zstdDecompressSync } = zlib as { readonly zstdDecompressSync?: Decompress };
  if (zstdDecompressSync !== undefined) Object.assign(zstd, { decompressSync: bounded(zstdDecompressSync) });
  const { decompressSync } = snappy;
  Object.assign(snappy, { decompressSync: (data: Buffer) => unsnapped(data, decompressSync) });
}

function bounded(decompress: Decompress): (data: Buffer) => Buffer {
  return (data) => {
    try {
      return decompress(data, { maxOutputLength: MAX_BYTES });
    } catch (thrown) {
      if (!(thrown instanceof RangeError)) throw thrown;
      const what = `a batch of messages is larger than ${MAX_BYTES / 1024 / 1024} MB when decompressed`;
      throw new QuorateError('MESSAGE_TOO_LARGE', `${what}: read it with kafka-console-consumer`, { cause: thrown });
    }
  };
}

/** Accepts blocks with Java's header, or one block without a header. */
export function unsnapped(data: Buffer, decompressBlock: (block: Buffer) => Buffer): Buffer {
  if (!data.subarray(0, JAVA_SNAPPY.length).equals(JAVA_SNAPPY)) return decompressBlock(data);
  const blocks: Buffer[] = [];
  for (let at = JAVA_SNAPPY_HEADER_BYTES; at < data.length; ) {
    const start = at + LENGTH_BYTES;
    at = start + data.readUInt32BE(at);
    blocks.push(decompressBlock(data.subarray(start, at)));
  }
  return Buffer.concat(blocks);
}
