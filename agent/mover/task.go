package main

import (
	"context"
	"fmt"
)

// task is the agent's request.
type task struct {
	// Verb is put, get, check, write, read, list, unfinished or remove.
	Verb  string `json:"verb"`
	Store store  `json:"store"`
	// Key is the object's key. For list, unfinished and remove, it is a key prefix.
	Key      string   `json:"key"`
	Encoding encoding `json:"encoding"`
	// Program produces the data for put, or consumes the data of get.
	Program program `json:"program"`
	// Directory is uploaded by put or filled by get, instead of running a program.
	Directory directory `json:"directory"`
	// Next is an optional second program, which reads the output of Program during get.
	Next *program `json:"next"`
	// Expected has the sizes and checksums that get and check verify.
	Expected *sums `json:"expected"`
	// Content is the data for write.
	Content []byte `json:"content"`
}

// result is the outcome of a task.
type result struct {
	Sums *sums `json:"sums,omitempty"`
	// Content is the data that read returns.
	Content []byte `json:"content,omitempty"`
	// Keys are the keys that were listed or removed.
	Keys []string `json:"keys,omitempty"`
	// Head is the start of the data that put uploaded.
	Head string `json:"head,omitempty"`
	// Said is the end of what the program wrote to its standard error.
	Said string `json:"said,omitempty"`
}

// sums has the sizes and SHA-256 digests of the stored data and of the original data.
type sums struct {
	StoredBytes  int64  `json:"storedBytes"`
	StoredSHA256 string `json:"storedSha256"`
	Bytes        int64  `json:"bytes"`
	SHA256       string `json:"sha256"`
}

func (t *task) do(ctx context.Context, reports *reports) (result, error) {
	bucket, err := t.Store.open(ctx)
	if err != nil {
		return result{}, err
	}
	switch t.Verb {
	case "put", "get", "check":
		return t.move(ctx, bucket, reports)
	case "write":
		return result{}, bucket.write(ctx, t.Key, t.Content)
	case "read":
		content, err := bucket.read(ctx, t.Key)
		return result{Content: content}, err
	case "list":
		keys, err := bucket.list(ctx, t.Key)
		return result{Keys: keys}, err
	case "unfinished":
		keys, err := bucket.unfinished(ctx, t.Key)
		return result{Keys: keys}, err
	case "remove":
		keys, err := bucket.remove(ctx, t.Key)
		return result{Keys: keys}, err
	default:
		return result{}, fmt.Errorf("verb %q is unknown", t.Verb)
	}
}

func (t *task) move(ctx context.Context, bucket *bucket, reports *reports) (result, error) {
	if err := t.Encoding.validate(); err != nil {
		return result{}, err
	}
	if t.Verb == "put" {
		return put(ctx, bucket, t, reports)
	}
	return get(ctx, bucket, t, reports)
}
