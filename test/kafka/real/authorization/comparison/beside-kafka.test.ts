/** Gives a node of Kafka and a controller of Quorate the same generated ACLs, and compares all their verdicts. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { kafkaProblem } from '../../../../../src/jvm/kafka-release.ts';
import type { Acl } from '../../../../../src/metadata/security/security-records.ts';
import { APIS, NOT_SERVED } from '../../../../../src/net/kafka/wire/apis.ts';
import { TEST_SEED } from '../../../../seed.ts';
import { Dice } from '../../random-log/write/dice.ts';
import { opaProblem, startOpa } from '../opa-server.ts';
import { fetchPlugin } from '../plugin-jars.ts';
import { aclText, CLIENTS, randomAcls } from './acl-sets.ts';
import { compareRound, isDenial } from './compare.ts';
import { ComparedNode } from './compared-node.ts';
import { outcomesAt, requestsTo } from './outcomes.ts';
import { Tally } from './tally.ts';

const STANDARD = 'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';
const OPEN = 'allow.everyone.if.no.acl.found';
/** They need no right. */
const OPEN_APIS = [APIS.ApiVersions, APIS.SaslHandshake, APIS.SaslAuthenticate];
const MIN_VERDICTS = 5_000;

interface Plan {
  readonly lines: readonly string[];
  readonly seeds: readonly number[];
  /** Gives the rules to an authorizer that keeps them elsewhere. Left out: they are the cluster's ACLs. */
  readonly setRules?: (acls: readonly Acl[], seed: number) => Promise<void>;
}

function seedsFrom(offset: number, length: number): readonly number[] {
  return Array.from({ length }, (_, at) => TEST_SEED + offset + at);
}

async function expectSameVerdicts({ lines, seeds, setRules }: Plan): Promise<void> {
  const [kafka, quorate] = await Promise.all([ComparedNode.ofKafka(lines), ComparedNode.ofQuorate(lines)]);
  const requests = requestsTo(kafka);
  const known = [...Object.values(requests).map(({ api }) => APIS[api]), ...OPEN_APIS].map(({ key }) => key);
  const served = [...kafka.servedApiKeys, ...quorate.servedApiKeys];
  expect(served.filter((key) => !known.includes(key) && !NOT_SERVED.has(key))).toEqual([]);

  const [superAtKafka, superAtQuorate] = await Promise.all([outcomesAt(kafka, 'node'), outcomesAt(quorate, 'node')]);
  expect([...superAtKafka, ...superAtQuorate].filter(({ codes }) => [...codes.values()].some(isDenial))).toEqual([]);
  const tally = new Tally();
  for (const seed of seeds) {
    const acls = randomAcls(new Dice(seed));
    await (setRules?.(acls, seed) ?? Promise.all([kafka.setAcls(acls), quorate.setAcls(acls)]));
    for (const user of CLIENTS) {
      const [atKafka, atQuorate] = await Promise.all([outcomesAt(kafka, user), outcomesAt(quorate, user)]);
      const verdicts = compareRound({
        ...{ acls, user, requests, hasJavaAuthorizer: setRules !== undefined },
        allowsIfNoAcl: lines.includes(`${OPEN}=true`),
        kafka: { ofUser: atKafka, ofSuperUser: superAtKafka },
        quorate: { ofUser: atQuorate, ofSuperUser: superAtQuorate },
      });
      const round = `${user} with the ACLs of seed ${seed}: ${acls.map(aclText).join(', ')}`;
      for (const verdict of verdicts) tally.add(verdict, round);
    }
  }
  console.info(tally.summary);
  expect(tally.mistakes).toEqual([]);
  // No ACL opens the raft port. The super user's requests above have shown that it can say yes.
  expect(tally.oneSidedWays).toEqual(setRules === undefined ? ['raft port'] : []);
  expect(tally.count).toBeGreaterThanOrEqual(MIN_VERDICTS);
}

describe.skipIf(kafkaProblem() !== null)("Quorate's verdicts are Kafka's", { timeout: 900_000 }, () => {
  test('with a few sets of ACLs', async () => {
    await expectSameVerdicts({ lines: [STANDARD], seeds: seedsFrom(0, 6) });
  });

  test.each([
    [false, 100],
    [true, 200],
  ])('with many sets of ACLs, and allow.everyone.if.no.acl.found=%s', async (isOpen, offset) => {
    const lines = [STANDARD, `${OPEN}=${isOpen}`];
    await expectSameVerdicts({ lines, seeds: seedsFrom(offset, 40) });
  });

  test.skipIf(opaProblem() !== null)('with the OPA authorizer', async () => {
    vi.stubEnv('CLASSPATH', await fetchPlugin('opa-authorizer-1.5.1'));
    onTestFinished(() => void vi.unstubAllEnvs());
    const opa = await startOpa('comparison/acls.rego', false);
    onTestFinished(opa.stop);
    await expectSameVerdicts({
      lines: [...opa.lines, 'opa.authorizer.cache.expire.after.seconds=0'],
      seeds: seedsFrom(300, 20),
      setRules: (acls, seed) => opa.setData('rules', { acls, allowsEveryone: seed % 2 === 0 }),
    });
  });
});
