// Makes a round trip through Testcontainers' Kafka module, with an aborted and a committed transaction.
const { KafkaContainer } = require("@testcontainers/kafka");
const { Kafka, logLevel } = require("kafkajs");

async function main() {
  const container = await new KafkaContainer("samsa:8.0.0").start();
  const brokers = [`${container.getHost()}:${container.getMappedPort(9093)}`];
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
  const message = (value) => ({ topic: "orders", messages: [{ value }] });

  const plain = kafka.producer();
  await plain.connect();
  await plain.send(message("plain"));
  const producer = kafka.producer({ transactionalId: "orders", idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  for (const value of ["aborted", "committed"]) {
    const transaction = await producer.transaction();
    await transaction.send(message(value));
    await (value === "aborted" ? transaction.abort() : transaction.commit());
  }

  const consumer = kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 100 });
  await consumer.subscribe({ topic: "orders", fromBeginning: true });
  const values = [];
  await new Promise((resolve) => {
    consumer.run({ eachMessage: async ({ message }) => values.push(message.value) === 2 && resolve() });
  });
  console.log(`read ${values}`);
  await Promise.all([plain, producer, consumer].map((client) => client.disconnect()));
  await container.stop();
}

main();
