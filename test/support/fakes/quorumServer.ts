/** A fake controller on loopback that only reports the leader of the metadata quorum. */
import { type AddressInfo, createServer, type Server } from "node:net";
import {
  encodeCompactArray,
  encodeCompactString,
  encodeInt16,
  encodeInt32,
  NO_TAGGED_FIELDS,
  NULL_COMPACT_STRING,
} from "../../../components/brokers/job/sidecar/protocol/wire.ts";

const int64 = (value: number) => Buffer.concat([encodeInt32(0), encodeInt32(value)]);

/** Starts a server that answers DescribeQuorum as the only voter, or as a non-leader if `leading` returns undefined. */
export async function quorumServer(leading: () => number | undefined): Promise<Server> {
  const server = createServer((socket) => {
    socket.once("data", () => {
      const id = leading();
      const { port } = server.address() as AddressInfo;
      const one = Buffer.concat([
        encodeInt32(id ?? 0),
        Buffer.alloc(16),
        int64(1),
        int64(1),
        int64(1),
        NO_TAGGED_FIELDS,
      ]);
      const voters = encodeCompactArray(id === undefined ? [] : [one]);
      const state = [
        encodeInt32(0),
        encodeInt16(id === undefined ? 6 : 0),
        NULL_COMPACT_STRING,
        encodeInt32(id ?? -1),
        encodeInt32(1),
        int64(1),
      ];
      const partition = Buffer.concat([...state, voters, encodeCompactArray([]), NO_TAGGED_FIELDS]);
      const listener = Buffer.concat([
        encodeCompactString("CONTROLLER"),
        encodeCompactString("127.0.0.1"),
        encodeInt16(port),
        NO_TAGGED_FIELDS,
      ]);
      const nodes =
        id === undefined ? [] : [Buffer.concat([encodeInt32(id), encodeCompactArray([listener]), NO_TAGGED_FIELDS])];
      const topic = Buffer.concat([
        encodeCompactString("__cluster_metadata"),
        encodeCompactArray([partition]),
        NO_TAGGED_FIELDS,
      ]);
      const answer = Buffer.concat([
        encodeInt32(0),
        NO_TAGGED_FIELDS,
        encodeInt16(0),
        NULL_COMPACT_STRING,
        encodeCompactArray([topic]),
        encodeCompactArray(nodes),
        NO_TAGGED_FIELDS,
      ]);
      socket.end(Buffer.concat([encodeInt32(answer.length), answer]));
    });
  });
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
  return server;
}
