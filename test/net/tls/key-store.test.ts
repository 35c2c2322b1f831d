/** Key stores that Java's keytool and openssl have made (test/net/tls/stores/make.sh). */
import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { referenceToStore, referenceToText } from '../../../src/base/file-reference.ts';
import { readKeyStore } from '../../../src/net/tls/key-store.ts';
import { readTlsFiles } from '../../../src/net/tls/tls-files.ts';

const STORES = 'test/net/tls/stores';
const read = (name: string, password: string | null = 'changeit') =>
  readKeyStore(readFileSync(join(STORES, name)), name, password);
const subjects = (certificates: readonly string[] | undefined) =>
  certificates?.map((pem) => new X509Certificate(pem).subject.replace('\n', ','));
/** Reads a store as the key store of a listener. */
const readOwn = (name: string, password = 'changeit', keyPassword: string | null = null) => {
  const file = referenceToStore(join(STORES, name), password);
  return readTlsFiles({ certificateFile: file, keyFile: file, keyPassword, caFile: null }, Date.now());
};

describe.each(['rsa', 'ec'])('key stores with keys of type %s', (type) => {
  test('reads the key, its chain and the trusted certificates from a keytool store', () => {
    const store = read(`keytool-${type}.p12`);
    expect(store?.readKey(null)).toContain('BEGIN PRIVATE KEY');
    expect(subjects(store?.chain)).toEqual([`O=${type},CN=one`, `CN=ca ${type}`]);
    expect(subjects(store?.trusted)).toEqual([`CN=ca ${type}`, `O=${type},CN=one`]);
  });

  test('reads the key and chain from an openssl store, and trusts only its own certificate, like Java', () => {
    const store = read(`openssl-${type}.p12`);
    expect(subjects(store?.chain)).toEqual([`O=${type},CN=one`, `CN=ca ${type}`]);
    expect(subjects(store?.trusted)).toEqual([`O=${type},CN=one`]);
  });

  test('finds no key in a trust store', () => {
    expect(read(`truststore-${type}.p12`)?.chain).toEqual([]);
    expect(() => read(`truststore-${type}.p12`)?.readKey(null)).toThrow('has no private key: is it a trust store?');
  });

  test('a key store and a trust store with separate passwords work for TLS', () => {
    const own = join(STORES, `keytool-${type}.p12`);
    const ca = referenceToStore(join(STORES, `truststore-${type}.p12`), 'changeit');
    const files = { certificateFile: own, keyFile: own, keyPassword: 'changeit', caFile: ca };
    const { certificate, context } = readTlsFiles(files, Date.now());
    expect(certificate).toMatchObject({ subject: `CN=one,O=${type}`, issuer: `CN=ca ${type}` });
    expect(context.ca).toBe(read(`truststore-${type}.p12`)?.trusted.join(''));
  });
});

test('rejects a wrong or missing password without printing it', () => {
  expect(() => read('keytool-ec.p12', 'hunter2')).toThrow(
    'the key store keytool-ec.p12 cannot be read: the password is wrong',
  );
  expect(() => read('keytool-ec.p12', 'hunter2')).not.toThrow('hunter2');
  expect(() => read('keytool-ec.p12', null)).toThrow('it needs a password, but none is given');
});

describe('JKS', () => {
  test('has the same content as the PKCS12 store that it was copied from', () => {
    const [jks, pkcs12] = [read('keytool-rsa.jks'), read('keytool-rsa.p12')];
    expect([jks?.chain, jks?.trusted, jks?.readKey('key-secret')]).toEqual([
      pkcs12?.chain,
      pkcs12?.trusted,
      pkcs12?.readKey(null),
    ]);
  });

  test('reads a trust store without its password, as Java does', () => {
    expect(subjects(read('truststore-rsa.jks', null)?.trusted)).toEqual(['CN=ca rsa']);
  });

  test('rejects a wrong password', () => {
    expect(() => read('truststore-rsa.jks', 'hunter2')).toThrow('cannot be read: the password is wrong');
  });

  test('rejects a store that is cut off anywhere', () => {
    const bytes = readFileSync(join(STORES, 'old.jks'));
    for (let length = 4; length < bytes.length; length++)
      expect(() => readKeyStore(bytes.subarray(0, length), 'cut.jks', null)).toThrow(
        'cut.jks cannot be read: it is damaged',
      );
  });

  test('rejects a store in which any byte has changed', () => {
    const bytes = readFileSync(join(STORES, 'old.jks'));
    for (let at = 4; at < bytes.length; at++) {
      const changed = Buffer.from(bytes.map((byte, index) => (index === at ? byte ^ 0x80 : byte)));
      expect(() => readKeyStore(changed, 'changed.jks', 'changeit')).toThrow(QuorateError);
    }
  });
});

test.each(['old.jks', 'ed25519.jks', 'pss-key.jks', 'pss-key.p12', 'java-8.p12', 'secret-key.p12'])(
  'the key and the certificate in %s can be used for TLS',
  (name) => {
    expect(readOwn(name).certificate?.subject).toContain('CN=one');
  },
);

test.each(['unicode.jks', 'unicode.p12', 'unicode-legacy.p12'])('opens %s with a password beyond ASCII', (name) => {
  expect(readOwn(name, 'grüße§€').certificate?.subject).toContain('CN=one');
});

describe.each(['keytool-rsa.jks', 'key-password.p12'])('a key with its own password in %s', (name) => {
  test('is read with that password', () => {
    expect(readOwn(name, 'changeit', 'key-secret').certificate?.subject).toContain('CN=one');
  });

  test('is rejected with a message about the password of the key, not that of the store', () => {
    expect(() => readOwn(name)).toThrow('it needs its own password, but none is given (ssl.key.password');
    expect(() => readOwn(name, 'changeit', 'hunter2')).toThrow(/the key in .* its password is wrong/);
  });

  test('does not keep the file from serving as a trust store', () => {
    expect(read(name)?.trusted).toHaveLength(2);
  });
});

test('keeps the bytes of a certificate that is signed with RSA-PSS', () => {
  const certificate = new X509Certificate(read('pss-signature.p12')?.chain[0] ?? '');
  expect(certificate.verify(certificate.publicKey)).toBe(true);
});

test('reads a PKCS12 trust store that has no password', () => {
  expect(subjects(read('no-password.p12', null)?.trusted)).toEqual(['CN=ca ec']);
});

test('reports a truncated PKCS12 store as damaged, not as a wrong password', () => {
  const bytes = readFileSync(join(STORES, 'keytool-ec.p12')).subarray(0, 1000);
  expect(() => readKeyStore(bytes, 'cut.p12', 'changeit')).toThrow('cut.p12 cannot be read: it is damaged');
});

test('rejects a JCEKS store with the command that converts it', () => {
  expect(() => read('truststore-ec.jceks')).toThrow(
    'keytool -importkeystore -srckeystore truststore-ec.jceks -destkeystore truststore-ec.p12 -deststoretype PKCS12',
  );
});

test('uses certificates given inline in the configuration, and keeps them out of messages', () => {
  const [pem = ''] = read('truststore-ec.p12')?.trusted ?? [];
  const files = { certificateFile: null, keyFile: null, keyPassword: null };
  expect(readTlsFiles({ ...files, caFile: referenceToText(pem) }, Date.now()).context.ca).toBe(pem);
  expect(() => readTlsFiles({ ...files, caFile: referenceToText('hunter2') }, Date.now())).toThrow(
    'the configuration holds no certificate in PEM form',
  );
});
