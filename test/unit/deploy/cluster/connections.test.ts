import assert from "node:assert/strict";
import {
  formatClientTcpConnections,
  formatConnectionTable,
  parseTcpPeers,
} from "../../../../deploy/cluster/connections.ts";

/**
 * The TCP tables of a broker's pod. They contain two listeners, an outgoing connection to a peer, and clients that use
 * IPv4, IPv4-mapped IPv6 and IPv6.
 */
const TABLES = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 00000000:2384 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000        0 1 1 0 100 0 0 10 0
   1: 0500F40A:2384 0700F40A:C350 01 00000000:00000000 00:00000000 00000000  1000        0 2 1 0 20 4 30 10 -1
   2: 0500F40A:C351 0800F40A:2383 01 00000000:00000000 00:00000000 00000000  1000        0 3 1 0 20 4 30 10 -1
   3: 0500F40A:2384 0900F40A:C352 06 00000000:00000000 00:00000000 00000000  1000        0 4 1 0 20 4 30 10 -1
  sl  local_address                         remote_address                        st tx_queue rx_queue tr tm->when retrnsmt
   0: 00000000000000000000000000000000:23E8 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000
   1: 0000000000000000FFFF00000500F40A:23E8 0000000000000000FFFF00000A00F40A:D431 01 00000000:00000000 00:00000000
   2: 000000FD000000000000000001000000:23E8 000000FD000000000000000002000000:D431 01 00000000:00000000 00:00000000
`;

describe("connections to brokers", () => {
  it("include only established inbound connections, with readable IPv4 and IPv6 addresses", () => {
    assert.deepEqual(parseTcpPeers(TABLES), [
      { port: 9092, address: "10.244.0.7" },
      { port: 9192, address: "10.244.0.10" },
      { port: 9192, address: "fd00::2" },
    ]);
  });

  it("are marked if the next deployment closes them", () => {
    const of = (port: number, closes: boolean) => ({ port, from: "shop/orders-0", count: 2, closes });
    assert.equal(
      formatClientTcpConnections([of(9092, true), of(9192, false)]),
      "9092  shop/orders-0  2  closes\n9192  shop/orders-0  2",
    );
    assert.match(formatClientTcpConnections([]), /^No clients are connected/);
  });

  it("have their team and contact in the table", () => {
    const table = formatConnectionTable([
      { port: 9092, from: "billing/api-0", count: 2, closes: true, team: "billing", contact: "#billing" },
      { port: 9192, from: "10.0.0.7", count: 1, closes: false, team: null, contact: null },
    ]);
    assert.deepEqual(table.split("\n"), [
      "PORT  CLIENT         CONNECTIONS  TEAM     CONTACT",
      "9092  billing/api-0  2            billing  #billing  closes with the next deployment",
      "9192  10.0.0.7       1            -        -",
    ]);
  });
});
