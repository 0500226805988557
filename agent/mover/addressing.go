package main

import (
	"fmt"
	"net/url"
	"strings"
)

// The placeholder for the bucket's name in an endpoint.
const bucketMark = "{bucket}"

// These object stores refuse path-style requests (Alibaba Cloud OSS, "Use Amazon S3 SDKs to access OSS"; Tencent
// Cloud COS, "Compatibility with S3").
var byHostOnly = []string{".aliyuncs.com", ".myqcloud.com"}

// address returns the endpoint, and whether requests use path-style or virtual-hosted-style addressing.
func (s *store) address() (string, bool, error) {
	text := strings.Replace(s.Endpoint, "://"+bucketMark+".", "://", 1)
	where, err := url.Parse(text)
	if err != nil || where.Host == "" {
		return "", false, fmt.Errorf("endpoint %q is not a URL", s.Endpoint)
	}
	byHost := text != s.Endpoint
	for _, name := range byHostOnly {
		byHost = byHost || strings.HasSuffix(strings.ToLower(where.Hostname()), name)
	}
	// The host may already start with the bucket, as cloud consoles show it.
	if byHost && strings.HasPrefix(where.Host, s.Bucket+".") {
		where.Host = strings.TrimPrefix(where.Host, s.Bucket+".")
	}
	return where.String(), !byHost, nil
}
