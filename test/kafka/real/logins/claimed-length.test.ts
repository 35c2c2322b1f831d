/** Kerberos in the real JVM of the plug-ins, with authenticators that claim more bytes than they have. */
import { expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { PluginJvm } from '../../../../src/jvm/plugin-jvm.ts';
import { javaExchange } from '../../../../src/net/sasl/java-exchange.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { authenticatorOf, kerberosMessage, withLength, writeRealm } from '../../../ports/generate/kerberos.ts';

const dir = scratchForEachTest();

test.skipIf(kafkaProblem() !== null)(
  'refuses only the logins whose authenticator claims a length that fills or exceeds the heap',
  { timeout: 120_000 },
  async () => {
    const { loginModule, javaOption } = writeRealm(dir);
    const jvm = new PluginJvm({ ...process.env, KAFKA_OPTS: javaOption });
    onTestFinished(() => jvm.stop());
    const properties = {
      'listener.name.controller.gssapi.sasl.jaas.config': loginModule,
      'sasl.kerberos.service.name': 'kafka',
    };
    const listener = { listener: 'CONTROLLER', protocol: 'SASL_PLAINTEXT', host: 'localhost' };
    const options = { ...listener, mechanism: 'GSSAPI', isOwn: false, properties };
    const service = jvm.open({ className: 'quorate.ServerLogin', title: 'Kerberos', options: () => options });
    await service.ready;
    const { pid } = jvm;
    const check = async (address: string, message: Buffer): Promise<string> =>
      (await javaExchange(service, 'GSSAPI', { address, principal: null, tls: null }, () => {}).next(message)).kind;

    const mebibytes = [2_000, 250, 165, 65, 165, 65, 8, 8];
    const ofBob = mebibytes.map((size) =>
      check(`127.0.1.${size % 256}`, kerberosMessage('bob', withLength(authenticatorOf('bob'), size * 2 ** 20))),
    );
    const ofOthers = ['alice', 'carol'].map((user) => check('127.0.0.1', kerberosMessage(user)));
    expect(await Promise.all(ofBob)).toEqual(mebibytes.map(() => 'refused'));
    expect([await Promise.all(ofOthers), jvm.pid]).toEqual([['challenge', 'challenge'], pid]);
  },
);
