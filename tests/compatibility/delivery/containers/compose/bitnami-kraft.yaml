# As for bitnami/kafka in KRaft mode, with its variables for users.
services:
  kafka:
    image: samsa
    user: "1001"
    command: /opt/bitnami/scripts/kafka/entrypoint.sh /opt/bitnami/scripts/kafka/run.sh
    ports: ["9092:9092"]
    volumes: ["data:/bitnami/kafka"]
    environment:
      - KAFKA_KRAFT_CLUSTER_ID=c2hvcC1jbHVzdGVyLXR3bw
      - KAFKA_CFG_NODE_ID=0
      - KAFKA_CFG_PROCESS_ROLES=controller,broker
      - KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=0@kafka:9093
      - KAFKA_CFG_CONTROLLER_LISTENER_NAMES=CONTROLLER
      - KAFKA_CFG_LISTENERS=CLIENT://:9092,CONTROLLER://:9093,INTERNAL://:9094
      - KAFKA_CFG_ADVERTISED_LISTENERS=CLIENT://localhost:9092,INTERNAL://kafka:9094
      - KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT,INTERNAL:SASL_PLAINTEXT
      - KAFKA_CLIENT_USERS=ann,bob
      - KAFKA_CLIENT_PASSWORDS=ann-secret,bob-secret
volumes:
  data:
