package main

import (
	"context"
	"fmt"
)

// task is the agent's request.
type task struct {
	// ID identifies one of several concurrent tasks. It is 0 for the only task of a process.
	ID int64 `json:"id"`
	// Verb is put, get, check, write, read, list, unfinished, remove, probe or cancel.
	Verb  string `json:"verb"`
	Store store  `json:"store"`
	// Key is the object's key. For list, unfinished and remove, it is a key prefix.
	Key      string   `json:"key"`
	Encoding encoding `json:"encoding"`
	// Program produces the data for put, or consumes the data of get.
	Program program `json:"program"`
	// Directory is uploaded by put or filled by get, instead of running a program.
	Directory directory `json:"directory"`
	// File is uploaded by put or written by get, instead of running a program.
	File localFile `json:"file"`
	// Ranges are uploaded by put, one after the other, instead of running a program.
	Ranges []fileRange `json:"ranges"`
	// Member receives a copy of the member with its name, if put's program writes a tar stream.
	Member localFile `json:"member"`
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
	// Keys are the keys that were listed.
	Keys []string `json:"keys,omitempty"`
	// Outcomes has the error of each step of a probe, or an empty string.
	Outcomes map[string]string `json:"outcomes,omitempty"`
	// Head is the start of the data that put uploaded.
	Head string `json:"head,omitempty"`
	// Output is the end of what the program wrote to its standard error.
	Output string `json:"said,omitempty"`
}

// sums has the sizes and digests of the stored data and of the original data. See also fastPrefix.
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
	return t.doIn(ctx, bucket, reports)
}

func (t *task) doIn(ctx context.Context, bucket *bucket, reports *reports) (result, error) {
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
		return result{}, bucket.remove(ctx, t.Key)
	case "probe":
		return result{Outcomes: bucket.probe(ctx, t.Key)}, nil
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
