/** Counts the connections that Node.js processes open to one port, whichever HTTP library they use. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export interface ConnectionCounter {
  /** The variables that make a process and its children report their connections. */
  readonly env: Readonly<Record<string, string>>;
  /** Returns the number of connections since the previous call. */
  take(): number;
}

/** @param folder a temporary folder */
export function createConnectionCounter(folder: string, port: number): ConnectionCounter {
  const [hook, marks] = [join(folder, "count-connections.cjs"), join(folder, "connections")];
  writeFileSync(marks, "");
  writeFileSync(
    hook,
    `const { prototype } = require("node:net").Socket;
const { connect } = prototype;
prototype.connect = function (...args) {
  this.once("connect", () => {
    if (this.remotePort === ${port}) require("node:fs").appendFileSync(${JSON.stringify(marks)}, ".");
  });
  return connect.apply(this, args);
};
`,
  );
  return {
    env: { NODE_OPTIONS: `${process.env["NODE_OPTIONS"] ?? ""} --require ${JSON.stringify(hook)}` },
    take() {
      const { length } = readFileSync(marks);
      writeFileSync(marks, "");
      return length;
    },
  };
}
