package main

import (
	"io"
	"runtime"
	"sync"

	"github.com/klauspost/compress/zstd"
)

const (
	// A goroutine compresses this much at a time.
	batchBytes = 512 << 10
	// The encoder keeps no history for a frame of one block, which saves a quarter of its time.
	frameBytes = 64 << 10
	// More processors than these would wait for the digest, which can't be computed in parallel.
	maxCompressors = 8
)

// GOMAXPROCS follows the container's CPU limit.
var compressors = min(runtime.GOMAXPROCS(0), maxCompressors)

// All tasks share the encoder, which bounds their CPU and memory use. Measured on a 200 MiB dump: the next
// compression level takes four times the CPU for the same size.
var sharedEncoder = sync.OnceValues(func() (*zstd.Encoder, error) {
	return zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(compressors),
		zstd.WithWindowSize(frameBytes), zstd.WithEncoderCRC(true), zstd.WithZeroFrames(true))
})

type batch struct {
	input, output []byte
	done          sync.WaitGroup
}

var batches = sync.Pool{New: func() any {
	return &batch{input: make([]byte, 0, batchBytes)}
}}

// frameWriter compresses independent zstd frames in parallel. Decoders read them as one stream (RFC 8878, 3.1).
type frameWriter struct {
	encoder *zstd.Encoder
	to      io.Writer
	// ahead is how many batches are compressed while the next one fills.
	ahead   int
	filling *batch
	pending []*batch
}

func newFrameWriter(to io.Writer, ahead int) (*frameWriter, error) {
	encoder, err := sharedEncoder()
	return &frameWriter{encoder: encoder, to: to, ahead: ahead, filling: batches.Get().(*batch)}, err
}

func (w *frameWriter) Write(data []byte) (int, error) {
	for rest := data; len(rest) > 0; {
		if len(w.filling.input) == batchBytes {
			err := w.compress(w.ahead)
			w.filling = batches.Get().(*batch)
			if err != nil {
				return 0, err
			}
		}
		n := min(len(rest), batchBytes-len(w.filling.input))
		w.filling.input, rest = append(w.filling.input, rest[:n]...), rest[n:]
	}
	return len(data), nil
}

func (w *frameWriter) Close() error { return w.compress(0) }

// compress starts on the filled batch, and writes the oldest batches until only so many remain.
func (w *frameWriter) compress(remaining int) error {
	filled := w.filling
	filled.done.Go(func() {
		filled.output = filled.output[:0]
		// Empty data need a frame too.
		for at := 0; at == 0 || at < len(filled.input); at += frameBytes {
			filled.output = w.encoder.EncodeAll(filled.input[at:min(at+frameBytes, len(filled.input))], filled.output)
		}
	})
	for w.pending = append(w.pending, filled); len(w.pending) > remaining; w.pending = w.pending[1:] {
		oldest := w.pending[0]
		oldest.done.Wait()
		if _, err := w.to.Write(oldest.output); err != nil {
			return err
		}
		oldest.input = oldest.input[:0]
		batches.Put(oldest)
	}
	return nil
}
