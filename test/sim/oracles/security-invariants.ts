import { type Failure, isFailure } from '../../../src/base/error.ts';
import { allowsQuietly } from '../../../src/controller/access/authorize-request.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { isAllowed } from '../../../src/metadata/security/authorize.ts';
import type { Acl, AclOperation } from '../../../src/metadata/security/security-records.ts';
import type { AclFilter, Command, Replies } from '../../../src/schema/commands/commands.ts';
import { onTopic } from '../../../src/schema/commands/needs.ts';
import { client } from '../../controller/access/clients.ts';
import { TRIED } from '../admin-op-schema.ts';
import { during } from './contents.ts';
import { type CompletedCommand, type PlacedRecord, RecordOracle } from './oracle.ts';
import {
  type AccessRequest,
  aclText,
  after,
  allows,
  appliesTo,
  entityText,
  isSoundNumberOfIterations,
  NO_SECURITY,
  passwordText,
  quotaProblem,
  SECURITY_RECORDS,
  type SecurityLists,
  type SecurityRecord,
} from './security-model.ts';

/** Principals, hosts and operations. All combinations are checked whenever ACLs change. */
const WHO = ['User:alice', 'User:bob'];
const FROM = ['10.0.0.1', '10.1.2.3', '10.2.0.1'];
const WANTED: readonly AclOperation[] = ['READ', 'DESCRIBE', 'ALTER', 'DESCRIBE_CONFIGS'];
const TOPICS = ['topic', 'topic-1', 'other'];
const ACCESS_REQUESTS: readonly AccessRequest[] = WHO.flatMap((principal) =>
  FROM.flatMap((host) =>
    WANTED.flatMap((operation) => TOPICS.map((topic) => ({ principal, host, operation, topic }) as const)),
  ),
);

/** Checks ACLs, quotas and passwords with a model that stores them as plain lists. */
export class Security extends RecordOracle<{ readonly now: () => number; readonly maxStalenessMs: number }> {
  readonly id = 'M18';
  readonly invariant =
    'ACLs, quotas and passwords are what was committed of them, decide by that, and are answered for by that';
  /** Oldest first. */
  readonly #past: SecurityLists[] = [NO_SECURITY];
  #lists: SecurityLists = NO_SECURITY;

  override before({ record }: PlacedRecord, _state: MetadataState): void {
    if (!isOfSecurity(record)) return;
    if (isTried(record)) this.fail(`${JSON.stringify(record)} is committed, though it was only to be checked`);
    const lists = after(this.#lists, record);
    if (typeof lists === 'string') this.fail(lists);
    this.#lists = lists;
  }

  override unit(_records: readonly MetadataRecord[], state: MetadataState): void {
    const last = this.#past.at(-1) ?? NO_SECURITY;
    const { acls, quotas, passwords } = this.#lists;
    if (acls === last.acls && quotas === last.quotas && passwords === last.passwords) return;
    this.#past.push({ ...this.#lists, sinceMs: this.given.now() });
    if (quotas !== last.quotas) this.#checkQuotas(state);
    if (passwords !== last.passwords) this.#checkPasswords(state);
    if (acls !== last.acls) this.#checkAcls(state);
  }

  override completed({ command, result, receivedMs, completedMs }: CompletedCommand): void {
    if (!isAboutSecurity(command) || result.kind !== 'reply') return;
    const { reply } = result;
    const held = during(this.#past, receivedMs - this.given.maxStalenessMs, completedMs);
    const isRead = command.kind.startsWith('Describe');
    this.countCheck(
      isRead
        ? 'M18: ACLs, quotas or passwords are described'
        : 'M18: a change of ACLs, quotas or passwords is answered',
    );
    // The answer must fit one of these states.
    const problems = held.map((lists) => resultProblem(command, reply, lists, held));
    if (!problems.includes(null)) this.fail(`${command.kind}: ${problems[0]}`);
  }

  #checkQuotas({ clientQuotas }: MetadataState): void {
    this.countCheck('M18: a quota changes');
    const held = [...clientQuotas.values()].flatMap(({ entity, values }) =>
      [...values].map(([key, value]) => `${key} of ${entityText(entity)} is ${value}`),
    );
    this.#checkSame(
      held,
      this.#lists.quotas.map(({ entity, key, value }) => `${key} of ${entity} is ${value}`),
    );
  }

  #checkPasswords({ scramCredentials }: MetadataState): void {
    this.countCheck('M18: a password changes');
    this.#checkSame(
      [...scramCredentials.values()].map(passwordText),
      this.#lists.passwords.map(({ text }) => text),
    );
  }

  #checkAcls(state: MetadataState): void {
    const { acls } = this.#lists;
    this.countCheck('M18: an ACL comes or goes');
    this.#checkSame([...state.acls.values()].map(aclText), acls.map(aclText));
    for (const request of ACCESS_REQUESTS) {
      const { principal, host, operation, topic: resourceName } = request;
      const attempt = { principal, host, operation, resourceType: 'TOPIC', resourceName } as const;
      const allowed = isAllowed(state.acls.index, attempt);
      if (allowed === allows(acls, request)) continue;
      const about = acls.filter((acl) => appliesTo(acl, resourceName)).map(aclText);
      this.fail(
        `${principal} at ${host} ${allowed ? 'may' : 'may not'} ${operation} ${resourceName}, by [${about.join('] [')}]`,
      );
    }
    this.countCheck('M18: ACLs decide', ACCESS_REQUESTS.length);
    this.#checkAuthorizer(state);
  }

  /** Super users may do everything, even if an ACL denies it. Others may do what ACLs allow. */
  #checkAuthorizer(state: MetadataState): void {
    const [topic, host] = ['topic-1', '10.0.0.1'];
    const operation = state.topics.byName(topic) === undefined ? 'DESCRIBE' : 'DELETE';
    for (const isSuper of [true, false]) {
      const alice = client('alice', { isSuper, host });
      const isAllowed = allowsQuietly(
        alice,
        { acls: state.acls, topics: state.topics, lag: null },
        onTopic(operation, topic),
      );
      const mayDelete = isSuper || allows(this.#lists.acls, { principal: 'User:alice', host, operation, topic });
      if (isAllowed !== mayDelete)
        this.fail(
          `${isSuper ? 'a super user' : 'alice'} wants to delete ${topic}: it is ${isAllowed ? 'allowed' : 'denied'}`,
        );
    }
  }

  #checkSame(held: readonly string[], listed: readonly string[]): void {
    const [a, b] = [[...held].sort().join('; '), [...listed].sort().join('; ')];
    if (a !== b) this.fail(`the state holds ${a || 'nothing'}; committed is ${b || 'nothing'}`);
  }
}

function isOfSecurity(record: MetadataRecord): record is SecurityRecord {
  return SECURITY_RECORDS.some((kind) => kind === record.kind);
}

function isTried(record: SecurityRecord): boolean {
  if (record.kind === 'AccessControlEntry') return record.principal === `User:${TRIED}`;
  return record.kind === 'ClientQuota' && record.entity.some(({ name }) => name === TRIED);
}

type SecurityCommand = Extract<Command, { kind: `${string}${'Acls' | 'ClientQuotas' | 'UserScramCredentials'}` }>;

function isAboutSecurity(command: CompletedCommand['command']): command is SecurityCommand {
  return /(Acls|ClientQuotas|UserScramCredentials)$/.test(command.kind);
}

/** The problem of an answer that was made from `lists`; null: none. `held` are all states until the answer. */
function resultProblem(
  command: SecurityCommand,
  reply: Replies[keyof Replies],
  lists: SecurityLists,
  held: readonly SecurityLists[],
): string | null {
  if (reply.kind !== command.kind) return `the answer is a ${reply.kind}`;
  switch (command.kind) {
    case 'DescribeAcls':
      return difference(
        (reply as Replies['DescribeAcls']).acls.map(aclText),
        lists.acls.filter((acl) => matchesFilter(command.filter, acl)).map(aclText),
      );
    case 'DescribeClientQuotas': {
      // The simulator requests all of them.
      const said = (reply as Replies['DescribeClientQuotas']).entries.flatMap(({ entity, values }) =>
        values.map(({ key, value }) => `${key} of ${entityText(entity)} is ${value}`),
      );
      const there = lists.quotas.map(({ entity, key, value }) => `${key} of ${entity} is ${value}`);
      return difference(said, there);
    }
    case 'DescribeUserScramCredentials': {
      const said = (reply as Replies['DescribeUserScramCredentials']).users.flatMap(({ user, result }) =>
        isFailure(result)
          ? result.message
          : result.credentials.map((each) => `${user} ${each.mechanism} ${each.iterations}`),
      );
      const there = lists.passwords.map(({ name, mechanism, iterations }) => `${name} ${mechanism} ${iterations}`);
      return difference(said, there);
    }
    case 'DeleteAcls': {
      const { results } = reply as Replies['DeleteAcls'];
      for (const [index, filter] of command.filters.entries()) {
        const meant = lists.acls.filter((acl) => matchesFilter(filter, acl)).map(aclText);
        const problem = difference((results[index]?.acls ?? []).map(aclText), meant);
        if (problem !== null) return problem;
        const stays = meant.find((text) => held.every(({ acls }) => acls.some((acl) => aclText(acl) === text)));
        if (!command.validateOnly && stays !== undefined) return `${stays} is said to be removed, and stays`;
      }
      return null;
    }
    case 'CreateAcls': {
      const { results } = reply as Replies['CreateAcls'];
      const isMissing = (acl: Acl): boolean =>
        held.every(({ acls }) => acls.every((other) => aclText(other) !== aclText(acl)));
      return eachProblem(command.acls, results, (acl, failure) => {
        // Whether ranges are allowed depends on the feature levels.
        if (failure !== null) return acl.host.includes('/') ? null : `${aclText(acl)} is refused: ${failure.message}`;
        return command.validateOnly || !isMissing(acl) ? null : `${aclText(acl)} is said to be there; it never was`;
      });
    }
    case 'AlterClientQuotas': {
      const { results } = reply as Replies['AlterClientQuotas'];
      return eachProblem(command.entries, results, ({ entity, changes }, failure) => {
        const problem = changes.map(({ key, value }) => quotaProblem(entity, key, value)).find((each) => each !== null);
        if ((problem ?? null) !== null) return failure === null ? `it is accepted that ${problem}` : null;
        if (failure !== null) return `a sound limit of ${entityText(entity)} is refused: ${failure.message}`;
        const isSo = ({ quotas }: SecurityLists): boolean =>
          changes.every(({ key, value }) => {
            const quota = quotas.find((each) => each.entity === entityText(entity) && each.key === key);
            return (quota?.value ?? null) === value;
          });
        return command.validateOnly || held.some(isSo) ? null : `${entityText(entity)} never had what was asked for`;
      });
    }
    case 'AlterUserScramCredentials':
      return passwordsProblem(command, reply as Replies['AlterUserScramCredentials'], held);
  }
}

function passwordsProblem(
  { deletions, upsertions }: Extract<SecurityCommand, { kind: 'AlterUserScramCredentials' }>,
  { results }: Replies['AlterUserScramCredentials'],
  held: readonly SecurityLists[],
): string | null {
  // The simulator names one user in each request.
  const failure = results[0]?.failure ?? null;
  const gone = deletions.map(({ name, mechanism }) => `${name} ${mechanism}`);
  const isGone = ({ passwords }: SecurityLists): boolean =>
    passwords.every(({ name, mechanism }) => !gone.includes(`${name} ${mechanism}`));
  if (gone.length > 0 && !held.some(isGone)) return `${gone.join()} is said to have no password, and always had one`;
  for (const credential of upsertions) {
    const { name, iterations } = credential;
    if (isSoundNumberOfIterations(iterations) !== (failure === null))
      return `a password of ${name} with ${iterations} iterations: ${failure?.message ?? 'it is accepted'}`;
    const text = passwordText(credential);
    if (failure === null && !held.some(({ passwords }) => passwords.some((each) => each.text === text)))
      return `${name} is said to have a password that was never committed`;
  }
  return null;
}

function eachProblem<T>(
  wanted: readonly T[],
  results: readonly { readonly failure: Failure | null }[],
  problemOf: (each: T, failure: Failure | null) => string | null,
): string | null {
  if (results.length !== wanted.length) return `there are ${results.length} results for ${wanted.length} wishes`;
  for (const [index, { failure }] of results.entries()) {
    const problem = problemOf(wanted[index] as T, failure);
    if (problem !== null) return problem;
  }
  return null;
}

function difference(said: readonly string[], there: readonly string[]): string | null {
  const [a, b] = [[...said].sort().join('; '), [...there].sort().join('; ')];
  return a === b ? null : `said is ${a || 'nothing'}; committed was ${b || 'nothing'}`;
}

/** Whether the filter matches the ACL. */
function matchesFilter(filter: AclFilter, acl: Acl): boolean {
  const { resourceName: name, patternType, ...others } = filter;
  const isLike = (Object.keys(others) as (keyof typeof others)[]).every(
    (field) => others[field] === null || others[field] === acl[field],
  );
  if (!isLike) return false;
  if (patternType === 'MATCH') return name === null || appliesTo(acl, name);
  return (patternType === null || patternType === acl.patternType) && (name === null || name === acl.resourceName);
}
