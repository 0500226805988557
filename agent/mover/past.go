package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

// pastBackend is a read-only view of a versioned bucket as it was at a time. Each key has its newest version up to
// then, and doesn't exist if that is a delete marker. The tool's BucketHistory applies the same rule.
type pastBackend struct {
	*s3Backend
	asOf time.Time
}

type version struct {
	id        *string
	written   time.Time
	isDeleted bool
}

func viewAsOf(present backend, text string) (backend, error) {
	asOf, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return nil, fmt.Errorf("the BackupStore's asOf %q is not a time such as 2026-11-22T14:00:00Z", text)
	}
	versioned, ok := present.(*s3Backend)
	if !ok {
		return nil, errors.New("the BackupStore's asOf needs an S3 object store")
	}
	return &pastBackend{versioned, asOf}, nil
}

// findVersions returns the version of each key that existed. It stops early once isEnough accepts what it has.
func (b *pastBackend) findVersions(ctx context.Context, prefix string, isEnough func(map[string]version) bool) (map[string]version, error) {
	found := map[string]version{}
	// Times may have whole seconds only. Of equal ones the first wins, which is the newest version with data.
	consider := func(key *string, next version) {
		if !next.written.After(b.asOf) && next.written.After(found[aws.ToString(key)].written) {
			found[aws.ToString(key)] = next
		}
	}
	pages := s3.NewListObjectVersionsPaginator(b.client, &s3.ListObjectVersionsInput{Bucket: b.bucket, Prefix: &prefix})
	for pages.HasMorePages() && !isEnough(found) {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return nil, explainVersionAccess(err)
		}
		for _, one := range page.Versions {
			consider(one.Key, version{id: one.VersionId, written: aws.ToTime(one.LastModified)})
		}
		for _, one := range page.DeleteMarkers {
			consider(one.Key, version{written: aws.ToTime(one.LastModified), isDeleted: true})
		}
	}
	maps.DeleteFunc(found, func(_ string, one version) bool { return one.isDeleted })
	return found, nil
}

func (b *pastBackend) listObjects(ctx context.Context, prefix string, onPage func([]string) error) error {
	found, err := b.findVersions(ctx, prefix, func(map[string]version) bool { return false })
	if err != nil {
		return err
	}
	return onPage(slices.Collect(maps.Keys(found)))
}

// getObject uses the version's id as the tag, so that only the first request of a download needs a listing.
func (b *pastBackend) getObject(ctx context.Context, key string, offset, length int64, id *string) (download, error) {
	if id == nil {
		// The key itself sorts before all others with this prefix.
		found, err := b.findVersions(ctx, key, func(found map[string]version) bool { return len(found) > 0 })
		if err != nil {
			return download{}, err
		}
		if id = found[key].id; id == nil {
			return download{}, &missingError{"a version as of " + b.asOf.Format(time.RFC3339)}
		}
	}
	got, err := b.getRange(ctx, &s3.GetObjectInput{Bucket: b.bucket, Key: &key, VersionId: id}, offset, length)
	got.tag = id
	return got, explainVersionAccess(err)
}

func explainVersionAccess(err error) error {
	if errorCode(err) == "AccessDenied" {
		return errors.New("AccessDenied: for asOf, the store's key needs s3:ListBucketVersions and s3:GetObjectVersion")
	}
	return err
}

var errReadOnly = errors.New("a BackupStore with asOf is read-only")

func (b *pastBackend) putObject(context.Context, string, []byte, string) error { return errReadOnly }

func (b *pastBackend) deleteObject(context.Context, string) error { return errReadOnly }

func (b *pastBackend) createUpload(context.Context, string, string) (string, error) {
	return "", errReadOnly
}

// listUploads finds none, so that nothing aborts those of the present.
func (b *pastBackend) listUploads(context.Context, string, func(string, string) error) error {
	return nil
}
