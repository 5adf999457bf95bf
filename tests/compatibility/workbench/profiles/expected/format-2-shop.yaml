version: 1
settings:
  cluster: {message.max.bytes: 3000000, min.insync.replicas: 2}
topics:
  logs: {partitions: 2, replicas: 2, config: {compression.type: zstd, max.message.bytes: 600000}}
  orders: {partitions: 3, replicas: 3, config: {max.message.bytes: 2000000, retention.bytes: 2147483648}}
  orders-again: {partitions: 3, replicas: 3, config: {}}
  payments: {partitions: 2, replicas: 3, config: {max.message.bytes: 500000}}
  prices:
    partitions: 1
    replicas: 3
    config:
      cleanup.policy: compact
      delete.retention.ms: 3153600000000
      min.cleanable.dirty.ratio: 0.01
      segment.ms: 500
  scratch: {partitions: 1, replicas: 1, config: {}}
  people: {partitions: 1, replicas: 3, config: {}}
  visits: {partitions: 1, replicas: 3, config: {}}
schemas:
  compatibility: BACKWARD
  subjects:
    notes-value:
      versions:
        - type: PROTOBUF
          schema: |
            syntax = "proto3";
            message Note { string text = 1; }
    visits-value:
      compatibility: FULL
      versions:
        - type: AVRO
          schema: |
            {"type": "record", "name": "Visit", "fields": [{"name": "page", "type": "string"}]}
        - type: AVRO
          schema: |
            {"type": "record", "name": "Visit",
             "fields": [{"name": "page", "type": "string"}, {"name": "ms", "type": "int", "default": 0}]}
