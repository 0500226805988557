package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

const (
	// probeTimeout limits each step of a probe. The runtime waits for as long as six steps take.
	probeTimeout = 5 * time.Second
	probeContent = "UPM checks with this object that it can use the bucket.\n"
)

var expiryDate = regexp.MustCompile(`expiry-date="([^"]+)"`)

// prober tests a bucket with a small object. ProbeStoreResponse in agent.proto describes its outcomes.
type prober struct {
	*bucket
	key      string
	outcomes map[string]string
}

func (b *bucket) probe(ctx context.Context, key string) map[string]string {
	p := &prober{bucket: b, key: key, outcomes: map[string]string{}}
	if p.try(ctx, "write", p.create) {
		var err error
		p.try(ctx, "overwrite", func(ctx context.Context) error { err = p.put(ctx); return err })
		if err != nil && !isRefusal(err) {
			// An outage or a rate limit says nothing about the bucket's rules.
			delete(p.outcomes, "overwrite")
		}
	}
	isReadable := p.try(ctx, "read", p.readBack)
	if ofS3, ok := b.backend.(*s3Backend); ok && isReadable {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		p.readVersioning(ctx, ofS3)
		p.readLock(ctx, ofS3)
		p.readExpiry(ctx, ofS3)
	}
	p.try(ctx, "delete", func(ctx context.Context) error {
		if p.key != key {
			p.deleteOldestDated(ctx, key)
		}
		return explain(b.backend.deleteObject(ctx, p.key), b.where(p.key))
	})
	return p.outcomes
}

func (p *prober) try(ctx context.Context, name string, step func(context.Context) error) bool {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	p.outcomes[name] = ""
	err := step(ctx)
	if err != nil && ctx.Err() != nil {
		p.outcomes[name] = "the object store did not answer within " + probeTimeout.String()
	} else if err != nil {
		p.outcomes[name] = err.Error()
	}
	return err == nil
}

// create writes the object. A write-once bucket still has the previous probe's, so it gets another one each day.
func (p *prober) create(ctx context.Context) error {
	for _, p.key = range []string{p.key, p.key + "_" + time.Now().UTC().Format(time.DateOnly)} {
		err := p.put(ctx)
		if !isRefusal(err) {
			return err
		}
		if _, unread := p.read(ctx, p.key); unread != nil {
			return err
		}
	}
	return nil
}

// deleteOldestDated ignores errors, because the object is usually still locked.
func (p *prober) deleteOldestDated(ctx context.Context, key string) {
	if dated, _ := p.list(ctx, key+"_"); len(dated) > 1 {
		_ = p.backend.deleteObject(ctx, slices.Min(dated))
	}
}

func (p *prober) put(ctx context.Context) error {
	return explain(p.backend.putObject(ctx, p.key, []byte(probeContent), p.storageClass), p.where(p.key))
}

func (p *prober) readBack(ctx context.Context) error {
	if _, err := p.list(ctx, p.key); err != nil || p.outcomes["write"] != "" {
		return err
	}
	found, err := p.read(ctx, p.key)
	if err == nil && !bytes.Equal(found, []byte(probeContent)) {
		return errors.New(p.where(p.key) + " differs from what was written")
	}
	return err
}

func (p *prober) readVersioning(ctx context.Context, b *s3Backend) {
	if got, err := b.client.GetBucketVersioning(ctx, &s3.GetBucketVersioningInput{Bucket: b.bucket}); err == nil {
		p.outcomes["versioning"] = cmp.Or(string(got.Status), "Disabled")
	}
}

func (p *prober) readLock(ctx context.Context, b *s3Backend) {
	got, err := b.client.GetObjectLockConfiguration(ctx, &s3.GetObjectLockConfigurationInput{Bucket: b.bucket})
	if err == nil || errorCode(err) == "ObjectLockConfigurationNotFoundError" {
		p.outcomes["lockDays"] = "0"
	}
	if err != nil || got.ObjectLockConfiguration == nil || got.ObjectLockConfiguration.Rule == nil {
		return
	}
	if period := got.ObjectLockConfiguration.Rule.DefaultRetention; period != nil {
		p.outcomes["lockDays"] = strconv.Itoa(int(aws.ToInt32(period.Days) + 365*aws.ToInt32(period.Years)))
		p.outcomes["lockMode"] = string(period.Mode)
	}
}

// readExpiry uses the object's header instead of the lifecycle configuration. That needs no further permission, and
// the object store has applied the rules' filters. The time is rounded up to midnight.
func (p *prober) readExpiry(ctx context.Context, b *s3Backend) {
	got, err := b.client.HeadObject(ctx, &s3.HeadObjectInput{Bucket: b.bucket, Key: &p.key})
	if err != nil || got.LastModified == nil {
		return
	}
	if match := expiryDate.FindStringSubmatch(aws.ToString(got.Expiration)); match != nil {
		if expiry, err := time.Parse("Mon, 2 Jan 2006 15:04:05 MST", match[1]); err == nil {
			p.outcomes["expiryDays"] = strconv.Itoa(max(0, int(expiry.Sub(*got.LastModified).Hours()/24)))
		}
	}
}
