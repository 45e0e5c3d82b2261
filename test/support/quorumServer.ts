/** A controller on loopback that answers one question: who leads the metadata quorum. */
import { type AddressInfo, createServer, type Server } from "node:net";
import { int16, int32, list, NONE, TAGS, text } from "../../components/brokers/sidecar/protocol/wire.ts";

const int64 = (value: number) => Buffer.concat([int32(0), int32(value)]);

/** Answers DescribeQuorum as the only voter, or as one that does not lead. */
export async function quorumServer(leading: () => number | undefined): Promise<Server> {
  const server = createServer((socket) => {
    socket.once("data", () => {
      const id = leading();
      const { port } = server.address() as AddressInfo;
      const one = Buffer.concat([int32(id ?? 0), Buffer.alloc(16), int64(1), int64(1), int64(1), TAGS]);
      const voters = list(id === undefined ? [] : [one]);
      const state = [int32(0), int16(id === undefined ? 6 : 0), NONE, int32(id ?? -1), int32(1), int64(1)];
      const partition = Buffer.concat([...state, voters, list([]), TAGS]);
      const listener = Buffer.concat([text("CONTROLLER"), text("127.0.0.1"), int16(port), TAGS]);
      const nodes = id === undefined ? [] : [Buffer.concat([int32(id), list([listener]), TAGS])];
      const topic = Buffer.concat([text("__cluster_metadata"), list([partition]), TAGS]);
      const answer = Buffer.concat([int32(0), TAGS, int16(0), NONE, list([topic]), list(nodes), TAGS]);
      socket.end(Buffer.concat([int32(answer.length), answer]));
    });
  });
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
  return server;
}
