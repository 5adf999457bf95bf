version: 1
topics:
  orders: {partitions: 3, replicas: 3}
  payments: {partitions: 3, replicas: 3}
