/** Remedies for known error messages from the API server, the kubelet and the scheduler. */

/** Stands for the setting of the pod's StorageClass, which the message alone does not reveal. */
const STORAGE_CLASS_SETTING = "$storageClass";
const ANY_STORAGE_CLASS_SETTING = "storage.class of the pod's component (kafka, controllers, zookeeper or ksqldb)";

const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [
    /already exists/,
    "Something else has created this object. If it is another stack's (its labels say which), choose another namespace.name.",
  ],
  // The second alternative is the wording that a preview uses.
  [
    /namespaces "[^"]+" not found|resource '[^']+' does not exist/,
    "The namespace is not there: make it first (`kubectl create namespace …`), or set its `create: true`.",
  ],
  [
    // The API server uses the same words for a missing binding and for a binding whose role is missing.
    /rolebindings\.rbac\.authorization\.k8s\.io "([^"]+)" not found/,
    'Either the binding "$1" or the role that it refers to is missing: `kubectl get roles,rolebindings` in the namespace shows which. If an ' +
      "earlier deployment created it, run the same command with `--refresh`, which creates it again.",
  ],
  [
    /^(?!.*(?:namespaces|rolebindings\.rbac\.authorization\.k8s\.io) ").*" not found/m,
    "Somebody has deleted it, and the state still has it: run the same with `--refresh`, which makes it anew.",
  ],
  [
    /no matches for kind "(Certificate|Issuer)"/,
    "cert-manager is not installed: install it (cert-manager.io/docs/installation) or set certificates.certManager=install.",
  ],
  [
    /cert-manager[^]*(?:invalid ownership metadata|cannot re-use a name that is still in use)/,
    "The cluster already has cert-manager, or the CRDs of an earlier installation. If `kubectl get deployments -A -l app.kubernetes.io/name=cert-manager` " +
      "lists one, set certificates.certManager=present. Otherwise docs/security/certificates.md, “Installing cert-manager”, shows how to adopt the CRDs.",
  ],
  [
    /additionalOutputFormats/,
    "cert-manager is older than 1.15, the first that makes what brokers read: upgrade it, or set certificates.certManager=install.",
  ],
  // The provider's message contains the Pulumi resource name when it creates the Certificate, and the object name when
  // it updates it.
  [
    /(?:certificates-outside|-outside-certificate)".*failed to fully initialize/,
    "The issuer of externalAccess.certificate has not issued it in time: `kubectl describe certificaterequests,orders,challenges` in the " +
      "platform's namespace says why. Run `up` again once the Certificate is Ready. After a failed order cert-manager waits an hour or " +
      "more; `cmctl renew` orders at once.",
  ],
  [
    /no matches for kind "TLSRoute"/,
    "The cluster has no TLSRoute v1: install the CRDs of Gateway API 1.5 or later, and a controller for them.",
  ],
  [
    /no matches for kind "PodMonitor"/,
    "Prometheus Operator is not installed: install it (prometheus-operator.dev), or set monitoring.operator=false, which writes what Prometheus should scrape into a ConfigMap.",
  ],
  [
    /pulumi:providers:aws[^]*(?:No valid credential sources|Invalid credentials configured|unable to validate AWS credentials)/i,
    "There is no valid login to AWS, where the stack makes the bucket or the role of backups: log in (`aws sso login`, AWS_PROFILE), or name " +
      "backup.bucket and backup.secret, with which nothing is made there.",
  ],
  [
    // The preflight quotes the kubelet, and has already given the remedy with the exact setting.
    /^(?![^]*the image check failed)[^]*(?:ImagePullBackOff|ErrImagePull|InvalidImageName)/,
    "Kubernetes cannot pull the image. Correct its setting, such as kafka.image or agent.image, and deploy again. If the registry requires a " +
      "login, list its Secret in namespace.imagePullSecrets.",
  ],
  [
    /DeadlineExceeded/,
    "A Job's pod did not start, or not end, in its time: `kubectl describe` of the Job and of its pod says why, such as an image that cannot be fetched.",
  ],
  [
    /exceeded quota/,
    "The namespace's quota is used up: raise namespace.quota, or lower kafka.replicas, kafka.resources or kafka.storage.",
  ],
  [
    /Insufficient (memory|cpu)/,
    "No node has room: add nodes, or stop something there, if only until the `up` has ended. Lower requests in the stack file, such as " +
      "kafka.resources, come into force only after the stack's first Jobs, which need room too.",
  ],
  [
    /node\.kubernetes\.io\/disk-pressure|\[DiskPressure\]|node was low on resource: ephemeral-storage/,
    "The Kubernetes node is low on disk space, so it evicts pods and accepts no new ones. Free some space on its disk. For a local " +
      "cluster, `docker system df` shows what Docker uses. The node accepts pods again about five minutes later.",
  ],
  [
    /didn't (?:match pod|satisfy existing pods) anti-affinity/,
    "There are fewer nodes than brokers: add nodes, or set scheduling.antiAffinity=preferred. Pods that are there keep the former rule, and keep " +
      "others off their node, until they restart: in a first `up` delete them while it waits.",
  ],
  [
    // The scheduler appends "(missing required label)" for nodes without a zone, which the next remedy covers.
    /didn't match pod topology spread constraints(?! \(missing)/,
    "Every zone with room already has as many of these pods as it may have: add a Kubernetes node in another zone. If the cluster has fewer " +
      "than three zones, set rackAwareness.strict=false and scheduling.zoneSpread=preferred, and deploy again. If the pod's volume is in " +
      "a full zone, do the same, or give the pod a new volume in another zone. docs/platforms/zones.md, “A pod stays Pending”, has the details.",
  ],
  [
    /topology spread constraints \(missing required label\)/,
    "The pod needs a Kubernetes node with the label topology.kubernetes.io/zone: label the nodes, or set rackAwareness.strict=false and " +
      "scheduling.zoneSpread=preferred.",
  ],
  [
    /volume node affinity conflict|didn't match PersistentVolume's node affinity/,
    "Its volume is on another node, which is away or takes no pods: bring that node back. Where it is lost, " +
      "docs/runbooks/troubleshooting.md, “A lost host”, says how the pod gets a new volume.",
  ],
  [
    /unbound immediate PersistentVolumeClaims|no persistent volumes available/,
    `No volume was made for the claim: check ${STORAGE_CLASS_SETTING} against \`kubectl get storageclass\`. Claims keep the class that they ` +
      "were made with: docs/runbooks/volumes.md says how a first one is corrected.",
  ],
  [
    /OOMKilled/,
    "The container needed more than its memory limit. For a broker, raise kafka.resources.limits.memory or lower kafka.heap, and deploy again. " +
      "Controllers and ZooKeeper have the same settings under controllers and zookeeper.",
  ],
  [
    /apply conflict|field conflict/,
    "Another field manager owns this field. The stack file overwrites it only if the checks before the deployment could read the cluster, " +
      "so fix the cause of the warning about that, and run the same command again. `kubectl get -o yaml --show-managed-fields` shows the manager.",
  ],
  [
    // Image pulls are excluded, because an unreachable registry causes the same messages.
    /^(?![^]*(?:pull(?:ing)? (?:and unpack )?image|ErrImagePull))[^]*(?:connection refused|i\/o timeout|no such host)/i,
    "The cluster's API server does not answer: check the kubeconfig, its context and the network.",
  ],
  [
    /because it is protected/,
    "It holds data: docs/runbooks/uninstall.md says how it goes, and what `pulumi state unprotect` leaves behind.",
  ],
  [
    /has cluster\.id '([\w-]+)', expected '[\w-]+': the volume belongs to another cluster/,
    "The volumes are of a cluster that was there before. To use it again, with its records, set coordination.clusterId=$1 and run `up` again; " +
      "where clients logged in, docs/runbooks/uninstall.md, “Reinstall on existing volumes”, says what comes first. To begin anew, delete the claims.",
  ],
  [
    /\.data\.cluster-id$/m,
    "The Secret <names.brokers>-identity beside the volumes is of another cluster. If this up could not read it when it began, the same command " +
      "again does; if coordination.clusterId names the cluster of the volumes, delete that Secret first.",
  ],
  [
    /BucketAlreadyOwnedByYou/,
    "The bucket has outlived the stack that made it, with its backups: set backup.bucket to its name, and they go on there.",
  ],
  [
    /INVALID_UPDATE_VERSION[^]*?ontroller (\d+) (?:only supports|does not support)/,
    "Topics, ACLs and users are as declared; the metadata version alone stays. If node $1 is a controller, it has yet to restart with the new " +
      "release. If it was one, controllers whose pods started with an earlier release of this program don't register it anew: delete the pod of " +
      "one of them and wait 5 minutes. To keep the former version for now, run `npm run deploy -- next <stack> upgrade --back`.",
  ],
  [
    /clusterrole(?:binding)?s\.rbac\.authorization\.k8s\.io "[^"]+-zone" is forbidden/,
    "With rack awareness, brokers read the zone of their Kubernetes node, which needs a ClusterRole. To deploy with rights in one namespace " +
      "only, list the zones in rackAwareness.zones.",
  ],
  [
    /unable to validate against any security context constraint/,
    "OpenShift admits only the user ids that it assigns to the namespace: set namespace.podUser=assigned. If that is set already, " +
      "the message names the field that the constraint refuses.",
  ],
  [
    /^(?![^]*(?:any security context constraint|exceeded quota))[^]*(?:(?:Error creating|failed error): \w+ "[^"]*" is forbidden|admission webhook "[^"]+" denied the request)/,
    "A policy of the cluster refuses this. Change what the message names, with the component's resources or with additions " +
      "(docs/additions.md), or ask the cluster's administrator to exempt the namespace.",
  ],
  // The controller of a workload creates its pods and claims, so the deployer's credentials play no part in those.
  [
    /^(?!.*(?:Error creating|failed error): ).*forbidden/im,
    "The credentials of the kubeconfig may not do this: ask for the right, or use others.",
  ],
];

/**
 * Returns each remedy that matches an error message. `$1` in a remedy is replaced with the pattern's first capture
 * group.
 * @param section the section of the stack file that configures the affected pod, if it is known
 */
export function findRemediesForError(text: string, section?: string): string[] {
  const storageClass = section === undefined ? ANY_STORAGE_CLASS_SETTING : `${section}.storage.class`;
  return REMEDIES.flatMap(([pattern, remedy]) => {
    const found = pattern.exec(text);
    return found ? [remedy.replace(STORAGE_CLASS_SETTING, storageClass).replaceAll("$1", () => found[1] ?? "")] : [];
  });
}
