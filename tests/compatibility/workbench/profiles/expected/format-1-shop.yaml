version: 1
settings:
  cluster: {message.max.bytes: 3000000, min.insync.replicas: 2}
topics:
  logs: {partitions: 2, replicas: 2, config: {compression.type: producer}}
  orders: {partitions: 3, replicas: 3, config: {max.message.bytes: 2000000, retention.bytes: 2147483648}}
  orders-again: {partitions: 3, replicas: 3, config: {}}
  payments: {partitions: 2, replicas: 3, config: {}}
  prices:
    partitions: 1
    replicas: 3
    config:
      cleanup.policy: compact
      delete.retention.ms: 3153600000000
      min.cleanable.dirty.ratio: 0.01
      segment.ms: 500
  scratch: {partitions: 1, replicas: 1, config: {}}
