/** Parses responses that are laid out as in Kafka's ShareGroupDescribeResponse.json and StreamsGroupDescribeResponse.json. */
import assert from "node:assert/strict";
import { type Connection, Reader, Writer } from "@platformatic/kafka";
import { SHARE_AND_STREAMS_GROUP_APIS } from "../../../../kafka/client/groupApis.ts";

const { ShareGroupDescribe, StreamsGroupDescribe } = SHARE_AND_STREAMS_GROUP_APIS;
const strings = (writer: Writer, values: string[]): Writer =>
  writer.appendArray(values, (item, value) => item.appendString(value), true, false);
const header = (writer: Writer): Writer =>
  writer.appendInt16(0).appendString(null).appendString("app").appendString("Stable").appendInt32(1).appendInt32(1);

type Parse = (correlation: number, key: number, version: number, reader: Reader) => unknown;

/** Returns a connection that gives every request the same response. */
function responding(writeGroup: (writer: Writer) => void): Connection {
  const response = Writer.create().appendInt32(0).appendArray([0], writeGroup).appendTaggedFields();
  const send = (key: number, version: number, _request: unknown, parse: Parse, ...rest: unknown[]): void => {
    (rest.at(-1) as (error: null, value: unknown) => void)(null, parse(1, key, version, Reader.from(response.buffer)));
  };
  return { send } as unknown as Connection;
}

describe("the topics of a group's members", () => {
  it("are the subscriptions in a share group", async () => {
    const connection = responding((group) => {
      header(group).appendString("simple");
      group.appendArray([["orders", "logs"], ["logs"]], (member, topics) => {
        member.appendString("id").appendString(null).appendInt32(1).appendString("client").appendString("/10.0.0.1");
        strings(strings(member, topics), []).appendTaggedFields();
      });
      group.appendInt32(0);
    });
    const { groups } = await ShareGroupDescribe.async(connection, ["app"]);
    assert.deepEqual(groups[0]?.topicsByMember, [["orders", "logs"], ["logs"]]);
  });

  it("are the topics that the topology reads in a Streams group", async () => {
    const topicInfo = (info: Writer, name: string): void => {
      strings(info.appendString(name).appendInt32(1).appendInt16(1), []);
    };
    const connection = responding((group) => {
      header(group).appendInt8(1).appendInt32(0);
      group.appendArray(["0"], (part, id) => {
        strings(strings(part.appendString(id), ["orders"]), ["app-sink"]);
        part.appendArray(["app-changelog"], topicInfo).appendArray(["app-repartition"], topicInfo);
      });
      // The parser reads only the length of the members' list.
      group.appendTaggedFields().appendUnsignedVarInt(3);
    });
    const { topicsByMember } = await StreamsGroupDescribe.async(connection, "app");
    const topics = ["orders", "app-changelog", "app-repartition"];
    assert.deepEqual(topicsByMember, [topics, topics]);
  });
});
