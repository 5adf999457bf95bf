// The jobs of tests/bench/peers on franz-go, tuned as a competent user would. The program is told how many messages the
// topic has, so it spends no time on finding the end. Its producer is idempotent and waits for all in-sync replicas.
package main

import (
	"bufio"
	"bytes"
	"context"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"time"

	"github.com/buger/jsonparser"
	"github.com/twmb/franz-go/pkg/kgo"
)

const bufferBytes = 1 << 20

var (
	brokers  = flag.String("brokers", "", "the bootstrap servers")
	source   = flag.String("from", "", "the topic to read")
	messages = flag.Int("messages", 0, "how many messages that topic has")
	target   = flag.String("to", "", "the topic to write")
	zstd     = flag.Bool("zstd", false, "compress what is written")
	field    = flag.String("field", "", "the JSON field to count by")
)

func must[T any](value T, err error) T {
	exitOn(err)
	return value
}

func exitOn(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func exitIfLost(_ *kgo.Record, err error) { exitOn(err) }

func newClient(options ...kgo.Opt) *kgo.Client {
	return must(kgo.NewClient(append(options, kgo.SeedBrokers(strings.Split(*brokers, ",")...))...))
}

func newProducer(options ...kgo.Opt) *kgo.Client {
	codec := kgo.NoCompression()
	if *zstd {
		codec = kgo.ZstdCompression()
	}
	return newClient(append(options,
		kgo.DefaultProduceTopic(*target), kgo.ProducerBatchCompression(codec), kgo.MaxBufferedRecords(100_000))...)
}

// fetchAll yields the records of the source, a partition's share of one fetch at a time.
func fetchAll(yield func([]*kgo.Record) bool) {
	consumer := newClient(
		kgo.ConsumeTopics(*source), kgo.FetchMaxPartitionBytes(4<<20), kgo.FetchMaxWait(10*time.Millisecond))
	defer consumer.Close()
	for left := *messages; left > 0; {
		fetches := consumer.PollFetches(context.Background())
		exitOn(fetches.Err())
		left -= fetches.NumRecords()
		fetches.EachPartition(func(partition kgo.FetchTopicPartition) { yield(partition.Records) })
	}
}

// produce sends each line of standard input as a value.
func produce(ctx context.Context) {
	producer := newProducer()
	input := bufio.NewReaderSize(os.Stdin, bufferBytes)
	for {
		line, err := input.ReadBytes('\n')
		if err == io.EOF {
			break
		}
		exitOn(err)
		producer.Produce(ctx, &kgo.Record{Value: bytes.TrimSuffix(line, []byte("\n"))}, exitIfLost)
	}
	exitOn(producer.Flush(ctx))
}

// replay copies the source in one transaction, and keeps each record in its partition.
func replay(ctx context.Context) {
	producer := newProducer(kgo.TransactionalID(*target), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	exitOn(producer.BeginTransaction())
	for records := range fetchAll {
		for _, record := range records {
			record.Topic = *target
			producer.Produce(ctx, record, exitIfLost)
		}
	}
	exitOn(producer.Flush(ctx))
	exitOn(producer.EndTransaction(ctx, kgo.TryCommit))
}

// consume prints each value as a line.
func consume(context.Context) {
	output := bufio.NewWriterSize(os.Stdout, bufferBytes)
	for records := range fetchAll {
		for _, record := range records {
			must(output.Write(record.Value))
			exitOn(output.WriteByte('\n'))
		}
	}
	exitOn(output.Flush())
}

// count prints how many messages have each value of the field. It parses beside the fetching.
func count(context.Context) {
	shares := make(chan map[string]int)
	started := 0
	for records := range fetchAll {
		started++
		go func() {
			share := map[string]int{}
			for _, record := range records {
				share[must(jsonparser.GetString(record.Value, *field))]++
			}
			shares <- share
		}()
	}
	totals := map[string]int{}
	for range started {
		for value, number := range <-shares {
			totals[value] += number
		}
	}
	for value, number := range totals {
		fmt.Printf("%s,%d\n", value, number)
	}
}

func main() {
	flag.Parse()
	jobs := map[string]func(context.Context){"produce": produce, "replay": replay, "consume": consume, "count": count}
	job, known := jobs[flag.Arg(0)]
	if !known {
		log.Fatal("usage: peer OPTIONS produce|replay|consume|count")
	}
	job(context.Background())
}
