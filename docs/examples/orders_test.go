package orders

import (
	"encoding/json"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

type object = map[string]any

// startSamsa returns a cluster's brokers and a function that makes calls. The cluster ends with the test.
func startSamsa(t *testing.T, arguments ...string) ([]string, func(object) object) {
	samsa := exec.Command("samsa", append([]string{"cluster", "serve"}, arguments...)...)
	samsa.Stderr = os.Stderr
	input, _ := samsa.StdinPipe()
	output, _ := samsa.StdoutPipe()
	if err := samsa.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { input.Close(); samsa.Wait() })
	answers := json.NewDecoder(output)
	read := func() (answer object) {
		if err := answers.Decode(&answer); err != nil || answer["ok"] != true {
			t.Fatal("samsa:", err, answer["error"])
		}
		return answer
	}
	brokers := strings.Split(read()["bootstrapServers"].(string), ",")
	return brokers, func(call object) object { json.NewEncoder(input).Encode(call); return read() }
}

func TestLostResponseStoresNoDuplicate(t *testing.T) {
	brokers, call := startSamsa(t)
	call(object{"call": "fault", "rule": "lose-response Produce --nth 1"})
	client, err := kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.AllowAutoTopicCreation())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	record, err := client.ProduceSync(t.Context(), &kgo.Record{Topic: "orders", Value: []byte("paid")}).First()
	if err != nil || record.Offset != 0 {
		t.Fatal(err, record.Offset)
	}
}
