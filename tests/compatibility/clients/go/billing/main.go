// Four applications that pay orders with franz-go. tests/compatibility/engine/lab/mistakes.py runs them.
// The arguments are the name of a mistake, and "planted" or "corrected".
package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const orders = 100

var planted = os.Args[2] == "planted"
var background = context.Background()

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// franz-go does not retry when a new connection ends before its first response, because it suspects a missing login.
// Later releases have kgo.AlwaysRetryEOF() for this.
type retriedConn struct{ net.Conn }

func (conn retriedConn) Read(buffer []byte) (int, error) {
	count, err := conn.Conn.Read(buffer)
	if err == io.EOF {
		err = net.ErrClosed
	}
	return count, err
}

// franz-go gives up a transaction when its coordinator refuses a connection, but retries after a closed one.
func dial(limit context.Context, network, address string) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(limit, network, address)
	if errors.Is(err, syscall.ECONNREFUSED) {
		err = &net.OpError{Op: "dial", Net: network, Err: net.ErrClosed}
	}
	return retriedConn{conn}, err
}

func settings(more ...kgo.Opt) []kgo.Opt {
	return append(more, kgo.SeedBrokers(strings.Split(os.Getenv("BOOTSTRAP_SERVERS"), ",")...), kgo.ClientID("billing"),
		kgo.ConsumeTopics("orders"), kgo.DefaultProduceTopic("payments"), kgo.MetadataMinAge(250*time.Millisecond),
		kgo.Dialer(dial), kgo.FetchMaxWait(500*time.Millisecond), kgo.FetchIsolationLevel(kgo.ReadCommitted()))
}

func paymentsFor(fetches kgo.Fetches) (payments []*kgo.Record) {
	fetches.EachRecord(func(order *kgo.Record) {
		value := bytes.Replace(order.Value, []byte("id"), []byte("order"), 1)
		payments = append(payments, kgo.KeySliceRecord(order.Key, value))
	})
	return payments
}

func untilSigterm() context.Context {
	running, _ := signal.NotifyContext(background, syscall.SIGTERM)
	return running
}

// atLeastOnce commits each batch after sending its payments. A commit that fails means that they are sent again.
func atLeastOnce(waitsForAcks bool, more ...kgo.Opt) {
	client := must(kgo.NewClient(settings(append(more, kgo.ConsumerGroup("billing"), kgo.DisableAutoCommit())...)...))
	defer client.Close()
	for running := untilSigterm(); running.Err() == nil; {
		for _, payment := range paymentsFor(client.PollFetches(running)) {
			client.Produce(background, payment, func(record *kgo.Record, err error) { must(record, err) })
		}
		if waitsForAcks || running.Err() != nil {
			must(0, client.Flush(background))
		}
		_ = client.CommitUncommittedOffsets(background)
	}
}

func exactlyOnce() {
	session := must(kgo.NewGroupTransactSession(
		settings(kgo.ConsumerGroup("billing"), kgo.TransactionalID("billing"), kgo.RequireStableFetchOffsets())...))
	defer session.Close()
	for session.Begin() != nil { // The coordinator first aborts what a killed process has left open.
		time.Sleep(100 * time.Millisecond)
	}
	for running := untilSigterm(); running.Err() == nil; {
		if payments := paymentsFor(session.PollFetches(running)); len(payments) > 0 {
			sent := session.ProduceSync(background, payments...).FirstErr() == nil
			must(session.End(background, kgo.TransactionEndTry(sent)))
			must(0, session.Begin())
		}
	}
}

// job pays all orders without a group, and ends.
func job(more ...kgo.Opt) {
	client := must(kgo.NewClient(settings(more...)...))
	defer client.Close()
	for paid := 0; paid < orders; {
		payments := paymentsFor(client.PollFetches(background))
		must(0, client.ProduceSync(background, payments...).FirstErr())
		paid += len(payments)
	}
}

func ifPlanted(setting kgo.Opt) []kgo.Opt {
	if planted {
		return []kgo.Opt{setting}
	}
	return nil
}

func main() {
	switch os.Args[1] {
	case "commit-before-ack":
		atLeastOnce(!planted, kgo.ProducerLinger(100*time.Millisecond))
	case "start-at-end":
		atLeastOnce(true, ifPlanted(kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd()))...)
	case "no-transaction":
		if planted {
			atLeastOnce(true)
		} else {
			exactlyOnce()
		}
	case "no-idempotence":
		job(ifPlanted(kgo.DisableIdempotentWrite())...)
	default:
		panic(os.Args[1])
	}
}
