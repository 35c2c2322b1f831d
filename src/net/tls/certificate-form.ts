/**
 * Checks that Quorate reads a certificate as OpenSSL does. OpenSSL also takes BER, and an authority may copy the
 * subject of a request byte for byte. `der.ts` knows only DER, and could take the inside of a value for a common name.
 */
import { EXTENSIONS, fieldsOf } from './certificate-fields.ts';
import { elements, TAGS } from './der.ts';
import { hasTextAsCommonNames } from './subject.ts';

/** Far above any real name. It limits the time that mapping rules take. */
const MAX_SUBJECT_BYTES = 4096;
const MAX_DEPTH = 16;

const CONSTRUCTED = 0x20;
const LONG_TAG = 0x1f;
const OPEN_LENGTH = 0x80;
/** Below this are the universal types, of which DER splits only sequences and sets into parts. */
const FIRST_OTHER_CLASS = 0x40;
const SET = 0x31;

/** Follows the certificate in a sentence; null: all of its parts that Quorate uses can be read. */
export function formProblem(certificate: Uint8Array): string | null {
  const { subject, extensions } = fieldsOf(certificate);
  if (subject.length > MAX_SUBJECT_BYTES) return `has a subject of more than ${MAX_SUBJECT_BYTES} bytes`;
  const used = Object.values(EXTENSIONS).map((id) => extensions.get(id));
  if (![certificate, ...used].every((bytes) => isDer(bytes, MAX_DEPTH))) return 'is not in DER form';
  return hasTextAsCommonNames(certificate) ? null : 'has a common name that is no text';
}

function isDer(bytes: Uint8Array | undefined, depth: number): boolean {
  return elements(bytes).every(({ tag, whole, content }) => {
    if ((tag & LONG_TAG) === LONG_TAG || whole[1] === OPEN_LENGTH) return false;
    if ((tag & CONSTRUCTED) === 0) return true;
    return (tag >= FIRST_OTHER_CLASS || tag === TAGS.sequence || tag === SET) && depth > 0 && isDer(content, depth - 1);
  });
}
