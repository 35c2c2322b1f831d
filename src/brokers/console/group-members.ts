/** Reads the members of a consumer group, for both protocols: `classic` and `consumer`. */
import { type API, createAPI, Reader, ResponseError, Writer } from '@platformatic/kafka';
import type { describeGroupsV5 } from '@platformatic/kafka/apis';
import type { GroupMember } from '../readings.ts';

type Assigned = GroupMember['assigned'][number];

/** The members of a `classic` group. Only consumers have partitions in their assignment. */
export function classicMembers({ members, protocolType }: describeGroupsV5.DescribeGroupsResponseGroup): GroupMember[] {
  return members.map(({ memberId: id, clientId, clientHost, memberAssignment }) => {
    const isConsumer = protocolType === 'consumer' && memberAssignment.length > 0;
    return { id, clientId, host: hostOf(clientHost), assigned: isConsumer ? assignedIn(memberAssignment) : [] };
  });
}

function assignedIn(bytes: Buffer): readonly Assigned[] {
  const reader = Reader.from(bytes);
  const versionBytes = 2;
  reader.skip(versionBytes);
  return reader.readArray(
    () => ({ topic: reader.readString(false), partitions: reader.readArray(() => reader.readInt32(), false, false) }),
    false,
    false,
  );
}

export interface DescribedGroup {
  readonly groupId: string;
  readonly members: readonly GroupMember[];
}

type DescribeApi = API<[groups: string[]], readonly DescribedGroup[]>;

/** ConsumerGroupDescribe, version 0. The client library has it too, but reads the subscribed topics wrongly. */
export const consumerGroupDescribe: { readonly api: DescribeApi } = { api: groupDescribeApi(69, 0, memberIn) };

/** ConsumerGroupDescribe and ShareGroupDescribe differ only in the fields of a member. */
export function groupDescribeApi(
  key: number,
  version: number,
  readMember: (reader: Reader) => GroupMember,
): DescribeApi {
  return createAPI(
    key,
    version,
    (groups: string[]) =>
      Writer.create()
        .appendArray(groups, (writer, group) => writer.appendString(group), true, false)
        .appendBoolean(false)
        .appendTaggedFields(),
    (_correlation, _key, _version, reader) => {
      reader.readInt32(); // throttle time
      const errors: Record<string, [number, string | null]> = {};
      const groups = reader.readArray((_, index): DescribedGroup => {
        const code = reader.readInt16();
        const message = reader.readNullableString();
        if (code !== 0) errors[`/groups/${index}`] = [code, message];
        const groupId = reader.readString();
        reader.readString(); // state
        reader.readInt32(); // epoch of the group
        reader.readInt32(); // epoch of the assignment
        reader.readString(); // assignor
        const members = reader.readArray(() => readMember(reader));
        reader.readInt32(); // authorized operations
        return { groupId, members };
      });
      if (Object.keys(errors).length > 0) throw new ResponseError(key, version, errors, groups);
      return groups;
    },
  );
}

function memberIn(reader: Reader): GroupMember {
  const id = reader.readString();
  reader.readNullableString(); // instance
  reader.readNullableString(); // rack
  reader.readInt32(); // epoch
  const [clientId, host] = [reader.readString(), hostOf(reader.readString())];
  reader.readArray(() => reader.readString(), true, false); // subscribed topics
  reader.readNullableString(); // subscribed pattern
  const assigned = assignmentIn(reader);
  assignmentIn(reader); // target assignment
  return { id, clientId, host, assigned };
}

export function assignmentIn(reader: Reader): readonly Assigned[] {
  const assigned = reader.readArray(() => {
    reader.readUUID();
    return { topic: reader.readString(), partitions: reader.readArray(() => reader.readInt32(), true, false) };
  });
  reader.readTaggedFields();
  return assigned;
}

/** Java's addresses begin with a slash. */
export function hostOf(host: string): string {
  return host.replace(/^\//, '');
}
