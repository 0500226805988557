package main

import (
	"context"
	"io"
)

const (
	// An object up to this size is read from one response.
	singleResponseBytes = 4 * partBytes
	// This many ranges are downloaded while an earlier one is read.
	rangesAhead = 3
)

// rangeReader reads a large object through concurrent requests, because one connection is slow at a high latency.
type rangeReader struct {
	first   *object
	ctx     context.Context
	cancel  context.CancelFunc
	next    int64
	pending []chan downloadedRange
	buffer  *[partBytes]byte
	unread  []byte
}

type downloadedRange struct {
	buffer *[partBytes]byte
	length int
	err    error
}

func (b *bucket) streamInRanges(ctx context.Context, key string) (io.ReadCloser, error) {
	first, err := b.stream(ctx, key)
	if err != nil {
		return nil, err
	}
	if first.size <= singleResponseBytes {
		return first, nil
	}
	first.Close()
	r := &rangeReader{first: first}
	r.ctx, r.cancel = context.WithCancel(ctx)
	return r, nil
}

func (r *rangeReader) Read(into []byte) (int, error) {
	if len(r.unread) == 0 {
		if r.buffer != nil {
			partBuffers.Put(r.buffer)
			r.buffer = nil
		}
		for len(r.pending) <= rangesAhead && r.next < r.first.size {
			r.requestNext()
		}
		if len(r.pending) == 0 {
			return 0, io.EOF
		}
		got := <-r.pending[0]
		if got.err != nil {
			// Later reads must fail too, instead of skipping the range.
			r.pending[0] <- got
			return 0, got.err
		}
		r.pending, r.buffer, r.unread = r.pending[1:], got.buffer, got.buffer[:got.length]
	}
	n := copy(into, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}

func (r *rangeReader) requestNext() {
	end := min(r.next+partBytes, r.first.size)
	part := &object{ctx: r.ctx, bucket: r.first.bucket, key: r.first.key, tag: r.first.tag, at: r.next, size: end, end: end}
	done, buffer := make(chan downloadedRange, 1), newPartBuffer()
	r.next, r.pending = end, append(r.pending, done)
	go func() {
		defer part.Close()
		n, err := io.ReadFull(part, buffer[:end-part.at])
		if err == io.EOF {
			err = io.ErrUnexpectedEOF
		}
		done <- downloadedRange{buffer, n, err}
	}()
}

func (r *rangeReader) Close() error {
	r.cancel()
	return nil
}
