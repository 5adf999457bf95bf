// The scriptable client for franz-go. tests/compatibility/engine/lab/README.md describes its options and commands.
package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"hash/fnv"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
)

var options = map[string]string{}
var background = context.Background()

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func duration(option string) time.Duration {
	milliseconds, _ := strconv.Atoi(options[option])
	return time.Duration(milliseconds) * time.Millisecond
}

// newClient adds each of the chosen settings whose option is given.
func newClient(settings []kgo.Opt, chosen map[string]kgo.Opt) *kgo.Client {
	settings = append(settings, kgo.SeedBrokers(strings.Split(options["servers"], ",")...), kgo.ClientID(options["id"]),
		kgo.MetadataMinAge(250*time.Millisecond), kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelInfo, nil)))
	for option, setting := range chosen {
		if options[option] != "" {
			settings = append(settings, setting)
		}
	}
	if options["user"] != "" {
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM(must(os.ReadFile(options["ca"])))
		settings = append(settings, kgo.DialTLSConfig(&tls.Config{RootCAs: roots}),
			kgo.SASL(plain.Auth{User: options["user"], Pass: options["password"]}.AsMechanism()))
	}
	return must(kgo.NewClient(settings...))
}

func fnv1a(key []byte) uint32 {
	hash := fnv.New32a()
	hash.Write(key)
	return hash.Sum32()
}

func newProducer() *kgo.Client {
	settings := []kgo.Opt{kgo.DefaultProduceTopic(options["topic"]), kgo.ProducerLinger(0)}
	if options["idempotence"] == "false" {
		settings = append(settings, kgo.DisableIdempotentWrite())
	}
	if options["acks"] == "1" {
		settings = append(settings, kgo.RequiredAcks(kgo.LeaderAck()))
	}
	if options["request_timeout_ms"] != "" {
		half := duration("request_timeout_ms") / 2
		settings = append(settings, kgo.ProduceRequestTimeout(half), kgo.RequestTimeoutOverhead(half))
	}
	return newClient(settings, map[string]kgo.Opt{
		"transactional_id":    kgo.TransactionalID(options["transactional_id"]),
		"delivery_timeout_ms": kgo.RecordDeliveryTimeout(duration("delivery_timeout_ms")),
		"foreign_partitioner": kgo.RecordPartitioner(kgo.StickyKeyPartitioner(kgo.SaramaCompatHasher(fnv1a))),
	})
}

func produce() {
	client := newProducer()
	fmt.Println("ok")
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var err error
		result := ""
		switch words := strings.Fields(input.Text()); words[0] {
		case "send":
			record := kgo.KeyStringRecord(words[1], words[2])
			err = client.ProduceSync(background, record).FirstErr()
			result = fmt.Sprint(record.Partition, record.Offset)
		case "begin":
			err = client.BeginTransaction()
		case "commit", "abort":
			err = client.EndTransaction(background, words[0] == "commit")
		case "reopen":
			client.Close()
			client = newProducer()
		default:
			panic(words[0])
		}
		if err != nil {
			fmt.Println("failed", err)
		} else {
			fmt.Println("ok", result)
		}
	}
	client.Close()
}

func newConsumer() *kgo.Client {
	var settings []kgo.Opt
	if options["isolation"] != "read_uncommitted" {
		settings = append(settings, kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	}
	if options["group"] == "" {
		partitions := map[string]map[int32]kgo.Offset{options["topic"]: {0: kgo.NewOffset().AtStart()}}
		return newClient(append(settings, kgo.ConsumePartitions(partitions)), nil)
	}
	settings = append(settings, kgo.ConsumeTopics(options["topic"]), kgo.ConsumerGroup(options["group"]),
		kgo.HeartbeatInterval(500*time.Millisecond), kgo.AutoCommitInterval(500*time.Millisecond),
		kgo.BlockRebalanceOnPoll(),
		kgo.OnPartitionsAssigned(func(context.Context, *kgo.Client, map[string][]int32) { fmt.Println("assigned") }))
	return newClient(settings, map[string]kgo.Opt{
		"commit":      kgo.DisableAutoCommit(),
		"session_ms":  kgo.SessionTimeout(duration("session_ms")),
		"max_poll_ms": kgo.RebalanceTimeout(duration("max_poll_ms")),
	})
}

func commit(client *kgo.Client, partition int32, offset int64) {
	last := &kgo.Record{Topic: options["topic"], Partition: partition, Offset: offset - 1, LeaderEpoch: -1}
	if err := client.CommitRecords(background, last); err != nil {
		fmt.Println("commit-failed", err)
	} else {
		fmt.Println("committed", offset)
	}
}

func consume() {
	commands := make(chan []string, 1)
	go func() {
		for input := bufio.NewScanner(os.Stdin); input.Scan(); {
			commands <- strings.Fields(input.Text())
		}
		commands <- []string{"close"}
	}()
	client := newConsumer()
	fmt.Println("ok")
	for {
		if len(commands) > 0 {
			switch words := <-commands; words[0] {
			case "close":
				client.Close()
				return
			case "reopen":
				client.Close()
				client = newConsumer()
			case "pause":
				client.PauseFetchTopics(options["topic"])
			case "commit":
				commit(client, 0, must(strconv.ParseInt(words[1], 10, 64)))
			default:
				panic(words[0])
			}
			fmt.Println("ok")
		}
		limit, cancel := context.WithTimeout(background, 100*time.Millisecond)
		fetches := client.PollFetches(limit)
		cancel()
		fetches.EachError(func(_ string, _ int32, err error) {
			if !errors.Is(err, context.DeadlineExceeded) {
				fmt.Println("error", err)
			}
		})
		fetches.EachRecord(func(record *kgo.Record) {
			fmt.Println("got", record.Partition, record.Offset, string(record.Value))
			time.Sleep(duration("work_ms"))
			if options["commit"] == "each" {
				commit(client, record.Partition, record.Offset+1)
			}
		})
		client.AllowRebalance()
	}
}

func main() {
	for _, argument := range os.Args[2:] {
		name, value, _ := strings.Cut(argument, "=")
		options[name] = value
	}
	map[string]func(){"produce": produce, "consume": consume}[os.Args[1]]()
}
