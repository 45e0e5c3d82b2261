import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ServerLoggers, watchLogLevels } from "../../../../../components/brokers/job/sidecar/logLevels.ts";
import type { LoggerLevels } from "../../../../../components/brokers/job/sidecar/protocol/requests.ts";
import { nodeLoggingConfig } from "../../../../../components/shared/logging.ts";
import { AUDIT_LOGGER, type LogLevels, NOISY_LOGGERS } from "../../../../../kafka/logLevels.ts";

const [RAFT, CLIENT, STATE] = ["kafka.raft", "kafka.raft.Client", "kafka.raft.State"];
const [MANAGER, LIBRARY] = ["kafka.log.Manager", "org.library.Codec"];
const POLLS_PER_MINUTE = 12;

/** Imitates log4j, where a logger without a level inherits one, and Kafka, which only sets loggers that exist. */
class FakeServer implements ServerLoggers {
  readonly classes = [CLIENT, STATE, MANAGER, LIBRARY];
  readonly configured = new Map([
    ["root", "INFO"],
    [AUDIT_LOGGER, "DEBUG"],
    [NOISY_LOGGERS.request, "WARN"],
  ]);
  /** Each `logger=level` that was in effect at any moment. */
  readonly history = new Set<string>();
  requests = 0;
  fails: "reads" | "responses" | undefined;

  level(logger: string): string {
    return this.configured.get(logger) ?? this.level(logger.includes(".") ? logger.replace(/\.[^.]*$/, "") : "root");
  }
  get levels(): LoggerLevels {
    return new Map([...this.configured.keys(), ...this.classes].map((logger) => [logger, this.level(logger)]));
  }
  read(): Promise<LoggerLevels> {
    this.requests += 1;
    return this.fails === "reads" ? Promise.reject(new Error("connection refused")) : Promise.resolve(this.levels);
  }
  set(levels: LoggerLevels): Promise<void> {
    this.requests += 1;
    for (const [logger, level] of levels) {
      assert.ok(this.levels.has(logger), `${logger} does not exist`);
      this.configured.set(logger, level);
      for (const entry of this.levels) this.history.add(entry.join("="));
    }
    return this.fails === "responses" ? Promise.reject(new Error("no answer")) : Promise.resolve();
  }
}

describe("the sidecar's log levels", () => {
  let folder: string;
  let server: FakeServer;
  let logged: string[];
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "log-levels-"));
    server = new FakeServer();
    logged = [];
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  const declare = (levels: LogLevels | undefined) => {
    if (levels) writeFileSync(join(folder, "declared"), JSON.stringify(levels));
    else rmSync(join(folder, "declared"));
  };
  const levelsOf = (...loggers: string[]) => loggers.map((logger) => server.level(logger));

  /** Starts a sidecar and waits for its first check. Returns a function that runs more checks. */
  async function startSidecar(applied = "applied"): Promise<(polls?: number) => Promise<void>> {
    const sidecar = new EventEmitter();
    const files = {
      declared: join(folder, "declared"),
      log4j: [join(folder, "missing"), join(folder, "log4j")],
      applied: join(folder, applied),
    };
    const pause = () => {
      setImmediate(() => sidecar.emit("paused"));
      return once(sidecar, "resumed");
    };
    void watchLogLevels(files, server, (line) => logged.push(line), pause);
    await once(sidecar, "paused");
    return async (polls = 1) => {
      for (let count = 0; count < polls; count += 1) {
        sidecar.emit("resumed");
        await once(sidecar, "paused");
      }
    };
  }

  it("send no request and write no file if the stack has never declared a level", async () => {
    const poll = await startSidecar();
    await poll(2 * POLLS_PER_MINUTE);
    assert.deepEqual([server.requests, logged, readdirSync(folder)], [0, [], []]);
  });

  it("apply to the classes of a package at the next poll, and are reverted when the file is removed", async () => {
    const poll = await startSidecar();
    declare({ [RAFT]: "debug", [STATE]: "error" });
    await poll();
    assert.deepEqual(levelsOf(CLIENT, STATE, MANAGER), ["DEBUG", "ERROR", "INFO"]);
    declare(undefined);
    await poll();
    assert.deepEqual(levelsOf(CLIENT, STATE, MANAGER), ["INFO", "INFO", "INFO"]);
    assert.deepEqual(logged, [
      'log levels: set 2 loggers to follow {"kafka.raft":"debug","kafka.raft.State":"error"}',
      "log levels: set 2 loggers to follow {}",
    ]);

    server.configured.set(CLIENT, "TRACE");
    await poll(POLLS_PER_MINUTE);
    await startSidecar();
    assert.equal(server.level(CLIENT), "TRACE", "after the removal, a level that is set by hand stays");
  });

  it("apply to a logger that is created later, with one check per minute", async () => {
    declare({ [RAFT]: "debug" });
    const poll = await startSidecar();
    server.classes.push(`${RAFT}.Late`);
    server.requests = 0;
    await poll(POLLS_PER_MINUTE - 1);
    assert.equal(server.requests, 0);
    await poll();
    assert.equal(server.level(`${RAFT}.Late`), "DEBUG");
  });

  it("undo a level that was set by hand only on the loggers that they cover", async () => {
    declare({ kafka: "error" });
    const poll = await startSidecar();
    for (const logger of [CLIENT, LIBRARY, NOISY_LOGGERS.request]) server.configured.set(logger, "INFO");
    server.configured.set("root", "WARN");
    await poll(POLLS_PER_MINUTE);
    assert.deepEqual(levelsOf(CLIENT, LIBRARY, NOISY_LOGGERS.request, "root", AUDIT_LOGGER), [
      "ERROR",
      "INFO",
      "INFO",
      "WARN",
      "DEBUG",
    ]);
  });

  it("never let a logger inherit a level that is not meant for it, and leave the others inheriting", async () => {
    declare({ root: "trace", "org.library": "info" });
    await startSidecar();
    assert.deepEqual(levelsOf(CLIENT, LIBRARY), ["TRACE", "INFO"]);
    assert.ok(!server.history.has(`${LIBRARY}=TRACE`));
    assert.ok(!server.configured.has(CLIENT));
  });

  it("override an explicit level on a logger below the changed logger", async () => {
    server.configured.set(CLIENT, "DEBUG");
    declare({ root: "warn" });
    await startSidecar();
    assert.deepEqual(levelsOf(CLIENT, MANAGER), ["WARN", "WARN"]);
  });

  it("are removed by a sidecar that was down at the time, even if its last request got no response", async () => {
    declare({ [RAFT]: "debug" });
    server.fails = "responses";
    await startSidecar();
    assert.equal(server.level(CLIENT), "DEBUG");
    server.fails = undefined;
    declare(undefined);
    await startSidecar();
    assert.equal(server.level(CLIENT), "INFO");
  });

  for (const version of ["3.9.2", "4.3.1"])
    it(`are removed from a Kafka ${version} server whenever it starts with an outdated log4j file`, async () => {
      const { text } = nodeLoggingConfig({ version, logVolume: false, levels: { [RAFT]: "debug" } });
      writeFileSync(join(folder, "log4j"), text);
      const poll = await startSidecar();
      server.configured.set(RAFT, "DEBUG");
      await poll(POLLS_PER_MINUTE);
      assert.deepEqual(levelsOf(RAFT, CLIENT), ["INFO", "INFO"]);
    });

  it("are tried again at each poll after a failure, which is logged once", async () => {
    declare({ [RAFT]: "debug" });
    server.fails = "reads";
    const poll = await startSidecar();
    await poll(3);
    assert.deepEqual(logged, ["log levels: not applied yet: connection refused"]);
    server.fails = undefined;
    await poll();
    assert.equal(server.level(CLIENT), "DEBUG");
  });

  it("stay as they are while the file is not JSON", async () => {
    declare({ [RAFT]: "debug" });
    const poll = await startSidecar();
    writeFileSync(join(folder, "declared"), "{");
    await poll();
    assert.equal(server.level(CLIENT), "DEBUG");
    assert.match(logged.at(-1) ?? "", /not applied yet: .*JSON/);
  });

  it("are set and removed even if their names cannot be stored", async () => {
    declare({ [RAFT]: "debug" });
    const poll = await startSidecar("no-such-folder/applied");
    assert.equal(server.level(CLIENT), "DEBUG");
    assert.match(logged[0] ?? "", /while the sidecar restarts may stay: ENOENT/);
    declare(undefined);
    await poll();
    assert.equal(server.level(CLIENT), "INFO");
  });
});
