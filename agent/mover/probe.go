package main

import (
	"bytes"
	"context"
	"errors"
	"time"
)

// probeTimeout limits each of the three steps of a probe.
const probeTimeout = 5 * time.Second

// probe writes, reads and deletes a small object. For each of these it returns the error, or an empty string.
func (b *bucket) probe(ctx context.Context, key string) map[string]string {
	content := []byte("UPM checks with this object that it can use the bucket.\n")
	outcomes := map[string]string{}
	try := func(name string, step func(context.Context) error) {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		outcomes[name] = ""
		if err := step(ctx); err != nil && ctx.Err() != nil {
			outcomes[name] = "the object store did not answer within " + probeTimeout.String()
		} else if err != nil {
			outcomes[name] = err.Error()
		}
	}
	try("write", func(ctx context.Context) error {
		return explain(b.backend.putObject(ctx, key, content, b.storageClass), b.where(key))
	})
	try("read", func(ctx context.Context) error {
		if _, err := b.list(ctx, key); err != nil || outcomes["write"] != "" {
			return err
		}
		found, err := b.read(ctx, key)
		if err == nil && !bytes.Equal(found, content) {
			return errors.New(b.where(key) + " differs from what was written")
		}
		return err
	})
	try("delete", func(ctx context.Context) error { return explain(b.backend.deleteObject(ctx, key), b.where(key)) })
	return outcomes
}
