/** Changes one element of a certificate, and keeps the lengths around it right. */
import { sign } from 'node:crypto';
import { must } from '../../../src/base/assert.ts';
import { type Element, elements, encode, membersOf, TAGS } from '../../../src/net/tls/der.ts';
import type { Holder } from '../../net/tls/any-certificate.ts';
import { type Described, damaged, uint } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { oddText } from '../generate/values.ts';

const FIELDS = [
  'version',
  'serial number',
  'signature algorithm',
  'issuer',
  'validity',
  'subject',
  'key',
  'extensions',
];
/** Keys and extensions have the most code behind them. */
const FIELD_CHOICES = [0, 1, 2, 3, 4, 5, 5, 6, 6, 6, 7, 7, 7, 7];
const CONSTRUCTED = 0x20;
const BITS = 0x03;
const OTHER_TAGS = [0x01, 0x02, 0x03, 0x04, 0x05, 0x06, 0x0c, 0x13, 0x14, 0x16, 0x17, 0x18, 0x1c, 0x1e, 0x30, 0x31];
/** The last numbers of the standard extensions 2.5.29.N. */
const EXTENSION_IDS = [9, 14, 15, 17, 18, 19, 30, 31, 32, 33, 35, 36, 37, 54, 99];

type Change = (draw: Draw, element: Element) => readonly Uint8Array[];

const CHANGES: Readonly<Record<string, Change>> = {
  'is left out': () => [],
  'is there twice': (_, { whole }) => [whole, whole],
  'is empty': (_, { tag }) => [encode(tag)],
  'has another tag': (draw, { content }) => [encode(draw.pick(OTHER_TAGS), content)],
  'is damaged': (draw, { tag, content }) => [encode(tag, damaged(draw, content).bytes)],
  'ends differently': (draw, { tag, content }) => [encode(tag, content.subarray(0, -1), uint(1, draw.below(128)))],
  'is long': (draw, { tag, content }) => [encode(tag, content, Buffer.alloc(draw.pick([40, 700, 9000]), 0x7f))],
  'is odd text': (draw, { tag }) => [encode(tag, Buffer.from(oddText(draw).slice(0, 2000)))],
  'has a padded length': (_, { tag, content }) => [Buffer.of(tag, 0x84), uint(4, content.length), content],
};

/** The elements inside one. An extension has its value as DER in a string of octets. */
function childrenOf({ tag, content }: Element): readonly Element[] {
  const children = elements(content);
  const isWhole = Buffer.concat(children.map((child) => encode(child.tag, child.content))).equals(content);
  const isWrapper = tag === TAGS.octets && children.length === 1;
  return isWhole && ((tag & CONSTRUCTED) !== 0 || isWrapper) ? children : [];
}

function changed(draw: Draw, element: Element, path: string): Described {
  const children = childrenOf(element);
  if (element.tag === TAGS.oid && draw.chance(0.6)) {
    const other = Buffer.concat([element.content.subarray(0, -1), uint(1, draw.below(128))]);
    return { text: `${path} is the id ${other.toString('hex')}`, bytes: encode(TAGS.oid, other) };
  }
  if (children.length === 0 || draw.chance(0.15)) {
    const [words, change] = draw.entry(CHANGES);
    return { text: `${path} ${words}`, bytes: Buffer.concat(change(draw, element)) };
  }
  const at = draw.below(children.length);
  const { text, bytes } = changed(draw, must(children[at], 'it was drawn'), `${path}.${at}`);
  return { text, bytes: encode(element.tag, ...children.map(({ whole }) => whole).with(at, bytes)) };
}

/** One more extension, whose value has the usual forms, or quotes `quoted`. */
function extended(draw: Draw, extensions: Element, quoted: string): Described {
  const id = draw.pick(EXTENSION_IDS);
  const [words, value] = draw.entry({
    'an empty list': encode(TAGS.sequence),
    'a number': encode(TAGS.sequence, encode(0x80, uint(1, 0))),
    'an id': encode(TAGS.sequence, encode(TAGS.oid, Buffer.alloc(draw.pick([3, 200, 2000]), 0x2a))),
    'a name': encode(TAGS.sequence, encode(0x80 + draw.below(9), Buffer.from(oddText(draw).slice(0, 2000)))),
    'another certificate as text': encode(0x0c, Buffer.from(`\n${quoted}`)),
  });
  const critical = draw.chance(0.2) ? [encode(TAGS.boolean, uint(1, 0xff))] : [];
  const added = encode(TAGS.sequence, encode(TAGS.oid, Buffer.of(85, 29, id)), ...critical, encode(TAGS.octets, value));
  const list = encode(TAGS.sequence, ...membersOf(extensions.content).map(({ whole }) => whole), added);
  return { text: `extension 2.5.29.${id} with ${words}`, bytes: encode(extensions.tag, list) };
}

/** With `signer`, the signature is valid afterwards. `quoted`: a certificate, as text to put into it. */
export function brokenCertificate(draw: Draw, raw: Buffer, signer: Holder | null, quoted: string): Described {
  const [content, algorithm, signature] = membersOf(raw).map(({ whole }) => whole);
  const fields = membersOf(content);
  const at = Math.min(draw.pick(FIELD_CHOICES), fields.length - 1);
  const field = must(fields[at], 'a certificate has fields');
  const isExtended = FIELDS[at] === 'extensions' && draw.chance(0.5);
  const { text, bytes } = isExtended ? extended(draw, field, quoted) : changed(draw, field, FIELDS[at] ?? 'field');
  const signed = encode(TAGS.sequence, ...fields.map(({ whole }) => whole).with(at, bytes));
  const hash = signer?.key.privateKey.asymmetricKeyType === 'ed25519' ? null : 'sha256';
  const seal = signer === null ? signature : encode(BITS, uint(1, 0), sign(hash, signed, signer.key.privateKey));
  return { text, bytes: encode(TAGS.sequence, signed, ...[algorithm, seal].filter((part) => part !== undefined)) };
}
