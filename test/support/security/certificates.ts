/** Creates test certificates with openssl, including expired, not yet valid and untrusted certificates. */
import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { isIP } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

export interface SignedCertificate {
  readonly cert: string;
  readonly key: string;
}

/** A CA's certificate and key, in PEM format. */
export type TestCa = SignedCertificate;

/**
 * The options of `openssl req` for an unencrypted P-256 key. The `openssl` of macOS is LibreSSL, which by default writes
 * the curve's parameters instead of its name, and TLS rejects such a key.
 */
export const NEW_KEY_OPTIONS: readonly string[] =
  "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -pkeyopt ec_param_enc:named_curve -nodes".split(" ");

/** The options of `openssl req` for an unencrypted RSA key. */
export const RSA_KEY_OPTIONS: readonly string[] = ["-newkey", "rsa:2048", "-nodes"];

const CONFIG = `[ca]
default_ca = test
[test]
database = index
new_certs_dir = .
serial = serial
default_md = sha256
policy = any
x509_extensions = client
[any]
commonName = supplied
[client]
extendedKeyUsage = clientAuth
[req]
distinguished_name = any
x509_extensions = authority
[authority]
basicConstraints = critical,CA:true
subjectKeyIdentifier = hash
`;

/** Creates a new self-signed CA. */
export const createTestCa = (commonName: string): TestCa =>
  inFolder((openssl, read, write) => {
    // The machine's default configuration may not mark the certificate as a CA certificate.
    write("config", CONFIG);
    openssl(
      "req",
      "-x509",
      "-config",
      "config",
      ...NEW_KEY_OPTIONS,
      "-subj",
      `/CN=${commonName}`,
      "-days",
      "2",
      "-keyout",
      "key",
      "-out",
      "crt",
    );
    return { cert: read("crt"), key: read("key") };
  });

/** Returns a CA whose certificate is signed by another CA. */
export const intermediateCa = (signer: TestCa, commonName: string): TestCa =>
  issue(signer, commonName, [-1, 1], CONFIG.replace("x509_extensions = client", "x509_extensions = authority"));

/** Issues a client certificate that is valid from `fromDay` to `toDay`, in days from now. */
export const clientCertificate = (
  signer: TestCa,
  commonName: string,
  fromDay: number,
  toDay: number,
): SignedCertificate => issue(signer, commonName, [fromDay, toDay], CONFIG);

/**
 * Issues a node's certificate, which is valid for a server with these names and for a client.
 * @param days the start and the end of the validity, in days from now
 */
export const serverCertificate = (
  signer: TestCa,
  commonName: string,
  names: readonly string[],
  days: readonly [from: number, to: number] = [-1, 1],
  keyOptions = NEW_KEY_OPTIONS,
): SignedCertificate => {
  const alternatives = names.map((name) => `${isIP(name) === 0 ? "DNS" : "IP"}:${name}`);
  const also = `extendedKeyUsage = serverAuth,clientAuth\nsubjectAltName = ${alternatives.join(",")}`;
  return issue(signer, commonName, days, CONFIG.replace("extendedKeyUsage = clientAuth", also), keyOptions);
};

const issue = (
  signer: TestCa,
  commonName: string,
  [from, to]: readonly [number, number],
  config: string,
  keyOptions = NEW_KEY_OPTIONS,
): SignedCertificate =>
  inFolder((openssl, read, write) => {
    for (const [file, text] of Object.entries({
      "ca.crt": signer.cert,
      "ca.key": signer.key,
      config,
      index: "",
      // LibreSSL has no `rand_serial`.
      serial: `01${randomBytes(15).toString("hex")}\n`,
    })) {
      write(file, text);
    }
    openssl(
      "req",
      "-new",
      "-config",
      "config",
      ...keyOptions,
      "-subj",
      `/CN=${commonName}`,
      "-keyout",
      "key",
      "-out",
      "csr",
    );
    const dates = ["-startdate", day(from), "-enddate", day(to)];
    const files = ["-cert", "ca.crt", "-keyfile", "ca.key", "-in", "csr", "-out", "crt"];
    openssl("ca", "-batch", "-notext", "-config", "config", ...files, ...dates);
    return { cert: read("crt"), key: read("key") };
  });

/** Formats a time, given in days from now, for openssl: `20261122093000Z`. */
const day = (days: number): string =>
  new Date(Date.now() + days * 86_400_000).toISOString().replace(/[-:T]|\.\d+/g, "");

/** @throws Error with openssl's output if openssl fails */
function inFolder<T>(
  work: (
    openssl: (...args: string[]) => void,
    read: (file: string) => string,
    write: (file: string, text: string) => void,
  ) => T,
): T {
  const folder = mkdtempSync(join(tmpdir(), "issuing-"));
  const openssl = (...args: string[]) => {
    const { status, stderr } = spawnSync("openssl", args, { cwd: folder, encoding: "utf8" });
    if (status !== 0) throw new Error(`openssl ${args[0] ?? ""}: ${stderr}`);
  };
  const write = (file: string, text: string) => {
    writeFileSync(join(folder, file), text, { mode: 0o600 });
  };
  try {
    return work(openssl, (file) => readFileSync(join(folder, file), "utf8"), write);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
