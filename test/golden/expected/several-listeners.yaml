# What a stack with several listeners registers. `npm run golden:update` rewrites this file.
resources:
  kafka:index:KafkaAgent$kubernetes:core/v1:ConfigMap::agent-bundle-00000000:
    parent: agent
    provider: kubernetes
    dependsOn:
      - namespace
    ignoreChanges:
      - data
    aliases:
      - '{"name":"agent-bundle","type":"","stack":"","project":"","parenturn":"urn:pulumi:dev::kafka-platform::kafka:index:KafkaAgent::agent"}'
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-agent-00000000
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        agent.mjs: // the agent's program
      immutable: true
  kafka:index:KafkaAgent$kubernetes:core/v1:ServiceAccount::agent-account:
    parent: agent
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-agent
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      automountServiceAccountToken: false
  kafka:index:KafkaAgent::agent:
    dependsOn:
      - certificates
      - logins
      - namespace
      - users
  kafka:index:KafkaBalance$kubernetes:apps/v1:Deployment::balance-guard:
    parent: balance
    provider: kubernetes
    dependsOn:
      - balance-account
      - balance-binding
      - balance-role
      - namespace
    customTimeouts:
      create: 1200s
      update: 1200s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-disk-guard
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-disk-guard
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-disk-guard
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: kafka-disk-guard
        strategy:
          type: Recreate
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-disk-guard
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-disk-guard
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app: kafka-disk-guard
                      topologyKey: kubernetes.io/hostname
                    weight: 100
            automountServiceAccountToken: false
            containers:
              - name: guard
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - guard
                  - '{"free":5,"expand":null,"declared":{"claims":["data-kafka-0","data-kafka-1"],"bytes":21474836480},"pacing":{"burstBytes":4194352,"meterMs":13000},"throttle":52428800,"port":8080}'
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                  - name: NODE_OPTIONS
                    value: --max-old-space-size=64 --max-semi-space-size=1
                image: docker.io/library/node:24.21.0-bookworm-slim
                readinessProbe:
                  httpGet:
                    path: /
                    port: 8080
                  periodSeconds: 5
                  timeoutSeconds: 3
                resources:
                  limits:
                    memory: 160Mi
                  requests:
                    cpu: 10m
                    ephemeral-storage: 128Mi
                    memory: 96Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Always
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-balance
            terminationGracePeriodSeconds: 5
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: kafka-disk-guard
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: secrets-0
                secret:
                  secretName: kafka-admin
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaBalance$kubernetes:batch/v1:CronJob::balance-schedule:
    parent: balance
    provider: kubernetes
    dependsOn:
      - balance-account
      - balance-binding
      - balance-role
      - namespace
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-balance
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
          spec:
            activeDeadlineSeconds: 15000
            backoffLimit: 0
            podFailurePolicy:
              rules:
                - action: Ignore
                  onPodConditions:
                    - status: "True"
                      type: DisruptionTarget
            template:
              metadata:
                annotations:
                  consul.hashicorp.com/connect-inject: "false"
                  linkerd.io/inject: disabled
                labels:
                  app: kafka-agent
                  app.kubernetes.io/managed-by: pulumi
                  app.kubernetes.io/name: kafka-agent
                  app.kubernetes.io/part-of: kafka-platform
                  kafka-platform/environment: dev
                  kafka-platform/system: kafka
                  kuma.io/sidecar-injection: disabled
                  sidecar.istio.io/inject: "false"
              spec:
                automountServiceAccountToken: false
                containers:
                  - name: balance
                    command:
                      - node
                      - /opt/agent/agent.mjs
                      - balance
                      - '{"action":"scheduled","replicas":2,"volumeBytes":21474836480,"within":10,"throttle":52428800,"keepFree":0.1}'
                      - --timeout
                      - 14400000ms
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                      - name: JOB_NAME
                        valueFrom:
                          fieldRef:
                            fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                      - name: JOB_UID
                        valueFrom:
                          fieldRef:
                            fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        memory: 256Mi
                      requests:
                        cpu: 100m
                        ephemeral-storage: 128Mi
                        memory: 128Mi
                    securityContext:
                      allowPrivilegeEscalation: false
                      capabilities:
                        drop:
                          - ALL
                      readOnlyRootFilesystem: true
                    terminationMessagePolicy: FallbackToLogsOnError
                    volumeMounts:
                      - name: program
                        mountPath: /opt/agent
                        readOnly: true
                      - name: secrets-0
                        mountPath: /etc/kafka-platform/login
                        readOnly: true
                      - name: api
                        mountPath: /run/secrets/kafka-platform/api
                        readOnly: true
                      - name: tmp
                        mountPath: /tmp
                enableServiceLinks: false
                nodeSelector:
                  kubernetes.io/os: linux
                restartPolicy: Never
                securityContext:
                  fsGroup: 1000
                  fsGroupChangePolicy: OnRootMismatch
                  runAsGroup: 1000
                  runAsNonRoot: true
                  runAsUser: 1000
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: kafka-balance
                volumes:
                  - name: program
                    configMap:
                      name: kafka-agent-00000000
                  - name: secrets-0
                    secret:
                      secretName: kafka-admin
                  - name: api
                    projected:
                      sources:
                        - serviceAccountToken:
                            expirationSeconds: 3600
                            path: token
                        - configMap:
                            name: kube-root-ca.crt
                            items:
                              - key: ca.crt
                                path: ca.crt
                        - downwardAPI:
                            items:
                              - fieldRef:
                                  fieldPath: metadata.namespace
                                path: namespace
                  - name: tmp
                    emptyDir:
                      sizeLimit: 64Mi
        schedule: 0 0 31 2 *
        startingDeadlineSeconds: 3600
        successfulJobsHistoryLimit: 1
        suspend: true
        timeZone: Etc/UTC
  kafka:index:KafkaBalance$kubernetes:core/v1:ServiceAccount::balance-account:
    parent: balance
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-balance
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      automountServiceAccountToken: false
  kafka:index:KafkaBalance$kubernetes:rbac.authorization.k8s.io/v1:Role::balance-role:
    parent: balance
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-balance
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      rules:
        - apiGroups:
            - coordination.k8s.io
          resources:
            - leases
          verbs:
            - create
        - apiGroups:
            - coordination.k8s.io
          resourceNames:
            - kafka-operations
          resources:
            - leases
          verbs:
            - get
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-rollout
          resources:
            - serviceaccounts
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - data-kafka-0
            - data-kafka-1
          resources:
            - persistentvolumeclaims
          verbs:
            - get
            - patch
  kafka:index:KafkaBalance$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::balance-binding:
    parent: balance
    provider: kubernetes
    dependsOn:
      - balance-role
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-balance
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      roleRef:
        kind: Role
        name: kafka-balance
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-balance
          namespace: kafka
  kafka:index:KafkaBalance::balance:
    dependsOn:
      - topics
  kafka:index:KafkaBrokers$kubernetes:apps/v1:StatefulSet::brokers-nodes:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-account
      - brokers-bootstrap
      - brokers-broker-0
      - brokers-broker-1
      - brokers-config
      - brokers-external-bootstrap
      - brokers-external-broker-0
      - brokers-external-broker-1
      - brokers-external-office-bootstrap
      - brokers-external-office-broker-0
      - brokers-external-office-broker-1
      - brokers-external-partners-bootstrap
      - brokers-external-partners-broker-0
      - brokers-external-partners-broker-1
      - brokers-headless
      - cluster
      - namespace
    ignoreChanges:
      - spec.volumeClaimTemplates
    customTimeouts:
      create: 1200s
      update: 9000s
      delete: 600s
    inputs:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
        namespace: kafka
        annotations:
          kafka-platform/volumes: data=20Gi
          pulumi.com/deletionPropagationPolicy: background
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Retain
          whenScaled: Retain
        podManagementPolicy: Parallel
        replicas: 2
        selector:
          matchLabels:
            app: kafka
        serviceName: kafka-headless
        template:
          metadata:
            annotations:
              kafka-platform/config: 55cda4eb
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: "9080"
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app: kafka
                      topologyKey: kubernetes.io/hostname
                    weight: 100
            automountServiceAccountToken: false
            containers:
              - name: kafka
                command:
                  - env
                  - KAFKA_HEAP_OPTS=-Xms64m -Xmx128m
                  - KAFKA_LOG4J_OPTS=-Dlog4j2.configurationFile=/run/kafka-platform/log4j2.properties
                  - /bin/sh
                  - /etc/kafka-platform/init.sh
                  - env
                  - KAFKA_HEAP_OPTS=-Xms1g -Xmx1g
                  - KAFKA_JVM_PERFORMANCE_OPTS=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:MetaspaceSize=96m -XX:MinMetaspaceFreeRatio=50 -XX:MaxMetaspaceFreeRatio=80 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -XX:ErrorFile=/var/log/kafka/hs_err_pid%p.log -Xlog:gc:stdout:time,tags -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1
                  - KAFKA_LOG4J_OPTS=-Dlog4j2.configurationFile=/run/kafka-platform/log4j2.properties
                  - EXTRA_ARGS=-name kafkaServer
                  - /opt/kafka/bin/kafka-server-start.sh
                  - /run/kafka-platform/server.properties
                env:
                  - name: CLUSTER_ID
                    value: mafb0KGmYh53k7imgaPd8w
                  - name: REVISION
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.annotations['kafka-platform/config']
                  - name: LOG_DIR
                    value: /var/log/kafka
                image: docker.io/apache/kafka:4.3.2
                lifecycle:
                  preStop:
                    exec:
                      command:
                        - bash
                        - -c
                        - |-
                          until { printf 'GET /gate HTTP/1.0\r\n\r\n' >&3 && read -r -t $((155 - SECONDS)) _ status _ <&3 && [ "$status" = 200 ]; } 3<>/dev/tcp/127.0.0.1/9081
                          do [ $SECONDS -lt 155 ] || exit 1; sleep 1; done
                livenessProbe:
                  failureThreshold: 6
                  periodSeconds: 10
                  tcpSocket:
                    port: tcp-replication
                  timeoutSeconds: 5
                ports:
                  - name: tcp-client
                    containerPort: 9092
                  - name: tcp-replication
                    containerPort: 9091
                  - name: tcp-external
                    containerPort: 9094
                  - name: tcp-x-apps
                    containerPort: 9096
                  - name: tcp-x-corp
                    containerPort: 9097
                  - name: tcp-x-office
                    containerPort: 9095
                  - name: tcp-x-partners
                    containerPort: 9098
                readinessProbe:
                  failureThreshold: 20
                  httpGet:
                    path: /readyz
                    port: 9080
                  periodSeconds: 1
                  timeoutSeconds: 5
                resources:
                  limits:
                    memory: 2Gi
                  requests:
                    cpu: 500m
                    ephemeral-storage: 128Mi
                    memory: 2Gi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                startupProbe:
                  failureThreshold: 3600
                  periodSeconds: 1
                  tcpSocket:
                    port: tcp-replication
                  timeoutSeconds: 5
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: data
                    mountPath: /var/lib/kafka/data
                  - name: logs
                    mountPath: /var/log/kafka
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                  - name: tmp
                    mountPath: /tmp
                  - name: secrets
                    mountPath: /run/secrets/kafka-platform/nodes
                    readOnly: true
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
                  - name: listener-keystores
                    mountPath: /run/kafka-listener-keystores
                    readOnly: true
              - name: sidecar
                command:
                  - node
                  - --max-semi-space-size=1
                  - /opt/sidecar/sidecar.mjs
                  - /run/kafka-platform/server.properties
                env:
                  - name: GATE_SECONDS
                    value: "150"
                  - name: LISTENER_SECRETS
                    value: '[{"listener":"EXTERNAL","secret":"public-tls","folder":"/run/secrets/kafka-platform/listeners/external","keystore":"/run/kafka-listener-keystores/outside.pem"}]'
                image: docker.io/library/node:24.21.0-bookworm-slim
                livenessProbe:
                  failureThreshold: 4
                  httpGet:
                    path: /livez
                    port: 9080
                  periodSeconds: 30
                  terminationGracePeriodSeconds: 10
                  timeoutSeconds: 10
                ports:
                  - name: http-sidecar
                    containerPort: 9080
                resources:
                  limits:
                    memory: 160Mi
                  requests:
                    cpu: 10m
                    ephemeral-storage: 128Mi
                    memory: 96Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: sidecar
                    mountPath: /opt/sidecar
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                    readOnly: true
                  - name: secrets
                    mountPath: /run/secrets/kafka-platform/nodes
                    readOnly: true
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
                  - name: listener-keystores
                    mountPath: /run/kafka-listener-keystores
                  - name: listener-secret
                    mountPath: /run/secrets/kafka-platform/listeners/external
                    readOnly: true
            enableServiceLinks: false
            initContainers: []
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka
            terminationGracePeriodSeconds: 300
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: kafka
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: config
                projected:
                  sources:
                    - configMap:
                        name: kafka-config
                    - configMap:
                        name: kafka-voters
                        optional: true
              - name: sidecar
                configMap:
                  name: kafka-sidecar
              - name: secrets
                secret:
                  secretName: kafka-nodes
              - name: certificates
                projected:
                  sources:
                    - secret:
                        name: kafka-certificate
                        items:
                          - key: tls-combined.pem
                            path: tls-combined.pem
                    - configMap:
                        name: kafka-trust-1
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - secret:
                        name: kafka-outside-corp-certificate
                        items:
                          - key: tls-combined.pem
                            path: outside-corp.pem
                    - secret:
                        name: kafka-outside-partners-certificate
                        items:
                          - key: tls-combined.pem
                            path: outside-partners.pem
              - name: rendered
                emptyDir:
                  sizeLimit: 1Mi
              - name: tmp
                emptyDir: {}
              - name: logs
                emptyDir: {}
              - name: listener-keystores
                emptyDir:
                  medium: Memory
                  sizeLimit: 4Mi
              - name: listener-secret
                secret:
                  items:
                    - key: tls.crt
                      path: tls.crt
                    - key: tls.key
                      path: tls.key
                  optional: true
                  secretName: public-tls
        updateStrategy:
          type: OnDelete
        volumeClaimTemplates:
          - metadata:
              name: data
              labels:
                app: kafka
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 20Gi
  kafka:index:KafkaBrokers$kubernetes:batch/v1:Job::brokers-restart:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-budget
      - brokers-nodes
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 1380s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-restart-brokers-4e95cee4
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        activeDeadlineSeconds: 1320
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: restart-outdated
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - restart-outdated
                  - '{"role":"brokers","sets":[{"name":"kafka","replicas":2,"firstId":0,"existing":0,"restart":"changed"}],"startTimeout":4500000,"checks":true,"listenerSecrets":{"nextHosts":{"EXTERNAL":{"kafka-0":"b0.public.test","kafka-1":"b1.public.test"}},"isFirstStart":true}}'
                  - --timeout
                  - 1200000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                  - name: JOB_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                  - name: JOB_UID
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-rollout
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: secrets-0
                secret:
                  secretName: kafka-admin
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaBrokers$kubernetes:core/v1:ConfigMap::brokers-config:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-config
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        admin.properties: |
          # Where: this node, at the listener that the platform itself uses.
          bootstrap.servers=localhost:9092
          security.protocol=SASL_SSL

          # Trust: the authority of the nodes.
          ssl.truststore.type=PEM
          ssl.truststore.location=/run/secrets/kafka-platform/certificates/ca.crt

          # Login: the password stands in a mounted file.
          config.providers=secret
          config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
          config.providers.secret.param.allowed.paths=/run/secrets/kafka-platform/nodes
          sasl.mechanism=SCRAM-SHA-512
          sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="kafka-admin" password="${secret:/run/secrets/kafka-platform/nodes:admin-password}";
        init.sh: "[9788 characters, sha256 7d6bd4f7a9ded032]"
        log4j2.properties: |
          status=warn
          rootLogger.level=info
          rootLogger.appenderRef.console.ref=console
          appender.console.type=Console
          appender.console.name=console
          appender.console.layout.type=PatternLayout
          appender.console.layout.pattern=[%d] %p %m (%c)%n
          logger.request.name=kafka.request.logger
          logger.request.level=warn
          logger.channel.name=kafka.network.RequestChannel$
          logger.channel.level=warn
          logger.state.name=state.change.logger
          logger.state.level=warn
          logger.audit.name=kafka.authorizer.logger
          logger.audit.level=debug
          logger.audit.additivity=false
          logger.audit.appenderRef.audit.ref=audit
          appender.audit.type=Console
          appender.audit.name=audit
          appender.audit.layout.type=PatternLayout
          appender.audit.layout.pattern=[%d] %p %enc{%m}{CRLF} (%c)%n
          appender.audit.filter.decision.type=RegexFilter
          appender.audit.filter.decision.regex=(?s)Principal = [^ ]*+(?: (?!is )[^ ]*+)*+ is (?:Denied|Allowed operation = CREATE|Allowed operation = DELETE|Allowed operation = ALTER).*
          appender.audit.filter.decision.onMatch=ACCEPT
          appender.audit.filter.decision.onMismatch=DENY
        revision: 55cda4eb
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          node.id=@NODE_ID@
          process.roles=broker

          # Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.
          controller.quorum.voters=100@kafka-controller-0.kafka-controller-headless.kafka.svc.cluster.local:9093,101@kafka-controller-1.kafka-controller-headless.kafka.svc.cluster.local:9093,102@kafka-controller-2.kafka-controller-headless.kafka.svc.cluster.local:9093
          controller.quorum.fetch.timeout.ms=2000

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CLIENT_TLS://:9092,REPLICATION_TLS://:9091,EXTERNAL://:9094,EXTRA_APPS://:9096,EXTRA_CORP://:9097,EXTRA_OFFICE://:9095,EXTRA_PARTNERS://:9098
          advertised.listeners=CLIENT_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9092,REPLICATION_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9091,EXTERNAL://b@NODE_ID@.public.test:9094,EXTRA_APPS://@POD@.kafka-headless.kafka.svc.cluster.local:9096,EXTRA_CORP://@POD@.kafka-headless.kafka.svc.cluster.local:9097,EXTRA_OFFICE://b@NODE_ID@.office.test:443,EXTRA_PARTNERS://b@NODE_ID@.partners.test:9098
          listener.security.protocol.map=CLIENT_TLS:SASL_SSL,REPLICATION_TLS:SSL,CONTROLLER_TLS:SSL,EXTERNAL:SASL_SSL,EXTRA_APPS:SASL_SSL,EXTRA_CORP:SASL_SSL,EXTRA_OFFICE:SASL_SSL,EXTRA_PARTNERS:SASL_SSL
          controller.listener.names=CONTROLLER_TLS
          inter.broker.listener.name=REPLICATION_TLS

          # Secrets: passwords stand in files that only these references name.
          config.providers=secret
          config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
          config.providers.secret.param.allowed.paths=/run/secrets/kafka-platform/nodes

          # Encryption: keys stand in files that a renewal replaces.
          ssl.keystore.type=PEM
          ssl.keystore.location=/run/secrets/kafka-platform/certificates/tls-combined.pem
          ssl.truststore.type=PEM
          ssl.truststore.location=/run/secrets/kafka-platform/certificates/ca.crt
          ssl.enabled.protocols=TLSv1.3,TLSv1.2
          ssl.cipher.suites=TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
          ssl.endpoint.identification.algorithm=https
          ssl.allow.san.changes=true
          listener.name.replication_tls.ssl.client.auth=required
          listener.name.replication_tls.ssl.principal.mapping.rules=RULE:^CN=(kafka-broker)(,.*)?$/$1/,DEFAULT
          listener.name.controller_tls.ssl.client.auth=required
          listener.name.controller_tls.ssl.principal.mapping.rules=RULE:^CN=(kafka-broker)(,.*)?$/$1/,DEFAULT
          listener.name.external.ssl.keystore.type=PEM
          listener.name.external.ssl.keystore.location=/run/kafka-listener-keystores/outside.pem
          listener.name.external.ssl.allow.dn.changes=true
          listener.name.external.ssl.cipher.suites=TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
          listener.name.extra_corp.ssl.keystore.type=PEM
          listener.name.extra_corp.ssl.keystore.location=/run/secrets/kafka-platform/certificates/outside-corp.pem
          listener.name.extra_corp.ssl.allow.dn.changes=true
          listener.name.extra_partners.ssl.keystore.type=PEM
          listener.name.extra_partners.ssl.keystore.location=/run/secrets/kafka-platform/certificates/outside-partners.pem
          listener.name.extra_partners.ssl.allow.dn.changes=true

          # Logins: clients by SCRAM; nodes by certificates or SCRAM, at controllers, which know no SCRAM, by PLAIN.
          listener.name.client_tls.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.client_tls.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.external.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.extra_apps.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.extra_apps.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.extra_corp.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.extra_corp.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.extra_office.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.extra_office.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.extra_partners.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.extra_partners.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;

          # Rights: what no entry allows is denied; nodes and the admin need no entries.
          authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
          super.users=User:kafka-broker;User:kafka-admin
          allow.everyone.if.no.acl.found=false

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0
          metadata.log.dir=/var/lib/kafka/data/kafka-metadata

          # Durability: an acknowledged record survives the loss of a broker.
          min.insync.replicas=1
          unclean.leader.election.enable=false

          # Topics that do not say otherwise.
          compression.type=producer
          log.retention.ms=604800000
          log.roll.ms=604800000
          log.retention.bytes=-1
          auto.create.topics.enable=false
          delete.topic.enable=true

          # Balance: leadership returns to the preferred replicas after a roll.
          auto.leader.rebalance.enable=true
          leader.imbalance.check.interval.seconds=300

          # Internal topics are as safe as the others, as far as the number of brokers allows.
          offsets.topic.replication.factor=2
          offsets.retention.minutes=129600
          transaction.state.log.replication.factor=2
          transaction.state.log.min.isr=1
          share.coordinator.state.topic.replication.factor=2
          share.coordinator.state.topic.min.isr=1

          # Threads of the request path, and those that read logs in parallel after a crash.
          num.network.threads=3
          num.io.threads=8
          num.recovery.threads.per.data.dir=4

          # Socket buffers at Kafka's defaults, written out as the place to tune them.
          socket.send.buffer.bytes=102400
          socket.receive.buffer.bytes=102400
          socket.request.max.bytes=104857600
          replica.socket.receive.buffer.bytes=65536

          # Failover: stop waiting for an active controller that no longer responds, and look for the new one.
          controller.socket.timeout.ms=10000

          # Leaders move away before a stop; a start waits for the quorum, as controllers may still pull their image.
          controlled.shutdown.enable=true
          initial.broker.registration.timeout.ms=300000
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-bootstrap:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
          - name: tcp-x-apps
            port: 9096
            protocol: TCP
            targetPort: 9096
          - name: tcp-x-corp
            port: 9097
            protocol: TCP
            targetPort: 9097
        selector:
          app: kafka
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-0:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-0
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
          - name: tcp-x-apps
            port: 9096
            protocol: TCP
            targetPort: 9096
          - name: tcp-x-corp
            port: 9097
            protocol: TCP
            targetPort: 9097
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-0
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-1:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-1
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
          - name: tcp-x-apps
            port: 9096
            protocol: TCP
            targetPort: 9096
          - name: tcp-x-corp
            port: 9097
            protocol: TCP
            targetPort: 9097
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-1
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-bootstrap:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-external
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerClass: example.com/public
        loadBalancerSourceRanges:
          - 203.0.113.0/24
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: false
        selector:
          app: kafka
          app.kubernetes.io/part-of: kafka-platform
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-broker-0:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-0-external
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerClass: example.com/public
        loadBalancerSourceRanges:
          - 203.0.113.0/24
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-0
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-broker-1:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-1-external
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerClass: example.com/public
        loadBalancerSourceRanges:
          - 203.0.113.0/24
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-1
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-office-bootstrap:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-external-office
        namespace: kafka
        annotations:
          example.com/host: kafka.office.test
          example.com/name: office-bootstrap
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerClass: example.com/private
        loadBalancerIP: 192.0.2.9
        loadBalancerSourceRanges:
          - 192.0.2.0/24
        ports:
          - name: tcp-x-office
            port: 443
            protocol: TCP
            targetPort: tcp-x-office
        publishNotReadyAddresses: false
        selector:
          app: kafka
          app.kubernetes.io/part-of: kafka-platform
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-office-broker-0:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-0-external-office
        namespace: kafka
        annotations:
          example.com/host: b0.office.test
          example.com/name: office-0
          example.com/zone: a
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerClass: example.com/private
        loadBalancerSourceRanges:
          - 192.0.2.0/24
        ports:
          - name: tcp-x-office
            port: 443
            protocol: TCP
            targetPort: tcp-x-office
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-0
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-office-broker-1:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-1-external-office
        namespace: kafka
        annotations:
          example.com/host: b1.office.test
          example.com/name: office-1
          example.com/zone: b
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerClass: example.com/private
        loadBalancerSourceRanges:
          - 192.0.2.0/24
        ports:
          - name: tcp-x-office
            port: 443
            protocol: TCP
            targetPort: tcp-x-office
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-1
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-partners-bootstrap:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-external-partners
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerSourceRanges:
          - 198.51.100.0/24
        ports:
          - name: tcp-x-partners
            port: 9098
            protocol: TCP
            targetPort: tcp-x-partners
        publishNotReadyAddresses: false
        selector:
          app: kafka
          app.kubernetes.io/part-of: kafka-platform
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-partners-broker-0:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-0-external-partners
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerSourceRanges:
          - 198.51.100.0/24
        ports:
          - name: tcp-x-partners
            port: 9098
            protocol: TCP
            targetPort: tcp-x-partners
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-0
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-partners-broker-1:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-1-external-partners
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerSourceRanges:
          - 198.51.100.0/24
        ports:
          - name: tcp-x-partners
            port: 9098
            protocol: TCP
            targetPort: tcp-x-partners
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-1
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-headless:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-headless
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        clusterIP: None
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
          - name: tcp-replication
            port: 9091
            protocol: TCP
            targetPort: 9091
          - name: tcp-x-apps
            port: 9096
            protocol: TCP
            targetPort: 9096
          - name: tcp-x-corp
            port: 9097
            protocol: TCP
            targetPort: 9097
        publishNotReadyAddresses: true
        selector:
          app: kafka
          app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaBrokers$kubernetes:core/v1:ServiceAccount::brokers-account:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      automountServiceAccountToken: false
  kafka:index:KafkaBrokers$kubernetes:policy/v1:PodDisruptionBudget::brokers-budget:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: kafka
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: kafka
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:KafkaBrokers::brokers:
    dependsOn:
      - certificates
      - controllers
      - logins
      - namespace
      - preflight
      - sidecar
      - users
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-anchor:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - certificates-issuer
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-ca-anchor
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        commonName: kafka-ca-anchor
        duration: 4380h
        issuerRef:
          kind: Issuer
          name: kafka-ca
          group: cert-manager.io
        privateKey:
          algorithm: ECDSA
          rotationPolicy: Always
          size: 256
        secretName: kafka-ca-anchor
        usages:
          - digital signature
          - code signing
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-ca:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-ca
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        commonName: kafka-ca
        duration: 87600h
        isCA: true
        issuerRef:
          kind: Issuer
          name: kafka-root
          group: cert-manager.io
        privateKey:
          algorithm: ECDSA
          rotationPolicy: Never
          size: 256
        renewBefore: 8760h
        secretName: kafka-ca
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-kafka:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-certificate
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        additionalOutputFormats:
          - type: CombinedPEM
        commonName: kafka-broker
        dnsNames:
          - kafka-0.kafka-headless
          - kafka-1.kafka-headless
          - "*.kafka-headless.kafka"
          - "*.kafka-headless.kafka.svc"
          - "*.kafka-headless.kafka.svc.cluster.local"
          - kafka-headless
          - kafka-headless.kafka
          - kafka-headless.kafka.svc
          - kafka-headless.kafka.svc.cluster.local
          - kafka
          - kafka.kafka
          - kafka.kafka.svc
          - kafka.kafka.svc.cluster.local
          - kafka-0
          - kafka-0.kafka
          - kafka-0.kafka.svc
          - kafka-0.kafka.svc.cluster.local
          - kafka-1
          - kafka-1.kafka
          - kafka-1.kafka.svc
          - kafka-1.kafka.svc.cluster.local
          - localhost
          - b0.public.test
          - b1.public.test
          - b0.office.test
          - b1.office.test
          - kafka.office.test
          - b0.partners.test
          - b1.partners.test
        duration: 2160h
        ipAddresses:
          - 192.0.2.9
        issuerRef:
          kind: Issuer
          name: kafka-ca
          group: cert-manager.io
        privateKey:
          algorithm: ECDSA
          encoding: PKCS8
          rotationPolicy: Always
          size: 256
        renewBefore: 720h
        secretName: kafka-certificate
        usages:
          - digital signature
          - server auth
          - client auth
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-kafka-controller:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-controller-certificate
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        additionalOutputFormats:
          - type: CombinedPEM
        commonName: kafka-broker
        dnsNames:
          - kafka-controller-0.kafka-controller-headless
          - kafka-controller-1.kafka-controller-headless
          - kafka-controller-2.kafka-controller-headless
          - "*.kafka-controller-headless.kafka"
          - "*.kafka-controller-headless.kafka.svc"
          - "*.kafka-controller-headless.kafka.svc.cluster.local"
          - kafka-controller-headless
          - kafka-controller-headless.kafka
          - kafka-controller-headless.kafka.svc
          - kafka-controller-headless.kafka.svc.cluster.local
          - localhost
        duration: 2160h
        issuerRef:
          kind: Issuer
          name: kafka-ca
          group: cert-manager.io
        privateKey:
          algorithm: ECDSA
          encoding: PKCS8
          rotationPolicy: Always
          size: 256
        renewBefore: 720h
        secretName: kafka-controller-certificate
        usages:
          - digital signature
          - server auth
          - client auth
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-outside-corp:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-outside-corp-certificate
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        additionalOutputFormats:
          - type: CombinedPEM
        dnsNames:
          - kafka-0.kafka-headless
          - kafka-1.kafka-headless
          - "*.kafka-headless.kafka"
          - "*.kafka-headless.kafka.svc"
          - "*.kafka-headless.kafka.svc.cluster.local"
          - kafka-headless
          - kafka-headless.kafka
          - kafka-headless.kafka.svc
          - kafka-headless.kafka.svc.cluster.local
          - kafka
          - kafka.kafka
          - kafka.kafka.svc
          - kafka.kafka.svc.cluster.local
          - kafka-0
          - kafka-0.kafka
          - kafka-0.kafka.svc
          - kafka-0.kafka.svc.cluster.local
          - kafka-1
          - kafka-1.kafka
          - kafka-1.kafka.svc
          - kafka-1.kafka.svc.cluster.local
        issuerRef:
          kind: ClusterIssuer
          name: company
          group: cert-manager.io
        privateKey:
          algorithm: ECDSA
          encoding: PKCS8
          rotationPolicy: Always
          size: 256
        secretName: kafka-outside-corp-certificate
        usages:
          - digital signature
          - server auth
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-outside-partners:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-outside-partners-certificate
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        additionalOutputFormats:
          - type: CombinedPEM
        dnsNames:
          - "*.partners.test"
        issuerRef:
          kind: ClusterIssuer
          name: company
          group: cert-manager.io
        privateKey:
          algorithm: ECDSA
          encoding: PKCS8
          rotationPolicy: Always
          size: 256
        secretName: kafka-outside-partners-certificate
        usages:
          - digital signature
          - server auth
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Issuer::certificates-issuer:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata:
        name: kafka-ca
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ca:
          secretName: kafka-ca
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Issuer::certificates-root:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata:
        name: kafka-root
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        selfSigned: {}
  kafka:index:KafkaCertificates$kubernetes:core/v1:ConfigMap::certificates-trust-1:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-trust-1
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        ca.crt: ""
  kafka:index:KafkaCertificates$kubernetes:core/v1:Secret::certificates-issued:
    read: true
    parent: certificates
    provider: kubernetes
    additionalSecretOutputs:
      - data
      - stringData
  kafka:index:KafkaCertificates$random:index/randomPassword:RandomPassword::certificates-truststore-password:
    parent: certificates
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaCertificates::certificates:
    dependsOn:
      - namespace
  kafka:index:KafkaClients$kafka:index:KafkaNamespace$kubernetes:core/v1:Namespace::clients-shop-namespace:
    parent: clients-shop
    provider: kubernetes
    inputs:
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
  kafka:index:KafkaClients$kafka:index:KafkaNamespace::clients-shop:
    parent: clients
  kafka:index:KafkaClients$kubernetes:core/v1:ConfigMap::clients-shop-config:
    parent: clients
    provider: kubernetes
    dependsOn:
      - clients-shop
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-client
        namespace: shop
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        KAFKA_BOOTSTRAP_SERVERS: kafka.kafka.svc.cluster.local:9092
        KAFKA_BROKERS: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
        KAFKA_SECURITY_PROTOCOL: SASL_SSL
        KAFKA_TOPICS: orders
        KAFKA_TOPIC_ORDERS: orders
        consumer.properties: |
          bootstrap.servers=kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
          security.protocol=SASL_SSL
          request.timeout.ms=10000
        producer.properties: |
          bootstrap.servers=kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
          security.protocol=SASL_SSL
          request.timeout.ms=10000
          acks=all
          enable.idempotence=true
  kafka:index:KafkaClients$kubernetes:core/v1:Secret::clients-shop-secret:
    parent: clients
    provider: kubernetes
    dependsOn:
      - clients-shop
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-client
        namespace: shop
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      stringData:
        client.properties: REDACTED
  kafka:index:KafkaClients$kubernetes:core/v1:Secret::clients-shop-user-orders:
    parent: clients
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - certificates-truststore-password
      - clients-shop
      - users-orders-1
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-client-orders
        namespace: shop
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        truststore.jks: REDACTED
      stringData:
        apps.bootstrap.servers: REDACTED
        apps.properties: REDACTED
        bootstrap.servers: REDACTED
        ca.crt: REDACTED
        client.properties: REDACTED
        corp.bootstrap.servers: REDACTED
        corp.properties: REDACTED
        external.bootstrap.servers: REDACTED
        external.properties: REDACTED
        office.bootstrap.servers: REDACTED
        office.properties: REDACTED
        partners.bootstrap.servers: REDACTED
        partners.properties: REDACTED
        password: REDACTED
        sasl.jaas.config: REDACTED
        truststore.password: REDACTED
        username: REDACTED
  kafka:index:KafkaClients::clients:
    dependsOn:
      - topics
  kafka:index:KafkaClusterId$random:index/randomId:RandomId::cluster-id:
    parent: cluster
    provider: random
    inputs:
      byteLength: 16
  kafka:index:KafkaClusterId::cluster: {}
  kafka:index:KafkaControllers$kubernetes:apps/v1:StatefulSet::controllers-nodes:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - cluster
      - controllers-account
      - controllers-config
      - controllers-headless
      - namespace
    ignoreChanges:
      - spec.volumeClaimTemplates
    customTimeouts:
      create: 900s
      update: 3060s
      delete: 360s
    inputs:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka-controller
        namespace: kafka
        annotations:
          kafka-platform/volumes: data=10Gi
          pulumi.com/deletionPropagationPolicy: background
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Retain
          whenScaled: Retain
        podManagementPolicy: Parallel
        replicas: 3
        selector:
          matchLabels:
            app: kafka-controller
        serviceName: kafka-controller-headless
        template:
          metadata:
            annotations:
              kafka-platform/config: 4bbf2f11
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: "9080"
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka-controller
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-controller
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app: kafka-controller
                      topologyKey: kubernetes.io/hostname
                    weight: 100
            automountServiceAccountToken: false
            containers:
              - name: kafka
                command:
                  - env
                  - KAFKA_HEAP_OPTS=-Xms64m -Xmx128m
                  - KAFKA_LOG4J_OPTS=-Dlog4j2.configurationFile=/run/kafka-platform/log4j2.properties
                  - /bin/sh
                  - /etc/kafka-platform/init.sh
                  - env
                  - KAFKA_HEAP_OPTS=-Xms512m -Xmx512m
                  - KAFKA_JVM_PERFORMANCE_OPTS=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:MetaspaceSize=96m -XX:MinMetaspaceFreeRatio=50 -XX:MaxMetaspaceFreeRatio=80 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -XX:ErrorFile=/var/log/kafka/hs_err_pid%p.log -Xlog:gc:stdout:time,tags -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1
                  - KAFKA_LOG4J_OPTS=-Dlog4j2.configurationFile=/run/kafka-platform/log4j2.properties
                  - EXTRA_ARGS=-name kafkaServer
                  - /opt/kafka/bin/kafka-server-start.sh
                  - /run/kafka-platform/server.properties
                env:
                  - name: CLUSTER_ID
                    value: mafb0KGmYh53k7imgaPd8w
                  - name: REVISION
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.annotations['kafka-platform/config']
                  - name: LOG_DIR
                    value: /var/log/kafka
                image: docker.io/apache/kafka:4.3.2
                lifecycle:
                  preStop:
                    exec:
                      command:
                        - bash
                        - -c
                        - |-
                          until { printf 'GET /gate HTTP/1.0\r\n\r\n' >&3 && read -r -t $((65 - SECONDS)) _ status _ <&3 && [ "$status" = 200 ]; } 3<>/dev/tcp/127.0.0.1/9081
                          do [ $SECONDS -lt 65 ] || exit 1; sleep 1; done
                livenessProbe:
                  failureThreshold: 6
                  periodSeconds: 10
                  tcpSocket:
                    port: tcp-controller
                  timeoutSeconds: 5
                ports:
                  - name: tcp-controller
                    containerPort: 9093
                readinessProbe:
                  failureThreshold: 20
                  httpGet:
                    path: /readyz
                    port: 9080
                  periodSeconds: 1
                  timeoutSeconds: 5
                resources:
                  limits:
                    memory: 1Gi
                  requests:
                    cpu: 250m
                    ephemeral-storage: 128Mi
                    memory: 1Gi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                startupProbe:
                  failureThreshold: 300
                  periodSeconds: 1
                  tcpSocket:
                    port: tcp-controller
                  timeoutSeconds: 5
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: data
                    mountPath: /var/lib/kafka/data
                  - name: logs
                    mountPath: /var/log/kafka
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                  - name: tmp
                    mountPath: /tmp
                  - name: secrets
                    mountPath: /run/secrets/kafka-platform/nodes
                    readOnly: true
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
              - name: sidecar
                command:
                  - node
                  - --max-semi-space-size=1
                  - /opt/sidecar/sidecar.mjs
                  - /run/kafka-platform/server.properties
                env:
                  - name: GATE_SECONDS
                    value: "60"
                image: docker.io/library/node:24.21.0-bookworm-slim
                livenessProbe:
                  failureThreshold: 4
                  httpGet:
                    path: /livez
                    port: 9080
                  periodSeconds: 30
                  terminationGracePeriodSeconds: 10
                  timeoutSeconds: 10
                ports:
                  - name: http-sidecar
                    containerPort: 9080
                resources:
                  limits:
                    memory: 160Mi
                  requests:
                    cpu: 10m
                    ephemeral-storage: 128Mi
                    memory: 96Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: sidecar
                    mountPath: /opt/sidecar
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                    readOnly: true
                  - name: secrets
                    mountPath: /run/secrets/kafka-platform/nodes
                    readOnly: true
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
            enableServiceLinks: false
            initContainers: []
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-controller
            terminationGracePeriodSeconds: 120
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: kafka-controller
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: config
                projected:
                  sources:
                    - configMap:
                        name: kafka-controller-config
                    - configMap:
                        name: kafka-voters
                        optional: true
              - name: sidecar
                configMap:
                  name: kafka-sidecar
              - name: secrets
                secret:
                  secretName: kafka-nodes
              - name: certificates
                projected:
                  sources:
                    - secret:
                        name: kafka-controller-certificate
                        items:
                          - key: tls-combined.pem
                            path: tls-combined.pem
                    - configMap:
                        name: kafka-trust-1
                        items:
                          - key: ca.crt
                            path: ca.crt
              - name: rendered
                emptyDir:
                  sizeLimit: 1Mi
              - name: tmp
                emptyDir: {}
              - name: logs
                emptyDir: {}
        updateStrategy:
          type: OnDelete
        volumeClaimTemplates:
          - metadata:
              name: data
              labels:
                app: kafka-controller
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 10Gi
  kafka:index:KafkaControllers$kubernetes:batch/v1:Job::controllers-restart:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - controllers-budget
      - controllers-nodes
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 1080s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-restart-controllers-c5322a7e
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        activeDeadlineSeconds: 1020
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: restart-outdated
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - restart-outdated
                  - '{"role":"controllers","sets":[{"name":"kafka-controller","replicas":3,"firstId":100,"existing":0,"restart":"changed"}],"startTimeout":1020000,"checks":true}'
                  - --timeout
                  - 900000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                  - name: JOB_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                  - name: JOB_UID
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-rollout
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: secrets-0
                secret:
                  secretName: kafka-admin
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaControllers$kubernetes:core/v1:ConfigMap::controllers-config:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-controller-config
        namespace: kafka
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        admin-controller.properties: |
          # Where: this node, at the listener that the platform itself uses.
          bootstrap.controllers=localhost:9093
          security.protocol=SSL

          # Trust: the authority of the nodes.
          ssl.truststore.type=PEM
          ssl.truststore.location=/run/secrets/kafka-platform/certificates/ca.crt

          # Login: by the certificate of the node.
          ssl.keystore.type=PEM
          ssl.keystore.location=/run/secrets/kafka-platform/certificates/tls-combined.pem
        init.sh: "[9692 characters, sha256 c6f88fd0ee6cf579]"
        log4j2.properties: |
          status=warn
          rootLogger.level=info
          rootLogger.appenderRef.console.ref=console
          appender.console.type=Console
          appender.console.name=console
          appender.console.layout.type=PatternLayout
          appender.console.layout.pattern=[%d] %p %m (%c)%n
          logger.request.name=kafka.request.logger
          logger.request.level=warn
          logger.channel.name=kafka.network.RequestChannel$
          logger.channel.level=warn
          logger.state.name=state.change.logger
          logger.state.level=warn
          logger.audit.name=kafka.authorizer.logger
          logger.audit.level=debug
          logger.audit.additivity=false
          logger.audit.appenderRef.audit.ref=audit
          appender.audit.type=Console
          appender.audit.name=audit
          appender.audit.layout.type=PatternLayout
          appender.audit.layout.pattern=[%d] %p %enc{%m}{CRLF} (%c)%n
          appender.audit.filter.decision.type=RegexFilter
          appender.audit.filter.decision.regex=(?s)Principal = [^ ]*+(?: (?!is )[^ ]*+)*+ is (?:Denied|Allowed operation = CREATE|Allowed operation = DELETE|Allowed operation = ALTER).*
          appender.audit.filter.decision.onMatch=ACCEPT
          appender.audit.filter.decision.onMismatch=DENY
        revision: 4bbf2f11
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          node.id=@NODE_ID@
          process.roles=controller

          # Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.
          controller.quorum.voters=100@kafka-controller-0.kafka-controller-headless.kafka.svc.cluster.local:9093,101@kafka-controller-1.kafka-controller-headless.kafka.svc.cluster.local:9093,102@kafka-controller-2.kafka-controller-headless.kafka.svc.cluster.local:9093
          controller.quorum.fetch.timeout.ms=2000

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CONTROLLER_TLS://:9093
          advertised.listeners=CONTROLLER_TLS://@POD@.kafka-controller-headless.kafka.svc.cluster.local:9093
          listener.security.protocol.map=CONTROLLER_TLS:SSL
          controller.listener.names=CONTROLLER_TLS

          # Secrets: passwords stand in files that only these references name.
          config.providers=secret
          config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
          config.providers.secret.param.allowed.paths=/run/secrets/kafka-platform/nodes

          # Encryption: keys stand in files that a renewal replaces.
          ssl.keystore.type=PEM
          ssl.keystore.location=/run/secrets/kafka-platform/certificates/tls-combined.pem
          ssl.truststore.type=PEM
          ssl.truststore.location=/run/secrets/kafka-platform/certificates/ca.crt
          ssl.enabled.protocols=TLSv1.3,TLSv1.2
          ssl.cipher.suites=TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
          ssl.endpoint.identification.algorithm=https
          ssl.allow.san.changes=true
          listener.name.controller_tls.ssl.client.auth=required
          listener.name.controller_tls.ssl.principal.mapping.rules=RULE:^CN=(kafka-broker)(,.*)?$/$1/,DEFAULT

          # Rights: what no entry allows is denied; nodes and the admin need no entries.
          authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
          super.users=User:kafka-broker;User:kafka-admin
          allow.everyone.if.no.acl.found=false

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0
          metadata.log.dir=/var/lib/kafka/data/kafka-metadata

          # Durability: an acknowledged record survives the loss of a broker.
          default.replication.factor=2
          min.insync.replicas=1
          unclean.leader.election.enable=false

          # Topics that do not say otherwise.
          num.partitions=1
          compression.type=producer
          log.retention.ms=604800000
          log.roll.ms=604800000
          log.retention.bytes=-1
          auto.create.topics.enable=false
          delete.topic.enable=true

          # Balance: leadership returns to the preferred replicas after a roll.
          auto.leader.rebalance.enable=true
          leader.imbalance.check.interval.seconds=300

          # Threads of the request path, and those that read logs in parallel after a crash.
          num.network.threads=3
          num.io.threads=8
          num.recovery.threads.per.data.dir=4
  kafka:index:KafkaControllers$kubernetes:core/v1:Service::controllers-headless:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-controller-headless
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        clusterIP: None
        ports:
          - name: tcp-controller
            port: 9093
            protocol: TCP
            targetPort: 9093
        publishNotReadyAddresses: true
        selector:
          app: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaControllers$kubernetes:core/v1:ServiceAccount::controllers-account:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-controller
        namespace: kafka
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      automountServiceAccountToken: false
  kafka:index:KafkaControllers$kubernetes:policy/v1:PodDisruptionBudget::controllers-budget:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: kafka-controller
        namespace: kafka
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: kafka-controller
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:KafkaControllers::controllers:
    dependsOn:
      - certificates
      - logins
      - namespace
      - preflight
      - sidecar
      - users
  kafka:index:KafkaNamespace$kubernetes:core/v1:Namespace::namespace-namespace:
    parent: namespace
    provider: kubernetes
    inputs:
      apiVersion: v1
      kind: Namespace
      metadata:
        name: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
          pod-security.kubernetes.io/audit: restricted
          pod-security.kubernetes.io/enforce: restricted
          pod-security.kubernetes.io/warn: restricted
  kafka:index:KafkaNamespace::namespace:
    dependsOn:
      - steps
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-default-deny-ingress:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-client-access
      - network-policies-kafka-controller-access
      - network-policies-kafka-external-access
      - network-policies-kafka-listener-apps-access
      - network-policies-kafka-listener-corp-access
      - network-policies-kafka-listener-office-access
      - network-policies-kafka-listener-partners-access
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: default-deny-ingress
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        podSelector: {}
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-client-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-client-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: shop
            ports:
              - port: 9092
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-controller-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-controller-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka
              - podSelector:
                  matchLabels:
                    app: kafka-controller
            ports:
              - port: 9093
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka-controller
            ports:
              - port: 9080
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka-controller
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-external-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-external-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ingress:
          - ports:
              - port: 9094
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-listener-apps-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-listener-apps-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: shop
            ports:
              - port: 9096
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-listener-corp-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-listener-corp-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: shop
            ports:
              - port: 9097
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-listener-office-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-listener-office-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ingress:
          - ports:
              - port: 9095
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-listener-partners-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-listener-partners-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ingress:
          - ports:
              - port: 9098
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-platform-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-platform-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        ingress:
          - from:
              - podSelector:
                  matchExpressions:
                    - key: kafka-platform/policy-probe
                      operator: DoesNotExist
                  matchLabels:
                    app: kafka-agent
            ports:
              - port: 9080
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka
            ports:
              - port: 9091
                protocol: TCP
              - port: 9080
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka
            ports:
              - port: 9092
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka-agent
            ports:
              - port: 9092
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka-disk-guard
            ports:
              - port: 9092
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies::network-policies:
    dependsOn:
      - namespace
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-admin:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - logins-admin-password
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-admin
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      stringData:
        bootstrap.servers: REDACTED
        ca.crt: REDACTED
        client.properties: REDACTED
        password: REDACTED
        sasl.jaas.config: REDACTED
        username: REDACTED
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-nodes:
    parent: logins
    provider: kubernetes
    dependsOn:
      - logins-admin-password
      - logins-broker-password
      - logins-controller-password
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-nodes
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      stringData:
        admin-password: REDACTED
        broker-password: REDACTED
        controller-password: REDACTED
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-verify:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - logins-verify-password
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-verify
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      stringData:
        bootstrap.servers: REDACTED
        ca.crt: REDACTED
        client.properties: REDACTED
        password: REDACTED
        sasl.jaas.config: REDACTED
        username: REDACTED
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-admin-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-broker-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-controller-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-verify-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins::logins:
    dependsOn:
      - namespace
  kafka:index:KafkaPreflight$kubernetes:apps/v1:Deployment::preflight-images:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
    customTimeouts:
      create: 1200s
      update: 600s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-image-check
        namespace: kafka
        annotations:
          pulumi.com/patchForce: "true"
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-image-check
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-image-check
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        replicas: 0
        revisionHistoryLimit: 0
        selector:
          matchLabels:
            app: kafka-image-check
        strategy:
          type: Recreate
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-image-check
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-image-check
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/image-check: 2efd2799
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            affinity:
              podAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app: kafka
                      topologyKey: kubernetes.io/hostname
                    weight: 100
            automountServiceAccountToken: false
            containers:
              - name: image-0
                command:
                  - /bin/sh
                  - -c
                  - status=0; for need; do case $need in /*) [ -e "$need" ] || [ -L "$need" ] ;; *) command -v "$need" >/dev/null ;; esac || { echo "$need"; status=1; }; done; exit $status
                  - check
                  - /bin/sh
                  - /opt/kafka/bin/kafka-server-start.sh
                  - env
                  - bash
                  - /opt/kafka/bin/kafka-storage.sh
                  - /opt/kafka/bin/kafka-run-class.sh
                  - sed
                image: docker.io/apache/kafka:4.3.2
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: "0"
                    ephemeral-storage: "0"
                    memory: "0"
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                workingDir: /
              - name: image-1
                command:
                  - /bin/sh
                  - -c
                  - status=0; for need; do case $need in /*) [ -e "$need" ] || [ -L "$need" ] ;; *) command -v "$need" >/dev/null ;; esac || { echo "$need"; status=1; }; done; exit $status
                  - check
                  - node
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: "0"
                    ephemeral-storage: "0"
                    memory: "0"
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                workingDir: /
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            terminationGracePeriodSeconds: 1
  kafka:index:KafkaPreflight$kubernetes:batch/v1:Job::preflight-agent-image:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 960s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-agent-image-1cdb6dd2
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        activeDeadlineSeconds: 900
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            activeDeadlineSeconds: 600
            automountServiceAccountToken: false
            containers:
              - name: check-the-setting-agent-image
                command:
                  - node
                  - --version
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaPreflight$kubernetes:batch/v1:Job::preflight-check:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - cluster
      - namespace
      - preflight-agent-image
      - preflight-images
      - preflight-rollout-account
      - preflight-rollout-binding
      - preflight-rollout-role
    deleteBeforeReplace: true
    customTimeouts:
      create: 15060s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-preflight-63aa9ca6
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        activeDeadlineSeconds: 15000
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: preflight
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - preflight
                  - '{"replicas":2,"discovery":"kafka-headless.kafka.svc.cluster.local","leaving":"kafka-2.kafka-headless.kafka.svc.cluster.local","former":null,"throttle":52428800,"checks":true,"listeners":{"ports":[{"name":"CLIENT_TLS","port":9092,"isAnonymous":false,"isInternal":false},{"name":"REPLICATION_TLS","port":9091,"isAnonymous":false,"isInternal":false},{"name":"CONTROLLER_TLS","port":9093,"isAnonymous":false,"isInternal":false},{"name":"EXTERNAL","port":9094,"isAnonymous":false,"isInternal":false},{"name":"EXTRA_APPS","port":9096,"isAnonymous":false,"isInternal":true},{"name":"EXTRA_CORP","port":9097,"isAnonymous":false,"isInternal":true},{"name":"EXTRA_OFFICE","port":9095,"isAnonymous":false,"isInternal":false},{"name":"EXTRA_PARTNERS","port":9098,"isAnonymous":false,"isInternal":false}]},"wait":300000,"grace":20000,"phase":null,"members":[],"voters":[100,101,102],"dynamicQuorum":false,"leavingVoter":null,"reads":"4.3-IV0","nodes":{"imageCheck":{"digest":"2efd2799","images":[{"container":"image-0","image":"docker.io/apache/kafka:4.3.2","setting":"kafka.image","needs":{"/bin/sh":"","/opt/kafka/bin/kafka-server-start.sh":"kafka.distribution","env":"","bash":""},"tools":["/opt/kafka/bin/kafka-storage.sh","/opt/kafka/bin/kafka-run-class.sh","sed"],"program":"/bin/sh"},{"container":"image-1","image":"docker.io/library/node:24.21.0-bookworm-slim","setting":"agent.image","needs":{"node":""},"tools":[],"program":"/bin/sh"}],"apps":["kafka-controller","kafka"],"nodeSelector":{}}},"hasRestartJobs":true}'
                  - --timeout
                  - 14700000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                  - name: CLUSTER_ID
                    value: mafb0KGmYh53k7imgaPd8w
                  - name: JOB_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                  - name: JOB_UID
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-rollout
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: secrets-0
                secret:
                  secretName: kafka-admin
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaPreflight$kubernetes:core/v1:ServiceAccount::preflight-rollout-account:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-rollout
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      automountServiceAccountToken: false
  kafka:index:KafkaPreflight$kubernetes:rbac.authorization.k8s.io/v1:Role::preflight-rollout-role:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-rollout
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      rules:
        - apiGroups:
            - coordination.k8s.io
          resources:
            - leases
          verbs:
            - create
        - apiGroups:
            - coordination.k8s.io
          resourceNames:
            - kafka-operations
          resources:
            - leases
          verbs:
            - get
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-rollout
          resources:
            - serviceaccounts
          verbs:
            - get
        - apiGroups:
            - batch
          resources:
            - jobs
          verbs:
            - list
            - patch
            - delete
        - apiGroups:
            - ""
          resources:
            - pods
          verbs:
            - list
        - apiGroups:
            - ""
          resourceNames:
            - kafka-controller-0
            - kafka-controller-1
            - kafka-controller-2
            - kafka-0
            - kafka-1
          resources:
            - pods
          verbs:
            - get
            - delete
        - apiGroups:
            - ""
          resourceNames:
            - kafka-controller-0
            - kafka-controller-1
            - kafka-controller-2
            - kafka-0
            - kafka-1
          resources:
            - pods/eviction
          verbs:
            - create
        - apiGroups:
            - ""
          resources:
            - events
          verbs:
            - list
        - apiGroups:
            - apps
          resourceNames:
            - kafka-controller
            - kafka
          resources:
            - statefulsets
          verbs:
            - get
        - apiGroups:
            - ""
          resources:
            - pods
          verbs:
            - list
        - apiGroups:
            - apps
          resourceNames:
            - kafka-image-check
          resources:
            - deployments
          verbs:
            - get
        - apiGroups:
            - apps
          resourceNames:
            - kafka-image-check
          resources:
            - deployments/scale
          verbs:
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-0-external
            - kafka-1-external
            - kafka-0-external-office
            - kafka-1-external-office
            - kafka-0-external-partners
            - kafka-1-external-partners
          resources:
            - services
          verbs:
            - get
  kafka:index:KafkaPreflight$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::preflight-rollout-binding:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
      - preflight-rollout-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-rollout
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      roleRef:
        kind: Role
        name: kafka-rollout
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-rollout
          namespace: kafka
  kafka:index:KafkaPreflight::preflight:
    dependsOn:
      - agent
      - namespace
      - network-policies
  kafka:index:KafkaRenewals$kubernetes:batch/v1:CronJob::renewals-look:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace
      - renewals-account
      - renewals-binding
      - renewals-role
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-renewals
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
          spec:
            activeDeadlineSeconds: 12120
            backoffLimit: 0
            podFailurePolicy:
              rules:
                - action: Ignore
                  onPodConditions:
                    - status: "True"
                      type: DisruptionTarget
            template:
              metadata:
                annotations:
                  consul.hashicorp.com/connect-inject: "false"
                  linkerd.io/inject: disabled
                labels:
                  app: kafka-agent
                  app.kubernetes.io/managed-by: pulumi
                  app.kubernetes.io/name: kafka-agent
                  app.kubernetes.io/part-of: kafka-platform
                  kafka-platform/environment: dev
                  kafka-platform/system: kafka
                  kuma.io/sidecar-injection: disabled
                  sidecar.istio.io/inject: "false"
              spec:
                automountServiceAccountToken: false
                containers:
                  - name: renew
                    command:
                      - node
                      - /opt/agent/agent.mjs
                      - renew
                      - '{"sets":[{"name":"kafka-controller","replicas":3,"certificate":"kafka-controller-certificate"},{"name":"kafka","replicas":2,"certificate":"kafka-certificate"}],"groups":[{"role":"controllers","sets":[{"name":"kafka-controller","replicas":3,"firstId":100}],"startTimeout":1020000},{"role":"brokers","sets":[{"name":"kafka","replicas":2,"firstId":0}],"startTimeout":4500000}],"grace":259200000,"settle":4500000}'
                      - --timeout
                      - 12060000ms
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                      - name: JOB_NAME
                        valueFrom:
                          fieldRef:
                            fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                      - name: JOB_UID
                        valueFrom:
                          fieldRef:
                            fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        memory: 256Mi
                      requests:
                        cpu: 100m
                        ephemeral-storage: 128Mi
                        memory: 128Mi
                    securityContext:
                      allowPrivilegeEscalation: false
                      capabilities:
                        drop:
                          - ALL
                      readOnlyRootFilesystem: true
                    terminationMessagePolicy: FallbackToLogsOnError
                    volumeMounts:
                      - name: program
                        mountPath: /opt/agent
                        readOnly: true
                      - name: secrets-0
                        mountPath: /etc/kafka-platform/login
                        readOnly: true
                      - name: api
                        mountPath: /run/secrets/kafka-platform/api
                        readOnly: true
                      - name: tmp
                        mountPath: /tmp
                enableServiceLinks: false
                nodeSelector:
                  kubernetes.io/os: linux
                restartPolicy: Never
                securityContext:
                  fsGroup: 1000
                  fsGroupChangePolicy: OnRootMismatch
                  runAsGroup: 1000
                  runAsNonRoot: true
                  runAsUser: 1000
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: kafka-renewals
                volumes:
                  - name: program
                    configMap:
                      name: kafka-agent-00000000
                  - name: secrets-0
                    secret:
                      secretName: kafka-admin
                  - name: api
                    projected:
                      sources:
                        - serviceAccountToken:
                            expirationSeconds: 3600
                            path: token
                        - configMap:
                            name: kube-root-ca.crt
                            items:
                              - key: ca.crt
                                path: ca.crt
                        - downwardAPI:
                            items:
                              - fieldRef:
                                  fieldPath: metadata.namespace
                                path: namespace
                  - name: tmp
                    emptyDir:
                      sizeLimit: 64Mi
        schedule: 43 3 * * *
        startingDeadlineSeconds: 3600
        successfulJobsHistoryLimit: 1
        suspend: false
        timeZone: Etc/UTC
  kafka:index:KafkaRenewals$kubernetes:core/v1:ServiceAccount::renewals-account:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-renewals
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      automountServiceAccountToken: false
  kafka:index:KafkaRenewals$kubernetes:rbac.authorization.k8s.io/v1:Role::renewals-role:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-renewals
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      rules:
        - apiGroups:
            - cert-manager.io
          resourceNames:
            - kafka-controller-certificate
            - kafka-certificate
          resources:
            - certificates
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - kafka-controller-0
            - kafka-controller-1
            - kafka-controller-2
            - kafka-0
            - kafka-1
          resources:
            - pods
          verbs:
            - get
            - delete
        - apiGroups:
            - ""
          resourceNames:
            - kafka-controller-0
            - kafka-controller-1
            - kafka-controller-2
            - kafka-0
            - kafka-1
          resources:
            - pods/eviction
          verbs:
            - create
        - apiGroups:
            - ""
          resources:
            - events
          verbs:
            - list
        - apiGroups:
            - apps
          resourceNames:
            - kafka-controller
            - kafka
          resources:
            - statefulsets
          verbs:
            - get
        - apiGroups:
            - coordination.k8s.io
          resources:
            - leases
          verbs:
            - create
        - apiGroups:
            - coordination.k8s.io
          resourceNames:
            - kafka-operations
          resources:
            - leases
          verbs:
            - get
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-rollout
          resources:
            - serviceaccounts
          verbs:
            - get
  kafka:index:KafkaRenewals$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::renewals-binding:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace
      - renewals-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-renewals
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      roleRef:
        kind: Role
        name: kafka-renewals
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-renewals
          namespace: kafka
  kafka:index:KafkaRenewals::renewals:
    dependsOn:
      - agent
      - brokers
  kafka:index:KafkaSettle$kubernetes:batch/v1:Job::settle-run:
    parent: settle
    provider: kubernetes
    dependsOn:
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 15060s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-settle-de13eade
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        activeDeadlineSeconds: 15000
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: settle
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - settle
                  - '{"replicas":2,"throttle":52428800,"keepFree":0.1,"spread":true,"prepareQuorum":false}'
                  - --timeout
                  - 14700000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                  - name: JOB_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                  - name: JOB_UID
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-rollout
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: secrets-0
                secret:
                  secretName: kafka-admin
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaSettle::settle:
    dependsOn:
      - agent
      - brokers
  kafka:index:KafkaSidecar$kubernetes:core/v1:ConfigMap::sidecar-program:
    parent: sidecar
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-sidecar
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        sidecar.mjs: // the sidecar's program
  kafka:index:KafkaSidecar::sidecar:
    dependsOn:
      - namespace
  kafka:index:KafkaTopics$kubernetes:batch/v1:CronJob::topics-drift:
    parent: topics
    provider: kubernetes
    dependsOn:
      - cluster
      - namespace
      - topics-reconcile
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-topics-init-drift
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
          spec:
            activeDeadlineSeconds: 900
            backoffLimit: 0
            podFailurePolicy:
              rules:
                - action: Ignore
                  onPodConditions:
                    - status: "True"
                      type: DisruptionTarget
            template:
              metadata:
                annotations:
                  consul.hashicorp.com/connect-inject: "false"
                  linkerd.io/inject: disabled
                labels:
                  app: kafka-agent
                  app.kubernetes.io/managed-by: pulumi
                  app.kubernetes.io/name: kafka-agent
                  app.kubernetes.io/part-of: kafka-platform
                  kafka-platform/environment: dev
                  kafka-platform/system: kafka
                  kuma.io/sidecar-injection: disabled
                  sidecar.istio.io/inject: "false"
              spec:
                automountServiceAccountToken: false
                containers:
                  - name: reconcile
                    command:
                      - node
                      - /opt/agent/agent.mjs
                      - reconcile
                      - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","metadataVersion":"4.3-IV0","users":{"files":"/etc/kafka-platform/users","passwords":"/etc/kafka-platform/passwords","kept":["kafka-broker","kafka-admin","kafka-verify"]},"unattended":true}'
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                      - name: CLUSTER_ID
                        value: mafb0KGmYh53k7imgaPd8w
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        memory: 256Mi
                      requests:
                        cpu: 100m
                        ephemeral-storage: 128Mi
                        memory: 128Mi
                    securityContext:
                      allowPrivilegeEscalation: false
                      capabilities:
                        drop:
                          - ALL
                      readOnlyRootFilesystem: true
                    terminationMessagePolicy: FallbackToLogsOnError
                    volumeMounts:
                      - name: program
                        mountPath: /opt/agent
                        readOnly: true
                      - name: inputs-0
                        mountPath: /etc/kafka-platform/topics
                        readOnly: true
                      - name: inputs-1
                        mountPath: /etc/kafka-platform/brokers
                        readOnly: true
                      - name: inputs-2
                        mountPath: /etc/kafka-platform/users
                        readOnly: true
                      - name: secrets-0
                        mountPath: /etc/kafka-platform/passwords
                        readOnly: true
                      - name: secrets-1
                        mountPath: /etc/kafka-platform/login
                        readOnly: true
                      - name: tmp
                        mountPath: /tmp
                enableServiceLinks: false
                nodeSelector:
                  kubernetes.io/os: linux
                restartPolicy: Never
                securityContext:
                  fsGroup: 1000
                  fsGroupChangePolicy: OnRootMismatch
                  runAsGroup: 1000
                  runAsNonRoot: true
                  runAsUser: 1000
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: kafka-agent
                volumes:
                  - name: program
                    configMap:
                      name: kafka-agent-00000000
                  - name: inputs-0
                    projected:
                      sources:
                        - configMap:
                            name: kafka-topics-init
                  - name: inputs-1
                    projected:
                      sources:
                        - configMap:
                            name: kafka-topics-init-brokers
                  - name: inputs-2
                    projected:
                      sources:
                        - configMap:
                            name: kafka-users
                  - name: secrets-0
                    secret:
                      secretName: kafka-user-passwords
                  - name: secrets-1
                    secret:
                      secretName: kafka-admin
                  - name: tmp
                    emptyDir:
                      sizeLimit: 64Mi
        schedule: 23 * * * *
        startingDeadlineSeconds: 3600
        successfulJobsHistoryLimit: 1
        suspend: false
        timeZone: Etc/UTC
  kafka:index:KafkaTopics$kubernetes:batch/v1:Job::topics-reconcile:
    parent: topics
    provider: kubernetes
    dependsOn:
      - cluster
      - namespace
      - topics-broker-config
      - topics-files
    deleteBeforeReplace: true
    customTimeouts:
      create: 960s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-topics-init-dc2fe779
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        activeDeadlineSeconds: 900
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: reconcile
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - reconcile
                  - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","metadataVersion":"4.3-IV0","users":{"files":"/etc/kafka-platform/users","passwords":"/etc/kafka-platform/passwords","kept":["kafka-broker","kafka-admin","kafka-verify"]},"approvals":{"listed":"/etc/kafka-platform/approvals","used":"/etc/kafka-platform/used-approvals"},"endOfCompaction":false}'
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                  - name: CLUSTER_ID
                    value: mafb0KGmYh53k7imgaPd8w
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: inputs-0
                    mountPath: /etc/kafka-platform/topics
                    readOnly: true
                  - name: inputs-1
                    mountPath: /etc/kafka-platform/brokers
                    readOnly: true
                  - name: inputs-2
                    mountPath: /etc/kafka-platform/users
                    readOnly: true
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/passwords
                    readOnly: true
                  - name: secrets-1
                    mountPath: /etc/kafka-platform/login
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: inputs-0
                projected:
                  sources:
                    - configMap:
                        name: kafka-topics-init
              - name: inputs-1
                projected:
                  sources:
                    - configMap:
                        name: kafka-topics-init-brokers
              - name: inputs-2
                projected:
                  sources:
                    - configMap:
                        name: kafka-users
              - name: secrets-0
                secret:
                  secretName: kafka-user-passwords
              - name: secrets-1
                secret:
                  secretName: kafka-admin
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaTopics$kubernetes:core/v1:ConfigMap::topics-broker-config:
    parent: topics
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-topics-init-brokers
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        broker-config.json: |
          {
            "compression.type": "producer",
            "log.retention.bytes": "-1",
            "log.retention.ms": "604800000",
            "log.roll.ms": "604800000",
            "min.insync.replicas": "1",
            "num.io.threads": "8",
            "num.network.threads": "3",
            "num.recovery.threads.per.data.dir": "4",
            "unclean.leader.election.enable": "false"
          }
  kafka:index:KafkaTopics$kubernetes:core/v1:ConfigMap::topics-files:
    parent: topics
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-topics-init
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        orders: |
          partitions=2
          replication.factor=2
          cleanup.policy=delete
          compression.type=producer
          min.insync.replicas=1
          retention.ms=604800000
  kafka:index:KafkaTopics::topics:
    dependsOn:
      - agent
      - brokers
  kafka:index:KafkaUsers$kubernetes:core/v1:ConfigMap::users-files:
    parent: users
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-users
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        kafka-admin: |
          login kafka-admin
        kafka-broker: |
          login kafka-broker
        kafka-platform-archive: |
          absent
        kafka-platform-backup: |
          absent
        kafka-platform-connect: |
          absent
        kafka-platform-exporter: |
          absent
        kafka-platform-ksqldb: |
          absent
        kafka-platform-mirror-maker: |
          absent
        kafka-platform-schema-registry: |
          absent
        kafka-platform-ui: |
          absent
        kafka-verify: |
          allow Create on topic "_kafka-platform-verify" from "*"
          allow Describe on cluster "kafka-cluster" from "*"
          allow Describe on group "kafka-platform.verify" from "*"
          allow Describe on topic "*" from "*"
          allow DescribeConfigs on cluster "kafka-cluster" from "*"
          allow DescribeConfigs on topic "*" from "*"
          allow Read on topic "_kafka-platform-verify" from "*"
          allow Write on prefixed transactionalId "kafka-platform.verify-" from "*"
          allow Write on topic "_kafka-platform-verify" from "*"
          login kafka-verify
        orders: |
          allow Write on topic "orders" from "*"
          login orders
  kafka:index:KafkaUsers$kubernetes:core/v1:Secret::users-passwords:
    parent: users
    provider: kubernetes
    dependsOn:
      - logins-admin-password
      - logins-broker-password
      - logins-verify-password
      - namespace
      - users-orders-1
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-user-passwords
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      stringData:
        kafka-admin: REDACTED
        kafka-broker: REDACTED
        kafka-verify: REDACTED
        orders: REDACTED
  kafka:index:KafkaUsers$random:index/randomPassword:RandomPassword::users-orders-1:
    parent: users
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaUsers::users:
    dependsOn:
      - namespace
  kafka:index:KafkaVerify$kubernetes:batch/v1:Job::verify-check:
    parent: verify
    provider: kubernetes
    dependsOn:
      - namespace
      - verify-spec
    deleteBeforeReplace: true
    customTimeouts:
      create: 360s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-verify-[digest]
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/policy-probe: "true"
          kafka-platform/system: kafka
      spec:
        activeDeadlineSeconds: 300
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/policy-probe: "true"
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: verify
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - verify
                  - '{"spec":"/etc/kafka-platform/verify/spec.json","topics":"/etc/kafka-platform/topics","roundTrip":"_kafka-platform-verify","closed":{"host":"kafka-0.kafka-headless.kafka.svc.cluster.local","port":9080,"path":"/livez"},"toleratesDownNodes":true,"health":{"minFreePercent":10,"internalTopics":{"__consumer_offsets":2,"__transaction_state":2,"__share_group_state":2,"__remote_log_metadata":2},"services":["kafka-headless","kafka-0","kafka-1"],"dataClaims":["data-kafka-0","data-kafka-1"],"dataSize":"20Gi"}}'
                  - --timeout
                  - 150000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: inputs-0
                    mountPath: /etc/kafka-platform/verify
                    readOnly: true
                  - name: inputs-1
                    mountPath: /etc/kafka-platform/topics
                    readOnly: true
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: inputs-0
                projected:
                  sources:
                    - configMap:
                        name: kafka-verify
              - name: inputs-1
                projected:
                  sources:
                    - configMap:
                        name: kafka-topics-init
              - name: secrets-0
                secret:
                  secretName: kafka-verify
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaVerify$kubernetes:core/v1:ConfigMap::verify-spec:
    parent: verify
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-verify
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/policy-probe: "true"
          kafka-platform/system: kafka
      data:
        spec.json: |
          {
            "mode": "kraft",
            "brokers": 2,
            "controllers": [
              100,
              101,
              102
            ],
            "services": [
              {
                "name": "kafka",
                "host": "kafka.kafka.svc.cluster.local",
                "port": 9092
              }
            ],
            "criticalTopics": [],
            "roundTripTopic": "_kafka-platform-verify"
          }
  kafka:index:KafkaVerify::verify:
    dependsOn:
      - settle
      - topics
      - volumes
  kafka:index:KafkaVolumes$kubernetes:batch/v1:Job::volumes-grow:
    parent: volumes
    provider: kubernetes
    dependsOn:
      - namespace
      - volumes-account
      - volumes-binding
      - volumes-role
    deleteBeforeReplace: true
    customTimeouts:
      create: 1860s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-volumes-8f8ff04d
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      spec:
        activeDeadlineSeconds: 1800
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: dev
              kafka-platform/system: kafka
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: grow
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - grow
                  - '{"claims":[{"name":"data-kafka-0","size":"20Gi","template":["kafka","data"]},{"name":"data-kafka-1","size":"20Gi","template":["kafka","data"]},{"name":"data-kafka-controller-0","size":"10Gi","template":["kafka-controller","data"]},{"name":"data-kafka-controller-1","size":"10Gi","template":["kafka-controller","data"]},{"name":"data-kafka-controller-2","size":"10Gi","template":["kafka-controller","data"]}],"isNew":false}'
                  - --timeout
                  - 1740000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-volumes
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaVolumes$kubernetes:core/v1:ServiceAccount::volumes-account:
    parent: volumes
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-volumes
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      automountServiceAccountToken: false
  kafka:index:KafkaVolumes$kubernetes:rbac.authorization.k8s.io/v1:Role::volumes-role:
    parent: volumes
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-volumes
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      rules:
        - apiGroups:
            - ""
          resourceNames:
            - data-kafka-0
            - data-kafka-1
            - data-kafka-controller-0
            - data-kafka-controller-1
            - data-kafka-controller-2
          resources:
            - persistentvolumeclaims
          verbs:
            - get
            - patch
        - apiGroups:
            - apps
          resourceNames:
            - kafka
            - kafka-controller
          resources:
            - statefulsets
          verbs:
            - get
  kafka:index:KafkaVolumes$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::volumes-binding:
    parent: volumes
    provider: kubernetes
    dependsOn:
      - namespace
      - volumes-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-volumes
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      roleRef:
        kind: Role
        name: kafka-volumes
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-volumes
          namespace: kafka
  kafka:index:KafkaVolumes::volumes:
    dependsOn:
      - agent
      - namespace
      - preflight
  kafka:index:KafkaVoters$kubernetes:core/v1:ConfigMap::voters-voted:
    parent: voters
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-voters
        namespace: kafka
        annotations:
          kafka-platform/after-first-start: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: dev
          kafka-platform/system: kafka
      data:
        voted: |
          kafka-controller-0
          kafka-controller-1
          kafka-controller-2
  kafka:index:KafkaVoters::voters:
    dependsOn:
      - settle
  pulumi:index:Stash::applied:
    dependsOn:
      - clients
      - clients-shop
      - settle
      - topics
      - volumes
    inputs:
      input:
        format: 2
        number: 1
        podTemplates:
          kafka: 149f9f12
          kafka-controller: b628034a
        settings: "[the settings]"
  pulumi:index:Stash::steps:
    inputs:
      input:
        begun:
          - certificates.authority.generation: "1"
            certificates.authority.rotation: '"done"'
            certificates.issuer: "null"
            coordination.phase: '"kraft"'
            listeners.client.port: "9092"
            listeners.controller.port: "9093"
            listeners.replication.port: "9091"
            security.alongside: "null"
            security.betweenNodes: '"tls"'
            security.mode: '"scram-tls"'
            security.platformPasswords.generation: "1"
            security.platformPasswords.rotation: '"done"'
            users.items.orders.credential.generation: "1"
            users.items.orders.credential.keepPrevious: "false"
            zookeeper.replicas: "3"
        format: 2
        isNew: true
        number: 1
        pods:
          - "kafka-controller × 3: b628034a"
          - "kafka × 2: 149f9f12"
        resumed: 0
        settings: [digest]
  pulumi:providers:kubernetes::kubernetes:
    inputs:
      clusterIdentifier: kafka-platform
      enableConfigMapMutable: "true"
      enablePatchForce: "true"
      enableSecretMutable: "true"
      kubeconfig: ""
      upsertExistingObjects: "true"
  pulumi:providers:random::random: {}
outputs:
  namespace: kafka
  appliedShape: "[the settings]"
  bootstrap: kafka.kafka.svc.cluster.local:9092
  brokers: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092
  ca: ""
  clientConfigMaps:
    shop: shop/kafka-client
  clientSecrets:
    shop: shop/kafka-client
  clusterId: mafb0KGmYh53k7imgaPd8w
  externalBrokers: b0.public.test:9094,b1.public.test:9094
  listenerBrokers:
    apps: kafka-0.kafka-headless.kafka.svc.cluster.local:9096,kafka-1.kafka-headless.kafka.svc.cluster.local:9096
    corp: kafka-0.kafka-headless.kafka.svc.cluster.local:9097,kafka-1.kafka-headless.kafka.svc.cluster.local:9097
    office: b0.office.test:443,b1.office.test:443
    partners: b0.partners.test:9098,b1.partners.test:9098
  stepsFinished: 1
  userSecrets:
    orders:
      - shop/kafka-client-orders
