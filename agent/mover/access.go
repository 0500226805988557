package main

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/credentials/endpointcreds"
	"github.com/aws/aws-sdk-go-v2/credentials/stscreds"
	"github.com/aws/aws-sdk-go-v2/service/sts"
)

// AWS sets these variables in Pods that have a role (Amazon EKS user guide, "IAM roles for service accounts" and
// "EKS Pod Identity"). MinIO's operator and others do the same with their own token services.
const (
	roleName      = "AWS_ROLE_ARN"
	roleToken     = "AWS_WEB_IDENTITY_TOKEN_FILE"
	tokenService  = "AWS_ENDPOINT_URL_STS"
	identityURL   = "AWS_CONTAINER_CREDENTIALS_FULL_URI"
	identityToken = "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"
)

const session = "upm-backup"

var errNoAccess = errors.New("spec.secretRef: it must name a Secret with the keys accessKey and secretKey, as the Pod has no role (" + "neither " + roleName + " nor " + googleTokens + " is set)")

// access returns the credentials for the object store: the user's key, or the Pod's role. The node's role is never
// used.
func (s *store) access(client *http.Client) (aws.CredentialsProvider, error) {
	if s.SessionToken != "" && s.SecretDirectory != "" {
		return aws.NewCredentialsCache(aws.CredentialsProviderFunc(s.readMountedCredentials)), nil
	}
	if s.AccessKey != "" {
		return credentials.NewStaticCredentialsProvider(s.AccessKey, s.SecretKey, s.SessionToken), nil
	}
	if role, file := os.Getenv(roleName), os.Getenv(roleToken); role != "" && file != "" {
		options := sts.Options{Region: s.near(), HTTPClient: client}
		if service := os.Getenv(tokenService); service != "" {
			options.BaseEndpoint = &service
		}
		provider := stscreds.NewWebIdentityRoleProvider(sts.New(options), role, stscreds.IdentityTokenFile(file),
			func(o *stscreds.WebIdentityRoleOptions) { o.RoleSessionName = session })
		return aws.NewCredentialsCache(provider, refreshEarly), nil
	}
	if where := os.Getenv(identityURL); where != "" {
		return aws.NewCredentialsCache(endpointcreds.New(where, func(o *endpointcreds.Options) {
			o.HTTPClient = onTheNode()
			if file := os.Getenv(identityToken); file != "" {
				o.AuthorizationTokenProvider = endpointcreds.TokenProviderFunc(func() (string, error) {
					token, err := os.ReadFile(file)
					return string(token), err
				})
			}
		}), refreshEarly), nil
	}
	if s.metadataServer() != "" {
		return aws.AnonymousCredentials{}, nil
	}
	return nil, errNoAccess
}

func (s *store) metadataServer() string {
	return cmp.Or(s.Options.MetadataServer, os.Getenv(googleTokens))
}

// refreshEarly keeps a request from being signed with credentials that expire before it arrives.
func refreshEarly(options *aws.CredentialsCacheOptions) { options.ExpiryWindow = 5 * time.Minute }

func (s *store) readMountedCredentials(context.Context) (aws.Credentials, error) {
	var failed error
	read := func(key string) string {
		content, err := os.ReadFile(filepath.Join(s.SecretDirectory, key))
		failed = cmp.Or(failed, err)
		return strings.TrimSpace(string(content))
	}
	found := aws.Credentials{
		AccessKeyID: read("accessKey"), SecretAccessKey: read("secretKey"), SessionToken: read("sessionToken"),
		CanExpire: true, Expires: time.Now().Add(time.Minute),
	}
	return found, failed
}

// retryWithNewCredentials retries a request whose token has expired, if there is a source of new ones.
func retryWithNewCredentials(provider aws.CredentialsProvider) retry.IsErrorRetryableFunc {
	return func(err error) aws.Ternary {
		if cache, ok := provider.(*aws.CredentialsCache); ok && isExpired(err) {
			cache.Invalidate()
			return aws.TrueTernary
		}
		return aws.UnknownTernary
	}
}

// onTheNode is for requests to a service on the node itself, which must bypass the proxy.
func onTheNode() *http.Client {
	return &http.Client{Transport: &http.Transport{ResponseHeaderTimeout: patience}, Timeout: patience}
}
