package main

import (
	"errors"
	"net/http"
	"os"

	"github.com/aws/aws-sdk-go-v2/aws"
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
		return aws.NewCredentialsCache(provider), nil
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
		})), nil
	}
	if os.Getenv(googleTokens) != "" {
		return aws.AnonymousCredentials{}, nil
	}
	return nil, errNoAccess
}

// onTheNode is for requests to a service on the node itself, which must bypass the proxy.
func onTheNode() *http.Client {
	return &http.Client{Transport: &http.Transport{ResponseHeaderTimeout: patience}, Timeout: patience}
}
