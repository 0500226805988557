package main

import (
	"bytes"
	"errors"
	"io"
	"testing"
)

func encodingFor(manifest string) *encoding {
	return &encoding{Compression: "none", Key: bytes.Repeat([]byte{7}, keyBytes), Context: "data", Manifest: manifest}
}

func encryptFor(t *testing.T, manifest string, data []byte) []byte {
	t.Helper()
	var stored bytes.Buffer
	writer, err := encodingFor(manifest).encode(&stored, 1)
	if err != nil {
		t.Fatal(err)
	}
	_, err = writer.Write(data)
	if err = errors.Join(err, writer.Close()); err != nil {
		t.Fatal(err)
	}
	return stored.Bytes()
}

func decryptFor(manifest string, stored []byte) ([]byte, error) {
	reader, err := encodingFor(manifest).decode(bytes.NewReader(stored))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(reader)
}

func TestTinkReadsMarkedObjects(t *testing.T) {
	first := segmentBytes - headerBytes - 16
	for _, size := range []int{0, 1, first, first + 1, 3 * segmentBytes} {
		data := bytes.Repeat([]byte{1}, size)
		if read, err := decryptFor("", encryptFor(t, "signed", data)); err != nil || !bytes.Equal(read, data) {
			t.Errorf("%d bytes: read %d, %v", size, len(read), err)
		}
	}
	if bytes.Equal(encryptFor(t, "signed", nil), encryptFor(t, "signed", nil)) {
		t.Error("two objects have the same salt")
	}
}

func TestAnUnsignedManifestOpensOnlyUnmarkedObjects(t *testing.T) {
	if read, err := decryptFor("unsigned", encryptFor(t, "", []byte("old"))); string(read) != "old" {
		t.Errorf("read %q, %v", read, err)
	}
	marked := encryptFor(t, "signed", []byte("new"))
	if _, err := decryptFor("unsigned", marked); !errors.Is(err, errMacRemoved) {
		t.Errorf("with the mark: %v", err)
	}
	marked[1] ^= 1
	if _, err := decryptFor("unsigned", marked); err == nil {
		t.Error("it is decrypted without its mark")
	}
}
