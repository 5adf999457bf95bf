version: 1
topics:
  secrets: {partitions: 1, replicas: 1, config: {}}
acls:
  - {principal: "User:carol", resource: topic, name: sec, pattern: prefixed, operations: [Read]}
  - {principal: "User:dave", resource: group, name: payroll, operations: [Read], permission: deny}
quotas:
  - {user: dave, limits: {producer_byte_rate: 1048576}}
