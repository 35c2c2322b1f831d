/**
 * A megabyte of gzip or zstd can contain a gigabyte, so this limits the size of the result in the client library's
 * table of algorithms. LZ4 and Snappy grow to 255 times their size at most.
 */
import zlib from 'node:zlib';
import { compressionsAlgorithms } from '@platformatic/kafka';
import { QuorateError } from '../../base/error.ts';

const MAX_BYTES = 64 * 1024 * 1024;

type Decompress = (data: Buffer, options: { readonly maxOutputLength: number }) => Buffer;

export function limitDecompression(): void {
  const { gzip, zstd } = compressionsAlgorithms;
  Object.assign(gzip, { decompressSync: bounded(zlib.gunzipSync) });
  Object.assign(zstd, { decompressSync: bounded(zlib.zstdDecompressSync) });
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
