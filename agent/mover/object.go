package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
)

// A response that sends nothing for this long during a read counts as a broken connection.
const idleTimeout = 2 * time.Minute

// The size of an object whose size the object store doesn't report.
const unknown = -1

var errIdleTimeout = errors.New("the download stalled")

// object is a reader that resumes after a broken connection. A restore may take hours, and few connections last
// that long.
type object struct {
	ctx    context.Context
	bucket *bucket
	key    string
	// tag is the ETag, which detects that the object was replaced during the download.
	tag      *string
	at, size int64
	// end is where a range ends, or 0 for the whole object.
	end  int64
	body io.ReadCloser
	stop context.CancelCauseFunc
	// broken counts consecutive connections that delivered no data.
	broken int
}

// stream starts to read an object.
func (b *bucket) stream(ctx context.Context, key string) (*object, error) {
	o := &object{ctx: ctx, bucket: b, key: key}
	if err := o.open(); err != nil {
		return nil, err
	}
	return o, nil
}

// open requests the object from the current offset.
func (o *object) open() error {

	ctx, stop := context.WithCancelCause(o.ctx)
	got, err := o.bucket.backend.getObject(ctx, o.key, o.at, max(0, o.end-o.at), o.tag)
	if err != nil {
		stop(nil)
		return explain(err, o.where())
	}
	o.body, o.stop = got.body, stop
	if o.at == 0 && o.end == 0 {
		o.tag, o.size = got.tag, unknown
		if got.length != nil {
			o.size = *got.length
		}
	} else if !strings.HasPrefix(aws.ToString(got.contentRange), fmt.Sprintf("bytes %d-", o.at)) {
		o.Close()
		return fmt.Errorf("%s: the object store can't resume from offset %d", o.where(), o.at)
	}
	return nil
}

func (o *object) Read(into []byte) (int, error) {
	for {
		if o.body == nil {
			if o.at == o.size {
				return 0, io.EOF
			}
			if err := o.open(); err != nil {
				return 0, err
			}
		}
		n, err := o.some(into)
		o.at += int64(n)
		if n > 0 {
			o.broken = 0
		}
		if err == nil || err == io.EOF || o.ctx.Err() != nil {
			return n, err
		}
		o.Close()
		o.broken++
		if o.broken == o.bucket.attempts {
			return n, explain(err, o.where())
		}
		if n > 0 {
			return n, nil
		}
	}
}

// some reads the next bytes, and closes a connection that has stalled.
func (o *object) some(into []byte) (int, error) {
	stop := o.stop
	patient := time.AfterFunc(o.bucket.idleTimeout, func() { stop(errIdleTimeout) })
	defer patient.Stop()
	return o.body.Read(into)
}

func (o *object) Close() error {
	if o.body == nil {
		return nil
	}
	o.stop(nil)
	body := o.body
	o.body = nil
	return body.Close()
}

func (o *object) where() string { return o.bucket.where(o.key) }
