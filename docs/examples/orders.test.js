const assert = require('node:assert');
const { test } = require('node:test');
const { Kafka } = require('kafkajs');
const { Cluster } = require('node-samsa');

test('orders expire after a week', async (t) => {
  const cluster = await Cluster.start('--brokers', '1');
  t.after(() => cluster.close());
  const kafka = new Kafka({ brokers: cluster.brokers });
  const [producer, admin] = [kafka.producer(), kafka.admin()];
  await Promise.all([producer.connect(), admin.connect()]);
  await producer.send({ topic: 'orders', messages: [{ partition: 0, value: 'paid' }] });
  await cluster.advance('8d');
  const offsets = await admin.fetchTopicOffsets('orders');
  await Promise.all([producer.disconnect(), admin.disconnect()]);
  assert.equal(offsets.find((each) => each.partition === 0).low, '1');
});
