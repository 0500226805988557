package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"syscall"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go/middleware"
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

// store describes an S3 object store and its credentials.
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
	// Attempts overrides the default number of attempts for each request.
	Attempts int `json:"attempts"`
	// silence overrides the default timeout for a stalled connection.
	silence time.Duration
	// answer overrides the default response timeout.
	answer time.Duration
	// parts overrides the maximum number of parts of an object.
	parts int
}

// bucket is a client for one bucket.
type bucket struct {
	client   *s3.Client
	name     string
	attempts int
	silence  time.Duration
	parts    int
	// patient is the HTTP client for requests with a long response timeout.
	patient *http.Client
}

func (s *store) open(ctx context.Context) (*bucket, error) {
	transport, err := s.transport()
	if err != nil {
		return nil, err
	}
	patient := transport.Clone()
	patient.ResponseHeaderTimeout *= assembling
	tries := cmp.Or(s.Attempts, attempts)
	client := &http.Client{Transport: transport}
	tokens, err := s.trusting(transport)
	if err != nil {
		return nil, err
	}
	access, err := s.access(&http.Client{Transport: tokens})
	if err != nil {
		return nil, err
	}
	options := s3.Options{
		Credentials: access,
		HTTPClient:  client,
		Retryer:     retry.NewStandard(func(o *retry.StandardOptions) { o.MaxAttempts = tries }),
		// Other object stores don't support the newer checksums. UPM's own are in the manifest.
		RequestChecksumCalculation: aws.RequestChecksumCalculationWhenRequired,
		ResponseChecksumValidation: aws.ResponseChecksumValidationWhenRequired,
		APIOptions:                 []func(*middleware.Stack) error{leaveUnsigned},
	}
	if _, unsigned := access.(aws.AnonymousCredentials); unsigned {
		options.APIOptions = append(options.APIOptions, (&identity{server: os.Getenv(googleTokens)}).present)
	}
	if s.Endpoint != "" {
		endpoint, byPath, err := s.address()
		if err != nil {
			return nil, err
		}
		options.BaseEndpoint = &endpoint
		options.UsePathStyle = byPath
	}
	options.Region = s.region(ctx, options)
	return &bucket{
		client: s3.New(options), name: s.Bucket, attempts: tries, silence: cmp.Or(s.silence, silence),
		parts: cmp.Or(s.parts, mostParts), patient: &http.Client{Transport: patient},
	}, nil
}

// patiently is a request option that selects the long response timeout.
func (b *bucket) patiently(options *s3.Options) { options.HTTPClient = b.patient }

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
		// The proxy comes from the container's HTTPS_PROXY and NO_PROXY.
		Proxy:                 http.ProxyFromEnvironment,
		DialContext:           dialer.DialContext,
		TLSHandshakeTimeout:   patience,
		ResponseHeaderTimeout: cmp.Or(s.answer, answer),
		IdleConnTimeout:       time.Minute,
		ForceAttemptHTTP2:     false,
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

func (b *bucket) where(key string) string { return "s3://" + b.name + "/" + key }

func (b *bucket) write(ctx context.Context, key string, content []byte) error {
	_, err := b.client.PutObject(ctx, &s3.PutObjectInput{
		Bucket: &b.name, Key: &key, Body: bytes.NewReader(content), ContentMD5: digest(content),
	})
	return explain(err, b.where(key))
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
	keys, err := b.objects(ctx, prefix)
	return whole(keys), err
}

func (b *bucket) objects(ctx context.Context, prefix string) ([]string, error) {
	keys := []string{}
	pages := s3.NewListObjectsV2Paginator(b.client, &s3.ListObjectsV2Input{Bucket: &b.name, Prefix: &prefix})
	for pages.HasMorePages() {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return nil, explain(err, b.where(prefix))
		}
		for _, one := range page.Contents {
			keys = append(keys, aws.ToString(one.Key))
		}
	}
	return keys, nil
}

// remove deletes the objects with this key prefix, and aborts the incomplete uploads with it.
func (b *bucket) remove(ctx context.Context, prefix string) ([]string, error) {
	if err := b.abandon(ctx, prefix); err != nil {
		return nil, err
	}
	keys, err := b.objects(ctx, prefix)
	if err != nil {
		return nil, err
	}
	for _, key := range keys {
		if _, err := b.client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: &b.name, Key: &key}); err != nil {
			return nil, explain(err, b.where(key))
		}
	}
	return keys, nil
}
