/** Runs functions.ts and program7152b08.ts without an engine, and prints what they return as JSON. */
import * as pulumi from "@pulumi/pulumi";

await pulumi.runtime.setMocks({
  newResource: ({ name, inputs }) => ({ id: name, state: { ...(inputs as object), result: name, b64Url: name } }),
  call: ({ token }) => {
    throw new Error(`${token}: expected no call of a provider`);
  },
});
const { functions, parts } = await import("./functions.ts");
const { program } = await import("./program7152b08.ts");
pulumi.output({ functions: functions(), parts: await parts(), program: program() }).apply((results) => {
  console.log(JSON.stringify(results));
});
