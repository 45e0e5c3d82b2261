/** A PostgreSQL of its own for a test: on this machine, where pods reach it, and gone afterwards. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { findFreePorts } from "../../../bench/brokers.ts";
import { EMBEDDED_NETWORK } from "../../../local/layout.ts";
import { pollUntil } from "../cluster/kube.ts";
import { ensureDebianPackages } from "./programs.ts";

const run = promisify(execFile);
const BIN = "/usr/lib/postgresql/15/bin";
/** It refuses to run as root. */
const NOBODY = { uid: 65534, gid: 65534 };
const LOGIN = { username: "shop", password: "not-a-secret-of-anybody" };

export interface Postgres {
  readonly host: string;
  readonly port: number;
  readonly login: typeof LOGIN;
  /** Runs statements, and gives what they found: a line a row, columns with a bar between them. */
  sql(text: string): Promise<string>;
  stop(): Promise<void>;
}

/** Starts an empty one whose changes can be followed, with a database and a user of the name `shop`. */
export async function startPostgres(): Promise<Postgres> {
  await ensureDebianPackages({ "postgresql-15": `${BIN}/postgres` });
  const folder = mkdtempSync(join(tmpdir(), "postgres-"));
  const [data, pwfile] = [join(folder, "data"), join(folder, "password")];
  mkdirSync(data);
  writeFileSync(pwfile, LOGIN.password);
  for (const path of [folder, data, pwfile]) chownSync(path, NOBODY.uid, NOBODY.gid);
  const init = ["--auth=scram-sha-256", `--username=${LOGIN.username}`, `--pwfile=${pwfile}`, "--locale=C"];
  await run(`${BIN}/initdb`, ["-D", data, "--encoding=UTF8", "--no-sync", ...init], { ...NOBODY, cwd: folder });
  writeFileSync(join(data, "pg_hba.conf"), `host all all ${EMBEDDED_NETWORK.pods} scram-sha-256\n`);

  const [port = 0] = await findFreePorts(1);
  const settings = [
    `listen_addresses=${EMBEDDED_NETWORK.node}`,
    `port=${port}`,
    "wal_level=logical",
    "unix_socket_directories=",
  ];
  const server = spawn(`${BIN}/postgres`, ["-D", data, ...settings.flatMap((one) => ["-c", one])], {
    ...NOBODY,
    cwd: folder,
    stdio: "ignore",
  });
  const sql = async (text: string, database = LOGIN.username): Promise<string> => {
    const to = ["-h", EMBEDDED_NETWORK.node, "-p", String(port), "-U", LOGIN.username, "-d", database];
    const { stdout } = await run("psql", [...to, "-v", "ON_ERROR_STOP=1", "-qAtc", text], {
      env: { ...process.env, PGPASSWORD: LOGIN.password },
    });
    return stdout.trim();
  };
  await pollUntil("PostgreSQL answers", 60, async () => (await sql("select 1", "postgres")) === "1");
  await sql(`create database ${LOGIN.username}`, "postgres");
  return {
    host: EMBEDDED_NETWORK.node,
    port,
    login: LOGIN,
    sql,
    stop: async () => {
      // Without waiting for those that are connected.
      server.kill("SIGINT");
      await once(server, "exit");
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
