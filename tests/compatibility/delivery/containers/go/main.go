// Makes a round trip through Testcontainers' Kafka module, with an aborted and a committed transaction.
package main

import (
	"context"
	"fmt"

	"github.com/testcontainers/testcontainers-go/modules/kafka"
	"github.com/twmb/franz-go/pkg/kgo"
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	ctx := context.Background()
	container, err := kafka.Run(ctx, "samsa")
	check(err)
	defer container.Terminate(ctx)
	brokers, err := container.Brokers(ctx)
	check(err)
	connect := func(options ...kgo.Opt) *kgo.Client {
		client, err := kgo.NewClient(append(options, kgo.SeedBrokers(brokers...), kgo.DefaultProduceTopic("orders"))...)
		check(err)
		return client
	}

	check(connect(kgo.AllowAutoTopicCreation()).ProduceSync(ctx, kgo.StringRecord("plain")).FirstErr())
	producer := connect(kgo.TransactionalID("orders"))
	for _, value := range []string{"aborted", "committed"} {
		check(producer.BeginTransaction())
		check(producer.ProduceSync(ctx, kgo.StringRecord(value)).FirstErr())
		check(producer.EndTransaction(ctx, value == "committed"))
	}

	consumer := connect(kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"), kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	var values []string
	for len(values) < 2 {
		fetches := consumer.PollFetches(ctx)
		check(fetches.Err())
		fetches.EachRecord(func(record *kgo.Record) { values = append(values, string(record.Value)) })
	}
	fmt.Println("read", values)
}
