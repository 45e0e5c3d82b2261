/**
 * Implements the group requests that the client library lacks, for share groups (KIP-932) and Kafka Streams groups
 * (KIP-1071).
 */
import { createAPI, type Reader, Writer } from "@platformatic/kafka";

const STREAMS_GROUP = 89;
const SHARE_GROUP = 77;
const SHARE_OFFSETS = 90;

export interface GroupMemberCount {
  readonly errorCode: number;
  readonly groupId: string;
  readonly members: number;
  /** The topics that each member reads. */
  readonly topicsByMember: readonly (readonly string[])[];
}

export interface ShareGroupOffsets {
  readonly groupId: string;
  readonly errorCode: number;
  readonly topics: readonly {
    readonly name: string;
    readonly partitions: readonly {
      readonly partitionIndex: number;
      /** The offset of the first record that the group has not finished processing. */
      readonly startOffset: bigint;
      /** The lag, or -1 if it has not been computed yet. */
      readonly lag: bigint;
      readonly errorCode: number;
    }[];
  }[];
}

const readStrings = (reader: Reader): string[] => reader.readArray((item) => item.readString(), true, false);

const groupsRequest = (ids: readonly string[]) =>
  Writer.create()
    .appendArray([...ids], (writer, id) => writer.appendString(id), true, false)
    .appendBoolean(false)
    .appendTaggedFields();

/** Reads the leading fields that share groups and streams groups have in common. */
function readGroupHeader(reader: Reader): { errorCode: number; groupId: string } {
  const errorCode = reader.readInt16();
  reader.readNullableString();
  const groupId = reader.readString();
  reader.readString();
  reader.readInt32();
  reader.readInt32();
  return { errorCode, groupId };
}

/** Counts the members of share groups. */
const shareGroupDescribe = createAPI<[ids: readonly string[]], { groups: GroupMemberCount[] }>(
  SHARE_GROUP,
  1,
  groupsRequest,
  (_correlation, _key, _version, reader) => {
    reader.readInt32();
    const groups = reader.readArray((item) => {
      const group = readGroupHeader(item);
      item.readString();
      const members = item.readArray((member) => {
        member.readString();
        member.readNullableString();
        member.readInt32();
        member.readString();
        member.readString();
        const topics = readStrings(member);
        member.readArray((assigned) => {
          assigned.readUUID();
          assigned.readString();
          assigned.readArray((index) => index.readInt32(), true, false);
        });
        // Skip the tagged fields of the assignment.
        member.readTaggedFields();
        return topics;
      });
      item.readInt32();
      return { ...group, members: members.length, topicsByMember: members };
    });
    reader.readTaggedFields();
    return { groups };
  },
);

/** Counts the members of one Kafka Streams group. The count precedes the member details, so these are not parsed. */
const streamsGroupDescribe = createAPI<[id: string], GroupMemberCount>(
  STREAMS_GROUP,
  0,
  (id: string) => groupsRequest([id]),
  (_correlation, _key, _version, reader) => {
    const COMPACT_ARRAY_LENGTH_OFFSET = 1;
    const readTopicName = (info: Reader): string => {
      const name = info.readString();
      info.readInt32();
      info.readInt16();
      info.readArray((config) => {
        config.readString();
        config.readString();
      });
      return name;
    };
    reader.readInt32();
    reader.readUnsignedVarInt();
    const group = readGroupHeader(reader);
    const topics: string[] = [];
    if (reader.readInt8() >= 0) {
      reader.readInt32();
      reader.readNullableArray((part) => {
        part.readString();
        topics.push(...readStrings(part));
        // Skip the repartition topics that this part writes. Its changelogs and the ones that it reads follow.
        readStrings(part);
        topics.push(...part.readArray(readTopicName), ...part.readArray(readTopicName));
      });
      reader.readTaggedFields();
    }
    const members = reader.readUnsignedVarInt() - COMPACT_ARRAY_LENGTH_OFFSET;
    // All members run the same topology.
    return { ...group, members, topicsByMember: Array.from({ length: members }, () => topics) };
  },
);

/**
 * Creates the API that reads the offsets of share groups.
 * @param version version 1 also returns the lag (KIP-1226)
 */
const createShareOffsetsApi = (version: 0 | 1) =>
  createAPI<[ids: readonly string[]], { groups: ShareGroupOffsets[] }>(
    SHARE_OFFSETS,
    version,
    (ids: readonly string[]) =>
      Writer.create()
        // A null topic list requests all topics of the group.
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

export const SHARE_AND_STREAMS_GROUP_APIS = {
  ShareGroupDescribe: shareGroupDescribe,
  StreamsGroupDescribe: streamsGroupDescribe,
  ShareGroupOffsets: createShareOffsetsApi(1),
  FormerShareGroupOffsets: createShareOffsetsApi(0),
} as const;
