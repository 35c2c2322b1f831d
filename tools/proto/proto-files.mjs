// Puts the messages of all methods into admin.proto and broker.proto, below the service and its frames.
import { readFileSync } from 'node:fs';
import { Definitions } from './definitions.mjs';
import { valueOfName } from './evaluate.mjs';
import { entriesOf } from './notation.mjs';
import { Printer } from './print.mjs';
import { RELEASED_NAMES } from './released-names.mjs';

/** @typedef {import('./source-files.mjs').SourceFiles} SourceFiles */
/** @typedef {import('./notation.mjs').MessageType} MessageType */

/** The messages of the methods that are no commands, as file and constant in src/schema; null: it has no fields. */
export const OF_SINGLE_CALLS =
  /** @type {Readonly<Record<string, readonly [file: string, constant: string] | null>>} */ ({
    ChangeVotersRequest: ['quorum-requests', 'changeVoters'],
    ChangeVotersResponse: null,
    DescribeAuditLogRequest: ['audit', 'auditFilter'],
    DescribeAuditLogResponse: ['audit', 'auditLogDescription'],
    DescribeClusterRequest: null,
    DescribeClusterResponse: ['descriptions', 'controllerDescription'],
    DescribeElectionHistoryRequest: null,
    DescribeElectionHistoryResponse: ['descriptions', 'electionHistory'],
    DescribeNodeRequest: ['node-description', 'nodeQuery'],
    DescribeNodeResponse: ['node-description', 'nodeDescription'],
    DescribeQuorumRequest: ['quorum-requests', 'describeQuorum'],
    DescribeQuorumResponse: ['descriptions', 'quorumDescription'],
    FollowRequest: ['follow-messages', 'followRequest'],
    FollowResponse: ['follow-messages', 'followEvent'],
    PrepareHandBackRequest: ['hand-back', 'handBackRequest'],
    PrepareHandBackResponse: ['hand-back', 'handBackProgress'],
    TransferLeadershipRequest: ['quorum-requests', 'transferLeadership'],
    TransferLeadershipResponse: ['descriptions', 'leadershipTransfer'],
  });

const WRITTEN_BY_HAND = ['common', 'records'].map((name) => `proto/quorate/v1/${name}.proto`);

const MARK = '// The rest of this file is generated';
const PREFACE = `${MARK} from src/schema by \`npm run generate -- commands\`. Do not edit it.
// The value 0 of an enum is refused, unless a comment gives it a meaning.
`;

/** Every request has it. See `src/schema/request-context.ts`. */
const CONTEXT = { name: 'context', number: 15, type: 'RequestContext', comment: '' };

/**
 * Returns the texts with current messages, and with current comments at the methods of commands. A message that both
 * files use goes into the first one.
 * @param {readonly string[]} texts @param {SourceFiles} sources
 * @param {readonly { kind: string, file: string, constant: string }[]} commands
 */
export function withMessages(texts, sources, commands) {
  const imported = WRITTEN_BY_HAND.flatMap((path) => messageNamesIn(readFileSync(path, 'utf8')));
  const definitions = new Definitions(sources, RELEASED_NAMES, new Set(imported));
  const declared = new Map(commands.flatMap((command) => messagesOf(sources, command)));
  const files = texts.map((text) => {
    const head = `${text.split(MARK)[0]?.trimEnd()}\n`;
    const before = definitions.all.size;
    const frames = messageNamesIn(head);
    const names = [...head.matchAll(/^ +rpc \w+\((?:stream )?(\w+)\) returns \((?:stream )?(\w+)\)/gm)];
    for (const name of names.flatMap((match) => match.slice(1)).filter((each) => !frames.includes(each))) {
      definitions.add(name, declared.get(name) ?? ofSingleCall(sources, name));
      if (name.endsWith('Request')) definitions.addMember(name, CONTEXT);
    }
    return { head, own: [...definitions.all.keys()].slice(before).filter((name) => !name.includes('.')) };
  });
  const printer = new Printer(definitions);
  return files.map(({ head, own }) => {
    let service = head;
    const blocks = own.map((name) => {
      const definition = definitions.get(name);
      if (!declared.has(name) || !name.endsWith('Request')) return printer.definition(definition);
      const method = new RegExp(`(?: *//.*\\n)*( *rpc \\w+\\(${name}\\))`);
      service = service.replace(method, (_, line) => printer.comment(definition.comment, definition, '  ') + line);
      return printer.definition({ ...definition, comment: '' });
    });
    return [service, PREFACE, ...blocks].join('\n');
  });
}

/** @param {string} text */
function messageNamesIn(text) {
  return [...text.matchAll(/^(?:message|enum) (\w+)/gm)].map(([, name = '']) => name);
}

/**
 * @param {SourceFiles} sources
 * @param {{ kind: string, file: string, constant: string }} command
 * @returns {[string, MessageType][]}
 */
function messagesOf(sources, { kind, file, constant }) {
  const parts = entriesOf(() => valueOfName(sources, `src/schema/commands/${file}`, constant));
  return [
    [`${kind}Request`, asMessage(parts.get('request')?.value(), constant)],
    [`${kind}Response`, asMessage(parts.get('reply')?.value(), constant)],
  ];
}

/** @param {SourceFiles} sources @param {string} name @returns {MessageType} */
function ofSingleCall(sources, name) {
  const place = OF_SINGLE_CALLS[name];
  if (place === undefined)
    throw new Error(`${name} belongs to no command: remove its method, or add it to OF_SINGLE_CALLS`);
  if (place === null) return { kind: 'message', types: [], fields: [] };
  return asMessage(valueOfName(sources, `src/schema/${place[0]}.ts`, place[1]), place[1]);
}

/** @param {import('./notation.mjs').Value | undefined} value @param {string} constant */
function asMessage(value, constant) {
  if (value?.kind !== 'message') throw new Error(`${constant} declares no message`);
  return value;
}
