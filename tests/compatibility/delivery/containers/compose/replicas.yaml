# Two brokers that differ in nothing but the names that Compose gives them.
services:
  kafka:
    image: samsa
    deploy: {replicas: 2}
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_HOST_NAME: localhost
