# As for confluent-local, which has the listeners, their protocols and the data folder built in.
services:
  kafka:
    image: samsa
    hostname: kafka
    ports: ["9092:9092"]
    volumes: ["data:/tmp/kraft-combined-logs"]
    environment:
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:29092,PLAINTEXT_HOST://localhost:9092
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:29093
volumes:
  data:
