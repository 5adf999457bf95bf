# As for bitnami/kafka with ZooKeeper.
services:
  kafka:
    image: samsa
    ports: ["9092:9093"]
    volumes: ["data:/bitnami"]
    environment:
      - ALLOW_PLAINTEXT_LISTENER=yes
      - KAFKA_CFG_ZOOKEEPER_CONNECT=zookeeper:2181
      - KAFKA_CFG_LISTENERS=NEAR://:9092,FAR://:9093
      - KAFKA_CFG_ADVERTISED_LISTENERS=NEAR://kafka:9092,FAR://localhost:9092
      - KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=NEAR:PLAINTEXT,FAR:PLAINTEXT
      - KAFKA_INTER_BROKER_LISTENER_NAME=NEAR
    healthcheck:
      test: /opt/bitnami/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server localhost:9092 | grep -q ApiVersion
      interval: 1s
      retries: 120
volumes:
  data:
