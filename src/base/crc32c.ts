/**
 * CRC-32C (Castagnoli), eight bytes per step. Node's zlib has only the other polynomial, and this code must also run
 * without Node.
 */
const POLYNOMIAL = 0x82f63b78;

/** Eight tables of 256 entries. Signed numbers stay small integers, which the compiler handles best. */
const TABLE = new Int32Array(8 * 256);
for (let i = 0; i < 256; i++) {
  let crc = i;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
  TABLE[i] = crc;
}
for (let i = 256; i < TABLE.length; i++) TABLE[i] = (entry(0, i - 256) >>> 8) ^ entry(0, entry(0, i - 256) & 255);

/** CRC-32C of `bytes[start, end)`. Pass an earlier result as `seed` to continue it. */
export function crc32c(bytes: Uint8Array, start = 0, end: number = bytes.length, seed = 0): number {
  let crc = ~seed;
  let i = start;
  for (; i + 8 <= end; i += 8) {
    crc ^= at(bytes, i) | (at(bytes, i + 1) << 8) | (at(bytes, i + 2) << 16) | (at(bytes, i + 3) << 24);
    crc =
      entry(7, crc & 255) ^
      entry(6, (crc >>> 8) & 255) ^
      entry(5, (crc >>> 16) & 255) ^
      entry(4, crc >>> 24) ^
      entry(3, at(bytes, i + 4)) ^
      entry(2, at(bytes, i + 5)) ^
      entry(1, at(bytes, i + 6)) ^
      entry(0, at(bytes, i + 7));
  }
  for (; i < end; i++) crc = entry(0, (crc ^ at(bytes, i)) & 255) ^ (crc >>> 8);
  return ~crc >>> 0;
}

function entry(table: number, index: number): number {
  return TABLE[256 * table + index] as number;
}

function at(bytes: Uint8Array, index: number): number {
  return bytes[index] as number;
}
