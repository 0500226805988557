package main

import (
	"bytes"
	"context"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

// amazon answers in place of Amazon S3: nothing leaves the process.
type amazon struct {
	hosts  []string
	status int
	region string
	busy   int // answers before that one
}

func (a *amazon) Do(request *http.Request) (*http.Response, error) {
	a.hosts = append(a.hosts, request.URL.Host)
	if a.status == 0 {
		return nil, errors.New("there is no way")
	}
	status, header := a.status, http.Header{regionOf: {a.region}}
	if len(a.hosts) <= a.busy {
		status, header = http.StatusServiceUnavailable, http.Header{}
	}
	return &http.Response{StatusCode: status, Header: header, Request: request, Body: io.NopCloser(&bytes.Buffer{})}, nil
}

func TestTheRegionIsTheBuckets(t *testing.T) {
	for name, one := range map[string]struct {
		store  store
		pod    string
		answer amazon
		want   string
		host   string
	}{
		"found":               {store{Region: usual}, "", amazon{status: 200, region: usual}, usual, "b-1.s3.us-east-1.amazonaws.com"},
		"elsewhere":           {store{Region: usual}, "", amazon{status: 301, region: "eu-central-1"}, "eu-central-1", "b-1.s3.us-east-1.amazonaws.com"},
		"refused":             {store{}, "eu-west-1", amazon{status: 403, region: "eu-west-3"}, "eu-west-3", "b-1.s3.eu-west-1.amazonaws.com"},
		"silent":              {store{Region: usual}, "eu-west-1", amazon{}, usual, "b-1.s3.eu-west-1.amazonaws.com"},
		"busy":                {store{}, "eu-west-1", amazon{status: 200, busy: 99}, usual, "b-1.s3.eu-west-1.amazonaws.com"},
		"busy at first":       {store{}, "eu-west-1", amazon{status: 403, region: "eu-west-3", busy: 1}, "eu-west-3", "b-1.s3.eu-west-1.amazonaws.com"},
		"by the user":         {store{Region: "eu-west-2"}, "eu-west-1", amazon{status: 200, region: "eu-west-3"}, "eu-west-2", ""},
		"of somebody else":    {store{Region: usual, Endpoint: "https://s3.example.com"}, "eu-west-1", amazon{}, usual, ""},
		"with Amazon's names": {store{Region: usual, Endpoint: "https://s3.eu-west-1.amazonaws.com"}, "", amazon{status: 403, region: "eu-west-1"}, "eu-west-1", "s3.eu-west-1.amazonaws.com"},
	} {
		t.Run(name, func(t *testing.T) {
			withoutRole(t)
			t.Setenv(regionName, one.pod)
			one.store.Bucket = "b-1"
			retryer := retry.NewStandard(func(o *retry.StandardOptions) { o.MaxBackoff = time.Millisecond })
			options := s3.Options{HTTPClient: &one.answer, Retryer: retryer}
			if one.store.Endpoint != "" {
				options.BaseEndpoint, options.UsePathStyle = &one.store.Endpoint, true
			}
			if got := one.store.region(context.Background(), options); got != one.want {
				t.Errorf("%q, not %q", got, one.want)
			}
			if one.host == "" && len(one.answer.hosts) > 0 || one.host != "" && one.answer.hosts[0] != one.host {
				t.Errorf("asked %v, not %q", one.answer.hosts, one.host)
			}
		})
	}
}

func TestSTSTrustsPublicCAsBesideTheStoresCA(t *testing.T) {
	service := httptest.NewTLSServer(http.NotFoundHandler())
	defer service.Close()
	own := x509.NewCertPool()
	own.AddCert(service.Certificate())
	settings := store{CA: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: service.Certificate().Raw})}
	transport, err := settings.transport()
	must(t, err)

	trusting, err := settings.trusting(transport)
	must(t, err)

	// Without the system's own there is no other.
	system, err := x509.SystemCertPool()
	must(t, err)
	if trusting.TLSClientConfig.RootCAs.Equal(own) && !system.Equal(x509.NewCertPool()) {
		t.Error("it is the only one")
	}
	answer, err := (&http.Client{Transport: trusting}).Get(service.URL)
	must(t, err)
	must(t, answer.Body.Close())
}
