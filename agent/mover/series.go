package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
)

// later matches the key suffix of continuation objects.
var later = regexp.MustCompile(`\.continued-\d{4,}$`)

// continued returns the key of a continuation object. Their numbers start at 2.
func continued(key string, number int) string { return fmt.Sprintf("%s.continued-%04d", key, number) }

// whole returns one key for each upload, without its continuation objects.
func whole(keys []string) []string {
	for i, key := range keys {
		keys[i] = later.ReplaceAllString(key, "")
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// series is the upload of one key: a first object, and continuation objects once that has reached the part limit.
type series struct {
	bucket *bucket
	key    string
	// first is completed last, so a reader that sees it can read all the data.
	first, last *upload
	count       int
}

func (b *bucket) beginSeries(ctx context.Context, key string) (*series, error) {
	first, err := b.begin(ctx, key)
	if err != nil {
		return nil, err
	}
	return &series{bucket: b, key: key, first: first, last: first, count: 1}, nil
}

// startNextObject starts the next continuation object.
func (s *series) startNextObject(ctx context.Context) error {
	if s.last != s.first {
		if err := s.last.complete(ctx); err != nil {
			return err
		}
	}
	next, err := s.bucket.begin(ctx, continued(s.key, s.count+1))
	if err != nil {
		return err
	}
	s.last = next
	s.count++
	return nil
}

func (s *series) complete(ctx context.Context) error {
	if s.last != s.first {
		if err := s.last.complete(ctx); err != nil {
			return err
		}
	}
	return s.first.complete(ctx)
}

// abort discards what was uploaded, even if the task was cancelled.
func (s *series) abort(ctx context.Context) {
	s.first.abort(ctx)
	if s.last != s.first {
		s.last.abort(ctx)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), patience)
	defer cancel()
	for number := 2; number <= s.count; number++ {
		_ = s.bucket.backend.deleteObject(ctx, continued(s.key, number))
	}
}

// joined reads an object and its continuation objects as one stream.
type joined struct {
	ctx      context.Context
	bucket   *bucket
	key      string
	at, size int64
	count    int
	now      io.ReadCloser
}

// join starts to read an object and its continuation objects.
func (b *bucket) join(ctx context.Context, key string, expected *sums) (io.ReadCloser, error) {
	first, err := b.streamInRanges(ctx, key)
	if err != nil {
		return nil, err
	}
	j := &joined{ctx: ctx, bucket: b, key: key, count: 1, now: first}
	if expected != nil {
		j.size = expected.StoredBytes
	}
	return j, nil
}

func (j *joined) Read(into []byte) (int, error) {
	for {
		n, err := j.now.Read(into)
		j.at += int64(n)
		if err != io.EOF || !j.hasNextObject() {
			return n, err
		}
		if n > 0 {
			return n, nil
		}
		next, err := j.bucket.streamInRanges(j.ctx, continued(j.key, j.count+1))
		var missing *missingError
		if errors.As(err, &missing) {
			// The caller's size check reports this.
			return 0, io.EOF
		}
		if err != nil {
			return 0, err
		}
		j.now.Close()
		j.now = next
		j.count++
	}
}

// hasNextObject reports whether a continuation object follows. A full object has only whole parts, whose number
// depends on the object store.
func (j *joined) hasNextObject() bool {
	return j.at < j.size && j.at%partBytes == 0
}

func (j *joined) Close() error { return j.now.Close() }
