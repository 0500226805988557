package main

import (
	"bytes"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

const temporary = `{"AccessKeyId":"lent","SecretAccessKey":"for an hour","Token":"proof","Expiration":"%s"}`

// asked answers all requests with one text, and keeps what it was asked.
type asked struct {
	*httptest.Server
	lock     sync.Mutex
	requests []*http.Request
	bodies   []string
}

func answering(t *testing.T, text string) *asked {
	t.Helper()
	a := &asked{}
	a.Server = httptest.NewServer(http.HandlerFunc(func(answer http.ResponseWriter, request *http.Request) {
		var body bytes.Buffer
		_, _ = body.ReadFrom(request.Body)
		a.lock.Lock()
		a.requests, a.bodies = append(a.requests, request), append(a.bodies, body.String())
		a.lock.Unlock()
		fmt.Fprint(answer, text)
	}))
	t.Cleanup(a.Close)
	return a
}

// first is what was asked first.
func (a *asked) first(t *testing.T) (*http.Request, string) {
	t.Helper()
	a.lock.Lock()
	defer a.lock.Unlock()
	if len(a.requests) == 0 {
		t.Fatal("nobody asked")
	}
	return a.requests[0], a.bodies[0]
}

// withoutRole takes away what the machine that runs the tests may have.
func withoutRole(t *testing.T) {
	for _, name := range []string{roleName, roleToken, tokenService, identityURL, identityToken, regionName, googleTokens} {
		t.Setenv(name, "")
	}
}

func tokenFile(t *testing.T, token string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "token")
	must(t, os.WriteFile(file, []byte(token), 0o600))
	return file
}

// wantLent lists a store's objects, and looks who it was told that asks.
func wantLent(t *testing.T, key, secret, token string) {
	t.Helper()
	objects := answering(t, "<ListBucketResult></ListBucketResult>")
	_, err := run(t, task{Verb: "list", Store: store{
		Endpoint: objects.URL, Region: "us-east-1", Bucket: bucketName, AccessKey: key, SecretKey: secret, SessionToken: token,
	}})
	must(t, err)
	request, _ := objects.first(t)
	if got := request.Header.Get("X-Amz-Security-Token"); got != "proof" {
		t.Errorf("token %q", got)
	}
	if got := request.Header.Get("Authorization"); !strings.Contains(got, "Credential=lent/") {
		t.Errorf("signed as %q", got)
	}
}

func TestTemporaryCredentialsIncludeTheirToken(t *testing.T) {
	withoutRole(t)
	wantLent(t, "lent", "for an hour", "proof")
}

func TestAPodWithARoleNeedsNoKey(t *testing.T) {
	withoutRole(t)
	service := answering(t, `<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
		<AccessKeyId>lent</AccessKeyId><SecretAccessKey>for an hour</SecretAccessKey><SessionToken>proof</SessionToken>
		<Expiration>`+inAnHour()+`</Expiration></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`)
	t.Setenv(roleName, "arn:aws:iam::123456789012:role/backups")
	t.Setenv(roleToken, tokenFile(t, "of the Pod"))
	t.Setenv(tokenService, service.URL)

	wantLent(t, "", "", "")

	_, body := service.first(t)
	for _, part := range []string{"WebIdentityToken=of+the+Pod", "role%2Fbackups", "RoleSessionName=" + session} {
		if !strings.Contains(body, part) {
			t.Errorf("%s isn't in %s", part, body)
		}
	}
}

func TestAnAgentOfTheNodeMayLendARole(t *testing.T) {
	withoutRole(t)
	agent := answering(t, fmt.Sprintf(temporary, inAnHour()))
	t.Setenv(identityURL, agent.URL+"/v1/credentials")
	t.Setenv(identityToken, tokenFile(t, "of the Pod"))

	wantLent(t, "", "", "")

	if request, _ := agent.first(t); request.Header.Get("Authorization") != "of the Pod" {
		t.Error(request.Header)
	}
}

func TestAPodWithAnIdentityAtGoogleShowsItsTokenAndAsksAgainWhenThatEnds(t *testing.T) {
	for seconds, asks := range map[int]int{3600: 1, 30: 2} {
		withoutRole(t)
		server := answering(t, fmt.Sprintf(`{"access_token":"lent","expires_in":%d}`, seconds))
		t.Setenv(googleTokens, server.Listener.Addr().String())
		objects := answering(t, "")
		opened, err := (&store{Endpoint: objects.URL, Region: usual, Bucket: bucketName}).open(t.Context())
		must(t, err)

		must(t, opened.write(t.Context(), "one", []byte("1")))
		must(t, opened.write(t.Context(), "two", []byte("2")))

		if request, body := objects.first(t); request.Header.Get("Authorization") != "Bearer lent" || body != "1" {
			t.Error(request.Header, body)
		}
		if request, _ := server.first(t); request.Header.Get("Metadata-Flavor") != "Google" || len(server.requests) != asks {
			t.Errorf("asked %d times for a token of %d s, with %v", len(server.requests), seconds, request.Header)
		}
	}
}

func TestWithoutATokenOfGooglesTheStoreIsNotAsked(t *testing.T) {
	withoutRole(t)
	t.Setenv(googleTokens, answering(t, "{}").Listener.Addr().String())
	objects := answering(t, "")

	_, err := run(t, task{Verb: "list", Store: store{Endpoint: objects.URL, Region: usual, Bucket: bucketName}})

	if err == nil || !strings.Contains(err.Error(), "returned no token for the Pod") || len(objects.requests) > 0 {
		t.Error(err, objects.requests)
	}
}

func TestWithoutKeyAndRoleNothingIsAsked(t *testing.T) {
	withoutRole(t)
	objects := answering(t, "")
	_, err := run(t, task{Verb: "list", Store: store{Endpoint: objects.URL, Region: "us-east-1", Bucket: bucketName}})
	if err != errNoAccess || len(objects.requests) > 0 {
		t.Errorf("%v after %d requests", err, len(objects.requests))
	}
}

func inAnHour() string { return time.Now().Add(time.Hour).UTC().Format(time.RFC3339) }

func TestTheBucketStandsWhereTheStoreWantsIt(t *testing.T) {
	for endpoint, want := range map[string]string{
		"https://s3.example.com":                           "https://s3.example.com by path",
		"https://{bucket}.s3.example.com:9000":             "https://s3.example.com:9000 by host",
		"https://backups.s3.example.com":                   "https://backups.s3.example.com by path",
		"https://oss-cn-hangzhou.aliyuncs.com":             "https://oss-cn-hangzhou.aliyuncs.com by host",
		"https://backups.OSS-cn-hangzhou.aliyuncs.com":     "https://OSS-cn-hangzhou.aliyuncs.com by host",
		"https://cos.ap-guangzhou.myqcloud.com":            "https://cos.ap-guangzhou.myqcloud.com by host",
		"https://aliyuncs.com.example.com/behind/a/prefix": "https://aliyuncs.com.example.com/behind/a/prefix by path",
	} {
		settings := store{Endpoint: endpoint, Bucket: bucketName}
		where, byPath, err := settings.address()
		must(t, err)
		form := " by host"
		if byPath {
			form = " by path"
		}
		if where+form != want {
			t.Errorf("%s: %s%s, not %s", endpoint, where, form, want)
		}
	}
}

// A process of its own, as Go reads the environment for proxies once.
func TestAProxyIsAskedForTheBucketsHost(t *testing.T) {
	proxy := answering(t, "<ListBucketResult></ListBucketResult>")
	mover := built(t)
	line, err := json.Marshal(task{Verb: "list", Store: store{
		Endpoint: "http://{bucket}.store.test", Region: "us-east-1", Bucket: bucketName, AccessKey: "a", SecretKey: "b",
	}})
	must(t, err)
	process := exec.Command(mover)
	process.Env = append(os.Environ(), "HTTP_PROXY="+proxy.URL, "NO_PROXY=")
	// Its input stays open, as its end means that nobody waits.
	input, err := process.StdinPipe()
	must(t, err)
	var output bytes.Buffer
	process.Stdout = &output
	must(t, process.Start())
	_, err = input.Write(append(line, '\n'))
	must(t, err)
	must(t, process.Wait())

	if request, _ := proxy.first(t); request.Host != bucketName+".store.test" {
		t.Errorf("%s was asked for; %s", request.Host, output.String())
	}
}

// Such as Redis' own image, which has no certificates. A process of its own, as Go reads them once.
func TestPublicCAsAreAvailableInAnyImage(t *testing.T) {
	const child = "WITHOUT_CERTIFICATES"
	if os.Getenv(child) != "" {
		pool, err := x509.SystemCertPool()
		must(t, err)
		if pool.Equal(x509.NewCertPool()) {
			t.Error("none")
		}
		return
	}
	process := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	nowhere := filepath.Join(t.TempDir(), "none")
	process.Env = append(os.Environ(), child+"=1", "SSL_CERT_FILE="+nowhere, "SSL_CERT_DIR="+nowhere)
	if out, err := process.CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, out)
	}
}
