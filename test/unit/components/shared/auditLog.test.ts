import assert from "node:assert/strict";
import { nodeLoggingConfig } from "../../../../components/shared/logging.ts";

const VERSIONS = ["3.9.2", "4.3.1"];
const config = (version: string, audit: boolean, logVolume = true) =>
  nodeLoggingConfig({ version, logVolume, audit }).text;
const setTo = (text: string, key: RegExp): string[] =>
  text.split("\n").flatMap((line) => {
    const at = line.indexOf("=");
    return key.test(line.slice(0, at)) ? [line.slice(at + 1)] : [];
  });

/** Every operation in Kafka 4.3, and whether the audit log records it when it is allowed. */
const OPERATIONS = {
  READ: false,
  WRITE: false,
  CREATE: true,
  DELETE: true,
  ALTER: true,
  DESCRIBE: false,
  CLUSTER_ACTION: false,
  DESCRIBE_CONFIGS: false,
  ALTER_CONFIGS: true,
  IDEMPOTENT_WRITE: false,
  CREATE_TOKENS: true,
  DESCRIBE_TOKENS: false,
  TWO_PHASE_COMMIT: false,
};
const camel = (name: string): string =>
  name.toLowerCase().replace(/(?:^|_)([a-z])/g, (_, first: string) => first.toUpperCase());
const said = (result: string, word: string, operation: string, user = "ann"): string =>
  `Principal = User:${user} is ${result} ${word} = ${operation} from host = 10.0.0.7 on resource = Topic:LITERAL:a\nb for request = X`;
/** Imitates how each logger applies the rendered filter. The cluster tests use the real loggers. */
const KEEPS: Readonly<Record<string, (text: string, line: string) => boolean>> = {
  "3.9.2": (text, line) => setTo(text, /StringToMatch$/).some((part) => line.includes(part)),
  "4.3.1": (text, line) => {
    const [regex = ""] = setTo(text, /\.regex$/);
    const [pattern, flags] = regex.startsWith("(?s)") ? [regex.slice(4), "s"] : [regex, ""];
    return new RegExp(`^${pattern.replaceAll("*+", "*")}$`, flags).test(line);
  },
};

describe("audit log", () => {
  for (const version of VERSIONS) {
    const keeps = (line: string) => KEEPS[version]?.(config(version, true), line);

    it(`R-USR-12 goes to a dedicated, size-limited file on the log volume, or else to the console (Kafka ${version})`, () => {
      const target = (logVolume: boolean) => setTo(config(version, true, logVolume), /^(log4j\.)?appender\.audit\./);
      assert.ok(target(true).includes("/var/log/kafka/audit.log"));
      assert.ok(target(true).includes("100MB") && target(true).includes("10"));
      assert.ok(!config(version, true, false).includes("/var/log/kafka"));
      assert.match(config(version, true, false), /appender\.audit(\.type)?=(org\.apache\.log4j\.)?Console/);
    });

    it(`R-USR-12 records denials, and allowed operations that change something (Kafka ${version})`, () => {
      for (const [operation, kept] of Object.entries(OPERATIONS)) {
        assert.equal(keeps(said("Allowed", "operation", operation)), kept, operation);
        assert.equal(keeps(said("Denied", "operation", operation)), true, operation);
      }
      assert.equal(keeps(said("Denied", "operation", "READ", "CN=ann, O=a b")), true);
      assert.equal(keeps("principal = User:ann is a super user, allowing operation without checking acls."), false);
    });

    it(`is not copied to any other log (Kafka ${version})`, () => {
      assert.deepEqual(setTo(config(version, true), /additivity/), ["false"]);
    });

    it(`is appended to the logging configuration only if authentication is enabled (Kafka ${version})`, () => {
      for (const logVolume of [true, false]) {
        const plain = config(version, false, logVolume);
        assert.equal(plain, nodeLoggingConfig({ version, logVolume }).text);
        assert.doesNotMatch(plain, /audit|authorizer/);
        assert.ok(config(version, true, logVolume).startsWith(plain));
      }
    });

    it(`sets each key once (Kafka ${version})`, () => {
      const keys = config(version, true)
        .trimEnd()
        .split("\n")
        .map((line) => line.slice(0, line.indexOf("=")));
      assert.equal(new Set(keys).size, keys.length);
    });
  }

  it("keeps the denials and changes of a certificate subject that contains the word is", () => {
    const { text } = nodeLoggingConfig({ version: "4.3.1", logVolume: true, audit: true, subjectPrincipals: true });
    for (const user of ["dn:company:CN=this is me", "dn:company:CN=a\nb is c is d", "cert:orders:1", "ann"])
      for (const [operation, kept] of Object.entries(OPERATIONS)) {
        const keeps = (result: string) => KEEPS["4.3.1"]?.(text, said(result, "operation", operation, user));
        assert.deepEqual([keeps("Allowed"), keeps("Denied")], [kept, true], `${user} ${operation}`);
      }
  });

  it("R-USR-12 recognises the operation names of the ZooKeeper-mode authorizer", () => {
    for (const [operation, kept] of Object.entries(OPERATIONS)) {
      const line = said("Allowed", "Operation", camel(operation));
      assert.equal(KEEPS["3.9.2"]?.(config("3.9.2", true), line), kept, line);
    }
  });

  it("has a deny-all filter whose name sorts last, because reload4j orders filters alphabetically", () => {
    const names = [...config("3.9.2", true).matchAll(/audit\.filter\.(\w+)=(\S+)/g)];
    const last = names.toSorted(([, left = ""], [, right = ""]) => (left < right ? -1 : 1)).at(-1);
    assert.match(last?.[2] ?? "", /DenyAllFilter$/);
  });
});
