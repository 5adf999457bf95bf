# An init container waits for the broker's health check, and the application waits for the init container.
services:
  kafka:
    image: samsa
    ports: ["9092:9092"]
    environment:
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:19092,OUTSIDE://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
    healthcheck:
      test: nc -z localhost 9092 && /opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server localhost:9092
      interval: 1s
      retries: 30
  init:
    image: samsa
    depends_on: {kafka: {condition: service_healthy}}
    entrypoint: [/bin/sh, -ec]
    command:
      - |
        cub kafka-ready -b kafka:19092 1 30
        kafka-topics --bootstrap-server kafka:19092 --list
        for attempt in 1 2; do
          kafka-topics --bootstrap-server kafka:19092 --create --if-not-exists --topic orders --partitions 3 --replication-factor 1
        done
        if kafka-topics --bootstrap-server kafka:19092 --create --topic orders; then exit 1; fi
        kafka-topics.sh --bootstrap-server=kafka:19092 --create --topic payments --config cleanup.policy=compact
        kafka-topics.sh --bootstrap-server kafka:19092 --create --topic scratch
        kafka-topics.sh --bootstrap-server kafka:19092 --delete --topic scratch
        kafka-topics.sh --bootstrap-server kafka:19092 --list
        kafka-topics.sh --bootstrap-server kafka:19092 --describe --topic payments
  application:
    image: samsa
    depends_on: {init: {condition: service_completed_successfully}}
    command: samsa watch -b kafka:19092
    healthcheck: {disable: true}
