package main

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"io"

	"github.com/tink-crypto/tink-go/v2/streamingaead/subtle"
	"github.com/tink-crypto/tink-go/v2/streamingaead/subtle/noncebased"
)

const (
	// signedMark starts the salt of an object whose manifest has a MAC. The object's key is derived from
	// the salt, so the object can't be decrypted without its mark. Readers that don't know the mark see
	// an ordinary salt, of which 192 bits are still random.
	signedMark = "upm:mac1"
	// Tink's header has its own length, the salt and the nonce prefix.
	headerBytes = 1 + keyBytes + subtle.AESGCMHKDFNoncePrefixSizeInBytes
)

var errMacRemoved = errors.New("its manifest fails authentication: the MAC was removed after UPM wrote it. " +
	"Put back the manifest's original version, and check who can write to the bucket")

// newMarkedWriter encrypts in Tink's format. Tink's own constructor doesn't accept a salt.
func (e *encoding) newMarkedWriter(to io.Writer) (io.WriteCloser, error) {
	header := make([]byte, headerBytes)
	rand.Read(header)
	header[0] = headerBytes
	salt, noncePrefix := header[1:1+keyBytes], header[1+keyBytes:]
	copy(salt, signedMark)
	key, err := hkdf.Key(sha256.New, e.Key, salt, e.Context, keyBytes)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		return nil, err
	}
	if _, err := to.Write(header); err != nil {
		return nil, err
	}
	return noncebased.NewWriter(noncebased.WriterParams{
		W:                            to,
		SegmentEncrypter:             segmentSealer{gcm},
		NonceSize:                    gcm.NonceSize(),
		NoncePrefix:                  noncePrefix,
		PlaintextSegmentSize:         segmentBytes - gcm.Overhead(),
		FirstCiphertextSegmentOffset: headerBytes,
	})
}

type segmentSealer struct{ gcm cipher.AEAD }

func (s segmentSealer) EncryptSegment(segment, nonce []byte) ([]byte, error) {
	return s.EncryptSegmentWithDst(nil, segment, nonce)
}

// EncryptSegmentWithDst lets Tink reuse one buffer for all segments.
func (s segmentSealer) EncryptSegmentWithDst(into, segment, nonce []byte) ([]byte, error) {
	return s.gcm.Seal(into, nonce, segment, nil), nil
}

// refuseMarked returns the whole encrypted object, unless it was written for a signed manifest.
func refuseMarked(from io.Reader) (io.Reader, error) {
	header := make([]byte, headerBytes)
	if _, err := io.ReadFull(from, header); err != nil {
		return nil, err
	}
	if bytes.HasPrefix(header[1:], []byte(signedMark)) {
		return nil, errMacRemoved
	}
	return io.MultiReader(bytes.NewReader(header), from), nil
}
