# Every test file that needs a Pulumi engine, Kubernetes or a broker. CONTRIBUTING.md explains how CI uses this plan.
#
# A key is a path below test/ without `.test.ts`. The files of a folder share one platform, so they run together.
#   class    `always` runs in every CI run. `rotation` runs if a change selects it, or when its turn comes.
#            `release` takes too long for CI, and runs before each release. `manual` needs software that CI cannot install.
#   folders  A change in one of these folders or files selects the test file. So does a change of the test file itself.
#            After such a change, the file must pass again before a release.
#   last     The last recorded run, on two cores. Do not edit it, because the commands that run the tests write it.

cluster/underLoad:
  class: always
  last: {passed: 4, seconds: 467, date: 2027-01-04, commit: 6a7b10f8}
cluster/demanding:
  class: always
  last: {passed: 6, seconds: 310, date: 2027-01-04, commit: 6a7b10f8}
engine/lifecycle:
  class: always
  last: {passed: 19, seconds: 637, date: 2027-01-04, commit: 6a7b10f8}
engine/released:
  class: always
  last: {passed: 3, seconds: 163, date: 2027-01-09, commit: 8ece4947}
clouds/trials:
  class: always
  folders: [test/support/trials]
engine/jars:
  class: always
  last: {passed: 3, seconds: 17, date: 2027-01-08, commit: 015cb56d}
engine/site:
  class: always
  folders: [site, docs]
  last: {passed: 3, seconds: 21, date: 2027-01-08, commit: 015cb56d}
clouds/autoscaler:
  class: rotation
  folders: [stacks/state/autoscaling.ts, stacks/state/rewrittenFields.ts]
  last: {passed: 6, seconds: 192, date: 2027-01-04, commit: 6a7b10f8}
clouds/clusterCheck:
  class: rotation
  folders: [stacks/clusterCheck, stacks/apiServer]
  last: {passed: 18, seconds: 22, date: 2027-01-08, commit: 015cb56d}
clouds/forbiddenPods:
  class: rotation
  folders: [deploy/engine, deploy/progress]
  last: {passed: 1, seconds: 14, date: 2027-01-08, commit: 015cb56d}
clouds/largeCluster:
  class: rotation
  folders: [deploy/status/format.ts, deploy/plan/planText.ts]
clouds/loadBalancers:
  class: rotation
  folders: [components/externalAccess, deploy/cluster]
  last: {passed: 4, seconds: 9, date: 2027-01-08, commit: 015cb56d}
clouds/manualEdits:
  class: rotation
  folders: [deploy/plan, stacks/apiServer, stacks/state]
  last: {passed: 5, seconds: 88, date: 2027-01-02, commit: "7443c870"}
clouds/newCluster:
  class: rotation
  folders: [deploy/engine/context, cli/backup, stacks/ownership]
  last: {passed: 2, seconds: 183, date: 2027-01-03, commit: 3f954fc1}
clouds/ownProgram:
  class: rotation
  folders: [stacks/embedding, stacks/objectList.ts, stacks/provider.ts, stacks/state/engineCalls.ts]
clouds/platformPages:
  class: rotation
  folders: [docs/platforms, stacks/clusterCheck]
  last: {passed: 4, seconds: 41, date: 2027-01-09, commit: 8ece4947}
clouds/poolBudget:
  class: rotation
  folders: [components/brokers/objects.ts, components/shared/availability.ts]
  last: {passed: 1, seconds: 12, date: 2027-01-08, commit: 015cb56d}
clouds/productionStack:
  class: rotation
  folders: [stacks/clusterCheck, stacks/presets, components/shared]
  last: {passed: 4, seconds: 146, date: 2027-01-01, commit: "892bd957"}
clouds/rejectedUpdate:
  class: rotation
  folders: [stacks/state/rewrittenFields.ts, deploy/engine/reports/failedUpdates.ts]
clouds/repair:
  class: rotation
  folders: [components/repair, stacks/objectList.ts, stacks/fieldManagers.ts]
  last: {passed: 8, seconds: 147, date: 2027-01-04, commit: 6a7b10f8}
clouds/routes:
  class: rotation
  folders: [components/externalAccess, components/repair, deploy/cluster, stacks/clusterCheck]
  last: {passed: 8, seconds: 181, date: 2027-01-02, commit: "403812b6"}
clouds/s3State:
  class: rotation
  folders: [deploy/engine/killed, deploy/stateBackend.ts]
clouds/trialRegressions:
  class: rotation
  folders: [test/support/trials, stacks/state, stacks/maintenance, deploy/plan, deploy/status]
  last: {passed: 6, seconds: 761, date: 2027-01-05, commit: 9d7a345b}
clouds/updateStrategy:
  class: rotation
  folders: [components/brokers/statefulSet.ts, components/shared/statefulSets.ts]
  last: {passed: 1, seconds: 7, date: 2027-01-08, commit: 015cb56d}
clouds/wrongCluster:
  class: rotation
  folders: [deploy/engine, stacks/ownership, stacks/clusterCheck]
  last: {passed: 8, seconds: 225, date: 2027-01-03, commit: 3f954fc1}
clouds/zones:
  class: rotation
  folders: [components/brokers, components/shared]
  last: {passed: 5, seconds: 24, date: 2027-01-08, commit: 015cb56d}
cluster/access:
  class: rotation
  folders: [components/users, components/topics, kafka/access, kafka/client]
  last: {passed: 10, seconds: 30, date: 2027-01-08, commit: 015cb56d}
cluster/additionsAdmission:
  class: rotation
  folders: [components/additions]
  last: {passed: 3, seconds: 3, date: 2027-01-08, commit: 015cb56d}
cluster/agent:
  class: rotation
  folders: [agent, components/agent, components/topics, components/verify, kafka/client]
  last: {passed: 9, seconds: 16, date: 2027-01-08, commit: 015cb56d}
cluster/archive:
  class: rotation
  folders: [components/backup]
  last: {passed: 5, seconds: 36, date: 2027-01-08, commit: 015cb56d}
cluster/backup:
  class: rotation
  folders: [components/backup]
  last: {passed: 5, seconds: 56, date: 2027-01-08, commit: 015cb56d}
cluster/benchmark:
  class: rotation
  folders: [components/benchmark]
  last: {passed: 5, seconds: 61, date: 2027-01-08, commit: 015cb56d}
cluster/certManagerWebhook:
  class: rotation
  folders: [local/cluster, local/build]
  last: {passed: 2, seconds: 3, date: 2027-01-08, commit: 015cb56d}
cluster/copies:
  class: rotation
  folders: [components/topics, components/balance, components/rollout/job/planner, components/rollout/job/reassign, kafka/admin]
  last: {passed: 5, seconds: 33, date: 2027-01-08, commit: 015cb56d}
cluster/formerControllers:
  class: rotation
  folders: [components/rollout/job/settle]
  last: {passed: 1, seconds: 6, date: 2027-01-09, commit: 8ece4947}
cluster/imagePaths:
  class: rotation
  folders: [components/rollout]
  last: {passed: 6, seconds: 151, date: 2027-01-02, commit: "7443c870"}
cluster/lostQuorum:
  class: rotation
  folders: [components/brokers/start]
  last: {passed: 4, seconds: 62, date: 2027-01-08, commit: 015cb56d}
cluster/mirrorCopies:
  class: rotation
  folders: [components/mirrorMaker]
  last: {passed: 6, seconds: 18, date: 2027-01-08, commit: 015cb56d}
cluster/networkPolicies:
  class: rotation
  folders: [components/networkPolicies]
  last: {passed: 12, seconds: 54, date: 2027-01-08, commit: 015cb56d}
cluster/plaintext/:
  class: rotation
  folders: [components/brokers, components/rollout, components/topics, components/verify, components/externalAccess, components/benchmark, deploy/status, kafka/client, cli/import]
  last: {passed: 36, seconds: 381, date: 2027-01-02, commit: "7443c870"}
cluster/readLogins:
  class: rotation
  folders: [kafka/security, kafka/values/propertiesFile.ts, components/clients, components/brokers/config]
  last: {passed: 2, seconds: 2, date: 2027-01-08, commit: 015cb56d}
cluster/reassign:
  class: rotation
  folders: [components/rollout/job, components/balance, kafka/admin]
  last: {passed: 8, seconds: 30, date: 2027-01-08, commit: 015cb56d}
cluster/renderedScram:
  class: rotation
  folders: [components/brokers/config, components/brokers/start, kafka/security]
  last: {passed: 19, seconds: 32, date: 2027-01-08, commit: 015cb56d}
cluster/replicaSafety:
  class: rotation
  folders: [components/rollout/job/reassign, components/tieredStorage, kafka/admin]
  last: {passed: 5, seconds: 33, date: 2027-01-08, commit: 015cb56d}
cluster/rights:
  class: rotation
  folders: [kafka/access, components/users]
  last: {passed: 5, seconds: 12, date: 2027-01-08, commit: 015cb56d}
cluster/schemaHistory:
  class: rotation
  folders: [components/connect]
  last: {passed: 2, seconds: 33, date: 2027-01-08, commit: 015cb56d}
cluster/secured/:
  class: rotation
  folders: [components/certificates, components/users, components/teams, components/clients, components/brokers, kafka/security, kafka/access]
  last: {passed: 28, seconds: 682, date: 2026-12-31, commit: 0dbe782d}
cluster/sidecar:
  class: rotation
  folders: [components/brokers/job]
  last: {passed: 6, seconds: 20, date: 2027-01-08, commit: 015cb56d}
cluster/standIns:
  class: rotation
  folders: [components/ui, components/ksqldb]
  last: {passed: 4, seconds: 9, date: 2027-01-08, commit: 015cb56d}
cluster/teamLosses:
  class: rotation
  folders: [components/teams, components/topics]
  last: {passed: 6, seconds: 18, date: 2027-01-08, commit: 015cb56d}
cluster/throttledMove:
  class: rotation
  folders: [components/rollout/job/reassign, kafka/admin]
  last: {passed: 1, seconds: 47, date: 2027-01-08, commit: 015cb56d}
cluster/tokens:
  class: rotation
  folders: [components/brokers/subjects, components/brokers/job, kafka/security]
  last: {passed: 7, seconds: 47, date: 2027-01-08, commit: 015cb56d}
cluster/zookeeper/:
  class: rotation
  folders: [components/zookeeper, components/brokers]
  last: {passed: 11, seconds: 168, date: 2027-01-02, commit: "7443c870"}
endurance/additionalListeners:
  class: rotation
  folders: [components/externalAccess, kafka/additionalListeners.ts, kafka/listeners.ts]
  last: {passed: 4, seconds: 228, date: 2027-01-10, commit: 03f485fe}
endurance/additions:
  class: rotation
  folders: [components/additions]
  last: {passed: 6, seconds: 87, date: 2027-01-10, commit: 03f485fe}
endurance/affected:
  class: rotation
  folders: [deploy/affected]
  last: {passed: 11, seconds: 21, date: 2027-01-08, commit: 015cb56d}
endurance/alerts:
  class: release
  last: {passed: 7, seconds: 1305, date: 2027-01-02, commit: "c9dc25a5"}
endurance/anonymousListener:
  class: rotation
  folders: [components/users, components/networkPolicies, components/brokers/config, kafka/security/listenerOptions.ts]
  last: {passed: 9, seconds: 245, date: 2027-01-10, commit: 03f485fe}
endurance/archive:
  class: rotation
  folders: [components/backup/job/archive, cli/backup]
  last: {passed: 2, seconds: 172, date: 2027-01-10, commit: 03f485fe}
endurance/assignedUser:
  class: rotation
  folders: [components/shared/pod.ts]
  last: {passed: 2, seconds: 101, date: 2027-01-10, commit: 287f1a68}
endurance/authority:
  class: rotation
  folders: [components/certificates]
  last: {passed: 2, seconds: 665, date: 2027-01-10, commit: 5ccdf316}
endurance/backup:
  class: rotation
  folders: [components/backup, cli/backup]
  last: {passed: 4, seconds: 233, date: 2027-01-10, commit: 287f1a68}
endurance/balance:
  class: rotation
  folders: [components/balance, components/rollout/job/planner, components/shared/runtime/lease.ts, kafka/admin]
  last: {passed: 5, seconds: 217, date: 2027-01-10, commit: 5ccdf316}
endurance/broughtBack:
  class: rotation
  folders: [stacks/ownership, stacks/state]
  last: {passed: 1, seconds: 148, date: 2027-01-10, commit: 5ccdf316}
endurance/certificateRefusals:
  class: rotation
  folders: [components/clientCertificates, kafka/security]
  last: {passed: 22, seconds: 426, date: 2027-01-10, commit: 5ccdf316}
endurance/certificateUsers:
  class: rotation
  folders: [components/clientCertificates, components/users]
  last: {passed: 10, seconds: 147, date: 2027-01-10, commit: 5ccdf316}
endurance/changeOver:
  class: rotation
  folders: [components/mirrorMaker, cli/disasterRecovery]
  last: {passed: 3, seconds: 203, date: 2027-01-09, commit: 8ece4947}
endurance/changeOverDeletedAcls:
  class: rotation
  folders: [components/mirrorMaker/job]
  last: {passed: 1, seconds: 107, date: 2027-01-10, commit: 287f1a68}
endurance/changeOverNoAuthorizer:
  class: rotation
  folders: [components/mirrorMaker/job]
  last: {passed: 1, seconds: 101, date: 2027-01-10, commit: 287f1a68}
endurance/changeOverReleased:
  class: rotation
  folders: [components/mirrorMaker/job]
  last: {passed: 1, seconds: 105, date: 2027-01-10, commit: 287f1a68}
endurance/changeOverRoles:
  class: rotation
  folders: [components/mirrorMaker/job]
  last: {passed: 3, seconds: 115, date: 2027-01-09, commit: 6a375393}
endurance/changeOverZooKeeper:
  class: rotation
  folders: [components/mirrorMaker/job]
  last: {passed: 1, seconds: 85, date: 2027-01-10, commit: 287f1a68}
endurance/clientCaRotation:
  class: rotation
  folders: [components/clientCertificates]
  last: {passed: 3, seconds: 319, date: 2027-01-10, commit: 5ccdf316}
endurance/clientCertificates:
  class: rotation
  folders: [components/clientCertificates]
  last: {passed: 7, seconds: 154, date: 2027-01-10, commit: 5ccdf316}
endurance/closedWindow:
  class: rotation
  folders: [components/maintenance, components/rollout/job/restart/window.ts, stacks/maintenance]
  last: {passed: 1, seconds: 172, date: 2027-01-04, commit: eb1aa8d9}
endurance/commandLine:
  class: rotation
  folders: [cli/main.ts, cli/definitions, cli/parser, cli/commands, cli/init]
  last: {passed: 4, seconds: 208, date: 2027-01-10, commit: 287f1a68}
endurance/connect:
  class: rotation
  folders: [components/connect]
  last: {passed: 5, seconds: 130, date: 2027-01-04, commit: 072ab46c}
endurance/connectAuthentication:
  class: rotation
  folders: [components/connect, components/verify, deploy/cluster/restart, local/build/images]
  last: {passed: 5, seconds: 134, date: 2027-01-04, commit: 8a269a7e}
endurance/connectToS3:
  class: rotation
  folders: [components/connect]
  last: {passed: 1, seconds: 130, date: 2027-01-04, commit: 8a269a7e}
endurance/connectorOffsets:
  class: rotation
  folders: [components/connect, cli/commands/connectors, deploy/cluster/connectors]
  last: {passed: 6, seconds: 165, date: 2027-01-04, commit: 072ab46c}
endurance/connectorRestarts:
  class: rotation
  folders: [components/connect/job]
  last: {passed: 6, seconds: 202, date: 2027-01-04, commit: 072ab46c}
endurance/cutOff:
  class: rotation
  folders: [components/brokers/job]
  last: {passed: 2, seconds: 207, date: 2027-01-10, commit: 5ccdf316}
endurance/dataLoss:
  class: rotation
  folders: [stacks/approvals, components/topics, deploy/plan]
  last: {passed: 4, seconds: 224, date: 2027-01-10, commit: 287f1a68}
endurance/dayOne:
  class: rotation
  folders: [components/newVolumes, components/tieredStorage, components/groups, components/additions, deploy/steps, components/rollout/job/restart]
  last: {passed: 8, seconds: 300, date: 2027-01-10, commit: 5ccdf316}
endurance/demanding:
  class: release
  folders: [components/repair, components/shared/runtime/lease.ts, test/support/demanding]
  last: {passed: 9, seconds: 2230, date: 2027-01-04, commit: a5e419c6}
endurance/deployService:
  class: rotation
  folders: [examples/deploy-service, deploy/engine, deploy/plan]
  last: {passed: 13, seconds: 519, date: 2027-01-10, commit: 287f1a68}
endurance/diskGuard:
  class: rotation
  folders: [components/balance/job/guard, kafka/admin/guardQuotas.ts, kafka/admin/quotaRequests.ts]
  last: {passed: 6, seconds: 129, date: 2027-01-10, commit: 5ccdf316}
endurance/diskGuardHungBroker:
  class: rotation
  folders: [components/balance/job/guard, kafka/admin/guardQuotas.ts, kafka/admin/quotaRequests.ts]
  last: {passed: 2, seconds: 49, date: 2027-01-08, commit: 015cb56d}
endurance/diskGuardRelease:
  class: rotation
  folders: [components/balance/job/guard, kafka/admin/guardQuotas.ts, kafka/admin/quotaRequests.ts]
  last: {passed: 10, seconds: 338, date: 2027-01-10, commit: 5ccdf316}
endurance/dnsCache:
  class: rotation
  folders: [components/brokers/job, components/rollout/job/settle, components/rollout/job/restart]
  last: {passed: 4, seconds: 637, date: 2027-01-10, commit: 5ccdf316}
endurance/emergencyResize:
  class: release
  last: {passed: 1, seconds: 55, date: 2027-01-04, commit: 8f8f5119}
endurance/emptyVoter:
  class: rotation
  folders: [components/brokers/start]
  last: {passed: 2, seconds: 266, date: 2027-01-10, commit: 5ccdf316}
endurance/ensembleGrowth:
  class: release
  last: {passed: 1, seconds: 308, date: 2027-01-02, commit: "5072b005"}
endurance/failingBroker:
  class: rotation
  folders: [components/rollout/job/restart]
  last: {passed: 2, seconds: 255, date: 2027-01-09, commit: 0ca13f61}
endurance/firstStack:
  class: rotation
  folders: [stacks/platform.ts, cli/start, cli/init]
  last: {passed: 6, seconds: 185, date: 2027-01-10, commit: 287f1a68}
endurance/firstUp:
  class: rotation
  folders: [components/rollout/job/preflight, stacks/ownership]
  last: {passed: 4, seconds: 178, date: 2027-01-03, commit: 20002ce7, modified: true}
endurance/fullDisk:
  class: rotation
  folders: [components/brokers/start]
  last: {passed: 2, seconds: 184, date: 2027-01-09, commit: 0ca13f61}
endurance/fullShutdown:
  class: rotation
  folders: [components/brokers/job]
  last: {passed: 2, seconds: 95, date: 2027-01-10, commit: 287f1a68}
endurance/gateway:
  class: rotation
  folders: [components/externalAccess]
  last: {passed: 8, seconds: 338, date: 2027-01-10, commit: 5ccdf316}
endurance/growth:
  class: rotation
  folders: [components/rollout, stacks/state/rules]
  last: {passed: 1, seconds: 182, date: 2027-01-10, commit: 5ccdf316}
endurance/hostCommands:
  class: rotation
  folders: [local/cluster]
  last: {passed: 8, seconds: 86, date: 2027-01-08, commit: 015cb56d}
endurance/hosts:
  class: release
  last: {passed: 10, seconds: 780, date: 2027-01-04, commit: eb1aa8d9}
endurance/installedPackage:
  class: release
  last: {passed: 2, seconds: 375, date: 2027-01-02, commit: "ee350b3e"}
endurance/jsonLogLayouts:
  class: rotation
  folders: [components/shared/logs]
  last: {passed: 5, seconds: 24, date: 2027-01-08, commit: 015cb56d}
endurance/jsonLogs:
  class: rotation
  folders: [components/shared/logs, components/logging, deploy/cluster/logs]
  last: {passed: 4, seconds: 214, date: 2027-01-10, commit: 287f1a68}
endurance/keycloak:
  class: rotation
  folders: [components/brokers/subjects]
  last: {passed: 8, seconds: 182, date: 2027-01-10, commit: 287f1a68}
endurance/killedDrain:
  class: rotation
  folders: [components/shared/runtime/lease.ts, components/rollout/job/olderJobs.ts, deploy/engine, components/rollout/job/preflight]
  last: {passed: 1, seconds: 327, date: 2027-01-10, commit: 287f1a68}
endurance/killedRestart:
  class: rotation
  folders: [components/shared/runtime/lease.ts, components/rollout/job/olderJobs.ts, deploy/engine]
  last: {passed: 1, seconds: 190, date: 2027-01-04, commit: eb1aa8d9}
endurance/laggingReplica:
  class: release
  last: {passed: 1, seconds: 819, date: 2027-01-04, commit: eb1aa8d9}
endurance/languages:
  class: rotation
  folders: [provider, examples]
  last: {passed: 19, seconds: 426, date: 2027-01-10, commit: 5ccdf316}
endurance/listenerSecret:
  class: rotation
  folders: [components/brokers/listenerSecrets.ts, components/brokers/job, components/rollout/job/restart]
  last: {passed: 8, seconds: 169, date: 2027-01-10, commit: 5ccdf316}
endurance/llmAnalyticsHub:
  class: rotation
  folders: [stacks/presets, components/zookeeper, components/rollout/job/restart]
  last: {passed: 9, seconds: 448, date: 2027-01-10, commit: 5ccdf316}
endurance/lockedOut:
  class: rotation
  folders: [components/users]
  last: {passed: 2, seconds: 762, date: 2027-01-09, commit: 6a375393}
endurance/logLevels:
  class: rotation
  folders: [kafka/logLevels.ts, components/brokers/job]
  last: {passed: 5, seconds: 189, date: 2027-01-10, commit: 287f1a68}
endurance/lateTopics:
  class: rotation
  folders: [components/rollout/job/restart/removedPods.ts, components/rollout/job/reassign, kafka/admin]
  last: {passed: 3, seconds: 354, date: 2027-01-10, commit: 5ccdf316}
endurance/lostMajority:
  class: rotation
  folders: [components/brokers/start]
  last: {passed: 2, seconds: 299, date: 2027-01-10, commit: 5ccdf316}
endurance/lostSchemas:
  class: rotation
  folders: [components/schemaRegistry, components/backup/job/schemas]
  last: {passed: 1, seconds: 191, date: 2027-01-04, commit: 8a269a7e}
endurance/maintenanceWindow:
  class: rotation
  folders: [components/maintenance, stacks/maintenance]
  last: {passed: 8, seconds: 911, date: 2027-01-09, commit: 6a375393}
endurance/manyTeams:
  class: rotation
  folders: [components/teams]
  last: {passed: 2, seconds: 127, date: 2027-01-10, commit: 287f1a68}
endurance/migration:
  class: release
  last: {passed: 10, seconds: 3340, date: 2026-12-31, commit: 1a194681}
endurance/mirrorMaker:
  class: rotation
  folders: [components/mirrorMaker]
  last: {passed: 4, seconds: 139, date: 2027-01-04, commit: 072ab46c}
endurance/monitoring:
  class: rotation
  folders: [components/monitoring, components/brokers/metricsObjects.ts]
  last: {passed: 6, seconds: 211, date: 2027-01-10, commit: 287f1a68}
endurance/networkChecks:
  class: rotation
  folders: [components/networkPolicies, components/verify]
  last: {passed: 3, seconds: 182, date: 2027-01-10, commit: 5ccdf316}
endurance/newestPulumi:
  class: release
  last: {passed: 203, seconds: 1292, date: 2027-01-04, commit: e40de569}
endurance/nextRelease:
  class: rotation
  folders: [cli/release]
  last: {passed: 3, seconds: 371, date: 2027-01-10, commit: e1d152d8}
endurance/nextSteps:
  class: rotation
  folders: [deploy/steps]
  last: {passed: 1, seconds: 507, date: 2027-01-10, commit: 03f485fe}
endurance/oldestPulumi:
  class: release
  last: {passed: 203, seconds: 1563, date: 2027-01-04, commit: e40de569}
endurance/oneBroker:
  class: rotation
  folders: [components/brokers]
  last: {passed: 7, seconds: 143, date: 2027-01-03, commit: 20002ce7, modified: true}
endurance/operatorCalls:
  class: rotation
  folders: [cli/gitops, deploy/gitops, deploy/engine/killed]
  last: {passed: 3, seconds: 553, date: 2027-01-09, commit: eb0c7734}
endurance/ownProgram:
  class: release
  last: {passed: 3, seconds: 494, date: 2027-01-04, commit: e40de569}
endurance/passwords:
  class: rotation
  folders: [components/users]
  last: {passed: 4, seconds: 397, date: 2027-01-10, commit: 287f1a68}
endurance/pendingBroker:
  class: rotation
  folders: [components/rollout/job/restart, components/rollout/job/preflight, components/rollout/job/settle, components/verify, stacks/state/podWork.ts]
  last: {passed: 1, seconds: 288, date: 2027-01-04, commit: eb1aa8d9}
endurance/planContract:
  class: rotation
  folders: [components/topics, stacks/approvals, stacks/plan, deploy/plan]
  last: {passed: 8, seconds: 443, date: 2027-01-09, commit: 6a375393}
endurance/poolDiskGuard:
  class: rotation
  folders: [components/balance/job/guard, kafka/brokers]
  last: {passed: 5, seconds: 88, date: 2027-01-04, commit: 83a82d48}
endurance/poolMove:
  class: rotation
  folders: [kafka/brokers, components/rollout/job/reassign, kafka/admin]
  last: {passed: 5, seconds: 320, date: 2027-01-04, commit: 83a82d48}
endurance/poolRestarts:
  class: rotation
  folders: [kafka/brokers, components/rollout/job/restart]
  last: {passed: 3, seconds: 415, date: 2027-01-04, commit: eb1aa8d9}
endurance/poolZones:
  class: rotation
  folders: [kafka/brokers]
  last: {passed: 4, seconds: 183, date: 2027-01-04, commit: 83a82d48}
endurance/presets:
  class: rotation
  folders: [stacks/presets]
  last: {passed: 9, seconds: 501, date: 2027-01-10, commit: 287f1a68}
endurance/prometheus:
  class: rotation
  folders: [components/monitoring]
  last: {passed: 3, seconds: 531, date: 2027-01-10, commit: 287f1a68}
endurance/publicCertificate:
  class: rotation
  folders: [components/certificates, components/externalAccess]
  last: {passed: 5, seconds: 263, date: 2027-01-10, commit: 03f485fe}
endurance/quorum:
  class: release
  last: {passed: 8, seconds: 1109, date: 2027-01-01, commit: acd08f9b}
endurance/recovery:
  class: rotation
  folders: [components/backup, cli/backup]
  last: {passed: 2, seconds: 614, date: 2027-01-03, commit: 20002ce7, modified: true}
endurance/releasedBrokers:
  class: rotation
  folders: [components/brokers, components/shared/statefulSets.ts, components/restartJobs.ts]
  last: {passed: 2, seconds: 111, date: 2027-01-04, commit: 83a82d48}
endurance/releasedCommands:
  class: rotation
  folders: [cli/main.ts, cli/definitions, cli/parser, cli/commands]
  last: {passed: 10, seconds: 287, date: 2027-01-10, commit: 287f1a68}
endurance/releasedStacks:
  class: rotation
  folders: [stacks/state, stacks/settings, components/shared/register.ts, components/shared/statefulSets.ts]
  last: {passed: 10, seconds: 372, date: 2027-01-04, commit: cf6f6f30}
endurance/rendered:
  class: rotation
  folders: [components/zookeeper, components/brokers/config]
  last: {passed: 2, seconds: 69, date: 2027-01-08, commit: 015cb56d}
endurance/renderedEnsembleTls:
  class: rotation
  folders: [components/zookeeper]
  last: {passed: 8, seconds: 159, date: 2027-01-10, commit: 03f485fe}
endurance/renderedGrowth:
  class: rotation
  folders: [components/brokers/config]
  last: {passed: 1, seconds: 50, date: 2027-01-10, commit: 03f485fe}
endurance/renderedLogLevels:
  class: rotation
  folders: [kafka/logLevels.ts]
  last: {passed: 3, seconds: 15, date: 2027-01-08, commit: 015cb56d}
endurance/renderedRollout:
  class: rotation
  folders: [cli/render]
  last: {passed: 5, seconds: 216, date: 2027-01-04, commit: eb1aa8d9}
endurance/renderedSecrets:
  class: rotation
  folders: [cli/render, docs/gitops.md]
  last: {passed: 2, seconds: 195, date: 2027-01-09, commit: 8ece4947}
endurance/renderedVerboseLogs:
  class: rotation
  folders: [kafka/logLevels.ts]
  last: {passed: 4, seconds: 17, date: 2027-01-08, commit: 015cb56d}
endurance/renewals:
  class: rotation
  folders: [components/rollout/job/renewals, components/certificates, components/rollout/job/restart]
  last: {passed: 1, seconds: 192, date: 2027-01-04, commit: eb1aa8d9}
endurance/restartCommand:
  class: rotation
  folders: [deploy/cluster/restart, cli/commands/restart]
  last: {passed: 2, seconds: 115, date: 2027-01-04, commit: eb1aa8d9}
endurance/restartOrder:
  class: rotation
  folders: [components/rollout/job/restart, deploy/status, stacks/state/podWork.ts]
  last: {passed: 2, seconds: 148, date: 2027-01-04, commit: eb1aa8d9}
endurance/restoreObjects:
  class: rotation
  folders: [components/repair, stacks/objectList.ts, stacks/fieldManagers.ts]
  last: {passed: 8, seconds: 546, date: 2027-01-10, commit: 287f1a68}
endurance/revokedIdentities:
  class: rotation
  folders: [components/clientCertificates, components/users, stacks/state/usedIdentities]
  last: {passed: 4, seconds: 337, date: 2027-01-10, commit: 03f485fe}
endurance/rollback:
  class: rotation
  folders: [components/rollout/job/rollback, stacks/state/rollback]
  last: {passed: 4, seconds: 928, date: 2027-01-09, commit: 6a375393}
endurance/runbooks:
  class: rotation
  folders: [docs/runbooks]
  last: {passed: 13, seconds: 521, date: 2027-01-10, commit: 287f1a68}
endurance/safeStops:
  class: rotation
  folders: [components/brokers/job, components/rollout]
  last: {passed: 7, seconds: 427, date: 2027-01-04, commit: eb1aa8d9}
endurance/scale:
  class: rotation
  folders: [components/rollout/job/reassign, components/rollout/job/planner, kafka/admin]
  last: {passed: 5, seconds: 444, date: 2027-01-10, commit: 287f1a68}
endurance/schemaFormats:
  class: rotation
  folders: [components/schemaRegistry, components/backup/job/schemas]
  last: {passed: 4, seconds: 219, date: 2027-01-04, commit: 072ab46c}
endurance/schemaRegistry:
  class: rotation
  folders: [components/schemaRegistry]
  last: {passed: 8, seconds: 158, date: 2027-01-04, commit: 0e102e37}
endurance/schemaVersions:
  class: rotation
  folders: [components/schemaRegistry]
  last: {passed: 7, seconds: 147, date: 2027-01-04, commit: 849a7e68}
endurance/secrets:
  class: release
  last: {passed: 3, seconds: 756, date: 2027-01-02, commit: "3113dc30"}
endurance/securitySteps:
  class: release
  last: {passed: 4, seconds: 1642, date: 2027-01-01, commit: acd08f9b}
endurance/sharedHost:
  class: release
  last: {passed: 4, seconds: 735, date: 2027-01-05, commit: 8afda2a1}
endurance/tokens:
  class: release
  last: {passed: 3, seconds: 2166, date: 2027-01-02, commit: "4eea3463"}
endurance/trialRegressions:
  class: release
  last: {passed: 1, seconds: 457, date: 2027-01-09, commit: 6a375393}
endurance/twoPlatforms:
  class: rotation
  folders: [stacks/embedding]
  last: {passed: 4, seconds: 117, date: 2027-01-04, commit: d726ab42}
endurance/upgrade:
  class: release
  last: {passed: 10, seconds: 1110, date: 2027-01-04, commit: eb1aa8d9}
endurance/upgradeToNewest:
  class: release
  last: {passed: 5, seconds: 533, date: 2027-01-04, commit: 83a82d48}
endurance/volumes:
  class: rotation
  folders: [components/rollout/job/volumes, components/newVolumes]
  last: {passed: 2, seconds: 197, date: 2027-01-10, commit: 03f485fe}
endurance/voterMissing:
  class: rotation
  folders: [components/brokers/start, components/rollout/job/settle]
  last: {passed: 1, seconds: 86, date: 2027-01-10, commit: 03f485fe}
endurance/wayBack:
  class: rotation
  folders: [components/rollout/job/preflight, components/rollout/job/restart]
  last: {passed: 3, seconds: 397, date: 2027-01-04, commit: eb1aa8d9}
endurance/wholePlatform:
  class: rotation
  folders: [components/connect, components/schemaRegistry, components/clients]
  last: {passed: 8, seconds: 264, date: 2027-01-10, commit: 287f1a68}
engine/accounts:
  class: rotation
  folders: [components]
  last: {passed: 6, seconds: 3, date: 2027-01-08, commit: 015cb56d}
engine/alerts:
  class: rotation
  folders: [components/monitoring, test/cases]
  last: {passed: 82, seconds: 41, date: 2027-01-08, commit: 015cb56d}
engine/backupBucket:
  class: manual
engine/confirmedPlan:
  class: rotation
  folders: [stacks/plan, deploy/engine, cli/commands/engine, deploy/steps]
  last: {passed: 7, seconds: 193, date: 2027-01-03, commit: 347aed33}
engine/destroyAndCancel:
  class: rotation
  folders: [cli/commands/engine, deploy/engine]
  last: {passed: 2, seconds: 28, date: 2027-01-08, commit: 015cb56d}
engine/dryRun:
  class: rotation
  folders: [components, stacks/presets]
  last: {passed: 11, seconds: 21, date: 2027-01-08, commit: 015cb56d}
engine/entryFile:
  class: rotation
  folders: [deploy/requiredEntry.mjs, deploy/program.mjs]
engine/fullVolume:
  class: rotation
  folders: [components/brokers/start]
  last: {passed: 3, seconds: 34, date: 2027-01-08, commit: 015cb56d}
engine/inlineProgram:
  class: rotation
  folders: [stacks/embedding, stacks/state]
  last: {passed: 1, seconds: 10, date: 2027-01-08, commit: 015cb56d}
engine/javaFlags:
  class: rotation
  folders: [kafka/java]
  last: {passed: 5, seconds: 4, date: 2027-01-08, commit: 015cb56d}
engine/killedUpdate:
  class: rotation
  folders: [deploy/engine]
  last: {passed: 7, seconds: 25, date: 2027-01-08, commit: 015cb56d}
engine/localCluster:
  class: rotation
  folders: [local/cluster, local/build]
  last: {passed: 5, seconds: 15, date: 2027-01-08, commit: 015cb56d}
engine/lostPod:
  class: rotation
  folders: [components/rollout, components/shared/statefulSets.ts]
  last: {passed: 1, seconds: 3, date: 2027-01-08, commit: 015cb56d}
engine/manualChanges:
  class: rotation
  folders: [deploy/engine, stacks/apiServer, stacks/ownership]
  last: {passed: 5, seconds: 178, date: 2027-01-02, commit: "7443c870"}
engine/namespaceAdmin:
  class: rotation
  folders: [components/namespace, stacks/clusterCheck]
  last: {passed: 3, seconds: 10, date: 2027-01-08, commit: 015cb56d}
engine/operatorStack:
  class: manual
engine/othersObjects:
  class: rotation
  folders: [stacks/ownership]
  last: {passed: 2, seconds: 9, date: 2027-01-08, commit: 015cb56d}
engine/package:
  class: rotation
  folders: [package.json, tools/link, tools/release, compat, provider, cli/render]
  last: {passed: 7, seconds: 213, date: 2027-01-09, commit: 8ece4947}
engine/podSecurity:
  class: rotation
  folders: [components]
  last: {passed: 8, seconds: 7, date: 2027-01-08, commit: 015cb56d}
engine/shell:
  class: rotation
  folders: [components, .ci]
  last: {passed: 1, seconds: 4, date: 2027-01-08, commit: 015cb56d}
engine/status:
  class: rotation
  folders: [deploy/status]
  last: {passed: 7, seconds: 32, date: 2027-01-09, commit: 8ece4947}
engine/volumes:
  class: rotation
  folders: [components/rollout/job/volumes, components/newVolumes]
  last: {passed: 4, seconds: 116, date: 2027-01-02, commit: "7443c870"}
engine/watches:
  class: rotation
  folders: [local/cluster]
  last: {passed: 3, seconds: 2, date: 2027-01-08, commit: 015cb56d}
engine/whole:
  class: rotation
  folders: [stacks/state]
  last: {passed: 2, seconds: 9, date: 2027-01-08, commit: 015cb56d}
kind/quickStart:
  class: rotation
  folders: [local, cli/start, cli/init, docs/clients.md, README.md, test/support/kind]
  last: {passed: 9, seconds: 494, date: 2026-12-31, commit: d62082dc}
endurance/zoneRestarts:
  class: rotation
  folders: [components/rollout/job/restart/batch.ts, components/rollout/job/restart/brokers.ts]
  last: {passed: 2, seconds: 184, date: 2027-01-04, commit: f83bfdfc}
