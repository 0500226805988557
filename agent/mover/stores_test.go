package main

import (
	"bufio"
	"context"
	"encoding/base64"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
)

// intercepted returns a mock store whose requests first go through a function, which may answer them itself.
func intercepted(t *testing.T, answered func(http.ResponseWriter, *http.Request) bool) store {
	m := startMock(t)
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !answered(w, r) {
			m.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(front.Close)
	settings := m.store()
	settings.Endpoint = front.URL
	return settings
}

func roundTrip(t *testing.T, settings store, key string, bytes int) {
	t.Helper()
	wanted := task{Verb: "put", Store: settings, Key: key, Encoding: encoding{Compression: "zstd", Key: testKey(1), Context: "x"}, Program: random(bytes)}
	stored, err := run(t, wanted)
	must(t, err)
	wanted.Verb, wanted.Expected, wanted.Program = "get", stored.Sums, command("sha256sum")
	got, err := run(t, wanted)
	must(t, err)
	if !strings.HasPrefix(got.Output, stored.Sums.SHA256) {
		t.Errorf("The data have the digest %s instead of %s.", got.Output, stored.Sums.SHA256)
	}
}

func TestASmallObjectTakesOneRequestAndALargeOneIsReadInRanges(t *testing.T) {
	var requests, ranges atomic.Int32
	settings := intercepted(t, func(_ http.ResponseWriter, r *http.Request) bool {
		requests.Add(1)
		ranges.Add(int32(len(r.Header.Values("Range"))))
		return false
	})
	roundTrip(t, settings, "small", 1<<20)
	if requests.Load() != 2 {
		t.Errorf("The upload and the download took %d requests.", requests.Load())
	}
	roundTrip(t, settings, "large", singleResponseBytes+1)
	if ranges.Load() != 5 {
		t.Errorf("The download had %d ranges.", ranges.Load())
	}
}

func TestEveryNewObjectGetsTheKMSKeyAndTheStorageClass(t *testing.T) {
	settings := intercepted(t, func(_ http.ResponseWriter, r *http.Request) bool {
		creates := r.URL.Query().Has("uploads") || r.Method == http.MethodPut && !r.URL.Query().Has("partNumber")
		got := r.Header.Get("X-Amz-Server-Side-Encryption") + " " + r.Header.Get("X-Amz-Server-Side-Encryption-Aws-Kms-Key-Id") + " " + r.Header.Get("X-Amz-Storage-Class")
		if creates && got != "aws:kms alias/backups STANDARD_IA" {
			t.Errorf("%s has the headers %q.", r.URL, got)
		}
		return false
	})
	settings.Options = options{KMSKey: "alias/backups", StorageClass: "STANDARD_IA"}
	roundTrip(t, settings, "small", 1)
	roundTrip(t, settings, "large", partBytes+1)
}

func TestAnUploadSurvivesTheExpiryOfItsToken(t *testing.T) {
	secret := t.TempDir()
	for key, value := range map[string]string{"accessKey": "a", "secretKey": "s", "sessionToken": "old"} {
		must(t, os.WriteFile(filepath.Join(secret, key), []byte(value), 0o600))
	}
	settings := intercepted(t, func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Query().Get("partNumber") != "2" || r.Header.Get("X-Amz-Security-Token") == "new" {
			return false
		}
		_ = os.WriteFile(filepath.Join(secret, "sessionToken"), []byte("new"), 0o600)
		refuse(w, http.StatusBadRequest, "ExpiredToken", "The token has expired.")
		return true
	})
	settings.SessionToken, settings.SecretDirectory, settings.Attempts = "old", secret, 2
	roundTrip(t, settings, "long", partBytes+1)
}

func TestTheStoresProxyGetsItsRequests(t *testing.T) {
	settings := intercepted(t, func(w http.ResponseWriter, _ *http.Request) bool {
		refuse(w, http.StatusForbidden, "AccessDenied", "Use the proxy.")
		return true
	})
	settings.Options.Proxy = startMock(t).URL
	roundTrip(t, settings, "proxied", 1)
}

func TestAProbeNamesTheMissingPermission(t *testing.T) {
	settings := intercepted(t, func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method == http.MethodDelete {
			refuse(w, http.StatusForbidden, "AccessDenied", "No deletions.")
		}
		return r.Method == http.MethodDelete
	})
	got, err := run(t, task{Verb: "probe", Store: settings, Key: "probe"})
	must(t, err)
	if got.Outcomes["write"]+got.Outcomes["read"] != "" || !strings.Contains(got.Outcomes["delete"], "AccessDenied") {
		t.Errorf("The outcomes are %v.", got.Outcomes)
	}
}

func TestAMemberIsCopiedOutOfTheSecondArchiveInAStream(t *testing.T) {
	member := filepath.Join(t.TempDir(), "go.mod")
	_, err := run(t, task{
		Verb: "put", Store: startMock(t).store(), Key: "tar", Encoding: encoding{Compression: "none"}, Member: localFile(member),
		Program: command("sh", "-c", "tar -b1 -c go.sum; tar -c go.mod"),
	})
	must(t, err)
	must(t, exec.Command("cmp", "go.mod", member).Run())
}

func TestATaskPassesAStalledOneWhichCanBeCancelled(t *testing.T) {
	input, tasks := io.Pipe()
	events, output := io.Pipe()
	defer tasks.Close()
	go serve(context.Background(), bufio.NewReader(input), newReports(output))
	sender, receiver, settings := json.NewEncoder(tasks), json.NewDecoder(events), startMock(t).store()
	outcomeAfter := func(next task) (last report) {
		must(t, sender.Encode(next))
		for last.Done == nil && last.Error == nil {
			must(t, receiver.Decode(&last))
		}
		return last
	}
	plain := encoding{Compression: "none"}
	must(t, sender.Encode(task{ID: 1, Verb: "put", Store: settings, Key: "a", Encoding: plain, Program: command("sleep", "600")}))
	if got := outcomeAfter(task{ID: 2, Verb: "put", Store: settings, Key: "b", Encoding: plain, File: "go.mod"}); got.ID != 2 || got.Done == nil {
		t.Errorf("The second task ended with %+v.", got)
	}
	if got := outcomeAfter(task{ID: 1, Verb: "cancel"}); got.ID != 1 || got.Error == nil {
		t.Errorf("The first task ended with %+v.", got)
	}
}

func startAzurite(t *testing.T) store {
	program := os.Getenv("UPM_AZURITE")
	if testing.Short() || program == "" {
		t.Skip("only with --all, as it starts Azurite, which UPM_AZURITE names")
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	address := listener.Addr().String()
	must(t, listener.Close())
	_, port, _ := net.SplitHostPort(address)
	key := base64.StdEncoding.EncodeToString([]byte(rootPassword))
	process := exec.Command(program, "--silent", "--disableTelemetry", "--skipApiVersionCheck", "--blobPort", port, "--location", t.TempDir())
	process.Env = append(os.Environ(), "AZURITE_ACCOUNTS="+rootUser+":"+key)
	must(t, process.Start())
	t.Cleanup((&server{process: process}).stop)
	settings := store{Endpoint: "http://" + address + "/" + rootUser, Bucket: bucketName, AccessKey: rootUser, SecretKey: key, Options: options{Provider: "azure", StorageClass: "Cool"}}
	opened, err := settings.open(t.Context())
	must(t, err)
	// The client's retries wait for the server.
	_, err = opened.backend.(*azureBackend).container.Create(t.Context(), nil)
	must(t, err)
	return settings
}

func TestAzureStoresListsAndRemovesObjects(t *testing.T) {
	settings := startAzurite(t)
	roundTrip(t, settings, "a b/small", 1)
	roundTrip(t, settings, "a b/large", singleResponseBytes+1)
	_, err := run(t, task{Verb: "remove", Store: settings, Key: "a b/s"})
	must(t, err)
	listed, err := run(t, task{Verb: "list", Store: settings, Key: "a b/"})
	if err != nil || !slices.Equal(listed.Keys, []string{"a b/large"}) {
		t.Errorf("The listing is %v, with the error %v.", listed.Keys, err)
	}
	_, err = run(t, task{Verb: "read", Store: settings, Key: "a b/small"})
	if _, missing := err.(*missingError); !missing {
		t.Errorf("Reading a removed object ended with %v.", err)
	}
	settings.SecretKey = "d3Jvbmc="
	if _, err = run(t, task{Verb: "list", Store: settings}); err == nil || isTransient(err) {
		t.Errorf("A wrong key ended with %v.", err)
	}
}
