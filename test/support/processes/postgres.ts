/** A temporary PostgreSQL server for one test. It runs on this machine, at an address that pods can reach. */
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
/** The user that runs the server, because PostgreSQL refuses to run as root. */
const NOBODY = { uid: 65534, gid: 65534 };
const LOGIN = { username: "shop", password: "not-a-secret-of-anybody" };

export interface Postgres {
  readonly host: string;
  readonly port: number;
  readonly login: typeof LOGIN;
  /** Runs SQL statements and returns the result, with one line for each row and `|` between the columns. */
  sql(text: string): Promise<string>;
  stop(): Promise<void>;
}

/** Starts an empty server with logical decoding enabled. The database and the user are both named `shop`. */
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
      // SIGINT requests a fast shutdown, which does not wait for connected clients.
      server.kill("SIGINT");
      await once(server, "exit");
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
