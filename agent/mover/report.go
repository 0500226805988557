package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"
)

// reportInterval is the interval between progress reports.
const reportInterval = 500 * time.Millisecond

// reports writes events, one per line.
type reports struct {
	task int64
	lock *sync.Mutex
	out  *json.Encoder
}

type report struct {
	ID int64 `json:"id,omitempty"`
	// Bytes is the amount processed so far, before compression.
	Bytes *int64   `json:"bytes,omitempty"`
	Done  *result  `json:"done,omitempty"`
	Error *problem `json:"error,omitempty"`
}

// problem describes why a task failed.
type problem struct {
	Message string `json:"message"`
	// Retryable is true if another attempt may succeed.
	Retryable bool `json:"retryable"`
	// Missing is true if the object doesn't exist.
	Missing bool `json:"missing"`
}

func newReports(out io.Writer) *reports {
	return &reports{lock: &sync.Mutex{}, out: json.NewEncoder(out)}
}

// of returns the reports of one of several tasks.
func (r *reports) of(task int64) *reports { return &reports{task, r.lock, r.out} }

// emit writes one line. Errors are ignored: if the agent is gone, EOF on standard input ends the task.
func (r *reports) emit(said report) {
	r.lock.Lock()
	defer r.lock.Unlock()
	said.ID = r.task
	_ = r.out.Encode(said)
}

func (r *reports) done(done result) { r.emit(report{Done: &done}) }

func (r *reports) failed(err error) {
	var missing *missingError
	r.emit(report{Error: &problem{
		Message:   err.Error(),
		Retryable: isTransient(err),
		Missing:   errors.As(err, &missing),
	}})
}

// follow reports a counter's progress until the context is cancelled.
func (r *reports) follow(ctx context.Context, counter *atomic.Int64) {
	ticker := time.NewTicker(reportInterval)
	defer ticker.Stop()
	for last := int64(-1); ; {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			if now := counter.Load(); now != last {
				last = now
				r.emit(report{Bytes: &now})
			}
		}
	}
}
