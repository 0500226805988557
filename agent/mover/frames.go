package main

import (
	"io"
	"runtime"
	"sync"

	"github.com/klauspost/compress/zstd"
)

const (
	frameBytes = 1 << 20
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

type frame struct {
	input, output []byte
	done          sync.WaitGroup
}

var frames = sync.Pool{New: func() any {
	return &frame{input: make([]byte, 0, frameBytes), output: make([]byte, 0, frameBytes+1024)}
}}

// frameWriter compresses independent zstd frames in parallel. Decoders read them as one stream (RFC 8878, 3.1).
type frameWriter struct {
	encoder *zstd.Encoder
	to      io.Writer
	// ahead is how many frames are compressed while the next one fills.
	ahead   int
	filling *frame
	pending []*frame
}

func newFrameWriter(to io.Writer, ahead int) (*frameWriter, error) {
	encoder, err := sharedEncoder()
	return &frameWriter{encoder: encoder, to: to, ahead: ahead, filling: frames.Get().(*frame)}, err
}

func (w *frameWriter) Write(data []byte) (int, error) {
	for rest := data; len(rest) > 0; {
		if len(w.filling.input) == frameBytes {
			err := w.compress(w.ahead)
			w.filling = frames.Get().(*frame)
			if err != nil {
				return 0, err
			}
		}
		n := min(len(rest), frameBytes-len(w.filling.input))
		w.filling.input, rest = append(w.filling.input, rest[:n]...), rest[n:]
	}
	return len(data), nil
}

func (w *frameWriter) Close() error { return w.compress(0) }

// compress starts on the filled frame, and writes the oldest frames until only so many remain.
func (w *frameWriter) compress(remaining int) error {
	filled := w.filling
	filled.done.Go(func() { filled.output = w.encoder.EncodeAll(filled.input, filled.output[:0]) })
	for w.pending = append(w.pending, filled); len(w.pending) > remaining; w.pending = w.pending[1:] {
		oldest := w.pending[0]
		oldest.done.Wait()
		if _, err := w.to.Write(oldest.output); err != nil {
			return err
		}
		oldest.input = oldest.input[:0]
		frames.Put(oldest)
	}
	return nil
}
