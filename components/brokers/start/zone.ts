/**
 * Looks up a broker's zone for `broker.rack`. A pod cannot read the labels of its Kubernetes node, so an init container
 * queries the API server. Only that container has the token, which may read nodes and expires within minutes.
 */
import { ZONE_LABEL } from "../../../kafka/brokers/pools.ts";
import { KAFKA_NODE_PATHS, type KafkaNodePaths, NODE_CONFIG_FILES } from "../../../kafka/paths.ts";

export { ZONE_LABEL };

/** Where the container finds the token and the certificate of the API server. */
export const ZONE_TOKEN_DIR = "/run/secrets/kafka-platform/node";

/**
 * The source of a pod's zone, which is either its Kubernetes node or a list that is assigned round-robin by ordinal.
 */
export type ZoneSource = "node" | readonly string[];

/** The container command that runs the script from the mounted ConfigMap. */
export function zoneLookupCommand(paths: KafkaNodePaths = KAFKA_NODE_PATHS): string[] {
  return ["node", `${paths.config}/${NODE_CONFIG_FILES.zoneScript}`];
}

/**
 * Returns a script for Node.js 18 or newer that writes the zone of $NODE_NAME to a file. It fails if the node has no
 * zone, because a broker without a rack would be assigned replicas as if it were a separate zone.
 */
export function zoneLookupScript(paths: KafkaNodePaths = KAFKA_NODE_PATHS, access: string = ZONE_TOKEN_DIR): string {
  return `// Writes the zone of this pod's node to a file, from which broker.rack is filled in.
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:https";

const { NODE_NAME: node = "", KUBERNETES_SERVICE_HOST: host = "kubernetes.default.svc" } = process.env;
const { KUBERNETES_SERVICE_PORT: port = "443", TERMINATION_LOG: log = "/dev/termination-log" } = process.env;
const read = (name) => readFileSync(\`${access}/\${name}\`, "utf8").trim();

function refuse(reason) {
  console.error(\`refused: \${reason}\`);
  try {
    writeFileSync(log, \`refused: \${reason}\\n\`);
  } catch {}
  process.exit(1);
}

const path = \`/api/v1/nodes/\${encodeURIComponent(node)}\`;
const headers = { authorization: \`Bearer \${read("token")}\`, accept: "application/json" };
const call = request({ host, port, path, headers, ca: read("ca.crt"), timeout: 10_000 }, (answer) => {
  let text = "";
  answer.setEncoding("utf8");
  answer.on("data", (part) => (text += part));
  answer.on("end", () => {
    let body = {};
    try {
      body = JSON.parse(text);
    } catch {}
    if (answer.statusCode === 403)
      refuse(\`may not read node \${node} (\${body.message}): allow it, or list the zones in rackAwareness.zones\`);
    if (answer.statusCode !== 200) refuse(\`node \${node}: the API server answered \${answer.statusCode} \${body.message ?? ""}\`);
    const zone = body.metadata?.labels?.["${ZONE_LABEL}"] ?? "";
    if (!/^[A-Za-z0-9._-]+$/.test(zone))
      refuse(\`node \${node} has no label ${ZONE_LABEL}: label it, or list the zones in rackAwareness.zones\`);
    writeFileSync("${paths.rendered}/${NODE_CONFIG_FILES.zone}", zone);
    console.log(\`node \${node} is in zone \${zone}\`);
  });
});
call.on("timeout", () => call.destroy(new Error("no answer within 10 s")));
call.on("error", (error) => refuse(\`node \${node}: \${error.message}\`));
call.end();
`;
}
