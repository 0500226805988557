package main

import (
	"bytes"
	"context"
	"crypto/md5"
	"encoding/base64"
	"errors"
	"net/http"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

// begin starts a multipart upload, which is invisible until it is completed.
func (b *bucket) begin(ctx context.Context, key string) (*upload, error) {
	// This request outlasts a cancellation: the upload may already exist, and aborting it needs its id.
	ctx, stop := outlasting(ctx)
	defer stop()
	made, err := b.client.CreateMultipartUpload(ctx, &s3.CreateMultipartUploadInput{Bucket: &b.name, Key: &key})
	if err != nil {
		return nil, explain(err, b.where(key))
	}
	// This slice must never be reallocated, because concurrent uploads write into it.
	return &upload{bucket: b, key: key, id: made.UploadId, sent: make([]types.CompletedPart, 0, b.parts)}, nil
}

// outlasting returns a context that is cancelled some time after the given one.
func outlasting(ctx context.Context) (context.Context, context.CancelFunc) {
	longer, cancel := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(grace, cancel) })
	return longer, func() { stop(); cancel() }
}

// upload is a multipart upload in progress.
type upload struct {
	bucket *bucket
	key    string
	id     *string
	sent   []types.CompletedPart
	bytes  int64
}

func (u *upload) isEmpty() bool { return len(u.sent) == 0 }
func (u *upload) isFull() bool  { return len(u.sent) == cap(u.sent) }

// reserve returns the next part's number, and a slot for the object store's response.
func (u *upload) reserve(size int) (int32, *types.CompletedPart) {
	u.sent = append(u.sent, types.CompletedPart{})
	u.bytes += int64(size)
	return int32(len(u.sent)), &u.sent[len(u.sent)-1]
}

func (u *upload) part(ctx context.Context, number int32, content []byte) (types.CompletedPart, error) {
	sent, err := u.bucket.client.UploadPart(ctx, &s3.UploadPartInput{
		Bucket: &u.bucket.name, Key: &u.key, UploadId: u.id, PartNumber: &number,
		Body: bytes.NewReader(content), ContentMD5: digest(content),
	})
	if err != nil {
		return types.CompletedPart{}, explain(err, u.bucket.where(u.key))
	}
	return types.CompletedPart{ETag: sent.ETag, PartNumber: &number}, nil
}

// digest returns the MD5 checksum that S3 Object Lock requires. All object stores support it, unlike the newer
// checksums.
func digest(content []byte) *string {
	sum := md5.Sum(content)
	return aws.String(base64.StdEncoding.EncodeToString(sum[:]))
}

func (u *upload) complete(ctx context.Context) error {
	_, err := u.bucket.client.CompleteMultipartUpload(ctx, &s3.CompleteMultipartUploadInput{
		Bucket: &u.bucket.name, Key: &u.key, UploadId: u.id, MultipartUpload: &types.CompletedMultipartUpload{Parts: u.sent},
	}, u.bucket.patiently)
	if err != nil && u.isThere(ctx, err) {
		return nil
	}
	return explain(err, u.bucket.where(u.key))
}

// isThere reports whether an unknown upload was in fact completed by an earlier attempt whose response was lost.
func (u *upload) isThere(ctx context.Context, err error) bool {
	var said smithy.APIError
	if !errors.As(err, &said) || said.ErrorCode() != "NoSuchUpload" {
		return false
	}
	found, err := u.bucket.client.HeadObject(ctx, &s3.HeadObjectInput{Bucket: &u.bucket.name, Key: &u.key})
	return err == nil && aws.ToInt64(found.ContentLength) == u.bytes
}

// abort discards the uploaded parts, even if the task was cancelled.
func (u *upload) abort(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), patience)
	defer cancel()
	_, _ = u.bucket.client.AbortMultipartUpload(ctx, &s3.AbortMultipartUploadInput{
		Bucket: &u.bucket.name, Key: &u.key, UploadId: u.id,
	})
}

// unfinished lists the keys of uploads that were neither completed nor aborted, for example because the object
// store became unreachable. They are invisible, but cost money. The list is empty if the object store refuses the
// request.
func (b *bucket) unfinished(ctx context.Context, prefix string) ([]string, error) {
	keys := []string{}
	err := b.eachUpload(ctx, prefix, func(one types.MultipartUpload) error {
		keys = append(keys, aws.ToString(one.Key))
		return nil
	})
	return whole(keys), err
}

// abandon aborts those uploads.
func (b *bucket) abandon(ctx context.Context, prefix string) error {
	return b.eachUpload(ctx, prefix, func(one types.MultipartUpload) error {
		_, err := b.client.AbortMultipartUpload(ctx, &s3.AbortMultipartUploadInput{
			Bucket: &b.name, Key: one.Key, UploadId: one.UploadId,
		})
		return explain(err, b.where(aws.ToString(one.Key)))
	})
}

func (b *bucket) eachUpload(ctx context.Context, prefix string, do func(types.MultipartUpload) error) error {
	pages := s3.NewListMultipartUploadsPaginator(b.client, &s3.ListMultipartUploadsInput{Bucket: &b.name, Prefix: &prefix})
	for pages.HasMorePages() {
		page, err := pages.NextPage(ctx)
		if refuses(err) {
			return nil
		}
		if err != nil {
			return explain(err, b.where(prefix))
		}
		for _, one := range page.Uploads {
			if err := do(one); err != nil {
				return err
			}
		}
	}
	return nil
}

// refuses reports whether the object store forbids the request or doesn't implement it.
func refuses(err error) bool {
	var answer *smithyhttp.ResponseError
	return errors.As(err, &answer) && (answer.HTTPStatusCode() == http.StatusForbidden || answer.HTTPStatusCode() == http.StatusNotImplemented)
}
