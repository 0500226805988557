package main

import (
	"context"
	"encoding/json"
	"io"
	"runtime/debug"
	"sync"
	"time"
)

const (
	// A client is replaced after this time, so that a failed detection of the region doesn't last.
	clientLifetime = 10 * time.Minute
	// The buffers are given back to the database this long after the last task has ended.
	releaseDelay = 3 * time.Second
)

// taskServer runs tasks concurrently. They share connections, credentials and buffers.
type taskServer struct {
	reports *reports
	cancels sync.Map
	buckets sync.Map
	running sync.WaitGroup
	release *time.Timer
}

// serveMany runs tasks until the input ends or the process is terminated, and then aborts those that still run.
func serveMany(ctx context.Context, first *task, input *json.Decoder, reports *reports) error {
	s := &taskServer{reports: reports, release: time.AfterFunc(releaseDelay, releaseMemory)}
	defer s.running.Wait()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(errAbandoned)
	for next := first; ; {
		s.start(ctx, next)
		next = &task{}
		decoded := make(chan error, 1)
		go func() { decoded <- input.Decode(next) }()
		select {
		case <-ctx.Done():
			return nil
		case err := <-decoded:
			if err == io.EOF {
				return nil
			} else if err != nil {
				return err
			}
		}
	}
}

// releaseMemory collects twice, because a sync.Pool survives one collection.
func releaseMemory() {
	debug.FreeOSMemory()
	debug.FreeOSMemory()
}

func (s *taskServer) start(ctx context.Context, t *task) {
	if t.Verb == "cancel" {
		if cancel, ok := s.cancels.Load(t.ID); ok {
			cancel.(context.CancelFunc)()
		}
		return
	}
	ctx, cancel := context.WithCancel(ctx)
	s.cancels.Store(t.ID, cancel)
	s.running.Go(func() {
		defer s.release.Reset(releaseDelay)
		defer s.cancels.Delete(t.ID)
		defer cancel()
		reports := s.reports.of(t.ID)
		var done result
		bucket, err := s.open(ctx, &t.Store)
		if err == nil {
			done, err = t.doIn(ctx, bucket, reports)
		}
		switch {
		case err == nil:
			reports.done(done)
		case ctx.Err() != nil:
			reports.failed(errAbandoned)
		default:
			reports.failed(err)
		}
	})
}

func (s *taskServer) open(ctx context.Context, settings *store) (*bucket, error) {
	encoded, err := json.Marshal(settings)
	if err != nil {
		return nil, err
	}
	key := string(encoded)
	if known, ok := s.buckets.Load(key); ok {
		return known.(*bucket), nil
	}
	opened, err := settings.open(ctx)
	if err != nil || ctx.Err() != nil {
		return opened, err
	}
	known, _ := s.buckets.LoadOrStore(key, opened)
	time.AfterFunc(clientLifetime, func() { s.buckets.CompareAndDelete(key, opened) })
	return known.(*bucket), nil
}
