package main

import (
	"context"
	"errors"
	"fmt"
	"io"
)

// get pipes an object into the program, extracts it into the directory, or only verifies its checksum.
func get(ctx context.Context, bucket *bucket, t *task, reports *reports) (result, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	body, err := bucket.join(ctx, t.Key, t.Expected)
	if err != nil {
		return result{}, err
	}
	defer body.Close()
	where := bucket.where(t.Key)
	stored, raw := t.newMeter(), t.newMeter()
	downloaded := io.TeeReader(&downloadReader{body}, stored)
	// Single files are downloaded several at a time, which keeps the processors busy anyway.
	pipelined := t.File == ""
	if pipelined {
		ahead := readAhead(ctx, downloaded)
		// The body must not be closed during a read.
		defer func() { stop(); <-ahead.stopped }()
		downloaded = ahead
	}
	decoded, err := t.Encoding.decode(downloaded)
	if err != nil {
		return result{}, unreadable(where, err)
	}
	if pipelined {
		decoded = readAhead(ctx, decoded)
	}
	go reports.follow(ctx, &raw.bytes)
	data := &verifyingReader{from: io.TeeReader(decoded, raw), where: where, check: func() error {
		return t.Expected.compare(&sums{stored.bytes.Load(), stored.sum(), raw.bytes.Load(), raw.sum()}, where)
	}}
	done := result{}
	switch {
	case t.Verb == "check":
		_, err = io.Copy(io.Discard, data)
	case t.File != "":
		err = t.File.fillFrom(ctx, data)
	case t.Directory != "":
		err = t.Directory.unpack(ctx, data, where)
	case t.Next != nil:
		done.Output, err = t.Program.through(ctx, data, t.Next)
	default:
		done.Output, err = t.Program.consume(ctx, data, nil)
	}
	if err != nil {
		return result{}, err
	}
	done.Sums = &sums{stored.bytes.Load(), stored.sum(), raw.bytes.Load(), raw.sum()}
	return done, nil
}

// downloadReader marks read errors of the object store, so that they aren't mistaken for damaged data.
type downloadReader struct{ from io.Reader }

func (s *downloadReader) Read(into []byte) (int, error) {
	n, err := s.from.Read(into)
	if err != nil && err != io.EOF {
		return n, &downloadError{err}
	}
	return n, err
}

// downloadError means that the download broke off.
type downloadError struct{ cause error }

func (e *downloadError) Error() string { return e.cause.Error() }
func (e *downloadError) Unwrap() error { return e.cause }

// verifyingReader is a reader that returns EOF only if the size and the checksum are as expected.
type verifyingReader struct {
	from  io.Reader
	where string
	check func() error
}

func (p *verifyingReader) Read(into []byte) (int, error) {
	n, err := p.from.Read(into)
	switch {
	case err == nil:
		return n, nil
	case err == io.EOF:
		if wrong := p.check(); wrong != nil {
			return n, wrong
		}
		return n, io.EOF
	default:
		return n, unreadable(p.where, err)
	}
}

// unreadable distinguishes a damaged object or a wrong key from an unreachable object store.
func unreadable(where string, err error) error {
	var lost *downloadError
	if errors.As(err, &lost) {
		return lost
	}
	if errors.Is(err, errMacRemoved) {
		return &damagedError{fmt.Sprintf("%s is refused, because %v", where, err)}
	}
	return &damagedError{fmt.Sprintf("%s can't be read: the encryption key is wrong, or the data are damaged: %v", where, err)}
}

func (s *sums) compare(found *sums, where string) error {
	if s == nil || *s == *found {
		return nil
	}
	if s.StoredBytes != found.StoredBytes {
		return &damagedError{fmt.Sprintf("%s has %d bytes; %d were stored", where, found.StoredBytes, s.StoredBytes)}
	}
	return &damagedError{where + " is damaged: its checksum differs from the one recorded when it was stored"}
}
