package main

import (
	"archive/tar"
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
)

// localFile is the path of a file that is transferred without a program.
type localFile string

func (f localFile) copyTo(ctx context.Context, to io.Writer) error {
	file, err := os.Open(string(f))
	if err != nil {
		return &failedError{err.Error()}
	}
	defer file.Close()
	_, err = copyWhile(ctx, to, file, make([]byte, copyBytes))
	return err
}

// fileRange is a part of a file, which may grow meanwhile.
type fileRange struct {
	File     string `json:"file"`
	Position int64  `json:"position"`
	Length   int64  `json:"length"`
}

func copyRanges(ctx context.Context, ranges []fileRange, to io.Writer) error {
	buffer := make([]byte, copyBytes)
	for _, part := range ranges {
		if err := part.copyTo(ctx, to, buffer); err != nil {
			return err
		}
	}
	return nil
}

func (r fileRange) copyTo(ctx context.Context, to io.Writer, buffer []byte) error {
	file, err := os.Open(r.File)
	if err != nil {
		return &failedError{err.Error()}
	}
	defer file.Close()
	copied, err := copyWhile(ctx, to, io.NewSectionReader(file, r.Position, r.Length), buffer)
	if err == nil && copied < r.Length {
		return &failedError{r.File + " was truncated during its upload"}
	}
	return err
}

func (f localFile) fillFrom(ctx context.Context, from io.Reader) error {
	file, err := os.OpenFile(string(f), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return &failedError{err.Error()}
	}
	_, err = copyWhile(ctx, file, from, make([]byte, copyBytes))
	return errors.Join(err, file.Close())
}

// extractFrom passes on a program's tar stream, and copies the member with this file's name into the file.
func (f localFile) extractFrom(ctx context.Context, producer *program, to io.Writer) (string, error) {
	return producer.produceInto(ctx, func(output io.Reader) error {
		stream := bufio.NewReaderSize(io.TeeReader(output, to), copyBytes)
		// The member may follow an end-of-archive marker, so the stream is read as several archives.
		for {
			if _, err := stream.Peek(1); err == io.EOF {
				return nil
			} else if err != nil {
				return err
			}
			if err := f.extractFromArchive(ctx, tar.NewReader(&skippingReader{Reader: stream})); err != nil {
				return err
			}
		}
	})
}

func (f localFile) extractFromArchive(ctx context.Context, archive *tar.Reader) error {
	for {
		header, err := archive.Next()
		if err == io.EOF {
			return nil
		}
		if err == nil && header.Name == filepath.Base(string(f)) {
			err = f.fillFrom(ctx, archive)
		}
		if err != nil {
			return err
		}
	}
}

// skippingReader lets a tar reader skip a member without copying it. That reader only seeks forward from the current
// position, and only uses the difference of two positions.
type skippingReader struct {
	*bufio.Reader
	skipped int64
}

func (r *skippingReader) Seek(offset int64, _ int) (int64, error) {
	n, err := r.Discard(int(offset))
	r.skipped += int64(n)
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	return r.skipped, err
}
