# As for cp-kafka with ZooKeeper. The service zookeeper exists, but nothing answers there.
services:
  zookeeper:
    image: samsa
    command: zookeeper-server-start /etc/kafka/zookeeper.properties
    healthcheck: {disable: true}
  kafka:
    image: samsa
    depends_on: [zookeeper]
    ports: ["9092:9092"]
    volumes: ["data:/var/lib/kafka/data"]
    environment:
      KAFKA_BROKER_ID: 2
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:29092,PLAINTEXT_HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_METRIC_REPORTERS: io.confluent.metrics.reporter.ConfluentMetricsReporter
      KAFKA_CONFLUENT_LICENSE_TOPIC_REPLICATION_FACTOR: 1
    healthcheck:
      test: kafka-broker-api-versions --bootstrap-server kafka:29092 | grep -q 'id:'
      interval: 1s
      retries: 120
  init:
    image: samsa
    command: >
      bash -ec 'cub zk-ready zookeeper:2181 30; cub kafka-ready -b kafka:29092 1 120;
      kafka-topics --zookeeper zookeeper:2181 --create --if-not-exists --topic orders --partitions 2'
    profiles: [init]
volumes:
  data:
