/** Requests about groups that the client library does not have: share groups (KIP-932) and those of Kafka Streams (KIP-1071). */
import { createAPI, type Reader, Writer } from "@platformatic/kafka";

const STREAMS_GROUP = 89;
const SHARE_GROUP = 77;
const SHARE_OFFSETS = 90;

export interface GroupMembers {
  readonly errorCode: number;
  readonly groupId: string;
  readonly members: number;
}

export interface ShareOffsets {
  readonly groupId: string;
  readonly errorCode: number;
  readonly topics: readonly {
    readonly name: string;
    readonly partitions: readonly {
      readonly partitionIndex: number;
      /** Of the first record that the group is not done with. */
      readonly startOffset: bigint;
      /** -1 where nobody has counted yet. */
      readonly lag: bigint;
      readonly errorCode: number;
    }[];
  }[];
}

const strings = (reader: Reader): void => {
  reader.readArray((item) => item.readString(), true, false);
};

const groupsRequest = (ids: readonly string[]) =>
  Writer.create()
    .appendArray([...ids], (writer, id) => writer.appendString(id), true, false)
    .appendBoolean(false)
    .appendTaggedFields();

/** What groups of either kind begin with. */
function readGroup(reader: Reader): { errorCode: number; groupId: string } {
  const errorCode = reader.readInt16();
  reader.readNullableString();
  const groupId = reader.readString();
  reader.readString();
  reader.readInt32();
  reader.readInt32();
  return { errorCode, groupId };
}

/** Members of share groups. */
const shareGroupDescribe = createAPI<[ids: readonly string[]], { groups: GroupMembers[] }>(
  SHARE_GROUP,
  1,
  groupsRequest,
  (_correlation, _key, _version, reader) => {
    reader.readInt32();
    const groups = reader.readArray((item) => {
      const group = readGroup(item);
      item.readString();
      const members = item.readArray((member) => {
        member.readString();
        member.readNullableString();
        member.readInt32();
        member.readString();
        member.readString();
        strings(member);
        member.readArray((assigned) => {
          assigned.readUUID();
          assigned.readString();
          assigned.readArray((index) => index.readInt32(), true, false);
        });
        // Those of the assignment.
        member.readTaggedFields();
      });
      item.readInt32();
      return { ...group, members: members.length };
    });
    reader.readTaggedFields();
    return { groups };
  },
);

/** Members of one group of Kafka Streams: how many there are stands before all that is told of them. */
const streamsGroupDescribe = createAPI<[id: string], GroupMembers>(
  STREAMS_GROUP,
  0,
  (id: string) => groupsRequest([id]),
  (_correlation, _key, _version, reader) => {
    const ONE_AND_ITS_COUNT = 1;
    const topic = (info: Reader): void => {
      info.readString();
      info.readInt32();
      info.readInt16();
      info.readArray((config) => {
        config.readString();
        config.readString();
      });
    };
    reader.readInt32();
    reader.readUnsignedVarInt();
    const group = readGroup(reader);
    if (reader.readInt8() >= 0) {
      reader.readInt32();
      reader.readNullableArray((part) => {
        part.readString();
        strings(part);
        strings(part);
        part.readArray(topic);
        part.readArray(topic);
      });
      reader.readTaggedFields();
    }
    return { ...group, members: reader.readUnsignedVarInt() - ONE_AND_ITS_COUNT };
  },
);

/** @param version 1 tells the lag, too (KIP-1226) */
const shareOffsets = (version: 0 | 1) =>
  createAPI<[ids: readonly string[]], { groups: ShareOffsets[] }>(
    SHARE_OFFSETS,
    version,
    (ids: readonly string[]) =>
      Writer.create()
        // Of each group all that it has.
        .appendArray([...ids], (writer, id) => writer.appendString(id).appendArray(null, () => undefined))
        .appendTaggedFields(),
    (_correlation, _key, _version, reader) => {
      reader.readInt32();
      const groups = reader.readArray((group) => {
        const groupId = group.readString();
        const topics = group.readArray((topic) => {
          const name = topic.readString();
          topic.readUUID();
          const partitions = topic.readArray((partition) => {
            const [partitionIndex, startOffset] = [partition.readInt32(), partition.readInt64()];
            partition.readInt32();
            const lag = version === 0 ? -1n : partition.readInt64();
            const errorCode = partition.readInt16();
            partition.readNullableString();
            return { partitionIndex, startOffset, lag, errorCode };
          });
          return { name, partitions };
        });
        const errorCode = group.readInt16();
        group.readNullableString();
        return { groupId, errorCode, topics };
      });
      reader.readTaggedFields();
      return { groups };
    },
  );

export const GROUP_APIS = {
  ShareGroupDescribe: shareGroupDescribe,
  StreamsGroupDescribe: streamsGroupDescribe,
  ShareGroupOffsets: shareOffsets(1),
  FormerShareGroupOffsets: shareOffsets(0),
} as const;
