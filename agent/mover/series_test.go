package main

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"
)

const (
	// Four parts and the program itself are some 50 MiB; parts that grow with the data would be 200 MiB each.
	farTooMuch = 160 << 10
	tebibyte   = 1 << 40
)

// A file without blocks is read as zeros, so the data are as large as they claim, until the store has had enough.
func TestMemoryIsTheSameForATebibyte(t *testing.T) {
	server := startMock(t)
	server.forgets, server.most = true, 300<<20
	mover := built(t)
	large := t.TempDir()
	must(t, os.WriteFile(filepath.Join(large, "ibdata1"), nil, 0o600))
	must(t, os.Truncate(filepath.Join(large, "ibdata1"), tebibyte))

	last, most := resident(t, mover, task{
		Verb: "put", Key: "data", Store: server.store(), Directory: directory(large), Encoding: encoding{Compression: "none"},
	})

	if last.Error == nil || server.took < server.most {
		t.Fatalf("ended after %d bytes with %v", server.took, last)
	}
	t.Logf("%d MiB resident at most", most>>10)
	if most == 0 || most > farTooMuch {
		t.Errorf("%d MiB resident", most>>10)
	}
}

func TestWhatOneObjectCanNotTakeGoesOnInOthers(t *testing.T) {
	server := startMock(t)
	small := server.store()
	small.parts = 2
	for parts, objects := range map[int]int{1: 1, 2: 1, 3: 2, 5: 3} {
		t.Run(fmt.Sprintf("%d parts", parts), func(t *testing.T) {
			stored, err := run(t, task{
				Verb: "put", Store: small, Key: "b/data", Encoding: encoding{Compression: "none"},
				Program: command("sh", "-c", fmt.Sprintf("yes %d | head -c %d", parts, parts*partBytes)),
			})
			must(t, err)
			if len(server.objects) != objects {
				t.Errorf("stored as %v", slices.Sorted(maps.Keys(server.objects)))
			}
			wanted := task{Verb: "check", Store: small, Key: "b/data", Encoding: encoding{Compression: "none"}, Expected: stored.Sums}
			_, err = run(t, wanted)
			must(t, err)

			listed, err := run(t, task{Verb: "list", Store: small, Key: "b/"})
			must(t, err)
			if !slices.Equal(listed.Keys, []string{"b/data"}) {
				t.Errorf("listed as %v", listed.Keys)
			}
			if objects > 1 {
				delete(server.objects, continued("b/data", objects))
				_, err = run(t, wanted)
				wantDamaged(t, err)
			}
			_, err = run(t, task{Verb: "remove", Store: small, Key: "b/"})
			must(t, err)
			if len(server.objects) != 0 {
				t.Errorf("left: %v", slices.Sorted(maps.Keys(server.objects)))
			}
		})
	}
}

func TestOfAFailureNoneOfSeveralObjectsIsLeft(t *testing.T) {
	server := startMock(t)
	small := server.store()
	small.parts = 1
	_, err := run(t, task{
		Verb: "put", Store: small, Key: "data", Encoding: encoding{Compression: "none"},
		Program: command("sh", "-c", fmt.Sprintf("head -c %d /dev/zero; exit 3", 3*partBytes+1)),
	})
	if err == nil || len(server.objects)+len(server.uploads) != 0 {
		t.Errorf("%v; left: %v", err, slices.Sorted(maps.Keys(server.objects)))
	}
}

func TestAStoreMayTakeLongToPutPartsTogether(t *testing.T) {
	server := startMock(t)
	server.pause = 3 * time.Second
	hurried := server.store()
	hurried.answer, hurried.Attempts = time.Second, 1
	_, err := run(t, task{Verb: "put", Store: hurried, Key: "data", Encoding: encoding{Compression: "none"}, Program: command("echo", "x")})
	must(t, err)
}

func TestACompletionWhoseAnswerWasLostIsOne(t *testing.T) {
	server := startMock(t)
	server.loses = true
	_, err := run(t, task{Verb: "put", Store: server.store(), Key: "data", Encoding: encoding{Compression: "none"}, Program: command("echo", "x")})
	must(t, err)
}

func TestManifestsAreTakenWhereObjectsAreLocked(t *testing.T) {
	server := startMock(t)
	_, err := run(t, task{Verb: "write", Store: server.store(), Key: "manifest.json", Content: []byte("{}")})
	must(t, err)
}

func TestAnObjectEndsAtTheLowerPartLimitOnlyIfTheStoreHasIt(t *testing.T) {
	// A limit of 20 parts stands for Amazon's 10,000, and one of 2 for Scaleway's 1,000.
	for limit, objects := range map[int]int32{20: 1, 2: 3} {
		var begun atomic.Int32
		settings := intercepted(t, func(w http.ResponseWriter, r *http.Request) bool {
			if r.URL.Query().Has("uploads") {
				begun.Add(1)
			}
			number, _ := strconv.Atoi(r.URL.Query().Get("partNumber"))
			if number > limit {
				_, _ = io.Copy(io.Discard, r.Body)
				refuse(w, http.StatusBadRequest, "InvalidArgument", "The part number is too high.")
			}
			return number > limit
		})
		settings.parts = 20
		roundTrip(t, settings, "data", 4*partBytes+1)
		if begun.Load() != objects {
			t.Errorf("With a limit of %d parts, the data are in %d objects.", limit, begun.Load())
		}
	}
}
