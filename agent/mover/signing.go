package main

import (
	"context"

	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

const encodings = "Accept-Encoding"

// leaveUnsigned excludes a header from the signature, because Google Cloud Storage changes it before verifying the
// signature.
func leaveUnsigned(stack *middleware.Stack) error {
	var kept []string
	hide := middleware.FinalizeMiddlewareFunc("HideEncodings",
		func(ctx context.Context, in middleware.FinalizeInput, next middleware.FinalizeHandler) (middleware.FinalizeOutput, middleware.Metadata, error) {
			if request, ok := in.Request.(*smithyhttp.Request); ok {
				kept = request.Header.Values(encodings)
				request.Header.Del(encodings)
			}
			return next.HandleFinalize(ctx, in)
		})
	show := middleware.FinalizeMiddlewareFunc("ShowEncodings",
		func(ctx context.Context, in middleware.FinalizeInput, next middleware.FinalizeHandler) (middleware.FinalizeOutput, middleware.Metadata, error) {
			if request, ok := in.Request.(*smithyhttp.Request); ok && len(kept) > 0 {
				request.Header[encodings] = kept
			}
			return next.HandleFinalize(ctx, in)
		})
	if err := stack.Finalize.Insert(hide, "Signing", middleware.Before); err != nil {
		return err
	}
	return stack.Finalize.Insert(show, "Signing", middleware.After)
}
