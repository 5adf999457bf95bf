# One node, with a listener for other containers and one for the host.
services:
  kafka:
    image: samsa
    hostname: kafka
    ports: ["9092:9092"]
    environment:
      CLUSTER_ID: c2hvcC1jbHVzdGVyLW9uZQ
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:29093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: FROM_HOST://0.0.0.0:9092,INSIDE://kafka:29092,CONTROLLER://kafka:29093
      KAFKA_ADVERTISED_LISTENERS: FROM_HOST://localhost:9092,INSIDE://kafka:29092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: FROM_HOST:PLAINTEXT,INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_LOG_DIRS: /tmp/kraft-combined-logs
      KAFKA_JMX_PORT: 9101
      KAFKA_HEAP_OPTS: -Xmx512m
      SAMSA_REGISTRY: "true"
  inside:
    image: samsa
    command: sh -ec "wget -Y off -qO- http://kafka:8081/subjects; samsa search -t orders --text committed -b kafka:29092"
