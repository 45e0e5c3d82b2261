/** Queries the members of a ZooKeeper ensemble for their state and their client connections. */
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { type Pods, pollUntil } from "../cluster/kube.ts";

/** Sends a four-letter command to a member, and returns the response. */
export async function sendFourLetterWord(host: string, asked: string): Promise<string> {
  const socket = connect(2181, host);
  socket.end(asked);
  return text(socket);
}

/** Sends a four-letter command to a member from inside its pod, and returns the response. */
export async function fourLetterWordInPod(pods: Pods, member: number, asked: string): Promise<string> {
  const script = `exec 3<>/dev/tcp/127.0.0.1/2181; echo ${asked} >&3; cat <&3`;
  return (await pods.exec(`zookeeper-${member}`, ["bash", "-c", script])).output;
}

/** Waits until the ensemble has a leader, and returns the leader's ordinal. */
export async function waitForEnsembleLeader(pods: Pods, members: number): Promise<number> {
  const found = await pollUntil("a member leads", 60, async () => {
    for (let member = 0; member < members; member++) {
      const answer = await fourLetterWordInPod(pods, member, "srvr").catch(() => "");
      if (answer.includes("Mode: leader")) return { member };
    }
    return false;
  });
  return found.member;
}

/** The state of an established connection in /proc/net/tcp. */
const ESTABLISHED = "01";

/** Returns the IPv4 addresses that have an open connection to a port of a pod, according to /proc/net (proc(5)). */
export async function connectedAddresses(pods: Pods, pod: string, port: number): Promise<string[]> {
  const { output } = await pods.exec(pod, ["cat", "/proc/net/tcp", "/proc/net/tcp6"]);
  const wanted = port.toString(16).toUpperCase().padStart(4, "0");
  return output.split("\n").flatMap((line) => {
    const [, local = "", remote = "", state] = line.trim().split(/\s+/);
    if (state !== ESTABLISHED || !local.endsWith(`:${wanted}`)) return [];
    // The last 32 bits are the IPv4 address in little-endian order, even if the address is mapped into IPv6.
    const [hex = ""] = remote.split(":");
    return [[6, 4, 2, 0].map((at) => Number.parseInt(hex.slice(-8).slice(at, at + 2), 16)).join(".")];
  });
}
