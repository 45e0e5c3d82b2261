/** A temporary MariaDB server for one test, on loopback. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { findFreePorts } from "../../../bench/brokers.ts";
import { pollUntil } from "../cluster/kube.ts";
import { ensureDebianPackages } from "./programs.ts";

const run = promisify(execFile);
/** The user that runs the server, because MariaDB refuses to run as root. */
const NOBODY = { uid: 65534, gid: 65534 };
const LOGIN = { username: "cdc", password: "not-a-secret-of-anybody" };

export interface Mariadb {
  readonly port: number;
  readonly login: typeof LOGIN;
  sql(text: string): Promise<void>;
  stop(): Promise<void>;
}

/** Starts an empty server with a row-based binary log for change data capture. */
export async function startMariadb(): Promise<Mariadb> {
  await ensureDebianPackages({ "mariadb-server": "/usr/sbin/mariadbd" });
  const folder = mkdtempSync(join(tmpdir(), "mariadb-"));
  chownSync(folder, NOBODY.uid, NOBODY.gid);
  const [data, socket] = [join(folder, "data"), join(folder, "socket")];
  const files = ["--no-defaults", `--datadir=${data}`];
  await run("mariadb-install-db", [...files, "--auth-root-authentication-method=normal"], { ...NOBODY, cwd: folder });
  const [port = 0] = await findFreePorts(1);
  const log = ["--server-id=1", "--log-bin=changes", "--binlog-format=ROW", "--binlog-row-image=FULL"];
  const listens = ["--bind-address=127.0.0.1", `--port=${port}`, `--socket=${socket}`];
  const server = spawn("mariadbd", [...files, ...log, ...listens], { ...NOBODY, cwd: folder, stdio: "ignore" });
  const sql = async (text: string): Promise<void> => {
    await run("mariadb", ["--no-defaults", "-u", "root", "-S", socket, "-e", text]);
  };
  await pollUntil("MariaDB answers", 60, () =>
    sql("select 1").then(
      () => true,
      () => false,
    ),
  );
  await sql(
    `create user ${LOGIN.username}@localhost identified by '${LOGIN.password}'; grant all on *.* to ${LOGIN.username}@localhost`,
  );
  return {
    port,
    login: LOGIN,
    sql,
    stop: async () => {
      server.kill("SIGTERM");
      await once(server, "exit");
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
