# Strimzi resources, exported by Samsa.
#
# These broker settings are left out, because they belong to the cluster's own resource:
#   - log.cleaner.threads
#
# These topics are left out, because their settings could not be read and the Topic Operator would remove them:
#   - hidden
#
# A KafkaUser cannot express these ACLs, so they are left out:
#   - Allow User:shop CreateTokens on User User:other
#
# A KafkaUser takes only the quotas of one named user, and most of them only as whole numbers up to 2147483647. These
# are left out:
#   - request_percentage of user shop
#   - consumer_byte_rate of default client-id
#   - controller_mutation_rate of user shop with client-id batch
#
# No KafkaUser can have the names of these users, so their ACLs, quotas and passwords are left out. Add them to the
# User Operator's STRIMZI_IGNORED_USERS_PATTERN, or it may delete all that:
#   - Legacy_App
#
# Passwords cannot be exported. Create these Secrets with the key "password", or remove spec.authentication.password
# so that Strimzi generates new passwords:
#   - shop-password
#
# A KafkaConnector must have its connector's name, and under another name a connector would lose its offsets. These
# are left out, because their names are invalid in Kubernetes or taken. Strimzi deletes connectors without a resource:
#   - Old Sink
#
# The secrets of connectors are not exported. Create these Secrets with the keys that the settings refer to, and give
# Connect Strimzi's KubernetesSecretConfigProvider under the name "secrets":
#   - archive-secrets
#
# Strimzi has no resource for schemas, so these subjects are left out:
#   - money
#   - shop.orders-value
#
# The schema registry's compatibility level, BACKWARD, is left out.

apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: "3d"
  namespace: kafka
  labels:
    strimzi.io/cluster: prod
spec:
  partitions: 1
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: orders-v1-c2912a61
  namespace: kafka
  labels:
    strimzi.io/cluster: prod
spec:
  topicName: Orders_V1
  partitions: 1
  replicas: 2
  config:
    compression.gzip.level: "4"
    retention.ms: "90000"
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: shop.orders
  namespace: kafka
  labels:
    strimzi.io/cluster: prod
spec:
  partitions: 6
  replicas: 3
  config:
    cleanup.policy: delete,compact
    max.compaction.lag.ms: "9223372036854775807"
    min.cleanable.dirty.ratio: "0.25"
    min.insync.replicas: "2"
    retention.ms: "604800000"
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: audit
  namespace: kafka
  labels:
    strimzi.io/cluster: prod
spec:
  authentication:
    type: tls-external
  authorization:
    type: simple
    acls:
      - type: deny
        resource:
          type: cluster
        operations: [DescribeConfigs]
        host: "10.0.0.1"
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: shop
  namespace: kafka
  labels:
    strimzi.io/cluster: prod
spec:
  authentication:
    type: scram-sha-512
    password:
      valueFrom:
        secretKeyRef:
          name: shop-password
          key: password
  authorization:
    type: simple
    acls:
      - resource:
          type: topic
          name: shop.
          patternType: prefix
        operations: [Read, Write]
      - resource:
          type: transactionalId
          name: "*"
          patternType: literal
        operations: [Write]
  quotas:
    consumerByteRate: 2097152
    producerByteRate: 1048576
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaConnector
metadata:
  name: archive
  namespace: kafka
  labels:
    strimzi.io/cluster: etl
spec:
  class: JdbcSink
  tasksMax: 2
  state: paused
  config:
    connection.password: "${secrets:kafka/archive-secrets:connection.password}"
    table.name.format: "${topic}"
