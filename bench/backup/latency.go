// Command latency forwards TCP connections, and adds 50 ms to each round trip without limiting the bandwidth.
//
// usage: latency LISTEN-ADDRESS TARGET-ADDRESS
package main

import (
	"io"
	"log"
	"net"
	"os"
	"sync"
	"time"
)

const roundTrip = 50 * time.Millisecond

type chunk struct {
	data   [128 << 10]byte
	length int
	due    time.Time
}

var chunks = sync.Pool{New: func() any { return new(chunk) }}

func main() {
	listener, err := net.Listen("tcp", os.Args[1])
	for err == nil {
		var client net.Conn
		if client, err = listener.Accept(); err == nil {
			go forward(client)
		}
	}
	log.Fatal(err)
}

func forward(client net.Conn) {
	defer client.Close()
	// This stands for TCP's handshake.
	time.Sleep(roundTrip)
	server, err := net.Dial("tcp", os.Args[2])
	if err != nil {
		return
	}
	delayed := make(chan *chunk, 1024)
	go func() {
		defer close(delayed)
		for {
			next := chunks.Get().(*chunk)
			length, err := client.Read(next.data[:])
			if err != nil {
				return
			}
			next.length, next.due = length, time.Now().Add(roundTrip)
			delayed <- next
		}
	}()
	go func() {
		defer server.Close()
		for next := range delayed {
			time.Sleep(time.Until(next.due))
			_, _ = server.Write(next.data[:next.length])
			chunks.Put(next)
		}
	}()
	_, _ = io.Copy(client, server)
}
