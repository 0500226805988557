package main

import (
	"crypto/sha256"
	"encoding/hex"
	"hash"
	"strings"
	"sync/atomic"

	"github.com/zeebo/xxh3"
)

// fastPrefix marks a checksum as XXH128. Without a processor's SHA instructions, SHA-256 is slower than the compression.
const fastPrefix = "xxh128:"

// meter counts and hashes the bytes that pass through it.
type meter struct {
	bytes  atomic.Int64
	digest hash.Hash
	prefix string
}

// newMeter returns a meter with the task's algorithm. A download uses that of its upload.
func (t *task) newMeter() *meter {
	fast := t.Store.FastChecksums
	if t.Expected != nil {
		fast = strings.HasPrefix(t.Expected.SHA256, fastPrefix)
	}
	if fast {
		return &meter{digest: xxh3.New128(), prefix: fastPrefix}
	}
	return &meter{digest: sha256.New()}
}

func (m *meter) Write(data []byte) (int, error) {
	m.bytes.Add(int64(len(data)))
	return m.digest.Write(data)
}

func (m *meter) sum() string { return m.prefix + hex.EncodeToString(m.digest.Sum(nil)) }
