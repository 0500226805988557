package main

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"os"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

const (
	// usual is the default region, which plugins send if the user names none.
	usual = "us-east-1"
	// regionName is the variable that AWS sets together with a Pod's role.
	regionName = "AWS_REGION"
	regionOf   = "X-Amz-Bucket-Region"
)

// region returns the bucket's region. Amazon S3 refuses requests that are signed for another region, but reports
// the right one even in a refusal (API reference, "HeadBucket"). Most other object stores accept the default.
func (s *store) region(ctx context.Context, options s3.Options) string {
	if cmp.Or(s.Region, usual) != usual || !s.isAmazons() {
		return s.Region
	}
	options.Region = s.near()
	options.Credentials = aws.AnonymousCredentials{}
	found, err := s3.New(options).HeadBucket(ctx, &s3.HeadBucketInput{Bucket: &s.Bucket})
	var refused *smithyhttp.ResponseError
	switch {
	case err == nil:
		return cmp.Or(aws.ToString(found.BucketRegion), options.Region)
	case errors.As(err, &refused):
		// A busy object store reports no region.
		return cmp.Or(refused.Response.Header.Get(regionOf), s.Region, usual)
	default:
		return cmp.Or(s.Region, usual)
	}
}

// near returns the Pod's region. Its endpoints may be reachable when those of other regions aren't.
func (s *store) near() string { return cmp.Or(os.Getenv(regionName), s.Region, usual) }

func (s *store) isAmazons() bool {
	where, err := url.Parse(s.Endpoint)
	if err != nil {
		return false
	}
	host := strings.TrimSuffix(strings.ToLower(where.Hostname()), ".cn")
	return s.Endpoint == "" || strings.HasSuffix(host, ".amazonaws.com")
}
