package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/md5"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/streaming"
	"github.com/Azure/azure-sdk-for-go/sdk/azidentity"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/blob"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/blockblob"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"
)

// azureBackend stores block blobs in a container of Azure Blob Storage.
type azureBackend struct {
	container *container.Client
	scope     *blob.CPKScopeInfo
}

// openAzure uses the account's name and key, or else the Pod's workload identity. The node's identity is never used.
func (s *store) openAzure(transport *http.Transport) (backend, error) {
	tokens, err := s.trusting(transport)
	if err != nil {
		return nil, err
	}
	address := strings.TrimRight(s.Endpoint, "/") + "/" + s.Bucket
	options := &container.ClientOptions{ClientOptions: azcore.ClientOptions{
		Transport: &http.Client{Transport: transport},
		// The SDK reads 0 as its default, and a negative number as no retries.
		Retry: policy.RetryOptions{MaxRetries: int32(cmp.Or(cmp.Or(s.Attempts, attempts)-1, -1)), MaxRetryDelay: 20 * time.Second},
	}}
	opened := &azureBackend{}
	if s.Options.KMSKey != "" {
		opened.scope = &blob.CPKScopeInfo{EncryptionScope: &s.Options.KMSKey}
	}
	if s.AccessKey != "" {
		key, err := container.NewSharedKeyCredential(strings.TrimSpace(s.AccessKey), strings.TrimSpace(s.SecretKey))
		if err != nil {
			return nil, errors.New("the Secret's secretKey must be the storage account's key, in base64 as Azure shows it")
		}
		opened.container, err = container.NewClientWithSharedKeyCredential(address, key, options)
		return opened, err
	}
	workload, err := azidentity.NewWorkloadIdentityCredential(&azidentity.WorkloadIdentityCredentialOptions{
		ClientOptions: azcore.ClientOptions{Transport: &http.Client{Transport: tokens}},
	})
	if err != nil {
		return nil, fmt.Errorf("the store needs a Secret with accessKey and secretKey, because the Pod has no workload identity: %w", err)
	}
	opened.container, err = container.NewClient(address, workload, options)
	return opened, err
}

func accessTier(storageClass string) *blob.AccessTier {
	if storageClass == "" {
		return nil
	}
	return new(blob.AccessTier(storageClass))
}

func validatedByMD5(content []byte) blob.TransferValidationType {
	sum := md5.Sum(content)
	return blob.TransferValidationTypeMD5(sum[:])
}

func (b *azureBackend) putObject(ctx context.Context, key string, content []byte, storageClass string) error {
	_, err := b.container.NewBlockBlobClient(key).Upload(ctx, streaming.NopCloser(bytes.NewReader(content)),
		&blockblob.UploadOptions{Tier: accessTier(storageClass), CPKScopeInfo: b.scope, TransactionalValidation: validatedByMD5(content)})
	return err
}

func (b *azureBackend) getObject(ctx context.Context, key string, offset, length int64, tag *string) (download, error) {
	got, err := b.container.NewBlobClient(key).DownloadStream(ctx, &blob.DownloadStreamOptions{
		Range:            blob.HTTPRange{Offset: offset, Count: length},
		AccessConditions: &blob.AccessConditions{ModifiedAccessConditions: &blob.ModifiedAccessConditions{IfMatch: (*azcore.ETag)(tag)}},
	})
	if err != nil {
		return download{}, err
	}
	return download{got.Body, (*string)(got.ETag), got.ContentLength, got.ContentRange}, nil
}

func (b *azureBackend) deleteObject(ctx context.Context, key string) error {
	_, err := b.container.NewBlobClient(key).Delete(ctx, nil)
	if errorCode(err) == "BlobNotFound" {
		return nil
	}
	return err
}

func (b *azureBackend) listObjects(ctx context.Context, prefix string, onPage func([]string) error) error {
	return b.listBlobs(ctx, prefix, func(keys, _ []string) error { return onPage(keys) })
}

// deleteDirectories deletes the empty directories with a prefix, including the one that it names, deepest first.
func (b *azureBackend) deleteDirectories(ctx context.Context, prefix string) error {
	var found []string
	err := b.listBlobs(ctx, strings.TrimSuffix(prefix, "/"), func(_, directories []string) error {
		found = append(found, slices.DeleteFunc(directories, func(name string) bool { return !strings.HasPrefix(name+"/", prefix) })...)
		return nil
	})
	if err != nil {
		return err
	}
	slices.Sort(found)
	for _, name := range slices.Backward(found) {
		// An archiver may have written into it again.
		if err := b.deleteObject(ctx, name); err != nil && errorCode(err) != "DirectoryIsNotEmpty" {
			return err
		}
	}
	return nil
}

// isDirectory recognizes the blobs that stand for directories in an account with a hierarchical namespace.
func isDirectory(item *container.BlobItem) bool {
	for name, value := range item.Metadata {
		if strings.EqualFold(name, "hdi_isfolder") && value != nil {
			return strings.EqualFold(*value, "true")
		}
	}
	return false
}

func (b *azureBackend) listBlobs(ctx context.Context, prefix string, onPage func(keys, directories []string) error) error {
	pages := b.container.NewListBlobsFlatPager(&container.ListBlobsFlatOptions{
		Prefix: &prefix, MaxResults: new(int32(1000)), Include: container.ListBlobsInclude{Metadata: true},
	})
	for pages.More() {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return err
		}
		var keys, directories []string
		for _, one := range page.Segment.BlobItems {
			if isDirectory(one) {
				directories = append(directories, *one.Name)
			} else {
				keys = append(keys, *one.Name)
			}
		}
		if err := onPage(keys, directories); err != nil {
			return err
		}
	}
	return nil
}

// createUpload only chooses a prefix for the block ids, so that two uploads of one key never mix their blocks.
func (b *azureBackend) createUpload(context.Context, string, string) (string, error) {
	return rand.Text(), nil
}

func (b *azureBackend) uploadPart(ctx context.Context, u *upload, number int32, content []byte) (string, error) {
	id := base64.StdEncoding.EncodeToString(fmt.Appendf(nil, "%s-%05d", u.id, number))
	_, err := b.container.NewBlockBlobClient(u.key).StageBlock(ctx, id, streaming.NopCloser(bytes.NewReader(content)),
		&blockblob.StageBlockOptions{CPKScopeInfo: b.scope, TransactionalValidation: validatedByMD5(content)})
	return id, err
}

func (b *azureBackend) completeUpload(ctx context.Context, u *upload) error {
	_, err := b.container.NewBlockBlobClient(u.key).CommitBlockList(ctx, u.sent,
		&blockblob.CommitBlockListOptions{Tier: accessTier(u.bucket.storageClass), CPKScopeInfo: b.scope})
	return err
}

// abortUpload has nothing to do, because Azure discards uncommitted blocks after a week (REST API, "Put Block").
func (b *azureBackend) abortUpload(context.Context, string, string) error { return nil }

func (b *azureBackend) listUploads(context.Context, string, func(string, string) error) error {
	return nil
}
