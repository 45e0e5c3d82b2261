/** Remedies for known error messages from the API server, the kubelet and the scheduler. */
import { commandLine } from "../../kafka/values/commandLine.ts";

/** Stands for the setting of the pod's StorageClass, which the message alone does not reveal. */
const STORAGE_CLASS_SETTING = "$storageClass";
const ANY_STORAGE_CLASS_SETTING = "storage.class of the pod's component (kafka, controllers, zookeeper or ksqldb)";

const UNISSUED_CERTIFICATE_REMEDY =
  "did not issue the certificate in time. `kubectl describe certificaterequests,orders,challenges` in the " +
  "platform's namespace shows why. Deploy again once the Certificate is Ready. After a failed order, cert-manager waits an hour or " +
  "more, but `cmctl renew` starts a new order at once.";

/** The kubelet's message does not reveal who owns the object, and a refresh restores only the stack's objects. */
const missingPodInputRemedy = (kind: string, otherOwner = ""): string =>
  `A pod needs the ${kind} "$1", which does not exist. If your stack file refers to this ${kind}, you must create it in the pod's ` +
  `namespace, or correct the name. ${otherOwner}Otherwise it belongs to the stack, and a deployment with \`--refresh\` creates it again.`;

const CERT_MANAGER_SECRET_REMEDY =
  "If cert-manager issues the Secret, `kubectl describe certificate` in that namespace shows why it is missing. ";

const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [
    // A restart Job quotes the log of a pod that crashes.
    /^(?![^]*keeps crashing: )[^]*already exists/,
    "Something else has created this object. If its labels show that it belongs to another stack, choose another namespace.name.",
  ],
  // The second alternative is the wording that a preview uses.
  [
    /namespaces "[^"]+" not found|resource '[^'/]+' does not exist/,
    "The namespace does not exist. Create it with `kubectl create namespace`, or set its `create: true`.",
  ],
  [
    /resource '[^'/]+\/([^']+)' does not exist/,
    'The stack reads the Secret "$1", which does not exist. If a setting such as passwordFrom refers to it, create it, or correct the name.',
  ],
  [
    // The API server uses the same words for a missing binding and for a binding whose role is missing.
    /rolebindings\.rbac\.authorization\.k8s\.io "([^"]+)" not found/,
    'Either the binding "$1" or the role that it refers to is missing, and `kubectl get roles,rolebindings` in the namespace shows which. If an ' +
      "earlier deployment created it, run the same command with `--refresh`, which creates it again.",
  ],
  // The kubelet uses the singular, whereas the API server uses the plural.
  [/\bconfigmap "([^"]+)" not found/, missingPodInputRemedy("ConfigMap")],
  [/\bsecret "([^"]+)" not found/, missingPodInputRemedy("Secret", CERT_MANAGER_SECRET_REMEDY)],
  [
    /references non-existent (?:secret|config) key: ([-.\w]*\w)/,
    'Add the key "$1" to the Secret or ConfigMap of that volume, which `kubectl describe pod` shows, or correct the key in the stack file.',
  ],
  [
    /^(?!.*(?:namespaces|rolebindings\.rbac\.authorization\.k8s\.io) ").*(?<!\b(?:configmap|secret)) "[^"]+" not found/m,
    "Somebody has deleted this object, but it is still in Pulumi's state. Run the same command with `--refresh`, which creates it again.",
  ],
  [
    /no matches for kind "(Certificate|Issuer)"/,
    "cert-manager is not installed. Install it (cert-manager.io/docs/installation), or set certificates.certManager=install.",
  ],
  [
    /cert-manager[^]*(?:invalid ownership metadata|cannot re-use a name that is still in use)/,
    "The cluster already has cert-manager, or the CRDs of an earlier installation. If `kubectl get deployments -A -l app.kubernetes.io/name=cert-manager` " +
      "lists one, set certificates.certManager=present. Otherwise docs/security/certificates.md, “Installing cert-manager”, shows how to adopt the CRDs.",
  ],
  [
    /additionalOutputFormats/,
    "cert-manager is older than 1.15, so it cannot write the certificate format that brokers read. Upgrade it, or set certificates.certManager=install.",
  ],
  // The provider's message contains the Pulumi resource name when it creates the Certificate, and the object name when
  // it updates it.
  [
    /(?:certificates-outside|-outside-certificate)".*failed to fully initialize/,
    `The issuer of externalAccess.certificate ${UNISSUED_CERTIFICATE_REMEDY}`,
  ],
  [
    /-outside-(?!certificate")([a-z][a-z0-9]*)(?:-certificate)?".*failed to fully initialize/,
    `The issuer of listeners.additional.$1.certificate ${UNISSUED_CERTIFICATE_REMEDY}`,
  ],
  [
    /spec\.loadBalancerClass: .*may not change once set/,
    "Kubernetes cannot set, change or remove the class of an existing load balancer. Restore the listener's loadBalancerClass. To change " +
      "the class, delete the listener's Services and deploy with `--refresh`. Its clients are then disconnected until DNS points to the new addresses.",
  ],
  [
    /no matches for kind "TLSRoute"/,
    "The cluster has no TLSRoute v1. Install the CRDs of Gateway API 1.5 or later, and a controller for them.",
  ],
  [
    /no matches for kind "Route"/,
    "The cluster has no OpenShift Routes. Select an OpenShift cluster, or choose another externalAccess.type.",
  ],
  [
    /permission to set the host field of the route/,
    "The account needs `create` on routes/custom-host in the API group route.openshift.io (docs/platforms/permissions.md). If somebody " +
      "has changed the host of this Route, delete the Route, and run the same command with `--refresh`.",
  ],
  [
    /-external-route-[^\s"]+".*failed to fully initialize/,
    "No router has admitted the Route. `verify` and `status` show the reason. Fix the cause, and deploy again.",
  ],
  [
    /no matches for kind "PodMonitor"/,
    "Prometheus Operator is not installed. Install it (prometheus-operator.dev), or set monitoring.operator=false, which writes the scrape configuration into a ConfigMap.",
  ],
  [
    /pulumi:providers:aws[^]*(?:No valid credential sources|Invalid credentials configured|unable to validate AWS credentials)/i,
    "There is no valid login to AWS, where the stack creates the bucket or the role for backups. Log in (`aws sso login`, AWS_PROFILE), or set " +
      "backup.bucket and backup.secret, so that the stack creates nothing in AWS.",
  ],
  [
    // The preflight quotes the kubelet, and has already given the remedy with the exact setting.
    /^(?![^]*the image check failed)[^]*(?:ImagePullBackOff|ErrImagePull|InvalidImageName|cannot start its container \S+ .*(?:pull|default image tag))/,
    "Kubernetes cannot pull the image. Correct its setting, such as kafka.image or agent.image, and deploy again. If the registry requires a " +
      "login, list its Secret in namespace.imagePullSecrets.",
  ],
  [
    // A Deployment reports ProgressDeadlineExceeded, which is not about a Job.
    /\bDeadlineExceeded/,
    "A Job's pod did not start or finish in time. `kubectl describe` of the Job and its pod shows why, for example an image that cannot be pulled.",
  ],
  [
    /exceeded quota: ([^,\s]+), requested: (?:count\/)?services/,
    "The ResourceQuota $1 allows no more Services, load balancers or node ports. Each external listener needs a Service per broker and " +
      "one for bootstrapping. Ask the cluster's administrator to raise the quota, or remove a listener.",
  ],
  [
    /exceeded quota(?!: [^,\s]+, requested: (?:count\/)?services)/,
    "The namespace's quota is used up. Raise namespace.quota, or lower kafka.replicas, kafka.resources or kafka.storage, or the same settings of a pool.",
  ],
  [
    /Insufficient (memory|cpu)/,
    "No node has room for the pod. Add Kubernetes nodes, or stop other pods until the deployment has finished. Lower requests, such as " +
      "kafka.resources, take effect only after the deployment's first Jobs, which need room too.",
  ],
  [
    /node\.kubernetes\.io\/disk-pressure|\[DiskPressure\]|node was low on resource: ephemeral-storage/,
    "The Kubernetes node is low on disk space, so it evicts pods and accepts no new ones. Free some space on its disk. For a local " +
      "cluster, `docker system df` shows what Docker uses. The node accepts pods again about five minutes later.",
  ],
  [
    /didn't (?:match pod|satisfy existing pods) anti-affinity/,
    "There are fewer Kubernetes nodes than brokers. Add nodes, or set scheduling.antiAffinity=preferred. Existing pods keep the old rule until " +
      "they restart, so during a first deployment you must delete them while it waits.",
  ],
  [
    // If some nodes fail for another reason, the selector has matched them, and that reason is the cause.
    /available: (?=.*node affinity\/selector)(?:\d+ node\(s\) (?:didn't match Pod's node affinity\/selector|had untolerated taint(?:\(s\)| \{[^}]*\}))(?:, )?)+\./,
    "No Kubernetes node that the pod tolerates has the labels that it selects. Compare `kubectl get nodes --show-labels` with the node " +
      "selector and tolerations in scheduling. For a broker in a pool, also check the pool's zone, nodeSelector and tolerations. " +
      "Controllers can have their own in controllers.",
  ],
  [
    // The scheduler appends "(missing required label)" for nodes without a zone, which the next remedy covers.
    /didn't match pod topology spread constraints(?! \(missing)/,
    "Every zone with room already has the maximum number of these pods. Add a Kubernetes node in another zone. If the cluster has fewer " +
      "than three zones, set rackAwareness.strict=false and scheduling.zoneSpread=preferred, and deploy again. If the pod's volume is in " +
      "a full zone, do the same, or give the pod a new volume in another zone. docs/platforms/zones.md, “A pod stays Pending”, has the details.",
  ],
  [
    /topology spread constraints \(missing required label\)/,
    "The pod needs a Kubernetes node with the label topology.kubernetes.io/zone. Label the nodes, or set rackAwareness.strict=false and " +
      "scheduling.zoneSpread=preferred.",
  ],
  [
    /volume node affinity conflict|didn't match PersistentVolume's node affinity/,
    "The pod's volume is on a Kubernetes node that is down or accepts no pods. Bring that node back. If the node is lost, " +
      "docs/runbooks/troubleshooting.md, “A lost host”, shows how to give the pod a new volume.",
  ],
  [
    /unbound immediate PersistentVolumeClaims|no persistent volumes available/,
    `No volume was created for the claim. Check ${STORAGE_CLASS_SETTING} against \`kubectl get storageclass\`. A claim keeps the class that it ` +
      "was created with, and docs/runbooks/volumes.md shows how to correct it.",
  ],
  [
    /OOMKilled/,
    "The container needed more than its memory limit. For a broker, raise kafka.resources.limits.memory or lower kafka.heap, and deploy again. " +
      "Controllers and ZooKeeper have the same settings under controllers and zookeeper, and a pool of brokers can have its own in kafka.pools.",
  ],
  [
    /(\S+) keeps crashing: its container /,
    `To see why $1 crashes, run \`${commandLine("status <stack>")}\`. If a setting such as jvmOptions is the cause, correct it and deploy ` +
      "again. That deployment replaces the pod first.",
  ],
  [
    /apply conflict|field conflict/,
    "Another field manager owns this field. The stack file overwrites it only if the checks before the deployment could read the cluster, " +
      "so fix the cause of the warning about that, and run the same command again. `kubectl get -o yaml --show-managed-fields` shows the manager.",
  ],
  [
    // Image pulls are excluded, because an unreachable registry causes the same messages. So does a Kafka node that
    // a restart Job cannot reach.
    /^(?![^]*(?:pull(?:ing)? (?:and unpack )?image|ErrImagePull|the restart has stopped|not all pods are Ready))[^]*(?:connection refused|i\/o timeout|no such host)/i,
    "The cluster's API server does not answer. Check the kubeconfig, its context and the network.",
  ],
  [
    /passphrase must be set with PULUMI_CONFIG_PASSPHRASE|incorrect passphrase/,
    "Export the passphrase that was chosen in `pulumi stack init`, and run the same command again. To enter it without showing it, run " +
      "`read -rs PULUMI_CONFIG_PASSPHRASE && export PULUMI_CONFIG_PASSPHRASE`.",
  ],
  [
    /because it is protected/,
    "The resource is protected because it holds data. docs/runbooks/uninstall.md shows how to delete it, and what `pulumi state unprotect` leaves behind.",
  ],
  [
    /has cluster\.id '([\w-]+)', expected '[\w-]+': the volume belongs to another cluster/,
    "The volumes belong to an earlier Kafka cluster. To use them again with their records, set coordination.clusterId=$1 and deploy again. " +
      "If that cluster had authentication, first follow docs/runbooks/uninstall.md, “Reinstall on existing volumes”. To start empty, delete the claims.",
  ],
  [
    /\.data\.cluster-id$/m,
    "The Secret <names.brokers>-identity belongs to another Kafka cluster. If this deployment could not read the Secret when it started, run the same " +
      "command again. If coordination.clusterId is the id of the volumes' cluster, delete that Secret first.",
  ],
  [
    /BucketAlreadyOwnedByYou/,
    "The bucket still exists from an earlier stack, with its backups. To keep using it, set backup.bucket to its name.",
  ],
  [
    /INVALID_UPDATE_VERSION[^]*?ontroller (\d+) (?:only supports|does not support)/,
    "Topics, ACLs and users are up to date, but the metadata version was not raised. If node $1 is a controller, it must first restart with the new " +
      "release. If it is no longer a controller, its old registration is in the way, which happens if an earlier kafka-platform release started the controllers' pods. In that case, delete one " +
      `controller's pod and wait 5 minutes. To keep the previous version for now, run \`${commandLine("upgrade <stack> --back")}\`.`,
  ],
  [
    /clusterrole(?:binding)?s\.rbac\.authorization\.k8s\.io "[^"]+-zone" is forbidden/,
    "With rack awareness, brokers read the zone of their Kubernetes node, which needs a ClusterRole. To deploy with rights in one namespace " +
      "only, list the zones in rackAwareness.zones.",
  ],
  [
    /unable to validate against any security context constraint/,
    "OpenShift admits only the user ids that it assigns to the namespace. Set namespace.podUser=assigned. If that is set already, " +
      "the message shows the field that the constraint rejects.",
  ],
  [
    /^(?![^]*(?:any security context constraint|exceeded quota))[^]*(?:(?:Error creating|failed error): \w+ "[^"]*" is forbidden|admission webhook "[^"]+" denied the request)/,
    "A policy of the cluster rejects this. Change the field in the message, using the component's resources or additions " +
      "(docs/additions.md), or ask the cluster's administrator to exempt the namespace.",
  ],
  // The controller of a workload creates its pods and claims, so the deployer's credentials play no part in those.
  // The pattern has the API server's wording, because a registry's answer or an invalid field can also say "Forbidden".
  [
    /^(?!.*(?:Error creating: |failed error: |exceeded quota)).*(?:is forbidden|forbidden: User)/m,
    "The kubeconfig's account is not allowed to do this. Ask for the permission (docs/platforms/permissions.md), or use another account.",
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
