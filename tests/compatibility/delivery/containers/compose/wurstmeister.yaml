# As for wurstmeister/kafka, without the ZooKeeper service. The published port is not the one that the broker binds.
services:
  kafka1:
    image: samsa
    command: start-kafka.sh
    ports: ["9092:9094"]
    volumes: ["data:/kafka"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_BROKER_ID: -1
      HOSTNAME_COMMAND: echo 127.0.0.1
      KAFKA_PORT: 9094
      KAFKA_ADVERTISED_PORT: 9092
      KAFKA_CREATE_TOPICS: orders:3:1,prices:1:1:compact
    healthcheck:
      test: $$KAFKA_HOME/bin/kafka-topics.sh --bootstrap-server localhost:9094 --describe --topic prices | grep -q 'Leader:'
      interval: 1s
      retries: 120
volumes:
  data:
