/** The requests about share groups, which the client library lacks. */
import { type API, createAPI, type Reader, ResponseError, Writer } from '@platformatic/kafka';
import type { GroupMember } from '../readings.ts';
import { assignmentIn, type DescribedGroup, groupDescribeApi, hostOf } from './group-members.ts';

const SHARE_GROUP_DESCRIBE = 77;
export const DESCRIBE_SHARE_GROUP_OFFSETS = 90;
/** The first version of DescribeShareGroupOffsets that has the lag. Kafka 4.1 lacks it. */
export const VERSION_WITH_LAG = 1;

export const shareGroupDescribe: { readonly api: API<[groups: string[]], readonly DescribedGroup[]> } = {
  api: groupDescribeApi(SHARE_GROUP_DESCRIBE, 1, memberIn),
};

function memberIn(reader: Reader): GroupMember {
  const id = reader.readString();
  reader.readNullableString(); // rack
  reader.readInt32(); // epoch
  const [clientId, host] = [reader.readString(), hostOf(reader.readString())];
  reader.readArray(() => reader.readString(), true, false); // subscribed topics
  return { id, clientId, host, assigned: assignmentIn(reader) };
}

export interface ShareGroupOffsets {
  readonly groupId: string;
  readonly partitions: readonly {
    readonly topic: string;
    readonly partition: number;
    /** The first offset that is not acknowledged; negative: the group has none yet. */
    readonly committed: number;
    /** Later messages may be acknowledged too, so only the broker knows this; null: it does not. */
    readonly lag: number | null;
  }[];
}

type OffsetsApi = { readonly api: API<[groups: string[]], readonly ShareGroupOffsets[]> };

export const shareGroupOffsetsV0: OffsetsApi = offsetsApi(0);
export const shareGroupOffsetsV1: OffsetsApi = offsetsApi(VERSION_WITH_LAG);

function offsetsApi(version: number): OffsetsApi {
  const allTopics = 0;
  const request = (groups: string[]): Writer =>
    Writer.create()
      .appendArray(groups, (writer, group) => writer.appendString(group).appendUnsignedVarInt(allTopics))
      .appendTaggedFields();
  return {
    api: createAPI(DESCRIBE_SHARE_GROUP_OFFSETS, version, request, (_correlation, key, _version, reader) => {
      const errors: [string, [number, string | null]][] = [];
      const readError = (): void => {
        const [code, message] = [reader.readInt16(), reader.readNullableString()];
        if (code !== 0) errors.push([`/errors/${errors.length}`, [code, message]]);
      };
      reader.readInt32(); // throttle time
      const groups = reader.readArray((): ShareGroupOffsets => {
        const groupId = reader.readString();
        const topics = reader.readArray(() => {
          const topic = reader.readString();
          reader.readUUID();
          return reader.readArray(() => {
            const [partition, committed] = [reader.readInt32(), Number(reader.readInt64())];
            reader.readInt32(); // leader epoch
            const lag = version < VERSION_WITH_LAG ? -1 : Number(reader.readInt64());
            readError();
            return { topic, partition, committed, lag: lag < 0 ? null : lag };
          });
        });
        readError();
        return { groupId, partitions: topics.flat() };
      });
      if (errors.length > 0) throw new ResponseError(key, version, Object.fromEntries(errors), groups);
      return groups;
    }),
  };
}
