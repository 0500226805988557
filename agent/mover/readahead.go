package main

import (
	"context"
	"io"
)

const chunksAhead = 4

// aheadReader reads in a goroutine of its own, so that the work before and after it uses different processors.
type aheadReader struct {
	ctx     context.Context
	filled  chan chunk
	free    chan []byte
	stopped chan struct{}
	current chunk
	unread  []byte
}

type chunk struct {
	data []byte
	err  error
}

// readAhead reads until an error, or until the context is cancelled.
func readAhead(ctx context.Context, from io.Reader) *aheadReader {
	r := &aheadReader{ctx: ctx, filled: make(chan chunk, chunksAhead), free: make(chan []byte, chunksAhead), stopped: make(chan struct{})}
	for range chunksAhead {
		r.free <- make([]byte, 0, copyBytes)
	}
	go r.fill(from)
	return r
}

func (r *aheadReader) fill(from io.Reader) {
	defer close(r.stopped)
	for next := (chunk{}); next.err == nil; r.filled <- next {
		select {
		case next.data = <-r.free:
		case <-r.ctx.Done():
			return
		}
		// io.ReadFull would make the end of the data look like a truncated stream.
		for next.err == nil && len(next.data) < cap(next.data) {
			var n int
			n, next.err = from.Read(next.data[len(next.data):cap(next.data)])
			next.data = next.data[:len(next.data)+n]
		}
	}
}

func (r *aheadReader) Read(into []byte) (int, error) {
	for len(r.unread) == 0 {
		if r.current.err != nil {
			return 0, r.current.err
		}
		if r.current.data != nil {
			r.free <- r.current.data[:0]
		}
		select {
		case r.current = <-r.filled:
		case <-r.ctx.Done():
			r.current = chunk{err: &downloadError{context.Cause(r.ctx)}}
		}
		r.unread = r.current.data
	}
	n := copy(into, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}
