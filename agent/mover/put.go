package main

import (
	"context"
	"io"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

const (
	// An object can have at most 10,000 parts of at least 5 MiB (Amazon S3 user guide, "Amazon S3 multipart upload
	// limits").
	mostParts = 10_000
	partBytes = 8 << 20
	// These parts are uploaded concurrently while the next one fills, so the data never takes more memory than 4
	// parts. Data that exceeds the part limit of one object continues in further objects.
	senders = 3
)

// partBuffers lets tasks reuse each other's memory.
var partBuffers = sync.Pool{New: func() any { return new([partBytes]byte) }}

func newPartBuffer() *[partBytes]byte { return partBuffers.Get().(*[partBytes]byte) }

// put stores the program's output, the file or the directory, either completely or not at all.
func put(ctx context.Context, bucket *bucket, t *task, reports *reports) (result, error) {
	parts := newParts(ctx, bucket, t.Key)
	done, err := t.send(ctx, parts, reports)
	parts.stop()
	if err != nil && parts.series != nil {
		parts.series.abort(ctx)
	}
	return done, err
}

func (t *task) send(ctx context.Context, parts *parts, reports *reports) (result, error) {
	stored, raw := t.newMeter(), t.newMeter()
	// A queue keeps the compressors busy while the producer waits for a processor.
	batchesAhead := compressors + 6
	if t.File != "" || len(t.Ranges) > 0 {
		// Several files are uploaded at a time, so each gets less memory.
		batchesAhead = 1
	}
	encoded, err := t.Encoding.encode(io.MultiWriter(stored, parts), batchesAhead)
	if err != nil {
		return result{}, err
	}
	following, stop := context.WithCancel(ctx)
	defer stop()
	go reports.follow(following, &raw.bytes)
	head := &head{}
	said, err := t.produce(parts.ctx, io.MultiWriter(raw, encoded), head)
	if failed := parts.failure(); failed != nil {
		// The program saw only a broken pipe.
		return result{}, failed
	}
	if err != nil {
		return result{}, err
	}
	if err := encoded.Close(); err != nil {
		return result{}, err
	}
	if err := parts.finish(); err != nil {
		return result{}, err
	}
	return result{
		Output: said,
		Head:   string(head.kept),
		Sums:   &sums{stored.bytes.Load(), stored.sum(), raw.bytes.Load(), raw.sum()},
	}, nil
}

// produce writes the data to upload. The start of a program's output is also copied to head.
func (t *task) produce(ctx context.Context, to io.Writer, head io.Writer) (string, error) {
	if t.Directory != "" {
		return "", t.Directory.pack(ctx, to)
	}
	if t.File != "" {
		return "", t.File.copyTo(ctx, to)
	}
	if len(t.Ranges) > 0 {
		return "", copyRanges(ctx, t.Ranges, to)
	}
	if t.Member != "" {
		return t.Member.extractFrom(ctx, &t.Program, to)
	}
	return t.Program.produce(ctx, io.MultiWriter(to, head))
}

// parts is a writer that splits the data into parts, and uploads several concurrently.
type parts struct {
	// This context is cancelled when the upload of a part fails.
	ctx    context.Context
	cancel context.CancelCauseFunc
	bucket *bucket
	key    string
	// series is nil until the first part is full. A smaller object needs only one request.
	series *series
	group  *errgroup.Group
	// free has a buffer, or nil, for each part that may still start.
	free   chan []byte
	now    []byte
	failed atomic.Pointer[error]
}

func newParts(ctx context.Context, bucket *bucket, key string) *parts {
	p := &parts{bucket: bucket, key: key, group: &errgroup.Group{}, free: make(chan []byte, senders+1)}
	p.ctx, p.cancel = context.WithCancelCause(ctx)
	for range senders {
		p.free <- nil
	}
	return p
}

func (p *parts) stop() { p.cancel(nil) }

func (p *parts) failure() error {
	if failed := p.failed.Load(); failed != nil {
		return *failed
	}
	return nil
}

func (p *parts) Write(data []byte) (int, error) {
	for rest := data; len(rest) > 0; {
		if p.now == nil {
			p.now = newPartBuffer()[:0]
		}
		n := copy(p.now[len(p.now):cap(p.now)], rest)
		p.now = p.now[:len(p.now)+n]
		rest = rest[n:]
		if len(p.now) == cap(p.now) {
			if err := p.push(); err != nil {
				p.failed.CompareAndSwap(nil, &err)
				return 0, err
			}
		}
	}
	return len(data), nil
}

// push starts the upload of the filled part, and waits for a free buffer.
func (p *parts) push() error {
	if p.series == nil {
		series, err := p.bucket.beginSeries(p.ctx, p.key)
		if err != nil {
			return err
		}
		p.series = series
	}
	isFull := p.series.last.isFull()
	if p.series.last.isAtLowerLimit() {
		// An object ends here only if it must, because 0.3.0 expects a continuation only after mostParts.
		err := p.series.last.tryPart(p.ctx, p.now)
		if isFull = isRefusal(err); !isFull {
			p.now = p.now[:0]
			return err
		}
	}
	if isFull {
		if err := p.wait(); err != nil {
			return err
		}
		if err := p.series.startNextObject(p.ctx); err != nil {
			return err
		}
	}
	content, upload := p.now, p.series.last
	number, place := upload.reserve(len(content))
	p.group.Go(func() error {
		sent, err := upload.part(p.ctx, number, content)
		if err != nil {
			p.failed.CompareAndSwap(nil, &err)
			p.cancel(err)
			return err
		}
		*place = sent
		p.free <- content[:0]
		return nil
	})
	select {
	case p.now = <-p.free:
		return nil
	case <-p.ctx.Done():
		return context.Cause(p.ctx)
	}
}

// wait returns when all parts so far are uploaded.
func (p *parts) wait() error {
	sent := p.group
	p.group = &errgroup.Group{}
	return sent.Wait()
}

// finish uploads the last part, even if there is no data at all, and completes the multipart upload.
func (p *parts) finish() error {
	if p.series == nil {
		err := p.bucket.backend.putObject(p.ctx, p.key, p.now, p.bucket.storageClass)
		if err == nil && p.now != nil {
			partBuffers.Put((*[partBytes]byte)(p.now[:partBytes]))
		}
		return explain(err, p.bucket.where(p.key))
	}
	if len(p.now) > 0 {
		if err := p.push(); err != nil {
			return err
		}
	}
	if err := p.wait(); err != nil {
		return err
	}
	return p.series.complete(p.ctx)
}
