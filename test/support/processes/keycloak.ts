/** A real Keycloak on this machine, from Maven Central. It runs in production mode, with TLS and a database in memory. */
import { spawn } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { once } from "node:events";
import { closeSync, cpSync, mkdtempSync, openSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findFreePorts } from "../../../bench/brokers.ts";
import { sendHttpsRequest } from "../../../components/shared/runtime/https.ts";
import { downloadMavenArchive } from "../../../local/build/maven.ts";
import { buildFolderOnce, cacheFolder, cacheKey } from "../../../local/cache.ts";
import { errorWithLogTail } from "../../../local/errors.ts";
import { runHostCommand } from "../../../local/run.ts";
import { pollUntil } from "../cluster/kube.ts";
import { createTestCa, serverCertificate } from "../security/certificates.ts";
import { findJavaHome } from "./jdk.ts";

const RELEASE = {
  artifact: "org.keycloak:keycloak-quarkus-dist",
  version: "26.7.3",
  sha256: "77657f30b7e90d70f727712ce1c967f430fd6a5e9f458d32d8c6df0635345f47",
};
const JAVA_RELEASES = [21, 25];
const BUILD_OPTIONS = ["--db=dev-mem"];
/** The server handles few requests, so the optimizing compiler would only make its start more expensive. */
const JAVA_OPTIONS = "-Xms128m -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";
const START_SECONDS = 300;

export interface RunningKeycloak {
  /** The base URL, without a trailing slash. */
  readonly url: string;
  /** The PEM certificate of the CA that signed the server's certificate. */
  readonly ca: string;
  /** Runs a shell script in which `kcadm.sh` is logged in as the administrator, and returns its standard output. */
  runAdminScript(script: string): Promise<string>;
  /**
   * Calls the admin REST API, which is much cheaper than `kcadm.sh`.
   * @param path the path below `/admin/`
   * @returns the parsed response, or undefined if it has no body
   */
  callAdminApi(method: string, path: string, body?: object): Promise<unknown>;
  /** Returns a new access token from the client credentials grant. */
  requestToken(realm: string, clientId: string, secret: string): Promise<string>;
  /** Stops the server and deletes its files. */
  stop(): Promise<void>;
}

const keycloakEnvironment = (javaHome: string): NodeJS.ProcessEnv => ({
  PATH: process.env["PATH"],
  JAVA_HOME: javaHome,
  JAVA_OPTS: JAVA_OPTIONS,
});

/** Downloads Keycloak and runs its build step, which would otherwise be repeated at every start. */
function installKeycloak(javaHome: string): Promise<string> {
  const { artifact, version, sha256 } = RELEASE;
  const folder = join(cacheFolder(), cacheKey("keycloak", version, [sha256, BUILD_OPTIONS]));
  return buildFolderOnce(folder, async (temporary) => {
    const log = `${folder}.log`;
    const archive = await downloadMavenArchive(artifact, version, "tar.gz", temporary, log);
    const found = createHash("sha256").update(readFileSync(archive)).digest("hex");
    if (found !== sha256)
      throw new Error(
        `${artifact}:${version} has the SHA-256 ${found}, expected ${sha256}. Delete it from Maven's local repository and try again.`,
      );
    await runHostCommand("tar", ["-xzf", archive, "-C", temporary, "--strip-components=1"], { log });
    rmSync(archive);
    const env = keycloakEnvironment(javaHome);
    await runHostCommand(join(temporary, "bin/kc.sh"), ["build", ...BUILD_OPTIONS], { env, log });
  });
}

/** @param host the only address on which the server listens. It must be an IPv4 address of this machine. */
export async function startKeycloak(host = "127.0.0.1"): Promise<RunningKeycloak> {
  const javaHome = await findJavaHome(JAVA_RELEASES);
  const installation = await installKeycloak(javaHome);
  // Keycloak writes next to its scripts, so each server gets its own copy of them and the cache stays unchanged.
  const home = mkdtempSync(join(tmpdir(), "keycloak-"));
  const file = (name: string) => join(home, name);
  for (const name of ["bin", "conf"]) cpSync(join(installation, name), file(name), { recursive: true });
  symlinkSync(join(installation, "lib"), file("lib"));
  const authority = createTestCa("Keycloak test CA");
  const { cert, key } = serverCertificate(authority, "keycloak", [host]);
  for (const [name, text] of Object.entries({ "ca.crt": authority.cert, "tls.crt": cert, "tls.key": key }))
    writeFileSync(file(name), text);

  const [port = 0] = await findFreePorts(1);
  const url = `https://${host}:${port}`;
  const admin = { username: "admin", password: randomUUID() };
  const options = [
    ...[`--hostname=${url}`, `--http-host=${host}`, `--https-port=${port}`],
    ...[`--https-certificate-file=${file("tls.crt")}`, `--https-certificate-key-file=${file("tls.key")}`],
    // The default cache would open further ports and look for other servers.
    "--cache=local",
  ];
  const env = keycloakEnvironment(javaHome);
  const output = openSync(file("log"), "w");
  const server = spawn(file("bin/kc.sh"), ["start", "--optimized", ...options], {
    env: { ...env, KC_BOOTSTRAP_ADMIN_USERNAME: admin.username, KC_BOOTSTRAP_ADMIN_PASSWORD: admin.password },
    stdio: ["ignore", output, output],
  });
  closeSync(output);
  const exited = once(server, "exit");
  const terminate = async () => {
    // The script passes SIGTERM on to the JVM. SIGKILL would leave the JVM running.
    server.kill("SIGTERM");
    await exited;
  };

  const send = async (method: string, path: string, headers: Record<string, string>, body?: string) => {
    const request = { method, headers, body, ca: authority.cert, timeout: 60_000 };
    const { code, text } = await sendHttpsRequest(`${url}/${path}`, request);
    if (code >= 300) throw new Error(`Keycloak answered ${method} /${path} with ${code}: ${text}`);
    return text === "" ? undefined : (JSON.parse(text) as unknown);
  };
  const grant = async (realm: string, form: Record<string, string>) => {
    const headers = { "content-type": "application/x-www-form-urlencoded" };
    const path = `realms/${realm}/protocol/openid-connect/token`;
    const answer = await send("POST", path, headers, new URLSearchParams(form).toString());
    return (answer as { access_token: string }).access_token;
  };
  // An administrator's token expires after a minute, so each call gets a new token.
  const adminToken = () => grant("master", { grant_type: "password", client_id: "admin-cli", ...admin });

  const hasExited = () => server.exitCode !== null || server.signalCode !== null;
  const isReady = await pollUntil("Keycloak", START_SECONDS, async () => hasExited() || adminToken()).then(
    () => !hasExited(),
    () => false,
  );
  if (!isReady) {
    await terminate();
    throw errorWithLogTail(`Keycloak exited, or did not start within ${START_SECONDS} s.`, file("log"));
  }
  const trustStore = ["-keystore", file("ca.p12"), "-storepass", "public"];
  const cliOptions = `-Duser.home=${home} -Djavax.net.ssl.trustStore=${file("ca.p12")} -Djavax.net.ssl.trustStorePassword=public`;
  const cliEnv = { ...env, PATH: `${file("bin")}:${env["PATH"] ?? ""}`, KC_OPTS: `${JAVA_OPTIONS} ${cliOptions}` };
  const logInCli = async () => {
    await runHostCommand(join(javaHome, "bin/keytool"), [
      "-importcert",
      "-noprompt",
      "-file",
      file("ca.crt"),
      ...trustStore,
    ]);
    const login = ["config", "credentials", "--server", url, "--realm", "master", "--user", admin.username];
    await runHostCommand(file("bin/kcadm.sh"), login, { env: { ...cliEnv, KC_CLI_PASSWORD: admin.password } });
  };
  let cliLogin: Promise<void> | undefined;
  return {
    url,
    ca: authority.cert,
    runAdminScript: async (script) => {
      await (cliLogin ??= logInCli());
      return runHostCommand("bash", ["-euo", "pipefail", "-c", script], { env: cliEnv, cwd: home });
    },
    callAdminApi: async (method, path, body) => {
      const headers = { authorization: `Bearer ${await adminToken()}`, "content-type": "application/json" };
      return send(method, `admin/${path}`, headers, body && JSON.stringify(body));
    },
    requestToken: (realm, clientId, secret) =>
      grant(realm, { grant_type: "client_credentials", client_id: clientId, client_secret: secret }),
    stop: async () => {
      await terminate();
      rmSync(home, { recursive: true, force: true });
    },
  };
}
