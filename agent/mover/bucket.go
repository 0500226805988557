package main

import (
	"context"
	"fmt"
	"io"
	"time"

	"golang.org/x/sync/errgroup"
)

// Not all object stores can delete in batches, so this many single requests run at a time.
const concurrentDeletions = 32

// backend has the requests of one kind of object store. Each retries transient failures.
type backend interface {
	putObject(ctx context.Context, key string, content []byte, storageClass string) error
	// getObject reads length bytes from an offset, or all of them if length is 0. It fails if the object's ETag
	// differs from a given one.
	getObject(ctx context.Context, key string, offset, length int64, tag *string) (download, error)
	// deleteObject succeeds if the object doesn't exist.
	deleteObject(ctx context.Context, key string) error
	listObjects(ctx context.Context, prefix string, onPage func(keys []string) error) error

	createUpload(ctx context.Context, key, storageClass string) (id string, err error)
	// uploadPart returns what completeUpload needs to know about the part.
	uploadPart(ctx context.Context, u *upload, number int32, content []byte) (string, error)
	completeUpload(ctx context.Context, u *upload) error
	abortUpload(ctx context.Context, key, id string) error
	listUploads(ctx context.Context, prefix string, onUpload func(key, id string) error) error
}

// download is the response to getObject.
type download struct {
	body         io.ReadCloser
	tag          *string
	length       *int64
	contentRange *string
}

// bucket is a client for one bucket. Concurrent tasks share it.
type bucket struct {
	backend      backend
	name         string
	storageClass string
	attempts     int
	idleTimeout  time.Duration
	parts        int
}

func (b *bucket) where(key string) string { return "s3://" + b.name + "/" + key }

func (b *bucket) write(ctx context.Context, key string, content []byte) error {
	return explain(b.backend.putObject(ctx, key, content, ""), b.where(key))
}

func (b *bucket) read(ctx context.Context, key string) ([]byte, error) {
	body, err := b.stream(ctx, key)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	content, err := io.ReadAll(io.LimitReader(body, smallBytes+1))
	if err != nil {
		return nil, err
	}
	if len(content) > smallBytes {
		return nil, &damagedError{fmt.Sprintf("%s has more than %d bytes", b.where(key), smallBytes)}
	}
	return content, nil
}

func (b *bucket) list(ctx context.Context, prefix string) ([]string, error) {
	keys := []string{}
	err := b.backend.listObjects(ctx, prefix, func(page []string) error {
		keys = append(keys, page...)
		return nil
	})
	return whole(keys), explain(err, b.where(prefix))
}

// unfinished lists the keys of uploads that were neither completed nor aborted, for example because the object
// store became unreachable. They are invisible, but cost money. The list is empty if the object store refuses the
// request.
func (b *bucket) unfinished(ctx context.Context, prefix string) ([]string, error) {
	keys := []string{}
	err := b.backend.listUploads(ctx, prefix, func(key, _ string) error {
		keys = append(keys, key)
		return nil
	})
	return whole(keys), explain(err, b.where(prefix))
}

// remove deletes the objects with this key prefix, and aborts the incomplete uploads with it. It holds only one
// page of keys at a time.
func (b *bucket) remove(ctx context.Context, prefix string) error {
	err := b.backend.listUploads(ctx, prefix, func(key, id string) error { return b.backend.abortUpload(ctx, key, id) })
	if err == nil {
		err = b.backend.listObjects(ctx, prefix, func(page []string) error { return b.deleteAll(ctx, page) })
	}
	if azure, ok := b.backend.(*azureBackend); ok && err == nil {
		err = azure.deleteDirectories(ctx, prefix)
	}
	return explain(err, b.where(prefix))
}

func (b *bucket) deleteAll(ctx context.Context, keys []string) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(concurrentDeletions)
	for _, key := range keys {
		group.Go(func() error { return b.backend.deleteObject(ctx, key) })
	}
	return group.Wait()
}
