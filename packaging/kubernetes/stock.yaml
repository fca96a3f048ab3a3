# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Three voters and a spare of the example service `stock`, in any namespace. Create the Secrets
# stock-tls and stock-access first, and the image of packaging/docker (doc/deployment.md).

# The settings that all pods share (doc/configuration.md). A pod reads them when it starts.
apiVersion: v1
kind: ConfigMap
metadata:
  name: stock
  labels: {app.kubernetes.io/name: stock}
data:
  stock.conf: |
    id = hostname  # stock-0 is node 1
    dir = /data/stock
    autopilot = true
    peer = 0.0.0.0:7479
    client = 0.0.0.0:7379
    metrics = 0.0.0.0:7579
    peer-tls = /secrets/tls/tls.crt,/secrets/tls/tls.key,/secrets/tls/ca.crt
    client-tls = /secrets/tls/tls.crt,/secrets/tls/tls.key
    access = /secrets/access/access
    stop-delay = 3s  # until the service sends no more requests
---
# Gives each pod a stable name, such as stock-0.stock-peers.
apiVersion: v1
kind: Service
metadata:
  name: stock-peers
  labels: {app.kubernetes.io/name: stock}
spec:
  clusterIP: None
  publishNotReadyAddresses: true  # the servers must find each other before any is ready
  selector: {app.kubernetes.io/name: stock}
  ports:
    - {name: peer, port: 7479, targetPort: peer}
    - {name: metrics, port: 7579, targetPort: metrics}
---
# The address for clients. Every ready server accepts reads and writes.
apiVersion: v1
kind: Service
metadata:
  name: stock
  labels: {app.kubernetes.io/name: stock}
spec:
  selector: {app.kubernetes.io/name: stock}
  ports:
    - {name: client, port: 7379, targetPort: client}
---
# Adds to TLS and tokens. It has no effect unless the network plugin enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: stock
  labels: {app.kubernetes.io/name: stock}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: stock}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: stock}
      ports: [{port: 7379}, {port: 7479}]
    # The clients, in the same namespace.
    - from:
        - podSelector:
            matchLabels: {stock-client: "true"}
      ports: [{port: 7379}]
    - ports: [{port: 7579}]  # only /metrics and /ready
---
# Kubernetes cannot tell voters from spares, so more replicas do not allow more evictions.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: stock
  labels: {app.kubernetes.io/name: stock}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: stock}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: stock
  labels: {app.kubernetes.io/name: stock}
spec:
  serviceName: stock-peers
  replicas: 4  # at least the servers in QUORATE_SERVER_FOUND; further pods become spares
  podManagementPolicy: Parallel  # no pod is ready alone, so an ordered start would wait forever
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels: {app.kubernetes.io/name: stock}
  template:
    metadata:
      labels: {app.kubernetes.io/name: stock}
    spec:
      terminationGracePeriodSeconds: 20  # above --stop-delay, --stop-timeout and five seconds
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # With ScheduleAnyway the pods also start on a small cluster, or on one without zones. In
      # production, use DoNotSchedule: a volume keeps its pod in the zone where it first started.
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: stock}
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: stock}
      containers:
        - name: stock
          image: stock:1  # replace it with the name in your registry
          imagePullPolicy: IfNotPresent
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            # Kubernetes 1.35 copies this label from the node. Without the label, ZONE is empty.
            - name: ZONE
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}
            # The settings that contain the names of pods, services or the namespace.
            - name: QUORATE_SERVER_NAME
              value: stock.$(NAMESPACE)  # pods of other namespaces may get this pod's IP address
            - name: QUORATE_SERVER_FOUND
              value: "1=stock-0.stock-peers:7479,\
                2=stock-1.stock-peers:7479,\
                3=stock-2.stock-peers:7479,\
                4=stock-3.stock-peers:7479/spare"
            - name: QUORATE_SERVER_ADVERTISE
              value: $(POD).stock-peers:7479
            - name: QUORATE_SERVER_ADVERTISE_CLIENT
              value: $(POD).stock-peers.$(NAMESPACE).svc:7379
            - name: QUORATE_CACERT  # for quoratectl
              value: /secrets/tls/ca.crt
          # The shell only omits an empty zone, which the server would refuse.
          command: [sh, -c, 'exec stock ${ZONE:+"--zone=$ZONE"} "$@"', sh]
          args: [--config=/etc/stock/stock.conf]
          ports:
            - {name: client, containerPort: 7379}
            - {name: peer, containerPort: 7479}
            - {name: metrics, containerPort: 7579}
          # Only readiness may depend on the cluster. A restart does not help a server that waits
          # for its admission or for a quorum, so the other probes only check that it responds.
          startupProbe:
            httpGet: {path: /metrics, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /metrics, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 12  # two minutes; keep it above the time to load a snapshot
          # A witness never passes /ready, so give it /healthy, which is on the same port.
          readinessProbe:
            httpGet: {path: /ready, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3  # an election takes no server out of the service
          resources:
            requests: {cpu: 500m, memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: settings, mountPath: /etc/stock, readOnly: true}
            # With subPath, the servers would not see a renewed Secret.
            - {name: tls, mountPath: /secrets/tls, readOnly: true}
            - {name: access, mountPath: /secrets/access, readOnly: true}
      volumes:
        - name: settings
          configMap: {name: stock}
        # A server refuses keys and tokens that every user can read.
        - name: tls
          secret: {secretName: stock-tls, defaultMode: 0440}
        - name: access
          secret: {secretName: stock-access, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
