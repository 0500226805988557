package main

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// Of what a store sends, so much comes through a connection that breaks.
const untilBroken = 3 << 20

// way leads to a store. What it does to a connection is said by its number, from 1, and what went through it.
type way struct {
	address  string
	listener net.Listener
	count    atomic.Int32
}

// verdict on a connection: that it goes on, that it ends, or that nothing more gets through and nobody is told.
type verdict int

const (
	hasNextObject verdict = iota
	breaks
	swallows
)

func wayTo(t *testing.T, server *server, judge func(connection int32, sent int64) verdict) *way {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	w := &way{address: listener.Addr().String(), listener: listener}
	t.Cleanup(func() { listener.Close() })
	go func() {
		for {
			near, err := listener.Accept()
			if err != nil {
				return
			}
			number := w.count.Add(1)
			go carry(near, server.address, func(sent int64) verdict { return judge(number, sent) })
		}
	}()
	return w
}

func carry(near net.Conn, address string, judge func(sent int64) verdict) {
	defer near.Close()
	far, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	defer far.Close()
	go func() { _, _ = io.Copy(far, near) }()
	buffer := make([]byte, copyBytes)
	for sent := int64(0); ; {
		n, err := far.Read(buffer)
		switch sent += int64(n); judge(sent) {
		case breaks:
			return
		case swallows:
			// Until the other side gives it up.
			_, _ = io.Copy(io.Discard, near)
			return
		}
		if _, failed := near.Write(buffer[:n]); failed != nil || err != nil {
			return
		}
	}
}

// kept stores random bytes, and returns the task that hands them to a program.
func kept(t *testing.T, server *server) task {
	t.Helper()
	wanted := task{
		Verb: "put", Store: server.store(), Key: "kept", Encoding: encoding{Compression: "none", Key: nil, Context: ""}, Program: random(randomBytes),
	}
	stored, err := run(t, wanted)
	must(t, err)
	wanted.Verb, wanted.Expected, wanted.Program = "get", stored.Sums, command("sha256sum")
	return wanted
}

func TestADownloadResumesAfterABrokenConnection(t *testing.T) {
	server := startServer(t)
	wanted := kept(t, server)
	for name, how := range map[string]verdict{"breaks": breaks, "falls silent": swallows} {
		t.Run(name, func(t *testing.T) {
			way := wayTo(t, server, func(_ int32, sent int64) verdict {
				if sent > untilBroken {
					return how
				}
				return hasNextObject
			})
			wanted.Store.Endpoint, wanted.Store.idleTimeout = "http://"+way.address, 300*time.Millisecond

			got, err := run(t, wanted)

			must(t, err)
			if !strings.HasPrefix(got.Output, wanted.Expected.SHA256) {
				t.Errorf("%s of what was %s", got.Output, wanted.Expected.SHA256)
			}
			if connections := way.count.Load(); connections < randomBytes/untilBroken {
				t.Errorf("%d connections", connections)
			}
		})
	}
}

func TestADownloadDoesNotResumeInAReplacedObject(t *testing.T) {
	server := startServer(t)
	wanted := kept(t, server)
	wanted.Expected = nil
	way := wayTo(t, server, func(connection int32, sent int64) verdict {
		if connection == 1 && sent > untilBroken {
			kept(t, server)
			return breaks
		}
		return hasNextObject
	})
	wanted.Store.Endpoint = "http://" + way.address

	_, err := run(t, wanted)

	if err == nil || !strings.HasPrefix(err.Error(), "s3://backups/kept: PreconditionFailed: ") || isTransient(err) {
		t.Errorf("said: %v", err)
	}
}

func TestAnOutageDuringADownloadIsATransientFailure(t *testing.T) {
	server := startServer(t)
	wanted := kept(t, server)
	var way *way
	way = wayTo(t, server, func(_ int32, sent int64) verdict {
		if sent > untilBroken {
			way.listener.Close()
			return breaks
		}
		return hasNextObject
	})
	seen := filepath.Join(t.TempDir(), "seen")
	wanted.Store.Endpoint, wanted.Store.Attempts = "http://"+way.address, 2
	wanted.Program = command("sh", "-c", "cat >/dev/null && touch "+seen)

	_, err := run(t, wanted)

	if err == nil || !strings.HasPrefix(err.Error(), "s3://backups/kept: the store can't be reached: ") || !isTransient(err) {
		t.Errorf("said: %v", err)
	}
	if _, err := os.Stat(seen); !errors.Is(err, os.ErrNotExist) {
		t.Error("its reader took it for whole")
	}
}

// As when the store was away just when it was to be aborted.
func TestAnUploadThatNobodyEndedIsFoundAndRemoved(t *testing.T) {
	server := startServer(t)
	settings := server.store()
	bucket, err := settings.open(context.Background())
	must(t, err)
	for _, key := range []string{"left/data", "other/data"} {
		begun, err := bucket.begin(context.Background(), key)
		must(t, err)
		_, err = begun.part(context.Background(), 1, make([]byte, partBytes))
		must(t, err)
	}

	found, err := run(t, task{Verb: "unfinished", Store: server.store(), Key: "left/"})
	must(t, err)
	_, err = run(t, task{Verb: "remove", Store: server.store(), Key: "left/"})
	must(t, err)

	if left := server.uploads(); len(found.Keys) != 1 || found.Keys[0] != "left/data" || left != 1 {
		t.Errorf("%v were found, and %d are left", found.Keys, left)
	}
}
