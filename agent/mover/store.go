package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"syscall"
	"time"

	// Bundles the public root CAs for images that have none, such as the official Redis image.
	_ "golang.org/x/crypto/x509roots/fallback"
	"golang.org/x/sys/unix"
)

const (
	attempts = 10
	patience = 10 * time.Second
	// A connection fails if sent data is not acknowledged for this long. Otherwise a network that drops packets
	// would block an operation for 15 minutes.
	unacknowledged = 30 * time.Second
	answer         = time.Minute
	// Completing a multipart upload may take this many times the normal timeout (Amazon S3 API reference,
	// "CompleteMultipartUpload": several minutes).
	assembling = 30
	// The maximum size of an object that is read into memory.
	smallBytes = 4 << 20
)

// store describes an object store and its credentials.
type store struct {
	// Endpoint is a URL. If it is empty, the AWS endpoint of the region is used.
	Endpoint string `json:"endpoint"`
	Region   string `json:"region"`
	Bucket   string `json:"bucket"`
	// CA is the PEM certificate that signed the endpoint's certificate. If it is empty, the public root CAs are
	// used.
	CA        []byte `json:"ca"`
	AccessKey string `json:"accessKey"`
	SecretKey string `json:"secretKey"`
	// SessionToken belongs to temporary credentials.
	SessionToken string `json:"sessionToken"`
	// SecretDirectory is where the Secret with those credentials is mounted, if it is. Temporary credentials are
	// read from there again, because a transfer may outlast them.
	SecretDirectory string  `json:"secretDirectory"`
	Options         options `json:"options"`
	// FastChecksums makes uploads record XXH128 checksums instead of SHA-256.
	FastChecksums bool `json:"fastChecksums"`
	// Attempts overrides the default number of attempts for each request.
	Attempts int `json:"attempts"`
	// idleTimeout overrides the default timeout for a stalled connection.
	idleTimeout time.Duration
	// answer overrides the default response timeout.
	answer time.Duration
	// parts overrides the maximum number of parts of an object.
	parts int
}

// options are the settings of a BackupStore that plugins don't know about.
type options struct {
	// Provider is azure, or empty for S3.
	Provider string `json:"provider"`
	// KMSKey is the key for server-side encryption, or Azure's encryption scope.
	KMSKey string `json:"kmsKey"`
	// StorageClass is the class or access tier of data objects. Manifests are small and often read, so they get none.
	StorageClass string `json:"storageClass"`
	Proxy        string `json:"proxy"`
	// MetadataServer is the host that issues tokens for GKE Workload Identity.
	MetadataServer string `json:"metadataServer"`
	// AsOf is a time in RFC 3339. It makes the store a read-only view of the bucket at that time.
	AsOf string `json:"asOf"`
}

func (s *store) open(ctx context.Context) (*bucket, error) {
	transport, err := s.transport()
	if err != nil {
		return nil, err
	}
	opened := &bucket{
		name: s.Bucket, storageClass: s.Options.StorageClass, attempts: cmp.Or(s.Attempts, attempts),
		idleTimeout: cmp.Or(s.idleTimeout, idleTimeout), parts: cmp.Or(s.parts, mostParts),
	}
	if s.Options.Provider == "azure" {
		opened.backend, err = s.openAzure(transport)
	} else {
		opened.backend, err = s.openS3(ctx, transport)
	}
	if err == nil && s.Options.AsOf != "" {
		opened.backend, err = viewAsOf(opened.backend, s.Options.AsOf)
	}
	return opened, err
}

func (s *store) transport() (*http.Transport, error) {
	dialer := net.Dialer{
		Timeout: patience,
		Control: func(_, _ string, connection syscall.RawConn) error {
			var failed error
			err := connection.Control(func(fd uintptr) {
				failed = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT,
					int(unacknowledged.Milliseconds()))
			})
			return errors.Join(err, failed)
		},
	}
	transport := &http.Transport{
		// The default proxy comes from the container's HTTPS_PROXY and NO_PROXY.
		Proxy:                 http.ProxyFromEnvironment,
		DialContext:           dialer.DialContext,
		TLSHandshakeTimeout:   patience,
		ResponseHeaderTimeout: cmp.Or(s.answer, answer),
		IdleConnTimeout:       time.Minute,
		ForceAttemptHTTP2:     false,
		MaxIdleConnsPerHost:   concurrentDeletions,
	}
	if s.Options.Proxy != "" {
		proxy, err := url.Parse(s.Options.Proxy)
		if err != nil {
			return nil, fmt.Errorf("proxy %q is not a URL", s.Options.Proxy)
		}
		transport.Proxy = http.ProxyURL(proxy)
	}
	if len(s.CA) > 0 {
		pool := x509.NewCertPool()
		if !pool.AppendCertsFromPEM(s.CA) {
			return nil, errors.New("the object store's CA has no PEM certificate")
		}
		transport.TLSClientConfig = &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
	}
	return transport, nil
}

// trusting is for the token service (STS). It often has another provider than the object store, so the store's CA
// alone can't verify it.
func (s *store) trusting(transport *http.Transport) (*http.Transport, error) {
	if len(s.CA) == 0 {
		return transport, nil
	}
	pool, err := x509.SystemCertPool()
	if err != nil {
		return nil, err
	}
	pool.AppendCertsFromPEM(s.CA)
	other := transport.Clone()
	other.TLSClientConfig = &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
	return other, nil
}
