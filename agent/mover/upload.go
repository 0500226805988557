package main

import (
	"context"
	"time"
)

// begin starts a multipart upload, which is invisible until it is completed.
func (b *bucket) begin(ctx context.Context, key string) (*upload, error) {
	// This request outlasts a cancellation: the upload may already exist, and aborting it needs its id.
	ctx, stop := outlasting(ctx)
	defer stop()
	id, err := b.backend.createUpload(ctx, key, b.storageClass)
	if err != nil {
		return nil, explain(err, b.where(key))
	}
	// This slice must never be reallocated, because concurrent uploads write into it.
	return &upload{bucket: b, key: key, id: id, sent: make([]string, 0, b.parts)}, nil
}

// outlasting returns a context that is cancelled some time after the given one.
func outlasting(ctx context.Context) (context.Context, context.CancelFunc) {
	longer, cancel := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(grace, cancel) })
	return longer, func() { stop(); cancel() }
}

// upload is a multipart upload in progress.
type upload struct {
	bucket *bucket
	key    string
	id     string
	sent   []string
	bytes  int64
}

func (u *upload) isFull() bool { return len(u.sent) == cap(u.sent) }

// isAtLowerLimit reports whether the next part is the first that some object stores refuse. Scaleway allows a tenth
// of Amazon's parts.
func (u *upload) isAtLowerLimit() bool { return len(u.sent) > 0 && len(u.sent) == u.bucket.parts/10 }

// tryPart uploads the next part, and leaves the upload unchanged if that fails.
func (u *upload) tryPart(ctx context.Context, content []byte) error {
	sent, err := u.part(ctx, int32(len(u.sent)+1), content)
	if err == nil {
		_, place := u.reserve(len(content))
		*place = sent
	}
	return err
}

// reserve returns the next part's number, and a slot for the object store's response.
func (u *upload) reserve(size int) (int32, *string) {
	u.sent = append(u.sent, "")
	u.bytes += int64(size)
	return int32(len(u.sent)), &u.sent[len(u.sent)-1]
}

func (u *upload) part(ctx context.Context, number int32, content []byte) (string, error) {
	sent, err := u.bucket.backend.uploadPart(ctx, u, number, content)
	return sent, explain(err, u.bucket.where(u.key))
}

func (u *upload) complete(ctx context.Context) error {
	return explain(u.bucket.backend.completeUpload(ctx, u), u.bucket.where(u.key))
}

// abort discards the uploaded parts, even if the task was cancelled.
func (u *upload) abort(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), patience)
	defer cancel()
	_ = u.bucket.backend.abortUpload(ctx, u.key, u.id)
}
