// Works a queue with franz-go's share consumer: SERVERS TOPIC GROUP DELIVERIES. clients.py says how.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	left, err := strconv.Atoi(os.Args[4])
	must(err)
	client, err := kgo.NewClient(kgo.SeedBrokers(strings.Split(os.Args[1], ",")...),
		kgo.ConsumeTopics(os.Args[2]), kgo.ShareGroup(os.Args[3]))
	must(err)
	defer client.Close()
	for left > 0 {
		fetches := client.PollFetches(context.Background())
		must(fetches.Err())
		for _, record := range fetches.Records() {
			value, count := string(record.Value), record.DeliveryCount()
			fmt.Println("got", value, count)
			left--
			switch {
			case strings.HasPrefix(value, "poison"), strings.HasPrefix(value, "flaky") && count == 1:
				record.Ack(kgo.AckRelease)
			case strings.HasPrefix(value, "bad"):
				record.Ack(kgo.AckReject)
			default:
				record.Ack(kgo.AckAccept)
			}
		}
		must(client.FlushAcks(context.Background()))
	}
}
