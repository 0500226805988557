package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

// googleTokens is the variable that names the metadata server on GKE ("Workload Identity Federation for GKE"), as
// it does for Google's libraries. The server is used only if the user sets the variable, because elsewhere it would
// return the node's identity.
const googleTokens = "GCE_METADATA_HOST"

// A request must not start with a token that expires while it runs.
const tokenMargin = time.Minute

// identity is a Pod's Google Cloud identity. Cloud Storage accepts a token instead of a signature ("Cloud Storage
// XML API: authentication").
type identity struct {
	server string
	lock   sync.Mutex
	token  string
	ends   time.Time
}

// present is a request option that adds a current token to each attempt.
func (i *identity) present(stack *middleware.Stack) error {
	return stack.Finalize.Add(middleware.FinalizeMiddlewareFunc("GoogleToken",
		func(ctx context.Context, in middleware.FinalizeInput, next middleware.FinalizeHandler) (middleware.FinalizeOutput, middleware.Metadata, error) {
			token, err := i.current(ctx)
			if err != nil {
				return middleware.FinalizeOutput{}, middleware.Metadata{}, fmt.Errorf("%s %s returned no token for the Pod: %w", googleTokens, i.server, err)
			}
			if request, ok := in.Request.(*smithyhttp.Request); ok {
				request.Header.Set("Authorization", "Bearer "+token)
			}
			return next.HandleFinalize(ctx, in)
		}), middleware.After)
}

func (i *identity) current(ctx context.Context) (string, error) {
	i.lock.Lock()
	defer i.lock.Unlock()
	if time.Until(i.ends) > tokenMargin {
		return i.token, nil
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+i.server+"/computeMetadata/v1/instance/service-accounts/default/token", nil)
	if err != nil {
		return "", err
	}
	request.Header.Set("Metadata-Flavor", "Google")
	answer, err := onTheNode().Do(request)
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return "", fmt.Errorf("the response status is %s", answer.Status)
	}
	var lent struct {
		Token   string `json:"access_token"`
		Seconds int    `json:"expires_in"`
	}
	if json.NewDecoder(io.LimitReader(answer.Body, smallBytes)).Decode(&lent) != nil || lent.Token == "" {
		return "", fmt.Errorf("the response has no token")
	}
	i.token, i.ends = lent.Token, time.Now().Add(time.Duration(lent.Seconds)*time.Second)
	return i.token, nil
}
