import { randomBytes } from "node:crypto";
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { stringify } from "yaml";
import { buildFolderOnce } from "../cache.ts";
import { EMBEDDED_NETWORK, EMBEDDED_NODE_NAME, type EmbeddedClusterPaths } from "../layout.ts";
import { runHostCommand } from "../run.ts";

const days = ["-days", "3650"];
const newKey = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];

/**
 * Creates the cluster's CA, certificates, service account key and admin token unless they exist, and writes the
 * kubeconfig.
 */
export async function createPkiAndKubeconfig(paths: EmbeddedClusterPaths): Promise<void> {
  await buildFolderOnce(paths.pki, async (folder) => {
    const openssl = (...args: string[]): Promise<string> => runHostCommand("openssl", args, { cwd: folder });
    await openssl(
      "req",
      "-x509",
      ...newKey,
      "-keyout",
      "ca.key",
      "-out",
      "ca.crt",
      ...days,
      "-subj",
      "/CN=kafka-platform-local",
    );
    const names = ["localhost", "kubernetes", "kubernetes.default", "kubernetes.default.svc"].map(
      (name) => `DNS:${name}`,
    );
    const addresses = ["127.0.0.1", EMBEDDED_NETWORK.firstService, EMBEDDED_NETWORK.node].map(
      (address) => `IP:${address}`,
    );
    await Promise.all([
      issueCertificate(folder, "api", "/CN=kube-apiserver", `subjectAltName=${[...names, ...addresses].join(",")}`),
      issueCertificate(
        folder,
        "kubelet-client",
        "/O=system:masters/CN=apiserver-kubelet-client",
        "extendedKeyUsage=clientAuth",
      ),
      openssl("ecparam", "-genkey", "-name", "prime256v1", "-noout", "-out", "sa.key"),
    ]);
    writeFileSync(join(folder, "tokens.csv"), `${randomBytes(24).toString("hex")},admin,admin,"system:masters"\n`);
    for (const secret of ["ca.key", "api.key", "kubelet-client.key", "sa.key", "tokens.csv"]) {
      chmodSync(join(folder, secret), 0o600);
    }
  });
  // This certificate has its own folder, so that it is also added to a cluster that was created without it.
  await buildFolderOnce(join(paths.pki, "webhook"), async (folder) => {
    await issueCertificate(
      paths.pki,
      resolve(folder, "tls"),
      "/CN=cert-manager-webhook",
      "subjectAltName=IP:127.0.0.1",
    );
    chmodSync(join(folder, "tls.key"), 0o600);
  });
  writeFileSync(paths.kubeconfig, renderKubeconfig(paths), { mode: 0o600 });
}

/**
 * Writes a new key to `<stem>.key`, and a certificate that the cluster's CA has signed to `<stem>.crt`.
 * @param stem the path without an extension, which may be relative to the CA's folder
 */
async function issueCertificate(caFolder: string, stem: string, subject: string, extensions: string): Promise<void> {
  const openssl = (...args: string[]): Promise<string> => runHostCommand("openssl", args, { cwd: caFolder });
  writeFileSync(resolve(caFolder, `${stem}.ext`), `${extensions}\n`);
  await openssl("req", ...newKey, "-keyout", `${stem}.key`, "-out", `${stem}.csr`, "-subj", subject);
  const caFlags = ["-CA", "ca.crt", "-CAkey", "ca.key", "-set_serial", `0x${randomBytes(8).toString("hex")}`];
  const files = ["-in", `${stem}.csr`, "-extfile", `${stem}.ext`, "-out", `${stem}.crt`];
  await openssl("x509", "-req", ...files, ...caFlags, ...days);
}

/** Returns the administrator's bearer token. */
export function readAdminToken(paths: EmbeddedClusterPaths): string {
  return readFileSync(join(paths.pki, "tokens.csv"), "utf8").split(",")[0] ?? "";
}

/** Returns a self-contained kubeconfig, which still works if it is copied elsewhere. */
function renderKubeconfig(paths: EmbeddedClusterPaths): string {
  const name = "kafka-platform-local";
  const caData = readFileSync(join(paths.pki, "ca.crt")).toString("base64");
  return stringify({
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name, cluster: { server: EMBEDDED_NETWORK.api, "certificate-authority-data": caData } }],
    users: [{ name: EMBEDDED_NODE_NAME, user: { token: readAdminToken(paths) } }],
    contexts: [{ name, context: { cluster: name, user: EMBEDDED_NODE_NAME } }],
    "current-context": name,
  });
}
