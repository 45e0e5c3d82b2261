# What a stack with broker pools registers. `npm run golden:update` rewrites this file.
resources:
  kafka:index:KafkaAgent$kubernetes:core/v1:ConfigMap::agent-bundle-00000000:
    parent: agent
    provider: kubernetes
    dependsOn:
      - namespace
    ignoreChanges:
      - data
    aliases:
      - '{"name":"agent-bundle","type":"","stack":"","project":"","parenturn":"urn:pulumi:staging::kafka-platform::kafka:index:KafkaAgent::agent"}'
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
                  - '{"free":5,"expand":null,"pools":[{"path":"kafka","firstId":0,"replicas":2,"claims":["data-kafka-0","data-kafka-1"],"bytes":21474836480,"maxBytes":null},{"path":"kafka.pools.a","firstId":10,"replicas":2,"claims":["data-kafka-a-0","data-kafka-a-1"],"bytes":21474836480,"maxBytes":null},{"path":"kafka.pools.fast","firstId":30,"replicas":1,"claims":["data-kafka-fast-0"],"bytes":107374182400,"maxBytes":null}],"pacing":{"burstBytes":4194352,"meterMs":13000},"throttle":52428800,"port":8080}'
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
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
                  kafka-platform/environment: staging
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
                      - '{"action":"scheduled","replicas":5,"volumeBytes":21474836480,"volumes":[{"id":0,"bytes":21474836480,"path":"kafka"},{"id":1,"bytes":21474836480,"path":"kafka"},{"id":10,"bytes":21474836480,"path":"kafka.pools.a"},{"id":11,"bytes":21474836480,"path":"kafka.pools.a"},{"id":30,"bytes":107374182400,"path":"kafka.pools.fast"}],"within":10,"throttle":52428800,"keepFree":0.1}'
                      - --timeout
                      - 14400000ms
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
            - data-kafka-a-0
            - data-kafka-a-1
            - data-kafka-fast-0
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
          kafka-platform/environment: staging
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
      - brokers-broker-10
      - brokers-broker-11
      - brokers-broker-30
      - brokers-config
      - brokers-external-bootstrap
      - brokers-external-broker-0
      - brokers-external-broker-1
      - brokers-external-broker-10
      - brokers-external-broker-11
      - brokers-external-broker-30
      - brokers-headless
      - brokers-zone-binding
      - brokers-zone-role
      - cluster
      - namespace
    protect: true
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
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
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
              kafka-platform/config: 4b02d788
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: "9080"
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: staging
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
              - name: sidecar
                command:
                  - node
                  - --max-semi-space-size=1
                  - /opt/sidecar/sidecar.mjs
                  - /run/kafka-platform/server.properties
                env:
                  - name: GATE_SECONDS
                    value: "150"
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
            initContainers:
              - name: zone
                command:
                  - node
                  - /etc/kafka-platform/zone.mjs
                env:
                  - name: NODE_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: spec.nodeName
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
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                  - name: node-access
                    mountPath: /run/secrets/kafka-platform/node
                    readOnly: true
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
                  matchExpressions:
                    - key: apps.kubernetes.io/pod-index
                      operator: In
                      values:
                        - "0"
                        - "1"
                        - "2"
                    - key: kafka-platform/pool
                      operator: DoesNotExist
                  matchLabels:
                    app: kafka
                maxSkew: 1
                minDomains: 3
                nodeAffinityPolicy: Ignore
                nodeTaintsPolicy: Ignore
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: DoNotSchedule
              - labelSelector:
                  matchExpressions:
                    - key: kafka-platform/pool
                      operator: DoesNotExist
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
              - name: rendered
                emptyDir:
                  sizeLimit: 1Mi
              - name: tmp
                emptyDir: {}
              - name: logs
                emptyDir: {}
              - name: node-access
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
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
  kafka:index:KafkaBrokers$kubernetes:apps/v1:StatefulSet::brokers-nodes-a:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-account
      - brokers-bootstrap
      - brokers-broker-0
      - brokers-broker-1
      - brokers-broker-10
      - brokers-broker-11
      - brokers-broker-30
      - brokers-config-a
      - brokers-external-bootstrap
      - brokers-external-broker-0
      - brokers-external-broker-1
      - brokers-external-broker-10
      - brokers-external-broker-11
      - brokers-external-broker-30
      - brokers-headless
      - brokers-zone-binding
      - brokers-zone-role
      - cluster
      - namespace
    protect: true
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
        name: kafka-a
        namespace: kafka
        annotations:
          kafka-platform/volumes: data=20Gi
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/pool: a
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
            kafka-platform/pool: a
        serviceName: kafka-headless
        template:
          metadata:
            annotations:
              kafka-platform/config: 4b02d788
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: "9080"
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: staging
              kafka-platform/pool: a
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
              - name: sidecar
                command:
                  - node
                  - --max-semi-space-size=1
                  - /opt/sidecar/sidecar.mjs
                  - /run/kafka-platform/server.properties
                env:
                  - name: GATE_SECONDS
                    value: "150"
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
            nodeSelector:
              topology.kubernetes.io/zone: zone-a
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
            volumes:
              - name: config
                projected:
                  sources:
                    - configMap:
                        name: kafka-a-config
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
                app: kafka
                kafka-platform/pool: a
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 20Gi
  kafka:index:KafkaBrokers$kubernetes:apps/v1:StatefulSet::brokers-nodes-fast:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-account
      - brokers-bootstrap
      - brokers-broker-0
      - brokers-broker-1
      - brokers-broker-10
      - brokers-broker-11
      - brokers-broker-30
      - brokers-config-fast
      - brokers-external-bootstrap
      - brokers-external-broker-0
      - brokers-external-broker-1
      - brokers-external-broker-10
      - brokers-external-broker-11
      - brokers-external-broker-30
      - brokers-headless
      - brokers-zone-binding
      - brokers-zone-role
      - cluster
      - namespace
    protect: true
    ignoreChanges:
      - spec.volumeClaimTemplates
    customTimeouts:
      create: 1200s
      update: 4500s
      delete: 300s
    inputs:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka-fast
        namespace: kafka
        annotations:
          kafka-platform/volumes: data=100Gi,logs=1Gi
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/pool: fast
          kafka-platform/system: kafka
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Retain
          whenScaled: Retain
        podManagementPolicy: Parallel
        replicas: 1
        selector:
          matchLabels:
            app: kafka
            kafka-platform/pool: fast
        serviceName: kafka-headless
        template:
          metadata:
            annotations:
              kafka-platform/config: a40d00e4
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: "9080"
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: staging
              kafka-platform/pool: fast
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
                  - KAFKA_HEAP_OPTS=-Xms2g -Xmx2g
                  - KAFKA_JVM_PERFORMANCE_OPTS=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:MetaspaceSize=96m -XX:MinMetaspaceFreeRatio=50 -XX:MaxMetaspaceFreeRatio=80 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -XX:ErrorFile=/var/log/kafka/hs_err_pid%p.log -Xlog:gc:file=/var/log/kafka/gc.log:time,tags:filecount=10,filesize=100M -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1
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
                readinessProbe:
                  failureThreshold: 20
                  httpGet:
                    path: /readyz
                    port: 9080
                  periodSeconds: 1
                  timeoutSeconds: 5
                resources:
                  limits:
                    memory: 4Gi
                  requests:
                    cpu: 500m
                    ephemeral-storage: 128Mi
                    memory: 4Gi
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
              - name: sidecar
                command:
                  - node
                  - --max-semi-space-size=1
                  - /opt/sidecar/sidecar.mjs
                  - /run/kafka-platform/server.properties
                env:
                  - name: GATE_SECONDS
                    value: "150"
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
            initContainers:
              - name: zone
                command:
                  - node
                  - /etc/kafka-platform/zone.mjs
                env:
                  - name: NODE_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: spec.nodeName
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
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                  - name: node-access
                    mountPath: /run/secrets/kafka-platform/node
                    readOnly: true
            nodeSelector:
              disk: fast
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
            tolerations:
              - key: disk
                operator: Exists
            topologySpreadConstraints:
              - labelSelector:
                  matchExpressions:
                    - key: apps.kubernetes.io/pod-index
                      operator: In
                      values:
                        - "0"
                        - "1"
                        - "2"
                  matchLabels:
                    app: kafka
                    kafka-platform/pool: fast
                maxSkew: 1
                minDomains: 3
                nodeAffinityPolicy: Ignore
                nodeTaintsPolicy: Ignore
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: DoNotSchedule
              - labelSelector:
                  matchLabels:
                    app: kafka
                    kafka-platform/pool: fast
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: config
                projected:
                  sources:
                    - configMap:
                        name: kafka-fast-config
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
              - name: rendered
                emptyDir:
                  sizeLimit: 1Mi
              - name: tmp
                emptyDir: {}
              - name: node-access
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
        updateStrategy:
          type: OnDelete
        volumeClaimTemplates:
          - metadata:
              name: data
              labels:
                app: kafka
                kafka-platform/pool: fast
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 100Gi
              storageClassName: io2
          - metadata:
              name: logs
              labels:
                app: kafka
                kafka-platform/pool: fast
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 1Gi
              storageClassName: io2
  kafka:index:KafkaBrokers$kubernetes:batch/v1:Job::brokers-restart:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-budget
      - brokers-nodes
      - brokers-nodes-a
      - brokers-nodes-fast
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 1380s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-restart-brokers-d7606186
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
                  - '{"role":"brokers","sets":[{"name":"kafka","replicas":2,"firstId":0,"existing":0,"restart":"changed"},{"name":"kafka-a","replicas":2,"firstId":10,"existing":0,"restart":"changed"},{"name":"kafka-fast","replicas":1,"firstId":30,"existing":0,"restart":"changed"}],"startTimeout":4500000,"checks":true}'
                  - --timeout
                  - 1200000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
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
        init.sh: "[9323 characters, sha256 038cab4bf23e8691]"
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
        revision: 4b02d788
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          node.id=@NODE_ID@
          process.roles=broker

          # Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.
          controller.quorum.voters=100@kafka-controller-0.kafka-controller-headless.kafka.svc.cluster.local:9093,101@kafka-controller-1.kafka-controller-headless.kafka.svc.cluster.local:9093,102@kafka-controller-2.kafka-controller-headless.kafka.svc.cluster.local:9093
          controller.quorum.fetch.timeout.ms=2000

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CLIENT_TLS://:9092,REPLICATION_TLS://:9091,EXTERNAL://:9094
          advertised.listeners=CLIENT_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9092,REPLICATION_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9091,EXTERNAL://kafka-@NODE_ID@.example.com:9094
          listener.security.protocol.map=CLIENT_TLS:SASL_SSL,REPLICATION_TLS:SSL,CONTROLLER_TLS:SSL,EXTERNAL:SASL_SSL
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

          # Logins: clients by SCRAM; nodes by certificates or SCRAM, at controllers, which know no SCRAM, by PLAIN.
          listener.name.client_tls.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.client_tls.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.external.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;

          # Rights: what no entry allows is denied; nodes and the admin need no entries.
          authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
          super.users=User:kafka-broker;User:kafka-admin
          allow.everyone.if.no.acl.found=false

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0
          metadata.log.dir=/var/lib/kafka/data/kafka-metadata

          # Durability: an acknowledged record survives the loss of a broker.
          min.insync.replicas=2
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

          # Rack: replicas are spread over zones, and a consumer that names its client.rack reads from its own.
          broker.rack=@ZONE@
          replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector

          # Internal topics are as safe as the others, as far as the number of brokers allows.
          offsets.topic.replication.factor=3
          offsets.retention.minutes=129600
          transaction.state.log.replication.factor=3
          transaction.state.log.min.isr=2
          share.coordinator.state.topic.replication.factor=3
          share.coordinator.state.topic.min.isr=2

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
        zone.mjs: |
          // Writes the zone of this pod's node to a file, from which broker.rack is filled in.
          import { readFileSync, writeFileSync } from "node:fs";
          import { request } from "node:https";

          const { NODE_NAME: node = "", KUBERNETES_SERVICE_HOST: host = "kubernetes.default.svc" } = process.env;
          const { KUBERNETES_SERVICE_PORT: port = "443", TERMINATION_LOG: log = "/dev/termination-log" } = process.env;
          const read = (name) => readFileSync(`/run/secrets/kafka-platform/node/${name}`, "utf8").trim();

          function refuse(reason) {
            console.error(`refused: ${reason}`);
            try {
              writeFileSync(log, `refused: ${reason}\n`);
            } catch {}
            process.exit(1);
          }

          const path = `/api/v1/nodes/${encodeURIComponent(node)}`;
          const headers = { authorization: `Bearer ${read("token")}`, accept: "application/json" };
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
                refuse(`may not read node ${node} (${body.message}): allow it, or list the zones in rackAwareness.zones`);
              if (answer.statusCode !== 200) refuse(`node ${node}: the API server answered ${answer.statusCode} ${body.message ?? ""}`);
              const zone = body.metadata?.labels?.["topology.kubernetes.io/zone"] ?? "";
              if (!/^[A-Za-z0-9._-]+$/.test(zone))
                refuse(`node ${node} has no label topology.kubernetes.io/zone: label it, or list the zones in rackAwareness.zones`);
              writeFileSync("/run/kafka-platform/zone", zone);
              console.log(`node ${node} is in zone ${zone}`);
            });
          });
          call.on("timeout", () => call.destroy(new Error("no answer within 10 s")));
          call.on("error", (error) => refuse(`node ${node}: ${error.message}`));
          call.end();
  kafka:index:KafkaBrokers$kubernetes:core/v1:ConfigMap::brokers-config-a:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-a-config
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/pool: a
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
        init.sh: "[9255 characters, sha256 bd562d83bdfb8895]"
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
        revision: 4b02d788
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          node.id=@NODE_ID@
          process.roles=broker

          # Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.
          controller.quorum.voters=100@kafka-controller-0.kafka-controller-headless.kafka.svc.cluster.local:9093,101@kafka-controller-1.kafka-controller-headless.kafka.svc.cluster.local:9093,102@kafka-controller-2.kafka-controller-headless.kafka.svc.cluster.local:9093
          controller.quorum.fetch.timeout.ms=2000

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CLIENT_TLS://:9092,REPLICATION_TLS://:9091,EXTERNAL://:9094
          advertised.listeners=CLIENT_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9092,REPLICATION_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9091,EXTERNAL://kafka-@NODE_ID@.example.com:9094
          listener.security.protocol.map=CLIENT_TLS:SASL_SSL,REPLICATION_TLS:SSL,CONTROLLER_TLS:SSL,EXTERNAL:SASL_SSL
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

          # Logins: clients by SCRAM; nodes by certificates or SCRAM, at controllers, which know no SCRAM, by PLAIN.
          listener.name.client_tls.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.client_tls.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.external.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;

          # Rights: what no entry allows is denied; nodes and the admin need no entries.
          authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
          super.users=User:kafka-broker;User:kafka-admin
          allow.everyone.if.no.acl.found=false

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0
          metadata.log.dir=/var/lib/kafka/data/kafka-metadata

          # Durability: an acknowledged record survives the loss of a broker.
          min.insync.replicas=2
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

          # Rack: replicas are spread over zones, and a consumer that names its client.rack reads from its own.
          broker.rack=@ZONE@
          replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector

          # Internal topics are as safe as the others, as far as the number of brokers allows.
          offsets.topic.replication.factor=3
          offsets.retention.minutes=129600
          transaction.state.log.replication.factor=3
          transaction.state.log.min.isr=2
          share.coordinator.state.topic.replication.factor=3
          share.coordinator.state.topic.min.isr=2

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
  kafka:index:KafkaBrokers$kubernetes:core/v1:ConfigMap::brokers-config-fast:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-fast-config
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/pool: fast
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
        init.sh: "[9346 characters, sha256 a7983e904bd3d5b3]"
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
          rootLogger.appenderRef.file.ref=file
          appender.file.type=RollingFile
          appender.file.name=file
          appender.file.fileName=/var/log/kafka/server.log
          appender.file.filePattern=/var/log/kafka/server.log.%i
          appender.file.layout.type=PatternLayout
          appender.file.layout.pattern=[%d] %p %m (%c)%n
          appender.file.policies.type=Policies
          appender.file.policies.size.type=SizeBasedTriggeringPolicy
          appender.file.policies.size.size=100MB
          appender.file.strategy.type=DefaultRolloverStrategy
          appender.file.strategy.max=10
          logger.audit.name=kafka.authorizer.logger
          logger.audit.level=debug
          logger.audit.additivity=false
          logger.audit.appenderRef.audit.ref=audit
          appender.audit.type=RollingFile
          appender.audit.name=audit
          appender.audit.fileName=/var/log/kafka/audit.log
          appender.audit.filePattern=/var/log/kafka/audit.log.%i
          appender.audit.layout.type=PatternLayout
          appender.audit.layout.pattern=[%d] %p %enc{%m}{CRLF} (%c)%n
          appender.audit.policies.type=Policies
          appender.audit.policies.size.type=SizeBasedTriggeringPolicy
          appender.audit.policies.size.size=100MB
          appender.audit.strategy.type=DefaultRolloverStrategy
          appender.audit.strategy.max=10
          appender.audit.filter.decision.type=RegexFilter
          appender.audit.filter.decision.regex=(?s)Principal = [^ ]*+(?: (?!is )[^ ]*+)*+ is (?:Denied|Allowed operation = CREATE|Allowed operation = DELETE|Allowed operation = ALTER).*
          appender.audit.filter.decision.onMatch=ACCEPT
          appender.audit.filter.decision.onMismatch=DENY
        revision: a40d00e4
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          node.id=@NODE_ID@
          process.roles=broker

          # Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.
          controller.quorum.voters=100@kafka-controller-0.kafka-controller-headless.kafka.svc.cluster.local:9093,101@kafka-controller-1.kafka-controller-headless.kafka.svc.cluster.local:9093,102@kafka-controller-2.kafka-controller-headless.kafka.svc.cluster.local:9093
          controller.quorum.fetch.timeout.ms=2000

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CLIENT_TLS://:9092,REPLICATION_TLS://:9091,EXTERNAL://:9094
          advertised.listeners=CLIENT_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9092,REPLICATION_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9091,EXTERNAL://kafka-@NODE_ID@.example.com:9094
          listener.security.protocol.map=CLIENT_TLS:SASL_SSL,REPLICATION_TLS:SSL,CONTROLLER_TLS:SSL,EXTERNAL:SASL_SSL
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

          # Logins: clients by SCRAM; nodes by certificates or SCRAM, at controllers, which know no SCRAM, by PLAIN.
          listener.name.client_tls.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.client_tls.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.external.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;

          # Rights: what no entry allows is denied; nodes and the admin need no entries.
          authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
          super.users=User:kafka-broker;User:kafka-admin
          allow.everyone.if.no.acl.found=false

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0
          metadata.log.dir=/var/lib/kafka/data/kafka-metadata

          # Durability: an acknowledged record survives the loss of a broker.
          min.insync.replicas=2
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

          # Rack: replicas are spread over zones, and a consumer that names its client.rack reads from its own.
          broker.rack=@ZONE@
          replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector

          # Internal topics are as safe as the others, as far as the number of brokers allows.
          offsets.topic.replication.factor=3
          offsets.retention.minutes=129600
          transaction.state.log.replication.factor=3
          transaction.state.log.min.isr=2
          share.coordinator.state.topic.replication.factor=3
          share.coordinator.state.topic.min.isr=2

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
        zone.mjs: |
          // Writes the zone of this pod's node to a file, from which broker.rack is filled in.
          import { readFileSync, writeFileSync } from "node:fs";
          import { request } from "node:https";

          const { NODE_NAME: node = "", KUBERNETES_SERVICE_HOST: host = "kubernetes.default.svc" } = process.env;
          const { KUBERNETES_SERVICE_PORT: port = "443", TERMINATION_LOG: log = "/dev/termination-log" } = process.env;
          const read = (name) => readFileSync(`/run/secrets/kafka-platform/node/${name}`, "utf8").trim();

          function refuse(reason) {
            console.error(`refused: ${reason}`);
            try {
              writeFileSync(log, `refused: ${reason}\n`);
            } catch {}
            process.exit(1);
          }

          const path = `/api/v1/nodes/${encodeURIComponent(node)}`;
          const headers = { authorization: `Bearer ${read("token")}`, accept: "application/json" };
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
                refuse(`may not read node ${node} (${body.message}): allow it, or list the zones in rackAwareness.zones`);
              if (answer.statusCode !== 200) refuse(`node ${node}: the API server answered ${answer.statusCode} ${body.message ?? ""}`);
              const zone = body.metadata?.labels?.["topology.kubernetes.io/zone"] ?? "";
              if (!/^[A-Za-z0-9._-]+$/.test(zone))
                refuse(`node ${node} has no label topology.kubernetes.io/zone: label it, or list the zones in rackAwareness.zones`);
              writeFileSync("/run/kafka-platform/zone", zone);
              console.log(`node ${node} is in zone ${zone}`);
            });
          });
          call.on("timeout", () => call.destroy(new Error("no answer within 10 s")));
          call.on("error", (error) => refuse(`node ${node}: ${error.message}`));
          call.end();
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-1
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-10:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-a-0
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-a-0
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-11:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-a-1
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-a-1
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-30:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-fast-0
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-fast-0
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerSourceRanges:
          - 10.0.0.0/8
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerSourceRanges:
          - 10.0.0.0/8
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerSourceRanges:
          - 10.0.0.0/8
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-1
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-broker-10:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-a-0-external
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerSourceRanges:
          - 10.0.0.0/8
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-a-0
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-broker-11:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-a-1-external
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerSourceRanges:
          - 10.0.0.0/8
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-a-1
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-broker-30:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-fast-0-external
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        externalTrafficPolicy: Cluster
        loadBalancerSourceRanges:
          - 10.0.0.0/8
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-fast-0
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      automountServiceAccountToken: false
  kafka:index:KafkaBrokers$kubernetes:policy/v1:PodDisruptionBudget::brokers-budget:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-nodes
      - brokers-nodes-a
      - brokers-nodes-fast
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        minAvailable: 4
        selector:
          matchLabels:
            app: kafka
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:KafkaBrokers$kubernetes:rbac.authorization.k8s.io/v1:ClusterRole::brokers-zone-role:
    parent: brokers
    provider: kubernetes
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: kafka-kafka-zone
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      rules:
        - apiGroups:
            - ""
          resources:
            - nodes
          verbs:
            - get
  kafka:index:KafkaBrokers$kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding::brokers-zone-binding:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-zone-role
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata:
        name: kafka-kafka-zone
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      roleRef:
        kind: ClusterRole
        name: kafka-kafka-zone
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka
          namespace: kafka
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
          kafka-platform/environment: staging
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
    protect: true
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        additionalOutputFormats:
          - type: CombinedPEM
        commonName: kafka-broker
        dnsNames:
          - kafka-0.kafka-headless
          - kafka-1.kafka-headless
          - kafka-a-0.kafka-headless
          - kafka-a-1.kafka-headless
          - kafka-fast-0.kafka-headless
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
          - kafka-a-0
          - kafka-a-0.kafka
          - kafka-a-0.kafka.svc
          - kafka-a-0.kafka.svc.cluster.local
          - kafka-a-1
          - kafka-a-1.kafka
          - kafka-a-1.kafka.svc
          - kafka-a-1.kafka.svc.cluster.local
          - kafka-fast-0
          - kafka-fast-0.kafka
          - kafka-fast-0.kafka.svc
          - kafka-fast-0.kafka.svc.cluster.local
          - localhost
          - kafka-0.example.com
          - kafka-1.example.com
          - kafka-10.example.com
          - kafka-11.example.com
          - kafka-30.example.com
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
  kafka:index:KafkaClients::clients:
    dependsOn:
      - topics
  kafka:index:KafkaClusterId$random:index/randomId:RandomId::cluster-id:
    parent: cluster
    provider: random
    protect: true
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
    protect: true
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
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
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
              kafka-platform/config: f63b8381
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: "9080"
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka-controller
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-controller
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: staging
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
                  matchExpressions:
                    - key: apps.kubernetes.io/pod-index
                      operator: In
                      values:
                        - "0"
                        - "1"
                        - "2"
                  matchLabels:
                    app: kafka-controller
                maxSkew: 1
                minDomains: 3
                nodeAffinityPolicy: Ignore
                nodeTaintsPolicy: Ignore
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: DoNotSchedule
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
        name: kafka-restart-controllers-98effaa9
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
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
        revision: f63b8381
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
          default.replication.factor=3
          min.insync.replicas=2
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
    protect: true
    retainOnDelete: true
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
          pod-security.kubernetes.io/audit: restricted
          pod-security.kubernetes.io/enforce: restricted
          pod-security.kubernetes.io/warn: restricted
  kafka:index:KafkaNamespace::namespace:
    dependsOn:
      - steps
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
        name: kafka-agent-image-b32abdfb
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
        name: kafka-preflight-abc37d74
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
                  - '{"replicas":5,"brokers":[{"id":0,"address":"kafka-0.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka"},{"id":1,"address":"kafka-1.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka"},{"id":10,"address":"kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka.pools.a"},{"id":11,"address":"kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka.pools.a"},{"id":30,"address":"kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka.pools.fast"}],"discovery":"kafka-headless.kafka.svc.cluster.local","leaving":["kafka-2.kafka-headless.kafka.svc.cluster.local","kafka-a-2.kafka-headless.kafka.svc.cluster.local","kafka-fast-1.kafka-headless.kafka.svc.cluster.local"],"former":null,"throttle":52428800,"checks":true,"listeners":{"ports":[{"name":"CLIENT_TLS","port":9092,"isAnonymous":false,"isInternal":false},{"name":"REPLICATION_TLS","port":9091,"isAnonymous":false,"isInternal":false},{"name":"CONTROLLER_TLS","port":9093,"isAnonymous":false,"isInternal":false},{"name":"EXTERNAL","port":9094,"isAnonymous":false,"isInternal":false}]},"wait":300000,"grace":20000,"phase":null,"members":[],"voters":[100,101,102],"dynamicQuorum":false,"leavingVoter":null,"reads":"4.3-IV0","nodes":{"imageCheck":{"digest":"2efd2799","images":[{"container":"image-0","image":"docker.io/apache/kafka:4.3.2","setting":"kafka.image","needs":{"/bin/sh":"","/opt/kafka/bin/kafka-server-start.sh":"kafka.distribution","env":"","bash":""},"tools":["/opt/kafka/bin/kafka-storage.sh","/opt/kafka/bin/kafka-run-class.sh","sed"],"program":"/bin/sh"},{"container":"image-1","image":"docker.io/library/node:24.21.0-bookworm-slim","setting":"agent.image","needs":{"node":""},"tools":[],"program":"/bin/sh"}],"apps":["kafka-controller","kafka"],"nodeSelector":{}}},"hasRestartJobs":true}'
                  - --timeout
                  - 14700000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
            - kafka-a-0
            - kafka-a-1
            - kafka-fast-0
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
            - kafka-a-0
            - kafka-a-1
            - kafka-fast-0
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
            - kafka-a
            - kafka-fast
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
            - kafka-a-0-external
            - kafka-a-1-external
            - kafka-fast-0-external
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
          spec:
            activeDeadlineSeconds: 14460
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
                  kafka-platform/environment: staging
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
                      - '{"sets":[{"name":"kafka-controller","replicas":3,"certificate":"kafka-controller-certificate"},{"name":"kafka-fast","replicas":1,"certificate":"kafka-certificate"},{"name":"kafka-a","replicas":2,"certificate":"kafka-certificate"},{"name":"kafka","replicas":2,"certificate":"kafka-certificate"}],"groups":[{"role":"controllers","sets":[{"name":"kafka-controller","replicas":3,"firstId":100}],"startTimeout":1020000},{"role":"brokers","sets":[{"name":"kafka","replicas":2,"firstId":0},{"name":"kafka-a","replicas":2,"firstId":10},{"name":"kafka-fast","replicas":1,"firstId":30}],"startTimeout":4500000}],"grace":259200000,"settle":4500000}'
                      - --timeout
                      - 14400000ms
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
            - kafka-fast-0
            - kafka-a-0
            - kafka-a-1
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
            - kafka-fast-0
            - kafka-a-0
            - kafka-a-1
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
            - kafka-fast
            - kafka-a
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
          kafka-platform/environment: staging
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
        name: kafka-settle-1bb576ef
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
                  - '{"replicas":5,"brokers":[{"id":0,"address":"kafka-0.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka","bytes":21474836480},{"id":1,"address":"kafka-1.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka","bytes":21474836480},{"id":10,"address":"kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka.pools.a","bytes":21474836480},{"id":11,"address":"kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka.pools.a","bytes":21474836480},{"id":30,"address":"kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092","poolPath":"kafka.pools.fast","bytes":107374182400}],"throttle":52428800,"keepFree":0.1,"spread":true,"prepareQuorum":false}'
                  - --timeout
                  - 14700000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
                  kafka-platform/environment: staging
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
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
        name: kafka-topics-init-f8be51e9
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      data:
        broker-config.json: |
          {
            "compression.type": "producer",
            "log.retention.bytes": "-1",
            "log.retention.ms": "604800000",
            "log.roll.ms": "604800000",
            "min.insync.replicas": "2",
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      data: {}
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
          kafka-platform/environment: staging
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
  kafka:index:KafkaUsers$kubernetes:core/v1:Secret::users-passwords:
    parent: users
    provider: kubernetes
    dependsOn:
      - logins-admin-password
      - logins-broker-password
      - logins-verify-password
      - namespace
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      stringData:
        kafka-admin: REDACTED
        kafka-broker: REDACTED
        kafka-verify: REDACTED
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
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
                  - '{"spec":"/etc/kafka-platform/verify/spec.json","topics":"/etc/kafka-platform/topics","roundTrip":"_kafka-platform-verify","toleratesDownNodes":true,"health":{"minFreePercent":10,"internalTopics":{"__consumer_offsets":3,"__transaction_state":3,"__share_group_state":3,"__remote_log_metadata":3},"services":["kafka-headless","kafka-0","kafka-1","kafka-a-0","kafka-a-1","kafka-fast-0"],"dataClaims":["data-kafka-0","data-kafka-1","data-kafka-a-0","data-kafka-a-1","data-kafka-fast-0"],"dataSize":"20Gi","volumes":[{"id":0,"claim":"data-kafka-0","size":"20Gi","path":"kafka"},{"id":1,"claim":"data-kafka-1","size":"20Gi","path":"kafka"},{"id":10,"claim":"data-kafka-a-0","size":"20Gi","path":"kafka.pools.a"},{"id":11,"claim":"data-kafka-a-1","size":"20Gi","path":"kafka.pools.a"},{"id":30,"claim":"data-kafka-fast-0","size":"100Gi","path":"kafka.pools.fast"}]}}'
                  - --timeout
                  - 150000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      data:
        spec.json: |
          {
            "mode": "kraft",
            "brokers": 5,
            "brokerIds": [
              0,
              1,
              10,
              11,
              30
            ],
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
        name: kafka-volumes-98b4f476
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: staging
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
              kafka-platform/environment: staging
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
                  - '{"claims":[{"name":"data-kafka-0","size":"20Gi","template":["kafka","data"]},{"name":"data-kafka-1","size":"20Gi","template":["kafka","data"]},{"name":"data-kafka-a-0","size":"20Gi","template":["kafka-a","data"]},{"name":"data-kafka-a-1","size":"20Gi","template":["kafka-a","data"]},{"name":"data-kafka-fast-0","size":"100Gi","template":["kafka-fast","data"]},{"name":"logs-kafka-fast-0","size":"1Gi","template":["kafka-fast","logs"]},{"name":"data-kafka-controller-0","size":"10Gi","template":["kafka-controller","data"]},{"name":"data-kafka-controller-1","size":"10Gi","template":["kafka-controller","data"]},{"name":"data-kafka-controller-2","size":"10Gi","template":["kafka-controller","data"]}],"isNew":false}'
                  - --timeout
                  - 1740000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
          kafka-platform/system: kafka
      rules:
        - apiGroups:
            - ""
          resourceNames:
            - data-kafka-0
            - data-kafka-1
            - data-kafka-a-0
            - data-kafka-a-1
            - data-kafka-fast-0
            - logs-kafka-fast-0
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
            - kafka-a
            - kafka-fast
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
          kafka-platform/environment: staging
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
          kafka-platform/environment: staging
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
      - settle
      - topics
      - volumes
    inputs:
      input:
        format: 2
        number: 1
        podTemplates:
          kafka: 470f5567
          kafka-a: 90e249d3
          kafka-controller: 828c1270
          kafka-fast: 4021ac49
        settings: "[the settings]"
  pulumi:index:Stash::steps:
    inputs:
      input:
        begun:
          - "[the settings]"
        format: 2
        isNew: true
        number: 1
        pods:
          - "kafka-controller × 3: 828c1270"
          - "kafka × 2: 470f5567"
          - "kafka-a × 2: 90e249d3"
          - "kafka-fast × 1: 4021ac49"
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
  brokers: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-a-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-fast-0.kafka-headless.kafka.svc.cluster.local:9092
  ca: ""
  clientConfigMaps: {}
  clientSecrets: {}
  clusterId: mafb0KGmYh53k7imgaPd8w
  externalBrokers: kafka-0.example.com:9094,kafka-1.example.com:9094,kafka-10.example.com:9094,kafka-11.example.com:9094,kafka-30.example.com:9094
  stepsFinished: 1
  userSecrets: {}
