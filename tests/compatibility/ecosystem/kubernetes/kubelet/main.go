// A stand-in for the kubelet. It runs no containers, and only answers the API server's port-forward requests by
// connecting to ports on 127.0.0.1.
//
//	kubelet -listen 127.0.0.1:PORT -cert FILE -key FILE -ports FILE
//
// The file of ports is a JSON object from "NAMESPACE/POD:PORT" to a local port. It is read for each connection.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strings"

	"github.com/moby/spdystream"
)

var portsFile = flag.String("ports", "", "the JSON file that maps the pods' ports to local ones")

func dialPod(pod, port string) (*net.TCPConn, error) {
	text, err := os.ReadFile(*portsFile)
	if err != nil {
		return nil, err
	}
	var ports map[string]int
	if err := json.Unmarshal(text, &ports); err != nil {
		return nil, err
	}
	local, found := ports[pod+":"+port]
	if !found {
		return nil, errors.New("connect: connection refused")
	}
	return net.DialTCP("tcp4", nil, &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: local})
}

// kubectl opens two streams for each connection: one for the bytes, and one on which any text means failure.
type streamPair struct{ data, failure *spdystream.Stream }

func (pair streamPair) relay(pod string, sessionEnded <-chan struct{}) {
	defer pair.data.Close()
	defer pair.failure.Close()
	port := pair.data.Headers().Get("port")
	server, err := dialPod(pod, port)
	if err != nil {
		fmt.Fprintf(pair.failure, "error forwarding port %s to pod %s: %v", port, pod, err)
		return
	}
	defer server.Close()
	go func() {
		io.Copy(server, pair.data)
		server.CloseWrite()
	}()
	answered := make(chan struct{})
	go func() {
		io.Copy(pair.data, server)
		close(answered)
	}()
	select {
	case <-answered:
	case <-sessionEnded:
	}
}

// The HTTP server may have read the first bytes of a connection that it hands over.
type hijackedConn struct {
	net.Conn
	reader io.Reader
}

func (conn hijackedConn) Read(into []byte) (int, error) { return conn.reader.Read(into) }

func forward(response http.ResponseWriter, request *http.Request) {
	if !strings.EqualFold(request.Header.Get("Upgrade"), "SPDY/3.1") {
		http.Error(response, "only SPDY/3.1 is supported", http.StatusUpgradeRequired)
		return
	}
	pod := strings.TrimPrefix(request.URL.Path, "/portForward/")
	response.Header().Set("Connection", "Upgrade")
	response.Header().Set("Upgrade", "SPDY/3.1")
	response.Header().Set("X-Stream-Protocol-Version", "portforward.k8s.io")
	response.WriteHeader(http.StatusSwitchingProtocols)
	socket, buffer, err := response.(http.Hijacker).Hijack()
	if err != nil {
		log.Print(err)
		return
	}
	defer socket.Close()
	early, _ := buffer.Peek(buffer.Reader.Buffered())
	session, err := spdystream.NewConnection(hijackedConn{socket, io.MultiReader(bytes.NewReader(early), socket)}, true)
	if err != nil {
		log.Print(err)
		return
	}
	opened, ended := make(chan *spdystream.Stream), make(chan struct{})
	go func() {
		session.Serve(func(stream *spdystream.Stream) {
			stream.SendReply(http.Header{}, false)
			opened <- stream
		})
		close(ended)
	}()
	incomplete := map[string]streamPair{}
	for {
		select {
		case <-ended:
			return
		case stream := <-opened:
			id := stream.Headers().Get("requestID")
			pair := incomplete[id]
			if stream.Headers().Get("streamType") == "data" {
				pair.data = stream
			} else {
				pair.failure = stream
			}
			incomplete[id] = pair
			if pair.data != nil && pair.failure != nil {
				delete(incomplete, id)
				go pair.relay(pod, ended)
			}
		}
	}
}

func main() {
	address := flag.String("listen", "", "the address to serve on")
	certificate := flag.String("cert", "", "the server's certificate")
	key := flag.String("key", "", "its private key")
	flag.Parse()
	http.HandleFunc("/portForward/", forward)
	log.Fatal(http.ListenAndServeTLS(*address, *certificate, *key, nil))
}
