package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os/exec"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

// missingError means that an object doesn't exist.
type missingError struct{ where string }

func (e *missingError) Error() string { return e.where + " does not exist" }

// damagedError means that data differs from what was stored.
type damagedError struct{ why string }

func (e *damagedError) Error() string { return e.why }

// failedError means that a program failed.
type failedError struct{ why string }

func (e *failedError) Error() string { return e.why }

// isTransient reports whether an error is retryable. A failure of the object store or the network is. A refused
// request, damaged data and a failed program are not.
func isTransient(err error) bool {
	var missing *missingError
	var damaged *damagedError
	var ended *exec.ExitError
	if errors.As(err, &missing) || errors.As(err, &damaged) || errors.As(err, &ended) {
		return false
	}
	if isExpired(err) {
		return true
	}
	if code := errorStatus(err); code != 0 {
		return code >= http.StatusInternalServerError || code == http.StatusTooManyRequests
	}
	var network net.Error
	var lost *downloadError
	return errors.As(err, &network) || errors.As(err, &lost) || errors.Is(err, errAbandoned) || errors.Is(err, context.Canceled)
}

// isRefusal reports whether the object store has answered that it doesn't allow a request.
func isRefusal(err error) bool { return errorStatus(err) >= http.StatusBadRequest && !isTransient(err) }

// errorStatus returns the HTTP status of the object store's refusal, or 0.
func errorStatus(err error) int {
	if refused, ok := errors.AsType[*smithyhttp.ResponseError](err); ok {
		return refused.HTTPStatusCode()
	}
	if refused, ok := errors.AsType[*azcore.ResponseError](err); ok {
		return refused.StatusCode
	}
	return 0
}

// errorCode returns the code of the object store's refusal, or an empty string.
func errorCode(err error) string {
	if refused, ok := errors.AsType[smithy.APIError](err); ok {
		return refused.ErrorCode()
	}
	if refused, ok := errors.AsType[*azcore.ResponseError](err); ok {
		return refused.ErrorCode
	}
	return ""
}

func isExpired(err error) bool {
	code := errorCode(err)
	return code == "ExpiredToken" || code == "ExpiredTokenException" || code == "TokenRefreshRequired"
}

// explain adds the object's location to the object store's error.
func explain(err error, where string) error {
	if err == nil {
		return nil
	}
	switch errorCode(err) {
	case "NoSuchKey", "NotFound", "BlobNotFound":
		return &missingError{where}
	}
	if refused, ok := errors.AsType[*azcore.ResponseError](err); ok {
		return &responseError{fmt.Sprintf("%s: %s: HTTP %d", where, refused.ErrorCode, refused.StatusCode), err}
	}
	if said, ok := errors.AsType[smithy.APIError](err); ok {
		return &responseError{fmt.Sprintf("%s: %s: %s", where, said.ErrorCode(), said.ErrorMessage()), err}
	}
	var unsent *url.Error
	if errors.As(err, &unsent) {
		return &responseError{fmt.Sprintf("%s: the store can't be reached: %v", where, unsent.Err), err}
	}
	return fmt.Errorf("%s: %w", where, err)
}

// responseError replaces the S3 client's chain of wrapped errors with a readable message.
type responseError struct {
	sentence string
	cause    error
}

func (e *responseError) Error() string { return e.sentence }
func (e *responseError) Unwrap() error { return e.cause }
